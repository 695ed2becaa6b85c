#include "core/features/streams/streaming_sizing.h"

#include <cmath>

#include "core/features/streams/streaming_laws.h"

namespace loom {

namespace {

double peakStreamInput(const StreamJob& job) {
    const std::vector<double> peaks = job.peakRates();
    double sum = 0;
    for (std::size_t o = 0; o < peaks.size(); ++o) sum += job.operators[o].isSource() ? peaks[o] : 0;
    return sum;
}

// The least parallelism from `least` on at which no subtask gets more than `share` of the events; 0 if there is none.
std::uint32_t sufficientParallelism(StreamOperator op, const StreamingSettings& settings, std::uint32_t least, double share) {
    for (std::uint32_t parallelism = least; parallelism <= settings.mostSubtasksOf(op); ++parallelism) {
        op.hashKeys(settings.keyGroupsFor(parallelism));
        if (std::ranges::max(op.shares(parallelism)) <= share) return parallelism;
    }
    return 0;
}

// Completes "the backlog grows, because".
Message streamLimit(const StreamingPlan& plan, const StreamBottleneck& bottleneck) {
    const StreamJob& job = *plan.job;
    const StreamOperator& op = job.operators[bottleneck.op];
    if (bottleneck.isNetwork) return Message("the network before the operator '%1' is the bottleneck", {op.name});
    std::size_t first = bottleneck.op;
    while (plan.capacities[first].isChained) first = job.operators[first].upstream.front();
    const StreamOperator& head = job.operators[first];
    const OperatorCapacity& capacity = plan.capacities[bottleneck.op];
    // The shares of the peak rate that the slowest subtask can take as it is, and with a core of its own.
    const auto slowest = static_cast<std::size_t>(std::ranges::min_element(capacity.rates) - capacity.rates.begin());
    const double share = capacity.rates[slowest] * shareBetweenCheckpoints(plan.settings) / job.peakRates()[bottleneck.op];
    const double alone = share / capacity.coreShares[slowest];
    if (head.keys && head.keyShares.front() > alone)
        return Message("one key brings the operator '%1' more events than a subtask can process", {op.name});
    const std::uint32_t present = plan.initial[bottleneck.op];
    const bool isStated = op.parallelism || present == plan.settings.maxParallelism;
    const bool nodesMayHelp = present > plan.platform->nodeCount() && std::ranges::max(capacity.shares) <= alone;
    const std::uint32_t enough = isStated && !nodesMayHelp ? sufficientParallelism(head, plan.settings, present + 1, share) : 0;
    if (enough == 0) return Message("the operator '%1' is the bottleneck", {op.name});
    constexpr double kNearlyAlone = 0.95;  // with less of its core, the other subtasks there must be spread, too
    return Message("the operator '%1' is limited by its stated parallelism of %2, where %3%select{| for all operators}4 would do",
                   {op.name, present, enough, share < kNearlyAlone * alone});
}

}  // namespace

std::string defaultStreamGoal(const StreamingPlan& plan, const NodeInfo& node, bool hasFailures) {
    constexpr double kServiceTimes = 20;  // the 99th percentile of an M/M/1 queue at a utilisation of 77 %
    const StreamJob& job = *plan.job;
    const StreamingSettings& settings = plan.settings;
    std::vector<double> paths(job.operators.size());
    double stateTime = 0;
    for (std::size_t o = 0; o < paths.size(); ++o) {
        for (const std::uint32_t input : job.operators[o].upstream)
            paths[o] = std::max(paths[o], paths[input] + job.execution.bufferTimeout);
        paths[o] += kServiceTimes * streamServiceTime(job, o, node);
        stateTime += job.operators[o].state / settings.stateBandwidth;
    }
    // No capacity shortens the times for which the job stands still, or which it replays.
    double seconds = std::ranges::max(paths) + settings.checkpointPause;
    if (hasFailures || settings.autoscales) seconds += settings.restart + 2 * stateTime;
    if (hasFailures) seconds += settings.timeout + (settings.checkpointInterval > 0 ? settings.checkpointInterval : job.duration);
    if (settings.autoscales) seconds += settings.scaling.stabilisation + settings.scaling.window;
    seconds = std::ceil(seconds);
    return "system.p99Latency < " + formatNumber(seconds, 15) + " s; system.maxLag < " +
           formatNumber(std::ceil(seconds * peakStreamInput(job)), 15);
}

Message streamOverload(const StreamingPlan& plan, std::span<const Figure> figures) {
    const auto valueOf = [&](const char* name) { return figureValue(figures, name).value_or(0); };
    const StreamJob& job = *plan.job;
    const StreamBottleneck bottleneck = streamBottleneck(job, plan.capacities);
    const double capacity = bottleneck.rate * shareBetweenCheckpoints(plan.settings) * (1 + 1e-9), peak = peakStreamInput(job);
    // The input may end during the pause of a checkpoint.
    const bool endsBehind = valueOf("finalLag") > peak * (1 + plan.settings.checkpointPause);
    const bool expires = valueOf("expiredCheckpoints") > 0;
    if (!plan.settings.autoscales && (job.meanRate > capacity || (endsBehind && !expires && peak > capacity)))
        return Message("the backlog grows, because %1", {streamLimit(plan, bottleneck)});
    if (expires)
        return Message("checkpoints expire, because they take longer than %1",
                       {formatQuantity(plan.settings.checkpointTimeout, Dimension::time)});
    if (!endsBehind) return {};
    return Message("a backlog of %1 events is left when the input ends", {formatNumber(valueOf("finalLag"), 4)});
}

}  // namespace loom
