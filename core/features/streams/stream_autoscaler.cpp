#include "core/features/streams/stream_autoscaler.h"

#include <cmath>

namespace loom {

OperatorScaling scaleOperator(const StreamScalingPolicy& policy, std::uint32_t parallelism, double trueRate, double input,
                              double lag) {
    const auto needed = [&](double utilisation, double downtime) {
        if (utilisation <= 0) return kUnlimitedRate;
        return input / std::min(utilisation, 1.0) + (policy.catchUp > 0 ? (lag + input * downtime) / policy.catchUp : 0);
    };
    constexpr double kRoundingError = 1e-6;  // must not cost a subtask
    const double target = needed(policy.utilisation, policy.restart);
    const double subtasks = std::ceil(parallelism * std::max(target / trueRate, 1 - policy.maxScaleDown) - kRoundingError);
    const double boundary = lag / policy.backlog > input ? 1 : policy.boundary;
    return {
        static_cast<std::uint32_t>(std::clamp<double>(subtasks, 1, kMaxStreamParallelism)), trueRate, target,
        trueRate < needed(policy.utilisation + boundary, 0) || trueRate > needed(policy.utilisation - boundary, policy.restart)};
}

std::vector<OperatorScaling> StreamAutoscaler::evaluate(const StreamFlow& flow, const StreamParallelism& present) {
    window_.push_back(flow.counters());
    if (window_.size() <= kEvaluationsPerWindow) return {};
    const StreamCounters &first = window_.front(), &last = window_.back();
    std::vector<double> inputs(present.size()), lags = flow.lags();
    for (std::size_t o = 0; o < present.size(); ++o)
        inputs[o] = (last.operators[o].arrived - first.operators[o].arrived) / (last.time - first.time);
    job_.propagate(inputs);
    job_.propagate(lags);
    std::vector<OperatorScaling> all;
    bool rescales = false;
    for (std::size_t o = 0; o < present.size(); ++o) {
        const OperatorCounters &from = first.operators[o], &to = last.operators[o];
        const double work = policy_.usesBusiest ? to.busiest - from.busiest : to.busy - from.busy;
        OperatorScaling scaling{present[o]};
        if (work > 0 && to.processed > from.processed)
            scaling = scaleOperator(policy_, present[o], (to.processed - from.processed) / work, inputs[o], lags[o]);
        scaling.parallelism = std::min(scaling.parallelism, most_[o]);
        delayScaleDown(o, present[o], scaling);
        rescales = rescales || (scaling.isOutOfBounds && scaling.parallelism != present[o]);
        all.push_back(scaling);
    }
    window_.pop_front();
    if (!rescales) all.clear();
    return all;
}

// An operator shrinks only if that has been recommended throughout the delay, and then to the largest recommendation.
void StreamAutoscaler::delayScaleDown(std::size_t op, std::uint32_t present, OperatorScaling& scaling) {
    std::vector<Recommendation>& series = delayed_[op];
    if (scaling.parallelism >= present) return series.clear();
    const double now = window_.back().time, since = now - policy_.scaleDownDelay;
    // Of equal recommendations in a row, only the first and the latest matter.
    if (series.size() > 1 && series.back().scaling.parallelism == scaling.parallelism) series.pop_back();
    series.push_back({now, scaling});
    for (auto each = series.rbegin(); each != series.rend() && each->time >= since; ++each)
        if (each->scaling.parallelism > scaling.parallelism) scaling = each->scaling;
    scaling.parallelism = series.front().time > since ? present : std::min(scaling.parallelism, present);
}

}  // namespace loom
