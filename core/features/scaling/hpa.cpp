#include "core/features/scaling/hpa.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace loom {

std::optional<ReplicaAdvice> hpaReplicas(std::uint32_t current, std::span<const ReplicaMetric> replicas, std::int64_t target,
                                         double tolerance) {
    std::int64_t total = 0, counted = 0, unready = 0, missing = 0;
    for (const ReplicaMetric& replica : replicas) {
        const bool ready = replica.state == ReplicaMetric::State::ready;
        total += ready ? replica.use : 0;
        ++(ready ? counted : replica.state == ReplicaMetric::State::unready ? unready : missing);
    }
    if (counted == 0) return std::nullopt;
    const auto percent = [&] { return total / (10 * counted); };  // an integer, as in GetResourceUtilizationRatio
    const auto ratioNow = [&] { return static_cast<double>(percent()) / static_cast<double>(target); };
    const ReplicaAdvice keep{current, percent()};
    const double ratio = ratioNow();
    const bool doubts = missing > 0 || (unready > 0 && ratio > 1);
    // Replicas without metrics are counted so as to damp the change.
    if (ratio < 1) total += missing * 10 * std::max<std::int64_t>(100, target);
    if (ratio != 1) counted += missing;
    if (ratio > 1) counted += unready;
    const double careful = ratioNow();
    if (std::fabs(1 - careful) <= tolerance || (ratio < 1) != (careful < 1)) return keep;
    const std::uint32_t wanted = wholeNodes(careful * static_cast<double>(counted));
    if (doubts && (careful < 1 ? wanted > current : wanted < current)) return keep;
    return ReplicaAdvice{wanted, keep.use};
}

void HpaBehaviour::remember(Time now, std::uint32_t recommended) {
    if (!recommendations_.empty() && recommendations_.back().value == recommended) recommendations_.pop_back();
    recommendations_.push_back({now, recommended});
    while (recommendations_.front().at + std::max(up_.window, down_.window) < now) recommendations_.pop_front();
}

std::uint32_t HpaBehaviour::stabilised(Time now, std::uint32_t current, std::uint32_t recommended) const {
    std::int64_t lowest = recommended, highest = recommended;
    for (const Dated& earlier : recommendations_) {
        if (earlier.at + up_.window > now) lowest = std::min(lowest, earlier.value);
        if (earlier.at + down_.window > now) highest = std::max(highest, earlier.value);
    }
    return static_cast<std::uint32_t>(std::clamp<std::int64_t>(current, lowest, highest));
}

// Policies count from the replicas that there were when their period began.
std::uint32_t HpaBehaviour::reach(Time now, std::uint32_t current, bool up) const {
    const HpaRules& rules = up ? up_ : down_;
    if (rules.select == HpaRules::Select::disabled) return current;
    double start = current;
    for (const Dated& change : changes_)
        if (change.at + rules.period > now) start -= static_cast<double>(change.value);
    const double share = rules.percent / 100.0;
    const double byPods = up ? start + rules.pods : start - rules.pods;
    const double byPercent = up ? std::ceil(start * (1 + share)) : std::trunc(start * (1 - share));
    double proposed = (rules.select == HpaRules::Select::max) == up ? std::max(byPods, byPercent) : std::min(byPods, byPercent);
    if (rules.pods == 0) proposed = byPercent;
    if (rules.percent == 0) proposed = byPods;
    return up ? std::max(current, wholeNodes(proposed)) : std::min(current, wholeNodes(proposed));
}

HpaBehaviour::Verdict HpaBehaviour::step(Time now, std::uint32_t current, std::uint32_t recommended, std::uint32_t least,
                                         std::uint32_t most) {
    Verdict verdict{recommended};
    const auto holdAt = [&](std::uint32_t replicas, ScaleLimit limit) {
        if (replicas != verdict.replicas) verdict = {replicas, limit};
    };
    holdAt(stabilised(now, current, recommended), ScaleLimit::window);
    remember(now, recommended);
    if (verdict.replicas > current) {
        holdAt(std::min(verdict.replicas, std::max(most, current)), ScaleLimit::most);
        holdAt(std::min(verdict.replicas, reach(now, current, true)), ScaleLimit::rate);
    } else if (verdict.replicas < current) {
        holdAt(std::max(verdict.replicas, std::min(least, current)), ScaleLimit::least);
        holdAt(std::max(verdict.replicas, reach(now, current, false)), ScaleLimit::rate);
    }
    while (!changes_.empty() && changes_.front().at + std::max(up_.period, down_.period) <= now) changes_.pop_front();
    if (verdict.replicas != current) changes_.push_back({now, std::int64_t{verdict.replicas} - current});
    return verdict;
}

ScaleOrder HpaRule::decide(const FleetView& view) {
    if (!recommended_) behaviour_.remember(view.now, view.size());  // recordInitialRecommendation
    // The recommendation held during skipped evaluations.
    if (recommended_) behaviour_.remember(view.now - period_, *recommended_);
    std::vector<ReplicaMetric> replicas;
    replicas.reserve(view.nodes.size());
    for (const FleetNode& node : view.nodes.all())
        replicas.push_back(node.use ? ReplicaMetric{ReplicaMetric::State::ready, std::llround(*node.use * 1000)}
                                    : ReplicaMetric{ReplicaMetric::State::unready});
    const ReplicaAdvice advice = hpaReplicas(view.size(), replicas, target_, tolerance_).value_or(ReplicaAdvice{view.size()});
    recommended_ = advice.replicas;
    const HpaBehaviour::Verdict verdict = behaviour_.step(view.now, view.size(), advice.replicas, view.least, view.most);
    ScaleOrder order = orderTo(view, verdict.replicas,
                               {ScaleCause::use, static_cast<double>(advice.use), static_cast<double>(target_), verdict.limit});
    const bool held = verdict.limit == ScaleLimit::window || verdict.limit == ScaleLimit::rate;
    const bool atBound = advice.replicas < view.size() ? view.size() <= view.least : view.size() >= view.most;
    if ((held && !atBound) || view.changedAt + period_ > view.now) order.lookAgain = view.now + period_;
    return order;
}

}  // namespace loom
