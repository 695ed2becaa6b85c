#include "core/features/storage/storage_rules.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"

namespace loom {

StorageRules::StorageRules(const StorageLayout& layout) : layout_(&layout), state_(layout), nodes_(layout.platform->nodeCount()) {
    if (layout.objectStore) objects_.emplace(layout);
}

std::string StorageRules::blockName(std::uint32_t block) const {
    const std::uint32_t file = layout_->fileOfBlock[block];
    return "block " + std::to_string(block - layout_->files[file].firstBlock) + " of file " + layout_->fileName(file);
}

std::uint32_t StorageRules::unitsOf(std::uint32_t block) const {
    return state_.copies().units(block, [](const BlockReplica&) { return true; });
}

std::pair<std::uint32_t, bool> StorageRules::spreadOf(std::uint32_t block, NodeId without) const {
    NodeId first;
    bool twoRacks = false;
    const std::uint32_t units = state_.copies().units(block, [&](const BlockReplica& copy) {
        if (copy.node == without || state_.standing(copy.node) != NodeStanding::live) return false;
        if (!first.valid()) first = copy.node;
        twoRacks = twoRacks || layout_->distance(first, copy.node) == 2;
        return true;
    });
    return {units, twoRacks};
}

void StorageRules::read(const Record& record) {
    if (record.time > now_) endInstant();
    now_ = record.time;
    if (std::string wrong = objects_ ? objects_->read(record) : ""; !wrong.empty()) blame("object store", std::move(wrong));
    if (!isStorageRecord(record)) return readCluster(record);
    if (!state_.fits(record)) return blame("record", "a record names a file, block, unit or node that the store has not");
    lastChange_ = now_;
    if (record.kind == RecordKind::blockChanged) checkBlock(record);
    if (record.kind == RecordKind::blockFlow) checkFlow(record);
    if (record.kind == RecordKind::storeChanged) checkNode(record);
    if (record.kind == RecordKind::fileChanged) checkFile(record);
    state_.read(record);
}

void StorageRules::readCluster(const Record& record) {
    switch (record.kind) {
        case RecordKind::nodeDown:
            crashedNodes_.emplace(record.subject);
            [[fallthrough]];
        case RecordKind::nodeUp:
            nodes_[record.subject].up = record.kind == RecordKind::nodeUp;
            break;
        case RecordKind::linkDown:
        case RecordKind::diskDown:
        case RecordKind::partitionBegin:
            ++disturbances_;
            break;
        case RecordKind::linkUp:
        case RecordKind::diskUp:
        case RecordKind::partitionEnd:
            --disturbances_;
            break;
        case RecordKind::runEnd:
            endInstant();
            return checkQuiet();
        default:
            return;
    }
    lastChange_ = now_;
}

void StorageRules::checkBlock(const Record& record) {
    const std::uint32_t block = record.subject;
    const BlockChange change = blockChangeOf(record);
    if (change <= BlockChange::moved) return checkNewCopy(record);
    if (change == BlockChange::lost) {
        lost_.insert(block);
        if (unitsOf(block) >= layout_->fileSystem->needed)
            blame("loss", blockName(block) + " is said to be lost, but enough of it is left");
        return;
    }
    const BlockReplica* copy = state_.copies().find(block, record.from());
    if (copy == nullptr)
        return blame("copies", blockName(block) + " changes on " + nodeName(record.from()) + ", which has no copy of it");
    if (change == BlockChange::condemned && (!copy->rotten || !layout_->fileSystem->checksums))
        blame("copies", "a checksum finds " + blockName(block) + " on " + nodeName(record.from()) + " wrong, which it cannot");
    if (change == BlockChange::surplus) checkSurplus(record);
    damagedBlocks_.push_back(block);
}

void StorageRules::checkNewCopy(const Record& record) {
    const std::uint32_t block = record.subject;
    const NodeId node = record.from();
    const auto wrong = [&](const char* rule, const char* why) {
        blame(rule, nodeName(node) + " gets " + blockName(block) + why);
    };
    if (state_.copies().find(block, node) != nullptr) wrong("copies", " a second time");
    if (!layout_->isDataNode(node)) wrong("copies", ", but keeps no data");
    if (delivered_.erase({block, node}) == 0) wrong("copies", ", but nothing has brought it there");
    if (lost_.contains(block)) wrong("loss", ", which is lost");
    if (state_.bytesOn(node) + layout_->copyBytes(block) > layout_->fileSystem->capacity * (1 + 1e-9))
        wrong("capacity", " beyond its capacity");
}

void StorageRules::checkSurplus(const Record& record) {
    const auto [before, twoBefore] = spreadOf(record.subject, NodeId::none());
    const auto [after, twoAfter] = spreadOf(record.subject, record.from());
    const std::string what = " is deleted on " + nodeName(record.from()) + " as surplus, which leaves it ";
    // The balancer's new replica replaces the one that it deletes, even in an under-replicated block.
    const bool moved = movedFrom_.erase({record.subject, record.from()}) > 0;
    if (!moved && after < std::min(before, layout_->fileSystem->width))
        blame("surplus", blockName(record.subject) + what + "short of copies");
    if (!moved && after > 1 && twoBefore && !twoAfter && layout_->spansRacks())
        blame("surplus", blockName(record.subject) + what + "in one rack");
}

void StorageRules::checkFlow(const Record& record) {
    const FileSystemSettings& settings = *layout_->fileSystem;
    const std::uint32_t block = record.subject;
    const NodeId from = record.from(), to = record.to();
    const FlowCause cause = flowCauseOf(record);
    const auto wrong = [&](const char* rule, const std::string& why) {
        blame(rule, blockName(block) + " flows from " + nodeName(from) + " to " + nodeName(to) + why);
    };
    const bool sendsRepair = cause == FlowCause::repair && from != to;
    if (flowStepOf(record) != FlowStep::breaks && (!nodes_[from.index()].up || !nodes_[to.index()].up))
        wrong("dead node", ", one of which is down");
    if (flowStepOf(record) == FlowStep::begins) {
        flows_.emplace(block, from, to);
        if (sendsRepair && ++nodes_[from.index()].repairs > settings.hardStreams)
            wrong("throttle", ", which sends too many repairs at once");
        if (cause == FlowCause::repair && !sendsRepair) {
            const auto units = gathered_.extract({block, to});
            if (!units || units.mapped() < settings.needed) wrong("source", ", decoded from too few units");
        } else if (const BlockReplica* copy = state_.copies().find(block, from);
                   cause != FlowCause::write && (copy == nullptr || copy->unit != blockUnitOf(record))) {
            wrong("source", ", but it is not there");
        }
        return;
    }
    const auto open = flows_.find({block, from, to});
    if (open == flows_.end()) return wrong("transfer", " to its end without having begun");
    flows_.erase(open);
    if (sendsRepair) --nodes_[from.index()].repairs;
    if (flowStepOf(record) == FlowStep::breaks) return;
    if (cause >= FlowCause::write) delivered_.emplace(block, to);
    if (sendsRepair && settings.coded()) ++gathered_[{block, to}];
    if (cause == FlowCause::balance) movedFrom_.emplace(block, from);
    if (const auto read = reads_.find({layout_->fileOfBlock[block], to}); cause < FlowCause::write && read != reads_.end())
        ++read->second.second;
}

void StorageRules::checkNode(const Record& record) {
    const NodeId node(record.subject);
    NodeFacts& facts = nodes_[record.subject];
    const StoreChange change = storeChangeOf(record);
    if (change >= StoreChange::nameServerUp) namesServed_ = change == StoreChange::nameServerUp;
    if (change == StoreChange::silent) facts.silentSince = now_;
    if ((change == StoreChange::back || change == StoreChange::nameServerUp) && !facts.up)
        blame("dead node", nodeName(node) + " serves the file system, but is down");
    if (change != StoreChange::stale && change != StoreChange::dead) return;
    const Time due = facts.silentSince + (change == StoreChange::stale ? layout_->fileSystem->stale : layout_->fileSystem->dead);
    if (state_.standing(node) == NodeStanding::live || now_ < due)
        blame("heartbeat", nodeName(node) + " is given up before it has been silent for long enough");
    if (!namesServed_) blame("heartbeat", nodeName(node) + " is given up while there is no name server");
}

void StorageRules::checkFile(const Record& record) {
    const StoredFile& file = layout_->files[record.subject];
    const FileChange change = fileChangeOf(record);
    const auto wrong = [&](const char* why) { blame("file", "file " + layout_->fileName(record.subject) + why); };
    if (change == FileChange::writeBegins)
        lost_.erase(lost_.lower_bound(file.firstBlock), lost_.lower_bound(file.firstBlock + file.blocks));
    for (std::uint32_t i = 0; change == FileChange::written && i < file.blocks; ++i)
        if (unitsOf(file.firstBlock + i) < layout_->fileSystem->needed)
            return wrong(" is said to be written, but a block of it is not");
    if (change < FileChange::readBegins) return;
    const std::pair key(record.subject, record.from());
    auto& [open, units] = reads_[key];
    if (change == FileChange::readBegins) {
        ++open;
        return;
    }
    if (open == 0) wrong(" is read to its end without a beginning");
    if (change != FileChange::readBreaks && !state_.isWritten(record.subject)) wrong(" is read, but not written");
    if (change != FileChange::readBreaks && file.blocks > 0 && units < std::uint64_t{file.blocks} * layout_->fileSystem->needed)
        wrong(" is said to be read, but not all of its blocks have come");
    if (open <= 1)
        reads_.erase(key);
    else
        --open;
}

void StorageRules::endInstant() {
    for (const std::uint32_t block : std::exchange(damagedBlocks_, {}))
        if (state_.isWritten(layout_->fileOfBlock[block]) && unitsOf(block) < layout_->fileSystem->needed &&
            !lost_.contains(block))
            blame("loss", "too little is left of " + blockName(block) + ", but it was not said to be lost");
    delivered_.clear();
    movedFrom_.clear();
    ranges::erase_if(crashedNodes_, [this](NodeId node) { return nodes_[node.index()].up; });
    if (crashedNodes_.empty() || !layout_->fileSystem) return crashedNodes_.clear();
    for (const auto& [block, from, to] : flows_)
        if (crashedNodes_.contains(from) || crashedNodes_.contains(to))
            blame("dead node", blockName(block) + " flowed on although a node of its way went down");
    for (const NodeId node : std::exchange(crashedNodes_, {}))
        if (layout_->isDataNode(node) && state_.standing(node) == NodeStanding::live)
            blame("heartbeat", nodeName(node) + " went down, but did not fall silent");
}

void StorageRules::checkQuiet() {
    if (!layout_->fileSystem) return;
    const FileSystemSettings& settings = *layout_->fileSystem;
    const Time longestWait = settings.dead + settings.retry + settings.failover + settings.interval + settings.interval;
    if (now_ <= lastChange_ + longestWait || !flows_.empty() || disturbances_ != 0 || !namesServed_) return;
    if (settings.work == 0 || std::isfinite(settings.capacity)) return;
    std::vector<NodeId> live;
    for (const NodeId node : layout_->dataNodes) {
        const NodeStanding standing = state_.standing(node);
        if (standing == NodeStanding::silent || standing == NodeStanding::stale)
            return blame("heartbeat", nodeName(node) + " has long been silent, and is not declared dead");
        if (standing == NodeStanding::dead) continue;
        live.push_back(node);
        if (!layout_->platform->pathCost(live.front(), node).reachable) return;
    }
    // By StoredFile::allowed: how many replicas the live nodes can hold, and whether in two racks.
    std::vector<std::pair<std::size_t, bool>> possible;
    for (std::size_t set = 0; set < std::max<std::size_t>(1, layout_->allowedNodes.size()); ++set) {
        std::vector<NodeId> nodes = live;
        if (set > 0) ranges::erase_if(nodes, [&](NodeId node) { return !layout_->allowedNodes[set][node.index()]; });
        possible.emplace_back(std::min<std::size_t>(settings.width, nodes.size()),
                              ranges::any_of(nodes, [&](NodeId node) { return layout_->distance(nodes.front(), node) == 2; }));
    }
    for (std::uint32_t block = 0; block < layout_->blockCount(); ++block) {
        const auto [units, spread] = spreadOf(block, NodeId::none());
        if (units < settings.needed || !state_.isWritten(layout_->fileOfBlock[block])) continue;
        const auto [wanted, twoRacks] = possible[layout_->files[layout_->fileOfBlock[block]].allowed];
        if (units != wanted)
            return blame("redundancy", "all is quiet, but " + blockName(block) + " has " + std::to_string(units) +
                                           " copies or units, not " + std::to_string(wanted));
        if (twoRacks && !spread && layout_->spansRacks())
            return blame("redundancy", "all is quiet, but " + blockName(block) + " is in one rack");
    }
}

}  // namespace loom
