#include "sim/features/ranks/gang/gang_placement.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/ranks/gang/gang_messages.h"

namespace loom {

GangPlacement::GangPlacement(SystemRuntime& runtime, const GangPlan& plan)
    : runtime_(runtime),
      servers_(runtime.platform()),
      nodes_(plan.rankNodes),
      attempts_(plan.ranks()),
      failures_(plan.ranks()),
      held_(servers_.count()),
      keepsServersWhole_(plan.gang.keepsServersWhole) {
    std::vector<std::size_t> onNode(runtime.platform().nodeCount());
    std::vector<bool> planned(servers_.count());
    for (std::uint32_t rank = 0; rank < plan.ranks(); ++rank) {
        vacant_.insert(vacant_.end(), rank);
        if (plan.isShown(rank)) shown_.push_back(rank);
        maxOnNode_ = std::max(maxOnNode_, ++onNode[nodes_[rank].index()]);
        planned[servers_.of(nodes_[rank])] = true;
    }
    for (std::uint32_t server = 0, spares = 0; server < servers_.count(); ++server)
        if (planned[server] || spares++ < plan.spares) allowed_.push_back(server);
}

std::vector<std::uint32_t> GangPlacement::usedServers() const {
    std::vector<std::uint32_t> used;
    for (const std::uint32_t server : allowed_)
        if (held_[server] > 0) used.push_back(server);
    return used;
}

void GangPlacement::vacate(std::uint32_t rank, Reason reason) {
    const AttemptId attempt = std::exchange(attempts_[rank], AttemptId::none());
    if (!attempt.valid()) return;
    if (runtime_.isRunning(attempt)) runtime_.stop(attempt, reason);
    runtime_.again(TaskId(rank), reason, ++failures_[rank]);
    runtime_.ready(TaskId(rank));
    --held_[servers_.of(nodes_[rank])];
    vacant_.insert(rank);
    ++moves_;
}

bool GangPlacement::isUsable(NodeId node) const {
    if (!runtime_.nodes().isOpen(node)) return false;
    const auto shunned = shunned_.find(node);
    if (shunned == shunned_.end()) return true;
    return shunned->second.valid() ? runtime_.links().rate(shunned->second) > 0 : !runtime_.links().isPartitioned();
}

bool GangPlacement::takes(NodeId node, std::uint32_t rank) const {
    return runtime_.runningOn(node).size() < maxOnNode_ && isUsable(node) && runtime_.fits(TaskId(rank), node);
}

// Whether the spare can replace the server node for node.
bool GangPlacement::canReplace(std::uint32_t spare, std::uint32_t server) const {
    const std::vector<NodeId>&theirs = servers_.nodes(spare), &ours = servers_.nodes(server);
    if (held_[spare] > 0 || spare == server || theirs.size() < ours.size()) return false;
    const Platform& platform = runtime_.platform();
    for (std::size_t i = 0; i < ours.size(); ++i)
        if (!isUsable(theirs[i]) || platform.node(theirs[i]).cores < platform.node(ours[i]).cores) return false;
    return true;
}

void GangPlacement::moveServer(std::uint32_t server, bool takesAlong) {
    const auto spare = ranges::find_if(allowed_, [&](std::uint32_t each) { return canReplace(each, server); });
    if (spare == allowed_.end()) return;
    const std::vector<NodeId>& ours = servers_.nodes(server);
    for (const NodeId node : ours)
        while (takesAlong && !runtime_.runningOn(node).empty())
            vacate(runtime_.facts(runtime_.runningOn(node).back()).task.value, Reason::sharedFate);
    for (const std::uint32_t rank : std::vector(vacant_.begin(), vacant_.end())) {
        if (servers_.of(nodes_[rank]) != server) continue;
        const NodeId node =
            servers_.nodes(*spare)[static_cast<std::size_t>(ranges::lower_bound(ours, nodes_[rank]) - ours.begin())];
        if (takes(node, rank)) place(rank, node);
    }
}

void GangPlacement::fillFreeRoom() {
    if (keepsServersWhole_) {
        for (const std::uint32_t rank : std::vector(vacant_.begin(), vacant_.end())) {
            const std::vector<NodeId>& near = servers_.nodes(servers_.of(nodes_[rank]));
            const auto room = ranges::find_if(near, [&](NodeId node) { return takes(node, rank); });
            if (room != near.end()) place(rank, *room);
        }
        return;
    }
    for (std::size_t i = 0; i < allowed_.size() && !vacant_.empty(); ++i)
        for (const NodeId node : servers_.nodes(allowed_[i]))
            while (!vacant_.empty() && takes(node, *vacant_.begin())) place(*vacant_.begin(), node);
}

std::vector<std::uint32_t> GangPlacement::fill(bool takesAlong) {
    std::set<std::uint32_t> broken;  // numbers of servers
    for (const std::uint32_t rank : std::vector(vacant_.begin(), vacant_.end())) {
        if (takes(nodes_[rank], rank))
            place(rank, nodes_[rank]);
        else
            broken.insert(servers_.of(nodes_[rank]));
    }
    for (const std::uint32_t server : broken) moveServer(server, takesAlong);
    fillFreeRoom();
    std::ranges::sort(placed_);
    placed_.erase(std::unique(placed_.begin(), placed_.end()), placed_.end());
    ranges::erase_if(placed_, [this](std::uint32_t rank) { return !attempts_[rank].valid(); });
    return std::exchange(placed_, {});
}

void GangPlacement::place(std::uint32_t rank, NodeId node) {
    const NodeId before = std::exchange(nodes_[rank], node);
    if (before == node)
        runtime_.because(GangRule::placed, TaskId(rank), node);
    else
        runtime_.because(GangRule::replaced, TaskId(rank), node, {}, before.value);
    attempts_[rank] = runtime_.begin(TaskId(rank), node, {});
    ++held_[servers_.of(node)];
    vacant_.erase(rank);
    placed_.push_back(rank);
    ++moves_;
}

void GangPlacement::mark(AttemptPhase phase, bool all) {
    const auto enter = [&](AttemptId attempt) {
        if (attempt.valid() && runtime_.facts(attempt).phase != phase) runtime_.enter(attempt, phase);
    };
    if (all)
        std::ranges::for_each(attempts_, enter);
    else
        for (const std::uint32_t rank : shown_) enter(attempts_[rank]);
}

}  // namespace loom
