#include "core/features/storage/storage_layout.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string_view>
#include <utility>

#include "core/base/rng.h"
#include "core/base/units.h"

namespace loom {

namespace {

// A rule of thumb for a file or a block in the memory of Hadoop's name node.
constexpr double kBytesOfNameEntry = 150;

Status cutIntoBlocks(StorageLayout& layout) {
    const FileSystemSettings& settings = *layout.fileSystem;
    const auto blocksOf = [&](const StoredFile& file) {
        return std::max(1.0, std::ceil(file.bytes / (settings.block * settings.needed)));
    };
    double blocks = 0;
    for (const StoredFile& file : layout.files) blocks += blocksOf(file);
    if (blocks * settings.width > StorageLayout::kMaxCopies)
        return failure(
            "the files have %1 blocks, and %2 replicas or units; at most %3 are accepted; a larger 'block' makes fewer",
            {formatNumber(blocks), formatNumber(blocks * settings.width), StorageLayout::kMaxCopies});
    layout.fileOfBlock.reserve(static_cast<std::size_t>(blocks));
    for (std::size_t f = 0; f < layout.files.size(); ++f) {
        StoredFile& file = layout.files[f];
        file.firstBlock = static_cast<std::uint32_t>(layout.fileOfBlock.size());
        file.blocks = static_cast<std::uint32_t>(blocksOf(file));
        layout.fileOfBlock.insert(layout.fileOfBlock.end(), file.blocks, static_cast<std::uint32_t>(f));
    }
    return Done{};
}

Status makeBlockPlacer(StorageLayout& layout) {
    const FileSystemSettings& settings = *layout.fileSystem;
    const Platform& platform = *layout.platform;
    if (settings.coded() && layout.dataNodes.size() < settings.width)
        return failure("the code needs %1 data nodes, and there are %2", {settings.width, layout.dataNodes.size()});
    std::map<std::string_view, std::uint32_t> racks;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        layout.rackOf.push_back(
            racks.emplace(platform.node(NodeId(n)).group, static_cast<std::uint32_t>(racks.size())).first->second);
    layout.placeOf.assign(platform.nodeCount(), BlockPlacer::kNoNode);
    BlockPlacer::Nodes rackOfPlace;
    for (const NodeId node : layout.dataNodes) {
        layout.placeOf[node.index()] = static_cast<std::uint32_t>(rackOfPlace.size());
        rackOfPlace.push_back(layout.rackOf[node.index()]);
    }
    Result<BlockPlacer> placer =
        BlockPlacer::make(settings.placement, {settings.needed, settings.width - settings.needed}, rackOfPlace, layout.seed);
    if (!placer) return placer.error();
    layout.placer = std::move(*placer);
    return Done{};
}

// `used` holds the bytes on each node of dataNodes.
Status placeFirstCopies(StorageLayout& layout, std::uint32_t index, std::vector<double>& used, BlockPlacer::Nodes& places) {
    const FileSystemSettings& settings = *layout.fileSystem;
    const StoredFile& file = layout.files[index];
    const FileBatch* batch = file.data.valid() ? nullptr : &layout.batches[file.batch];
    const std::span<const NodeId> holders = batch != nullptr ? batch->holders : std::span<const NodeId>();
    const std::uint32_t writer =
        batch != nullptr && batch->writer.valid() ? layout.placeOf[batch->writer.index()] : BlockPlacer::kNoNode;
    double bytes = 0;
    BlockPlacer::Usable usable;
    if (!holders.empty() || file.allowed != 0 || std::isfinite(settings.capacity))
        usable = [&](std::uint32_t place) {
            return used[place] + bytes <= settings.capacity && layout.mayHold(index, layout.dataNodes[place]) &&
                   (holders.empty() || std::ranges::binary_search(holders, layout.dataNodes[place]));
        };
    RandomStream random(layout.seed, Purpose::storage, index);
    for (std::uint32_t block = file.firstBlock; block < file.firstBlock + file.blocks; ++block) {
        bytes = layout.copyBytes(block);
        places.clear();
        layout.placer->place(writer, usable, random, places);
        if (places.size() < settings.needed)
            return failure("file %1 does not fit: too few of its nodes have space for %2 more",
                           {layout.fileName(index), formatQuantity(bytes, Dimension::bytes)});
        for (std::size_t unit = 0; unit < places.size(); ++unit) {
            layout.initialCopies[std::size_t{block} * settings.width + unit] = layout.dataNodes[places[unit]];
            used[places[unit]] += bytes;
        }
    }
    return Done{};
}

// Assumes no contention.
double secondsToReadCopy(const Platform& platform, double bytes, NodeId from, NodeId to) {
    const std::vector<DiskInfo>& disks = platform.node(from).disks;
    return std::max(secondsOf(transferDuration(platform, bytes, from, to)), disks.empty() ? 0 : bytes / disks[0].readBandwidth);
}

double secondsToReadBlock(const StorageLayout& layout, std::uint32_t block, NodeId reader) {
    const std::span<const NodeId> copies = layout.copiesAtStart(block);
    // The units of a code come over the reader's one link.
    const auto distance = [&](NodeId node) {
        return !node.valid() || (layout.fileSystem->coded() && node == reader) ? 3U : layout.distance(node, reader);
    };
    return secondsToReadCopy(*layout.platform, layout.blockBytes(block), std::ranges::min(copies, {}, distance), reader);
}

}  // namespace

std::string StorageLayout::fileName(std::uint32_t file) const {
    if (const DataId data = files[file].data; data.valid()) {
        if (!graph->dataName(data).empty()) return std::string(graph->dataName(data));
        const TaskId producer = graph->producer(data);
        return "#" + std::to_string(data.value) + (producer.valid() ? " of task " + std::string(graph->name(producer)) : "");
    }
    const FileBatch& batch = batches[files[file].batch];
    return batch.count == 1 ? batch.name : batch.name + "/" + std::to_string(file - batch.firstFile);
}

double StorageLayout::blockBytes(std::uint32_t block) const {
    const StoredFile& file = files[fileOfBlock[block]];
    const double whole = fileSystem->block * fileSystem->needed;
    return std::min(whole, file.bytes - whole * (block - file.firstBlock));
}

bool StorageLayout::spansRacks() const {
    const bool byRack = placer->policy() == BlockPlacer::Policy::rack || placer->policy() == BlockPlacer::Policy::spread;
    return byRack && fileSystem->width > 1 && placer->rackCount() > 1;
}

double StorageLayout::namespaceBytes() const { return kBytesOfNameEntry * static_cast<double>(files.size() + blockCount()); }

Time StorageLayout::readTime(DataId data, NodeId node) const {
    const StoredFile& file = files[fileOfData[data.index()]];
    if (objectStore) return objectStore->readTime(*platform, fileOfData[data.index()], file.bytes, node);
    double seconds = 0, bytes = 0;
    for (std::uint32_t i = 0; i < std::min(file.blocks, kSampledBlocks); ++i) {
        seconds += secondsToReadBlock(*this, file.firstBlock + i, node);
        bytes += blockBytes(file.firstBlock + i);
    }
    return Time::fromSeconds(file.blocks <= kSampledBlocks ? seconds : seconds * file.bytes / bytes);
}

Status layOutBlocks(StorageLayout& layout) {
    if (Status status = cutIntoBlocks(layout); !status) return status;
    if (Status status = makeBlockPlacer(layout); !status) return status;
    layout.initialCopies.resize(layout.blockCount() * layout.fileSystem->width);
    std::vector<double> used(layout.dataNodes.size());
    BlockPlacer::Nodes places;
    for (std::uint32_t file = 0; file < layout.files.size(); ++file) {
        if (!layout.files[file].initial) continue;
        if (Status status = placeFirstCopies(layout, file, used, places); !status) return status;
    }
    return Done{};
}

}  // namespace loom
