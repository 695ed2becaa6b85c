// Draws the fault plans of a search. Every fault heals, so a correct program can pass the checks at the end of the run.
#pragma once

#include "core/base/rng.h"
#include "core/results/trace/run.h"

namespace loom {

// The nodes of the programs that are neither clients nor services, in the order of the platform.
std::vector<NodeId> nodesUnderTest(const Scenario& scenario);

class RandomFaults {
public:
    // The plans are fitted to this run without added faults, and depend on nothing else.
    explicit RandomFaults(RunPtr run);

    // Adds the next plan. `kinds` are words of faultKindNames(), and at least one.
    void addTo(FailurePlan& plan, const std::vector<std::string>& kinds);

private:
    // When a fault happens, and the two processes whose exchange it disturbs.
    struct Target {
        Time at, duration;
        ProcessId from, to;
    };

    void findPeriod();
    Target drawTarget();
    Time drawDuration(Time longest);
    Partition drawPartition(const Target& target, NodeId apart);
    MessageFault drawMessageFault(const Target& target, const std::string& kind);
    bool oneIn(std::uint64_t count) { return draws_.below(count) == 0; }

    RunPtr run_;
    const Scenario& scenario_;
    RandomStream draws_;
    std::vector<NodeId> nodes_;
    std::vector<ProcessId> servers_;
    std::vector<std::size_t> sends_;  // records of the messages that a fault may hit
    Time begin_, end_;                // the period of the faults
    std::int64_t hop_ = 0;            // ns that a message takes
    std::int64_t grain_ = 1;          // ns; a power of ten of which all times are multiples, so that they are easy to read
};

}  // namespace loom
