#include "core/results/faults/attempt_faults.h"

#include "core/base/hash.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

AttemptFaults::AttemptFaults(const FailurePlan& plan, const TaskGraph& graph, const Platform& platform, std::uint64_t seed)
    : seed_(seed) {
    for (const TaskErrors& errors : plan.taskErrors) {
        Rule& rule = errors_.emplace_back(ruleOf(errors_.size(), errors.chance, errors.of, plan, graph, platform));
        rule.permanent = errors.permanent;
        rule.after = errors.after;
    }
    stableSort(errors_, {}, &Rule::after);
    for (const Stragglers& each : plan.stragglers)
        stragglers_.emplace_back(ruleOf(stragglers_.size(), each.chance, each.of, plan, graph, platform),
                                 FaultDistribution::ofStraggler(each.factor));
    for (std::size_t i = 0; i < plan.corruption.size(); ++i)
        if (const Corruption& each = plan.corruption[i]; each.what != Corruption::Of::disks)
            (each.what == Corruption::Of::results ? results_ : transfers_)
                .push_back(ruleOf(i, each.chance, each.of, plan, graph, platform));
}

AttemptFaults::Rule AttemptFaults::ruleOf(std::size_t number, double chance, const AttemptChoice& choice, const FailurePlan& plan,
                                          const TaskGraph& graph, const Platform& platform) {
    Rule rule{number, chance, {}, {}, choice.at, choice.duration, Time::fromSeconds(choice.moment.repeat), choice.times, {}};
    if (choice.tasks != "*") rule.tasks = chosenTasks(choice.tasks, graph);
    if (choice.nodes == "*") return rule;
    rule.nodes.resize(platform.nodeCount());
    if (const Result<std::vector<FaultTarget>> nodes = faultTargets(FaultScope::node, choice.nodes, plan, platform))
        for (const FaultTarget& each : *nodes) rule.nodes[each.nodes[0].index()] = true;
    return rule;
}

bool AttemptFaults::Rule::covers(NodeId node, Time now) const {
    if (now < at || (!nodes.empty() && !nodes[node.index()])) return false;
    const std::int64_t since = (now - at).nanoseconds();
    return (repeat > Time::zero() ? since % repeat.nanoseconds() : since) < duration.nanoseconds();
}

std::optional<RandomStream> AttemptFaults::hit(Rule& rule, Purpose purpose, const Attempt& attempt, Time now) const {
    if (!rule.covers(attempt.node, now) || (!rule.tasks.empty() && !rule.tasks[attempt.task.index()])) return std::nullopt;
    RandomStream stream(seed_, purpose,
                        std::uint64_t{attempt.task.value} << 32 ^ rule.number << 16 ^ (rule.permanent ? 0u : attempt.number));
    if (stream.uniform() >= rule.chance || (rule.times > 0 && rule.hits[attempt.task]++ >= rule.times)) return std::nullopt;
    return stream;
}

double AttemptFaults::slowFactor(const Attempt& attempt, Time begin) {
    double factor = 1;
    for (auto& [rule, distribution] : stragglers_)
        if (std::optional<RandomStream> stream = hit(rule, Purpose::straggler, attempt, begin))
            factor *= distribution.draw(*stream);
    return factor;
}

std::optional<AttemptFaults::EarlyError> AttemptFaults::earlyError(const Attempt& attempt, Time now, Time duration) {
    for (Rule& rule : errors_)
        if (rule.after < 1 && hit(rule, Purpose::taskError, attempt, now + Time::fromSeconds(duration.seconds() * rule.after)))
            return EarlyError{rule.permanent ? Reason::permanentError : Reason::taskError, rule.after};
    return std::nullopt;
}

Reason AttemptFaults::errorAtEnd(const Attempt& attempt, Time now) {
    Reason reason = Reason::none;
    for (Rule& rule : errors_) {
        if (rule.after < 1 || !hit(rule, Purpose::taskError, attempt, now)) continue;
        if (rule.permanent) return Reason::permanentError;
        reason = Reason::taskError;
    }
    return reason;
}

bool AttemptFaults::corrupts(const Attempt& attempt, Time now) {
    return ranges::any_of(results_, [&](Rule& rule) { return hit(rule, Purpose::corruption, attempt, now).has_value(); });
}

bool AttemptFaults::corrupts(DataId data, NodeId to, Time now) {
    if (transfers_.empty()) return false;
    Hasher key;
    key.add(data.value);
    key.add(to.value);
    key.add(arrivals_[{data, to}]++);
    RandomStream stream(seed_, Purpose::corruption, key.value());
    return ranges::any_of(transfers_, [&](const Rule& rule) { return stream.uniform() < rule.chance && rule.covers(to, now); });
}

}  // namespace loom
