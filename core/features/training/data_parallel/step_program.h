// One step of a group of workers: what each computes, and the collectives that run beside it, one at a time on one stream.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/ranks/collectives/collective_group.h"
#include "core/features/training/data_parallel/replica_costs.h"
#include "core/systems/system_records.h"

namespace loom {

// A worker's load is its samples of the step, times how much slower it is than ReplicaCosts says.
struct StepSegment {
    AttemptPhase phase = AttemptPhase::forward;
    double perLoad = 0, fixed = 0;  // s
    std::uint32_t releases = 0;     // how many exchanges may run once the earlier segments are over
    std::uint32_t needs = 0;        // how many exchanges must be over before the segment begins

    [[nodiscard]] double seconds(double load) const { return perLoad * load + fixed; }
};

struct StepExchange {
    Collective collective;  // its algorithm is already chosen
    FlowPurpose purpose = FlowPurpose::gradients;
    CollectiveCosts costs = {};
};

// The last segment needs all exchanges.
struct StepProgram {
    std::vector<StepSegment> segments;
    std::vector<StepExchange> exchanges;
    double foldAbove = 500;     // messages of a collective; a ring of 16 is the largest whose rounds are flows of their own
    std::uint32_t buckets = 0;  // number of buckets in the whole model
    bool merged = false;        // neighbouring buckets or layers travel as one, with the latencies of all
};

// The program of all workers under ddp.
StepProgram ddpProgram(const ReplicaCosts& costs, const DataParallelSettings& settings, const CollectiveGroup& group);
// The program of workers that face the parameter servers as one. The first exchange broadcasts the weights from the first worker;
// the others reduce a bucket to it. `flowsOfBucket` is what one bucket of all teams costs the simulation.
StepProgram teamProgram(const ReplicaCosts& costs, const DataParallelSettings& settings, const CollectiveGroup& group,
                        double flowsOfBucket);

// The formula of a program where the heaviest load is `load`: e_j = max(e_j-1, ready_j) + T_j. Times are s from its begin.
class StepLaw {
public:
    struct Times {
        std::vector<double> ready, ends;  // by exchange
        double computing = 0, end = 0;
    };

    StepLaw(const StepProgram& program, const CollectiveGroup& group);
    [[nodiscard]] Times times(double load) const;
    [[nodiscard]] double seconds(std::size_t exchange) const { return seconds_[exchange]; }
    // Whether the formulas of all its collectives are exact.
    [[nodiscard]] bool isExact() const { return exact_; }

private:
    std::vector<StepSegment> segments_;
    std::vector<double> seconds_;
    bool exact_ = true;
};

}  // namespace loom
