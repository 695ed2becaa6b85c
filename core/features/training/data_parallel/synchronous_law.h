// A synchronous step as a formula, with the workers where they are at first.
#pragma once

#include <vector>

#include "core/features/training/data_parallel/data_parallel_plan.h"

namespace loom {

// The plan must outlive it. Loads are those of StepSegment.
class SynchronousLaw {
public:
    SynchronousLaw(const DataParallelPlan& plan, const Platform& platform);

    // The program of all workers under ddp, of the first team under parameter-server.
    [[nodiscard]] const StepProgram& program() const { return program_; }
    [[nodiscard]] const StepLaw& programLaw() const { return law_; }
    // The loads by worker, where none straggles by chance.
    [[nodiscard]] const std::vector<double>& loads() const { return loads_; }
    // The cost of a pull or a push by all teams at once.
    [[nodiscard]] MessageCost wave() const { return wave_; }
    // The cost of a pull or push by the last team alone. The first team may have all shards on its own machine.
    [[nodiscard]] MessageCost waveAlone() const { return alone_; }

    // The seconds of a step that waits for a worker with this load.
    [[nodiscard]] double seconds(double load, MessageCost pull, MessageCost push) const;
    [[nodiscard]] double seconds(double load) const { return seconds(load, wave_, wave_); }
    // Like seconds(), if `stragglers` workers push after the others and share the servers' links only with each other.
    [[nodiscard]] double stragglingSeconds(double load, std::size_t stragglers) const;
    // The load that a step waits for: the heaviest but for the backups.
    [[nodiscard]] double decisive(std::vector<double> loads) const;
    // The mean time of a step, with random stragglers.
    [[nodiscard]] double expectedSeconds() const;

private:
    const DataParallelPlan& plan_;
    CollectiveGroup group_;
    StepProgram program_;
    StepLaw law_;
    MessageCost wave_, alone_;
    std::vector<double> loads_;
};

}  // namespace loom
