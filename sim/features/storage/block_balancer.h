// Moves blocks from nodes above the mean to nodes below it, while one of the two is further from it than the threshold.
// A node takes part in one move at a time, at the whole bandwidth that Hadoop's concurrent moves share.
#pragma once

#include <utility>

#include "sim/features/storage/block_map.h"

namespace loom {

// Everything that the constructor is given must outlive the object.
class BlockBalancer {
public:
    BlockBalancer(const StorageLayout& layout, FileSystemAgenda& agenda, DataNodes& nodes, ReplicaTable& copies,
                  BlockTransfers& transfers, const BlockMap& blocks, RandomStream& placing)
        : layout_(layout),
          agenda_(agenda),
          nodes_(nodes),
          copies_(copies),
          transfers_(transfers),
          blocks_(blocks),
          placing_(placing) {}

    // Pairs idle nodes, and begins a move for each pair.
    void balance(Context& context);
    void moveEnded(NodeId from, NodeId to) { moved_.emplace_back(from, to); }
    // Begins the next move of each pair whose move has ended in this instant.
    void continueMoves(Context& context);

private:
    bool moveOne(NodeId from, NodeId to, Context& context);
    [[nodiscard]] double excessOf(NodeId node) const;

    const StorageLayout& layout_;
    const FileSystemSettings& settings_ = *layout_.fileSystem;
    FileSystemAgenda& agenda_;
    DataNodes& nodes_;
    ReplicaTable& copies_;
    BlockTransfers& transfers_;
    const BlockMap& blocks_;
    RandomStream& placing_;
    const BlockPlacer& placer_ = *layout_.placer;
    BlockPlacer::Nodes places_;  // scratch
    std::vector<std::pair<NodeId, NodeId>> moved_;
    double meanUse_ = 0;  // a share of the capacity, or B where that is unlimited
};

}  // namespace loom
