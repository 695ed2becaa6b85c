// The replicas of every block, and the blocks of every node: a container that decides nothing.
#pragma once

#include <bit>
#include <cstdint>
#include <span>
#include <vector>

#include "core/features/storage/storage_layout.h"

namespace loom {

struct BlockReplica {
    NodeId node;
    std::uint16_t disk = 0;
    std::uint8_t unit = 0;    // the unit of an erasure code; 0 for replicas
    bool rotten : 1 = false;  // the data is corrupt
    bool gone : 1 = false;    // destroyed, but the name server does not know yet
};

// Spans and pointers are valid until the next add().
class ReplicaTable {
public:
    // The initial placement, in which a node's blocks take its disks in turn. Empty for an object store.
    explicit ReplicaTable(const StorageLayout& layout);

    [[nodiscard]] std::span<const BlockReplica> of(std::uint32_t block) const {
        return std::span(pool_).subspan(rows_[block].first, rows_[block].count);
    }
    // Returns null if the node has no replica of the block.
    [[nodiscard]] const BlockReplica* find(std::uint32_t block, NodeId node) const;
    BlockReplica* find(std::uint32_t block, NodeId node);
    // The node must not have a replica of the block yet.
    void add(std::uint32_t block, BlockReplica copy);
    // The node must have a replica of the block.
    void remove(std::uint32_t block, NodeId node);

    // The node's blocks, ascending. Valid until the next add() or blocksOn() for that node.
    std::span<const std::uint32_t> blocksOn(NodeId node);
    // The node's blocks in constant time, unordered and including some that have left.
    [[nodiscard]] std::span<const std::uint32_t> listedOn(NodeId node) const { return lists_[node.index()].blocks; }

    // Counts the replicas, or the distinct units of an erasure code, that satisfy the predicate.
    template <class Counts>
    [[nodiscard]] std::uint32_t units(std::uint32_t block, Counts&& counts) const {
        std::uint32_t copies = 0;
        std::uint64_t units = 0;
        for (const BlockReplica& copy : of(block)) {
            if (!counts(copy)) continue;
            ++copies;
            units |= std::uint64_t{1} << copy.unit;
        }
        return coded_ ? static_cast<std::uint32_t>(std::popcount(units)) : copies;
    }

private:
    struct Row {
        std::uint32_t first = 0, count = 0, room = 0;  // a range in the pool
    };
    struct List {
        std::vector<std::uint32_t> blocks;
        bool exact = true;
    };

    bool coded_ = false;
    std::vector<Row> rows_;  // by block
    std::vector<BlockReplica> pool_;
    std::vector<List> lists_;  // by node
};

}  // namespace loom
