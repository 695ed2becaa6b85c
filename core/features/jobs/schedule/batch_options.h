// The batch policies: rigid jobs wait in one queue and say beforehand how long they will take.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/schedule/registry_row.h"
#include "core/schedule/schedulers.h"

namespace loom {

// These three enumerations follow the order of the registry's choices.
enum class JobOrder : std::uint8_t { arrival, shortest, longest, narrowest, widest, deadline, priority, expansion, multifactor };
enum class Estimates : std::uint8_t { stated, exact, rounded, random };
enum class Backfill : std::uint8_t { none, easyCount, easyMachines, conservativeCount, conservativeMachines };
// The first nodes with room, or those that kube-scheduler scores best when it spreads or packs.
enum class NodeScoring : std::uint8_t { none, leastAllocated, mostAllocated };

// Slurm's multifactor plugin (priority_multifactor.c): a weighted sum of factors between 0 and 1.
struct PriorityWeights {
    double age = 0, size = 0, share = 0;
    bool favourSmall = false;
    double maxAge = 1;    // s after which the age counts in full
    double halfLife = 1;  // s; half-life of past usage
    double period = 300;  // s between two computations of all priorities
    bool fairTree = false;
};

struct BatchOptions {
    Backfill backfill = Backfill::none;
    JobOrder order = JobOrder::arrival;
    PriorityWeights weights = {};
    Estimates estimates = Estimates::stated;
    double factor = 1;  // multiplies runtime estimates
    bool kills = true;  // kill a job that exceeds its stated estimate
    bool preempts = false;
    bool reserves = true;  // EASY: the first job has a reservation
    NodeScoring scoring = NodeScoring::none;
    std::size_t depth = 0;  // maximum number of reservations in conservative backfilling
};

SchedulerPtr makeEasy(const BatchOptions& options);  // also makes the policies without backfilling
SchedulerPtr makeConservative(const BatchOptions& options);

void addBatchRows(std::vector<SchedulerRow>& rows);

}  // namespace loom
