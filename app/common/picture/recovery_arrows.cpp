#include "app/common/picture/recovery_arrows.h"

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::size_t kMaxRecoveryArrows = 40;
constexpr std::size_t kMaxRecoveriesRead = 4000;  // how far to look back from the cursor, for tasks and for blocks

std::map<NodeId, std::vector<NodeId>> racksDownAt(const Platform& platform, const std::vector<NodeStatus>& nodes) {
    std::map<std::string_view, std::vector<NodeId>> racks;
    for (std::size_t n = 0; n < nodes.size(); ++n)
        if (const std::string& group = platform.node(NodeId(n)).group; nodes[n].hasFailed() && !group.empty())
            racks[group].emplace_back(n);
    for (std::size_t n = 0; n < nodes.size() && !racks.empty(); ++n)
        if (nodes[n].up && platform.computes(NodeId(n))) racks.erase(platform.node(NodeId(n)).group);
    std::map<NodeId, std::vector<NodeId>> down;
    for (auto& [name, members] : racks)
        if (members.size() > 1) down[members.front()] = members;
    return down;
}

}  // namespace

RecoveryArrows RecoveryArrows::at(const Platform& platform, const Replay& replay, const FailureHistory& history) {
    const Time now = replay.time();
    RecoveryArrows found;
    std::map<NodeId, NodeId> rackOfNode;
    for (const auto& [first, nodes] : racksDownAt(platform, replay.nodes()))
        for (const NodeId node : nodes) rackOfNode[node] = first;
    std::size_t count = 0;
    // Returns null if the recovery is over or there are too many arrows.
    const auto add = [&](NodeId from, NodeId to, Time end) -> Target* {
        if (from == to || (end < now && !replay.nodes()[from.index()].hasFailed())) return nullptr;
        const auto rack = rackOfNode.find(from);
        const Source source = rack == rackOfNode.end() ? Source{from} : Source{rack->second, true};
        const auto known = found.targets.find(to);
        if (known == found.targets.end() || !known->second.sources.contains(source)) {
            if (count == kMaxRecoveryArrows) return nullptr;
            ++count;
        }
        found.targets[to].sources.insert(source);
        return &found.targets[to];
    };
    const auto beginOf = [&](std::uint32_t redo) { return history.redos()[redo].begin; };
    auto begun = ranges::upper_bound(history.redosBegun(), now, {}, beginOf);
    for (std::size_t read = 0; read < kMaxRecoveriesRead && begun != history.redosBegun().begin(); ++read) {
        const Redo& redo = history.redos()[*--begun];
        if (Target* target = add(redo.from, redo.to, redo.end)) ++target->tasks;
    }
    const StoreHistory* store = history.store();
    if (store == nullptr) return found;
    for (const StoreHistory::Recovery& recovery : store->recoveriesUntil(now, kMaxRecoveriesRead))
        if (Target* target = add(recovery.from, recovery.to, recovery.end))
            target->blocksLostAt = std::min(target->blocksLostAt, recovery.lostAt);
    for (auto& [node, target] : found.targets) target.blocks = store->repairedOn(node, target.blocksLostAt, now);
    return found;
}

}  // namespace loom
