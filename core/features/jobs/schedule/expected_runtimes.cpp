#include "core/features/jobs/schedule/expected_runtimes.h"

#include <algorithm>

#include "core/base/rng.h"
#include "core/base/stable_sort.h"
#include "core/features/jobs/workload/job_draws.h"
#include "core/model/cost/device_cost.h"

namespace loom {

ExpectedRuntimes::ExpectedRuntimes(const Estimator& estimate, const BatchOptions& options, std::uint64_t seed)
    : estimate_(&estimate), kind_(options.estimates), factor_(options.factor), seed_(seed), slowestFirst_(estimate.workers()) {
    stableSort(slowestFirst_, {}, [&](NodeId node) { return estimate.platform().node(node).speed; });
}

// The job is not placed yet, so its time is that on the slowest node that could run it.
Time ExpectedRuntimes::longestRuntime(TaskId task) const {
    const TaskGraph& graph = estimate_->graph();
    const bool bySpeed = graph.runtimes(task).empty() && graph.accelerator(task).empty() && !hasKernelTerms(graph.terms(task));
    Time longest = Time::zero();
    for (const NodeId node : slowestFirst_) {
        const Time time = estimate_->computeTime(task, node);
        if (time.isNever()) continue;
        if (bySpeed) return time;
        longest = std::max(longest, time);
    }
    return longest;
}

Time ExpectedRuntimes::of(TaskId task) const {
    constexpr double kLongestEstimate = 1e8;  // s, three years; longer ones stand for "unlimited"
    // Keeps these random streams apart from those of noisy information.
    constexpr std::uint64_t kStreamsOfJobs = std::uint64_t{1} << 40;
    Time time =
        isStated(task) ? Time::fromSeconds(std::min(kLongestEstimate, estimate_->graph().estimate(task))) : longestRuntime(task);
    // The f-model of Mu'alem and Feitelson, IEEE TPDS 12(6), 2001.
    const double factor = kind_ == Estimates::random
                              ? RandomStream(seed_, Purpose::estimate, kStreamsOfJobs + task.value).uniform(1, factor_)
                              : factor_;
    if (factor != 1) time = Time::fromSeconds(std::min(kLongestEstimate, time.seconds() * factor));
    return std::max(kind_ == Estimates::rounded ? Time::fromSeconds(roundedAsUsersDo(time.seconds())) : time,
                    Time::fromNanoseconds(1));
}

}  // namespace loom
