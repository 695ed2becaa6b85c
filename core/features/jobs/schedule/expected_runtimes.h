// How long a batch policy expects a job to take.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/jobs/schedule/batch_options.h"

namespace loom {

// The estimator must outlive this object.
class ExpectedRuntimes {
public:
    ExpectedRuntimes(const Estimator& estimate, const BatchOptions& options, std::uint64_t seed);

    // Returns at least a nanosecond.
    [[nodiscard]] Time of(TaskId task) const;
    // Whether the user stated the estimate, so that the job may be killed for exceeding it.
    [[nodiscard]] bool isStated(TaskId task) const { return kind_ == Estimates::stated && estimate_->graph().estimate(task) > 0; }

private:
    [[nodiscard]] Time longestRuntime(TaskId task) const;

    const Estimator* estimate_;
    Estimates kind_;
    double factor_;
    std::uint64_t seed_;
    std::vector<NodeId> slowestFirst_;
};

}  // namespace loom
