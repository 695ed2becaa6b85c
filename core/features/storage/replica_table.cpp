#include "core/features/storage/replica_table.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

ReplicaTable::ReplicaTable(const StorageLayout& layout)
    : rows_(layout.blockCount()), pool_(layout.initialCopies.size()), lists_(layout.platform->nodeCount()) {
    if (!layout.fileSystem) return;
    coded_ = layout.fileSystem->coded();
    const std::uint32_t width = layout.fileSystem->width;
    for (std::uint32_t block = 0; block < rows_.size(); ++block) {
        Row& row = rows_[block] = {block * width, 0, width};
        for (const NodeId node : layout.copiesAtStart(block)) {
            if (!node.valid()) break;
            std::vector<std::uint32_t>& listed = lists_[node.index()].blocks;
            const std::size_t disks = std::max<std::size_t>(1, layout.platform->node(node).disks.size());
            pool_[row.first + row.count] = {node, static_cast<std::uint16_t>(listed.size() % disks),
                                            static_cast<std::uint8_t>(coded_ ? row.count : 0)};
            ++row.count;
            listed.push_back(block);
        }
    }
}

const BlockReplica* ReplicaTable::find(std::uint32_t block, NodeId node) const {
    for (const BlockReplica& copy : of(block))
        if (copy.node == node) return &copy;
    return nullptr;
}

BlockReplica* ReplicaTable::find(std::uint32_t block, NodeId node) {
    return const_cast<BlockReplica*>(std::as_const(*this).find(block, node));
}

void ReplicaTable::add(std::uint32_t block, BlockReplica copy) {
    Row& row = rows_[block];
    if (row.count == row.room) {
        const auto first = static_cast<std::uint32_t>(pool_.size());
        row.room += row.room / 2 + 1;
        pool_.resize(pool_.size() + row.room);
        std::copy_n(pool_.begin() + row.first, row.count, pool_.begin() + first);
        row.first = first;
    }
    pool_[row.first + row.count++] = copy;
    List& list = lists_[copy.node.index()];
    list.blocks.push_back(block);
    list.exact = false;
}

void ReplicaTable::remove(std::uint32_t block, NodeId node) {
    Row& row = rows_[block];
    BlockReplica* leaving = find(block, node);
    std::copy(leaving + 1, pool_.data() + row.first + row.count, leaving);
    --row.count;
    lists_[node.index()].exact = false;
}

std::span<const std::uint32_t> ReplicaTable::blocksOn(NodeId node) {
    List& list = lists_[node.index()];
    if (std::exchange(list.exact, true)) return list.blocks;
    ranges::erase_if(list.blocks, [&](std::uint32_t block) { return find(block, node) == nullptr; });
    const auto sorted = std::is_sorted_until(list.blocks.begin(), list.blocks.end());
    std::sort(sorted, list.blocks.end());
    std::inplace_merge(list.blocks.begin(), sorted, list.blocks.end());
    list.blocks.erase(std::unique(list.blocks.begin(), list.blocks.end()), list.blocks.end());
    return list.blocks;
}

}  // namespace loom
