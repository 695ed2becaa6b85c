// Adds and removes the replicas of a file system, and knows which blocks and files can be read.
#pragma once

#include "sim/features/storage/block_transfers.h"
#include "sim/features/storage/store.h"

namespace loom {

// The key of the random streams of a run. Those of files are keyed by their numbers, which are lower.
inline constexpr std::uint64_t kStreamOfRun = std::uint64_t{1} << 32U;

// Everything that the constructor is given must outlive the object.
class BlockMap {
public:
    BlockMap(const StorageLayout& layout, FileSystemAgenda& agenda, DataNodes& nodes, ReplicaTable& copies,
             BlockTransfers& transfers, StoreListener& listener)
        : layout_(layout),
          agenda_(agenda),
          nodes_(nodes),
          copies_(copies),
          transfers_(transfers),
          listener_(listener),
          states_(layout.blockCount(), FileState::readable) {
        for (const StoredFile& file : layout.files) files_.push_back({file.initial});
    }

    // The space for the replica must have been reserved.
    void addCopy(std::uint32_t block, NodeId node, std::uint8_t unit, BlockChange change, NodeId from, Context& context);
    void removeCopy(std::uint32_t block, NodeId node, BlockChange change, Context& context);
    // Without a `disk`, destroys all replicas on the node. They stay listed until the name server learns of it.
    void destroyCopies(NodeId node, std::optional<std::uint16_t> disk, Context& context);
    void rot(std::uint32_t block, NodeId node, Context& context);
    void rotOne(const NodeChanged& change, Context& context);
    // Updates the state of the block and its file, after a change to the replica on `cause`.
    void examine(std::uint32_t block, NodeId cause, Context& context);
    // Copies on silent nodes are not counted: they may be gone.
    void trimSurplus(std::uint32_t block, Context& context);
    void markComplete(std::uint32_t file, Context& context);
    void dropFile(std::uint32_t file, Context& context);

    [[nodiscard]] FileState state(std::uint32_t file) const;
    // Whether the block belongs to a complete file and is not lost.
    [[nodiscard]] bool isMaintained(std::uint32_t block) const {
        return files_[layout_.fileOfBlock[block]].complete && states_[block] != FileState::lost;
    }
    // Whether the name server may send a replica of the block to the node.
    [[nodiscard]] bool takes(NodeId node, std::uint32_t block) const;

private:
    struct FileRow {
        bool complete = false;
        std::uint32_t away = 0, lost = 0;  // numbers of blocks
    };

    [[nodiscard]] NodeId surplusUnit(std::uint32_t block) const;

    const StorageLayout& layout_;
    const FileSystemSettings& settings_ = *layout_.fileSystem;
    FileSystemAgenda& agenda_;
    DataNodes& nodes_;
    ReplicaTable& copies_;
    BlockTransfers& transfers_;
    StoreListener& listener_;
    const BlockPlacer& placer_ = *layout_.placer;
    BlockPlacer::Nodes places_;  // scratch
    RandomStream scanning_{layout_.seed, Purpose::blockFault, kStreamOfRun};
    std::vector<FileState> states_;  // by block; meaningful once its file is complete
    std::vector<FileRow> files_;
};

}  // namespace loom
