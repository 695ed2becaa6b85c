#include "core/features/storage/storage_state.h"

#include <algorithm>

namespace loom {

StorageState::StorageState(const StorageLayout& layout)
    : layout_(&layout), copies_(layout), nodes_(layout.platform->nodeCount()), health_(layout.blockCount()) {
    for (const StoredFile& file : layout.files) written_.push_back(file.initial);
    counts_[static_cast<std::size_t>(BlockHealth::absent)] = static_cast<std::uint32_t>(health_.size());
    for (std::uint32_t block = 0; block < health_.size(); ++block) {
        const double bytes = layout.copyBytes(block);
        for (const BlockReplica& copy : copies_.of(block)) {
            ++nodes_[copy.node.index()].copies;
            nodes_[copy.node.index()].bytes += bytes;
        }
        examine(block);
    }
}

bool StorageState::fits(const Record& record) const {
    if (record.kind == RecordKind::fileChanged)
        return record.subject < written_.size() && record.a < nodes_.size() &&
               record.extra <= static_cast<unsigned>(FileChange::readBreaks);
    if (!layout_->fileSystem) return false;
    if (record.kind == RecordKind::storeChanged)
        return record.subject < nodes_.size() && record.a <= static_cast<unsigned>(StoreChange::nameServerDown);
    const std::uint32_t units = layout_->fileSystem->coded() ? layout_->fileSystem->width : 1;
    if (record.subject >= health_.size() || record.a >= nodes_.size() || blockUnitOf(record) >= units) return false;
    if (record.kind == RecordKind::blockChanged)
        return blockChangeOf(record) <= BlockChange::lost && (record.b == Record::kNone || record.b < nodes_.size());
    return record.b < nodes_.size() && flowCauseOf(record) <= FlowCause::balance && flowStepOf(record) <= FlowStep::breaks;
}

void StorageState::read(const Record& record) {
    if (!isStorageRecord(record) || !fits(record)) return;
    if (record.kind == RecordKind::blockChanged) return changeBlock(record);
    if (record.kind == RecordKind::blockFlow) return changeFlow(record);
    if (record.kind == RecordKind::storeChanged) return changeNode(record);
    changeFile(record);
}

void StorageState::changeBlock(const Record& record) {
    const std::uint32_t block = record.subject;
    const BlockChange change = blockChangeOf(record);
    BlockReplica* copy = copies_.find(block, record.from());
    const bool comes = change <= BlockChange::moved;
    if (change == BlockChange::lost || comes == (copy != nullptr)) return;
    NodeRow& node = nodes_[record.a];
    if (comes) {
        copies_.add(block, {record.from(), 0, blockUnitOf(record)});
        ++node.copies;
        node.bytes += layout_->copyBytes(block);
    } else if (change == BlockChange::rotted) {
        copy->rotten = true;
    } else {
        copies_.remove(block, record.from());
        node.bytes = --node.copies == 0 ? 0 : node.bytes - layout_->copyBytes(block);
    }
    examine(block);
}

void StorageState::changeFlow(const Record& record) {
    if (flowCauseOf(record) != FlowCause::repair || record.a == record.b) return;
    if (flowStepOf(record) == FlowStep::begins)
        ++repairs_;
    else if (repairs_ > 0)
        --repairs_;
    if (flowStepOf(record) == FlowStep::ends) repairBytes_ += layout_->copyBytes(record.subject);
}

void StorageState::changeNode(const Record& record) {
    const StoreChange change = storeChangeOf(record);
    const NodeId node(record.subject);
    if (change >= StoreChange::nameServerUp) {
        nameServer_ = change == StoreChange::nameServerUp ? node : NodeId::none();
        return;
    }
    const bool wasLive = standing(node) == NodeStanding::live;
    nodes_[node.index()].standing = static_cast<NodeStanding>(change);
    if (wasLive == (change == StoreChange::back)) return;
    for (const std::uint32_t block : copies_.blocksOn(node)) examine(block);
}

void StorageState::changeFile(const Record& record) {
    const FileChange change = fileChangeOf(record);
    if (change > FileChange::written) return;
    written_[record.subject] = change == FileChange::written;
    const StoredFile& file = layout_->files[record.subject];
    for (std::uint32_t i = 0; i < file.blocks; ++i) examine(file.firstBlock + i);
}

void StorageState::examine(std::uint32_t block) {
    const FileSystemSettings& settings = *layout_->fileSystem;
    const std::uint32_t live = copies_.units(
        block, [this](const BlockReplica& copy) { return !copy.rotten && standing(copy.node) == NodeStanding::live; });
    BlockHealth health = live >= settings.width ? BlockHealth::sound : BlockHealth::underReplicated;
    if (!written_[layout_->fileOfBlock[block]]) {
        health = BlockHealth::absent;
    } else if (live < settings.needed) {
        const bool enough = copies_.units(block, [](const BlockReplica& copy) { return !copy.rotten; }) >= settings.needed;
        health = enough ? BlockHealth::missing : BlockHealth::lost;
    }
    --counts_[static_cast<std::size_t>(health_[block])];
    ++counts_[static_cast<std::size_t>(health)];
    health_[block] = health;
}

double StorageState::usedBytes() const {
    double bytes = 0;
    for (const NodeRow& node : nodes_) bytes += node.bytes;
    return bytes;
}

double StorageState::skew() const {
    double most = 0, all = 0, live = 0;
    for (const NodeId node : layout_->dataNodes) {
        if (standing(node) != NodeStanding::live) continue;
        most = std::max(most, bytesOn(node));
        all += bytesOn(node);
        ++live;
    }
    return all > 0 ? most * live / all : 1;
}

StorageState storageAt(const StorageLayout& layout, const Trace& trace, Time time) {
    StorageState state(layout);
    for (std::size_t i = 0, count = trace.upperBound(time); i < count; ++i) state.read(trace[i]);
    return state;
}

}  // namespace loom
