// The state of a store at one moment, read from the records of a run.
#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "core/features/storage/replica_table.h"
#include "core/model/record/storage_records.h"
#include "core/model/record/trace.h"

namespace loom {

enum class NodeStanding : std::uint8_t { live, silent, stale, dead };

// The true health, not the name server's belief: a replica counts if it is not corrupt and its node is live.
enum class BlockHealth : std::uint8_t {
    absent,  // the block's file is not completely written
    sound,
    underReplicated,
    missing,  // unreadable now, but recoverable when nodes return
    lost,
};

// Refers to the layout, which must outlive it. Records of other kinds, and those that do not fit, change nothing. An object store
// has files and no blocks.
class StorageState {
public:
    explicit StorageState(const StorageLayout& layout);
    // Pass every record in order.
    void read(const Record& record);
    // Whether the record names only files, blocks, units and nodes that exist.
    [[nodiscard]] bool fits(const Record& record) const;

    [[nodiscard]] std::uint32_t copiesOn(NodeId node) const { return nodes_[node.index()].copies; }
    [[nodiscard]] double bytesOn(NodeId node) const { return nodes_[node.index()].bytes; }
    [[nodiscard]] NodeStanding standing(NodeId node) const { return nodes_[node.index()].standing; }
    // Returns none() while the name server is down, and if it runs on no node.
    [[nodiscard]] NodeId nameServer() const { return nameServer_; }

    [[nodiscard]] BlockHealth health(std::uint32_t block) const { return health_[block]; }
    [[nodiscard]] bool isWritten(std::uint32_t file) const { return written_[file]; }
    [[nodiscard]] const ReplicaTable& copies() const { return copies_; }
    // The node's blocks, ascending. Valid until the next record.
    std::span<const std::uint32_t> blocksOn(NodeId node) { return copies_.blocksOn(node); }

    // Current block counts. Missing blocks do not count as under-replicated.
    [[nodiscard]] std::uint32_t blocks() const { return static_cast<std::uint32_t>(health_.size()) - count(BlockHealth::absent); }
    [[nodiscard]] std::uint32_t underReplicated() const { return count(BlockHealth::underReplicated); }
    [[nodiscard]] std::uint32_t missing() const { return count(BlockHealth::missing); }
    [[nodiscard]] std::uint32_t lost() const { return count(BlockHealth::lost); }

    [[nodiscard]] std::uint32_t repairsUnderWay() const { return repairs_; }  // counted in streams
    [[nodiscard]] double repairBytes() const { return repairBytes_; }         // bytes that have arrived so far
    [[nodiscard]] double usedBytes() const;
    // The bytes on the fullest live data node divided by the mean; 1 if all are empty.
    [[nodiscard]] double skew() const;

private:
    struct NodeRow {
        std::uint32_t copies = 0;
        double bytes = 0;
        NodeStanding standing = NodeStanding::live;
    };

    void changeBlock(const Record& record);
    void changeFlow(const Record& record);
    void changeNode(const Record& record);
    void changeFile(const Record& record);
    void examine(std::uint32_t block);
    [[nodiscard]] std::uint32_t count(BlockHealth health) const { return counts_[static_cast<std::size_t>(health)]; }

    const StorageLayout* layout_;
    ReplicaTable copies_;
    std::vector<NodeRow> nodes_;
    std::vector<bool> written_;        // by file
    std::vector<BlockHealth> health_;  // by block
    std::array<std::uint32_t, 5> counts_{};
    NodeId nameServer_;
    std::uint32_t repairs_ = 0;
    double repairBytes_ = 0;
};

// The state after the records up to and at `time`.
StorageState storageAt(const StorageLayout& layout, const Trace& trace, Time time);

}  // namespace loom
