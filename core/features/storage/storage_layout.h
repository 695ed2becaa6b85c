// A scenario's store, resolved: its files, and where their blocks lie at the start.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/spec.h"
#include "core/base/time.h"
#include "core/features/storage/block_placement.h"
#include "core/features/storage/file_system_settings.h"
#include "core/features/storage/object_store_settings.h"
#include "core/model/cost/estimator.h"

namespace loom {

struct StoredFile {
    double bytes = 0;
    DataId data;                               // the corresponding workflow object; none() for a file that the scenario lists
    std::uint32_t batch = 0;                   // index into StorageLayout::batches
    std::uint32_t firstBlock = 0, blocks = 0;  // in a file system; an empty file has one empty block
    bool initial = false;                      // the file exists from the start
    std::uint32_t allowed = 0;                 // index into StorageLayout::allowedNodes
};

// The files of one entry of the scenario's list.
struct FileBatch {
    std::string name;
    std::uint32_t firstFile = 0, count = 0;
    NodeId writer;                // none() allows any node
    std::vector<NodeId> holders;  // initial holders, ascending; empty means all data nodes
};

// A node reads or writes the files of a batch, one after another, without a task.
struct FileAccess {
    Time at;
    std::uint32_t batch = 0;
    NodeId client;
    bool writes = false;
};

// Immutable once resolved.
struct StorageLayout final : StoredInputs {
    static constexpr std::uint32_t kNoFile = 0xFFFFFFFFU;
    static constexpr std::uint32_t kMaxFiles = 20'000'000;
    static constexpr std::uint32_t kMaxCopies = 60'000'000;  // replicas of all blocks together
    static constexpr std::uint32_t kSampledBlocks = 16;      // blocks of a long file that are sampled to locate it

    std::shared_ptr<const Platform> platform;
    std::shared_ptr<const TaskGraph> graph;
    std::uint64_t seed = 1;
    Params params;                                 // parameters of the row of storageRegistry()
    std::optional<FileSystemSettings> fileSystem;  // unset for an object store
    std::optional<ObjectStoreSettings> objectStore;
    std::vector<NodeId> dataNodes;  // ascending; for an object store, the nodes of the key `on`, if any
    std::vector<NodeId> nameServers;
    std::vector<StoredFile> files;
    std::vector<FileBatch> batches;
    std::vector<FileAccess> accesses;       // sorted by time
    std::vector<std::uint32_t> fileOfData;  // by object of the graph; kNoFile: it is not stored
    bool storesInputs = false;
    bool through = false;                         // tasks get stored outputs from the store alone
    std::vector<std::vector<bool>> allowedNodes;  // sets of nodes, by node; empty: every file may be anywhere

    // Only for a file system. Under an erasure code a block is a group of units, one per node.
    std::optional<BlockPlacer> placer;       // identifies nodes by their index in dataNodes
    std::vector<std::uint32_t> placeOf;      // each node's index in dataNodes, or BlockPlacer::kNoNode
    std::vector<std::uint32_t> rackOf;       // by node; nodes without a group share a rack
    std::vector<std::uint32_t> fileOfBlock;  // by block
    std::vector<NodeId> initialCopies;       // FileSystemSettings::width entries per block, by unit; none() if absent

    [[nodiscard]] std::string fileName(std::uint32_t file) const;
    [[nodiscard]] std::size_t blockCount() const { return fileOfBlock.size(); }
    // The bytes of its file that the block holds, and the disk space of one replica or unit.
    [[nodiscard]] double blockBytes(std::uint32_t block) const;
    [[nodiscard]] double copyBytes(std::uint32_t block) const { return blockBytes(block) / fileSystem->needed; }
    [[nodiscard]] std::span<const NodeId> copiesAtStart(std::uint32_t block) const {
        return std::span(initialCopies).subspan(std::size_t{block} * fileSystem->width, fileSystem->width);
    }
    [[nodiscard]] bool mayHold(std::uint32_t file, NodeId node) const {
        return allowedNodes.empty() || allowedNodes[files[file].allowed][node.index()];
    }
    [[nodiscard]] bool isDataNode(NodeId node) const { return placeOf[node.index()] != BlockPlacer::kNoNode; }
    // 0 on one node, 1 within a rack, else 2.
    [[nodiscard]] std::uint32_t distance(NodeId a, NodeId b) const {
        return a == b ? 0 : rackOf[a.index()] == rackOf[b.index()] ? 1 : 2;
    }
    // Whether each block must span at least two racks.
    [[nodiscard]] bool spansRacks() const;
    // B of the name server's memory for all files and blocks.
    [[nodiscard]] double namespaceBytes() const;
    [[nodiscard]] Time readTime(DataId data, NodeId node) const override;
};

// Splits the files into blocks and places the initial ones. Fails if there are too many or they do not fit.
Status layOutBlocks(StorageLayout& layout);

}  // namespace loom
