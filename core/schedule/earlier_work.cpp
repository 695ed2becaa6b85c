#include "core/schedule/earlier_work.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "core/schedule/partial_schedule.h"

namespace loom {

namespace {

// Afterwards as much is in use at every time as was at most from that time on, so all changes are positive.
void closeGaps(std::map<Time, std::int64_t>& freed) {
    std::int64_t used = 0, most = 0;
    for (auto change = freed.rbegin(); change != freed.rend(); ++change) {
        used += change->second;
        change->second = std::max<std::int64_t>(0, used - most);
        most += change->second;
    }
    std::erase_if(freed, [](const auto& change) { return change.second == 0; });
}

}  // namespace

EarlierWork::EarlierWork(const Estimator& estimate) : estimate_(&estimate), nodes_(estimate.platform().nodeCount()) {
    for (const NodeId node : estimate.workers()) nodes_[node.index()].lanes.assign(estimate.platform().lanes(node), Time::zero());
}

void EarlierWork::add(std::span<const Placement> plan) {
    for (const Placement& placement : plan) {
        const Needs needs = needsOfPart(*estimate_, placement.task, placement.node);
        takeLanes(placement, needs.cores);
        const auto use = [&](std::uint32_t what, std::uint64_t amount) {
            Usage& usage = nodes_[placement.node.index()].usages[what];
            usage.freed[placement.start] -= static_cast<std::int64_t>(amount);
            usage.freed[placement.finish] += static_cast<std::int64_t>(amount);
            usage.lastStart = std::max(usage.lastStart, placement.start);
        };
        if (needs.memory > 0) use(Needs::kNone, needs.memory);
        if (needs.device != Needs::kNone) use(needs.device, 1);
        if (const std::string_view group = estimate_->graph().terms(placement.task).apart; !group.empty()) {
            Time& until = apart_[group][placement.node];
            until = std::max(until, placement.finish);
        }
        mostMemory_ = std::max(mostMemory_, static_cast<double>(needs.memory));
        end_ = std::max(end_, placement.finish);
    }
    for (Node& node : nodes_)
        for (auto& [what, usage] : node.usages) closeGaps(usage.freed);
}

// As a run does: the lowest lanes that are free at the start, else those free soonest.
void EarlierWork::takeLanes(const Placement& placement, std::uint32_t count) {
    std::vector<Time>& lanes = nodes_[placement.node.index()].lanes;
    std::vector<std::size_t> order(lanes.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    const auto last = order.begin() + static_cast<std::ptrdiff_t>(std::min<std::size_t>(count, lanes.size()));
    std::ranges::partial_sort(order, last, {},
                              [&](std::size_t lane) { return std::pair(std::max(lanes[lane], placement.start), lane); });
    // Parts, and tasks that begin together, need lanes of their own even for no duration.
    const TaskTerms& terms = estimate_->graph().terms(placement.task);
    const Time moment = Time::fromNanoseconds(terms.parts > 1 || !terms.together.empty() ? 1 : 0);
    for (auto lane = order.begin(); lane != last; ++lane)
        lanes[*lane] = std::max({lanes[*lane], placement.finish, placement.start + moment});
}

std::vector<EarlierWork::Hold> EarlierWork::holds(NodeId node) const {
    std::vector<Hold> all;
    for (const Time until : nodes_[node.index()].lanes)
        if (until > Time::zero()) all.push_back({until, Needs(1)});
    for (const auto& [what, usage] : nodes_[node.index()].usages)
        for (const auto& [until, amount] : usage.freed) {
            Needs needs(0);
            needs.device = what;
            if (what == Needs::kNone)
                needs.memory = static_cast<std::uint64_t>(amount);
            else
                needs.devices = static_cast<std::uint32_t>(amount);
            all.push_back({until, needs});
        }
    return all;
}

const std::map<NodeId, Time>& EarlierWork::apartUntil(std::string_view group) const {
    static const std::map<NodeId, Time> nowhere;
    const auto found = apart_.find(group);
    return found != apart_.end() ? found->second : nowhere;
}

Time EarlierWork::deviceTurn(TaskId task, NodeId node) const {
    const auto device = deviceFor(estimate_->graph(), estimate_->platform(), task, node);
    if (!device) return Time::zero();
    const auto& usages = nodes_[node.index()].usages;
    const auto found = usages.find(static_cast<std::uint32_t>(*device));
    return found != usages.end() ? found->second.lastStart : Time::zero();
}

}  // namespace loom
