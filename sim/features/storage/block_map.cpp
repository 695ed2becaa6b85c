#include "sim/features/storage/block_map.h"

#include <cassert>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

void BlockMap::addCopy(std::uint32_t block, NodeId node, std::uint8_t unit, BlockChange change, NodeId from, Context& context) {
    const std::vector<std::uint16_t>& disks = nodes_[node].disks;
    assert(!disks.empty());
    copies_.add(block, {node, disks[copies_.listedOn(node).size() % disks.size()], unit});
    context.note(RecordKind::blockChanged, block, node.value, from.value, blockExtra(change, unit));
    examine(block, node, context);
}

void BlockMap::removeCopy(std::uint32_t block, NodeId node, BlockChange change, Context& context) {
    assert(copies_.find(block, node) != nullptr);
    const BlockReplica copy = *copies_.find(block, node);
    copies_.remove(block, node);
    if (copy.gone) return;
    transfers_.dropOrders(block, node, context);
    nodes_[node].used -= layout_.copyBytes(block);
    agenda_.retriesParked = agenda_.retriesParked ||
                            (!agenda_.parked.empty() && (change == BlockChange::condemned || std::isfinite(settings_.capacity)));
    context.note(RecordKind::blockChanged, block, node.value, Record::kNone, blockExtra(change, copy.unit));
    examine(block, node, context);
}

void BlockMap::destroyCopies(NodeId node, std::optional<std::uint16_t> disk, Context& context) {
    for (const std::uint32_t block : copies_.blocksOn(node)) {
        BlockReplica& copy = *copies_.find(block, node);
        if (copy.gone || (disk && copy.disk != *disk)) continue;
        copy.gone = nodes_[node].unreported = true;
        nodes_[node].used -= layout_.copyBytes(block);
        context.note(RecordKind::blockChanged, block, node.value, Record::kNone, blockExtra(BlockChange::destroyed, copy.unit));
        examine(block, node, context);
    }
}

void BlockMap::rot(std::uint32_t block, NodeId node, Context& context) {
    BlockReplica& copy = *copies_.find(block, node);
    if (copy.rotten) return;
    copy.rotten = true;
    context.note(RecordKind::blockChanged, block, node.value, Record::kNone, blockExtra(BlockChange::rotted, copy.unit));
    if (settings_.checksums && settings_.scan > Time::zero())
        agenda_.setAlarm({FileSystemAlarm::For::scan, block, node},
                         Time::fromSeconds(scanning_.uniform() * settings_.scan.seconds()), context);
}

void BlockMap::rotOne(const NodeChanged& change, Context& context) {
    std::vector<std::uint32_t> there;
    for (const std::uint32_t block : copies_.blocksOn(change.node))
        if (const BlockReplica* copy = copies_.find(block, change.node); !copy->gone && copy->disk == change.disk)
            there.push_back(block);
    if (!there.empty()) rot(there[std::uint64_t{change.draw} * there.size() >> 32U], change.node, context);
}

void BlockMap::examine(std::uint32_t block, NodeId cause, Context& context) {
    const std::uint32_t index = layout_.fileOfBlock[block];
    FileRow& file = files_[index];
    FileState& known = states_[block];
    if (!file.complete || known == FileState::lost) return;
    FileState now = FileState::readable;
    if (copies_.units(block, [this](const BlockReplica& copy) { return nodes_.serves(copy); }) < settings_.needed) {
        const bool enough = copies_.units(block, [](const BlockReplica& copy) { return !copy.gone; }) >= settings_.needed;
        now = enough ? FileState::away : FileState::lost;
    }
    if (now == known) return;
    const FileState before = state(index);
    if (std::exchange(known, now) == FileState::away) --file.away;
    if (now == FileState::away) ++file.away;
    if (now == FileState::lost) {
        ++file.lost;
        transfers_.dropOrders(block, NodeId::none(), context);
        context.note(RecordKind::blockChanged, block, cause.value, Record::kNone, blockExtra(BlockChange::lost, 0));
    }
    if (state(index) != before) listener_.changed(index);
}

void BlockMap::trimSurplus(std::uint32_t block, Context& context) {
    if (settings_.coded()) {
        for (NodeId node = surplusUnit(block); node.valid(); node = surplusUnit(block))
            removeCopy(block, node, BlockChange::surplus, context);
        return;
    }
    for (;;) {
        places_.clear();
        for (const BlockReplica& copy : copies_.of(block))
            if (!copy.gone && nodes_.isLive(copy.node)) places_.push_back(layout_.placeOf[copy.node.index()]);
        if (places_.size() <= settings_.width) return;
        const auto room = [this](std::uint32_t place) {
            const DataNode& node = nodes_[layout_.dataNodes[place]];
            return (std::isfinite(node.capacity) ? node.capacity : 0) - node.used;
        };
        removeCopy(block, layout_.dataNodes[placer_.surplus(places_, room)], BlockChange::surplus, context);
    }
}

void BlockMap::markComplete(std::uint32_t file, Context& context) {
    files_[file].complete = true;
    const StoredFile& stored = layout_.files[file];
    for (std::uint32_t i = 0; i < stored.blocks; ++i) examine(stored.firstBlock + i, NodeId::none(), context);
}

void BlockMap::dropFile(std::uint32_t file, Context& context) {
    files_[file] = FileRow{};
    const StoredFile& stored = layout_.files[file];
    for (std::uint32_t block = stored.firstBlock; block < stored.firstBlock + stored.blocks; ++block) {
        states_[block] = FileState::readable;
        transfers_.dropOrders(block, NodeId::none(), context);
        while (!copies_.of(block).empty()) removeCopy(block, copies_.of(block).back().node, BlockChange::dropped, context);
    }
}

FileState BlockMap::state(std::uint32_t file) const {
    const FileRow& known = files_[file];
    if (!known.complete) return FileState::absent;
    if (known.lost > 0) return FileState::lost;
    return known.away > 0 ? FileState::away : FileState::readable;
}

bool BlockMap::takes(NodeId node, std::uint32_t block) const {
    const DataNode& known = nodes_[node];
    return nodes_.isLive(node) && !known.disks.empty() && known.used + layout_.copyBytes(block) <= known.capacity &&
           copies_.find(block, node) == nullptr && layout_.mayHold(layout_.fileOfBlock[block], node);
}

// Of two live nodes with the same unit, that in the rack with more of the block; none() if no unit is there twice.
NodeId BlockMap::surplusUnit(std::uint32_t block) const {
    const std::span<const BlockReplica> all = copies_.of(block);
    const auto counts = [this](const BlockReplica& copy) { return !copy.gone && nodes_.isLive(copy.node); };
    NodeId worst;
    std::pair<std::ptrdiff_t, double> most{0, 0};
    for (const BlockReplica& copy : all) {
        if (!counts(copy)) continue;
        if (ranges::count_if(all, [&](const BlockReplica& other) { return counts(other) && other.unit == copy.unit; }) < 2)
            continue;
        const auto beside = [&](const BlockReplica& other) {
            return counts(other) && layout_.distance(other.node, copy.node) < 2;
        };
        if (const std::pair crowd(ranges::count_if(all, beside), nodes_[copy.node].used); crowd > most) {
            most = crowd;
            worst = copy.node;
        }
    }
    return worst;
}

}  // namespace loom
