// Repairs under-replicated blocks in rounds: those nearest to loss first, and a few from each node at once.
#pragma once

#include <array>

#include "sim/features/storage/block_balancer.h"

namespace loom {

// Everything that the constructor is given must outlive the object.
class BlockRepairs {
public:
    BlockRepairs(const StorageLayout& layout, FileSystemAgenda& agenda, DataNodes& nodes, const ReplicaTable& copies,
                 BlockTransfers& transfers, BlockMap& blocks, BlockBalancer& balancer, RandomStream& placing)
        : layout_(layout),
          agenda_(agenda),
          nodes_(nodes),
          copies_(copies),
          transfers_(transfers),
          blocks_(blocks),
          balancer_(balancer),
          placing_(placing),
          rows_(layout.blockCount()) {}

    // Trims or queues the block as needed. Call it whenever the name server learns something about the block.
    void consider(std::uint32_t block, Context& context);
    // Removes a replica that has failed its checksum.
    void condemn(std::uint32_t block, NodeId node, Context& context);
    void markRoundDue() { roundDue_ = true; }
    // Rounds fall on multiples of the interval, and are left out while they could do nothing.
    void planRound(Context& context);
    void flowEnded(const BlockTransfer& flow, ActivityId id, Reason broken, Context& context);
    void orderDue(std::uint32_t order, Context& context);

private:
    static constexpr std::uint8_t kPriorities = 4;
    enum class Ordered : std::uint8_t { yes, busy, impossible };
    struct BlockRow {
        std::uint8_t queue = kPriorities;  // kPriorities while the block is in no queue
        bool parked = false;
    };

    [[nodiscard]] std::uint8_t priorityOf(std::uint32_t block) const;
    void park(std::uint32_t block);
    void orderRepairs(Context& context);
    [[nodiscard]] std::vector<BlockReplica> repairSources(std::uint32_t block) const;
    Ordered orderRepair(std::uint32_t block, std::uint8_t priority);
    void completeOrder(std::uint32_t order, Context& context);

    const StorageLayout& layout_;
    const FileSystemSettings& settings_ = *layout_.fileSystem;
    FileSystemAgenda& agenda_;
    DataNodes& nodes_;
    const ReplicaTable& copies_;
    BlockTransfers& transfers_;
    BlockMap& blocks_;
    BlockBalancer& balancer_;
    RandomStream& placing_;
    const BlockPlacer& placer_ = *layout_.placer;
    BlockPlacer::Nodes places_;  // scratch
    std::vector<BlockRow> rows_;
    std::array<std::deque<std::uint32_t>, kPriorities> queues_;  // an entry is stale if its row names another queue
    bool roundPlanned_ = false, roundDue_ = false;
    std::optional<Time> lastRound_;
};

}  // namespace loom
