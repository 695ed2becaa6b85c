#include "core/features/storage/block_sample.h"

#include <algorithm>
#include <cassert>
#include <map>
#include <set>

namespace loom {

std::vector<std::uint32_t> blocksToSample(const StorageLayout& layout, const StorageState& atEnd, std::size_t most) {
    std::set<std::uint32_t> chosen;
    for (std::uint32_t block = 0; block < layout.blockCount() && chosen.size() < (most + 2) / 3; ++block)
        if (atEnd.health(block) == BlockHealth::lost) chosen.insert(block);
    for (std::uint32_t block = 0; block < layout.blockCount() && chosen.size() < most; ++block)
        if (atEnd.health(block) != BlockHealth::lost) chosen.insert(block);
    return {chosen.begin(), chosen.end()};
}

BlockSample sampleBlocks(const StorageLayout& layout, const StorageState& state, const std::vector<std::uint32_t>& blocks) {
    assert(layout.fileSystem);
    BlockSample sample{.columns = {}, .racks = {}, .rows = {}, .blocks = state.blocks(), .lost = state.lost()};
    std::map<std::uint32_t, std::vector<NodeId>> byRack;
    for (const NodeId node : layout.dataNodes) byRack[layout.rackOf[node.index()]].push_back(node);
    std::vector<std::size_t> columnOf(layout.platform->nodeCount());
    for (const auto& [rack, nodes] : byRack) {
        sample.racks.push_back({layout.platform->node(nodes.front()).group, sample.columns.size(), nodes.size()});
        for (const NodeId node : nodes) {
            columnOf[node.index()] = sample.columns.size();
            sample.columns.push_back({node, state.standing(node) == NodeStanding::live});
        }
    }
    for (const std::uint32_t block : blocks) {
        std::set<std::size_t> replicas;
        for (const BlockReplica& copy : state.copies().of(block))
            if (!copy.gone && !copy.rotten) replicas.insert(columnOf[copy.node.index()]);
        // Shows the replicas that were destroyed with their nodes, because they explain a loss.
        for (const NodeId node : layout.copiesAtStart(block))
            if (node.valid() && state.standing(node) != NodeStanding::live) replicas.insert(columnOf[node.index()]);
        sample.rows.push_back({block, state.health(block) == BlockHealth::lost, {replicas.begin(), replicas.end()}});
    }
    return sample;
}

}  // namespace loom
