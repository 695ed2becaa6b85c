#include "sim/features/storage/file_system.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace loom {

FileSystem::FileSystem(const StorageLayout& layout, const std::vector<Partition>& partitions, StoreListener& listener)
    : layout_(layout), listener_(listener), nodes_(layout, partitions, copies_, agenda_) {
    agenda_.needsBalancing = settings_.balancer;
}

template <class Breaks>
void FileSystem::breakFlows(const Breaks& breaks, Context& context) {
    for (std::uint32_t id = 0; id < transfers_.flowSlots(); ++id) {
        if (!transfers_.flow(id).to.valid() || !breaks(transfers_.flow(id))) continue;
        if (transfers_.flow(id).begun) context.request(Cancel{ActivityId(id)});
        flowEnded(ActivityId(id), Reason::nodeIsDown, context);
    }
}

void FileSystem::start(Context& context) {
    if (nodes_.nameServer().valid())
        context.note(RecordKind::storeChanged, nodes_.nameServer().value, static_cast<std::uint32_t>(StoreChange::nameServerUp));
    for (std::uint32_t block = 0; block < layout_.blockCount(); ++block) repairs_.consider(block, context);
}

void FileSystem::handle(const Event& event, Context& context) {
    if (const auto* arrived = std::get_if<Arrived>(&event)) {
        transfers_.flow(arrived->id.value).rotten = transfers_.flow(arrived->id.value).rotten || arrived->corrupt;
        flowEnded(arrived->id, Reason::none, context);
    } else if (const auto* lost = std::get_if<Lost>(&event)) {
        flowEnded(lost->id, lost->reason == Reason::none ? Reason::nodeIsDown : lost->reason, context);
    } else if (const auto* timer = std::get_if<TimerFired>(&event)) {
        ring(agenda_.alarms.take(timer->id), context);
    } else if (const auto* node = std::get_if<NodeChanged>(&event)) {
        hear(*node, context);
    } else if (const auto* link = std::get_if<LinkChanged>(&event)) {
        routesChanged_ = nodes_.reach().hear(*link) || routesChanged_;
    } else if (const auto* partition = std::get_if<PartitionChanged>(&event)) {
        nodes_.reach().hear(*partition);
        routesChanged_ = true;
    }
}

void FileSystem::settle(Context& context) {
    transfers_.recycle();
    agenda_.alarms.recycle();
    reviewNodes(context);
    if (std::exchange(clusterChanged_, false)) {
        clients_.wakeWaiting();
        agenda_.retriesParked = !agenda_.parked.empty();
        agenda_.needsBalancing = settings_.balancer;
        agenda_.busyBlocks = 0;
    }
    clients_.advance(context);
    balancer_.continueMoves(context);
    repairs_.planRound(context);
    transfers_.sendQueued(context);
}

void FileSystem::read(const StoreRequest& request, Context&) { clients_.open(request, false); }

void FileSystem::write(const StoreRequest& request, Context& context) {
    blocks_.dropFile(request.file, context);
    clients_.open(request, true);
}

std::vector<NodeId> FileSystem::holders(std::uint32_t file) const {
    std::vector<NodeId> nodes;
    if (state(file) == FileState::absent) return nodes;
    for (const BlockReplica& copy : copies_.of(layout_.files[file].firstBlock))
        if (nodes_.serves(copy)) nodes.push_back(copy.node);
    return nodes;
}

NodeId FileSystem::nearest(std::uint32_t file, NodeId reader) const {
    const StoredFile& stored = layout_.files[file];
    double local = 0, all = 0;
    NodeId other;  // the closest source of the first block that the reader lacks
    for (std::uint32_t i = 0; i < std::min(stored.blocks, StorageLayout::kSampledBlocks); ++i) {
        const std::uint32_t block = stored.firstBlock + i;
        NodeId best;
        for (const BlockReplica& copy : copies_.of(block)) {
            if (!nodes_.serves(copy) || (settings_.coded() && copy.node == reader)) continue;
            if (!best.valid() || layout_.distance(copy.node, reader) < layout_.distance(best, reader)) best = copy.node;
        }
        all += layout_.blockBytes(block);
        if (best == reader)
            local += layout_.blockBytes(block);
        else if (!other.valid())
            other = best;
    }
    return !other.valid() || (local > 0 && 2 * local >= all) ? reader : other;
}

Message FileSystem::trouble() const {
    if (!nodes_.namesServed()) return Message("the name server is down");
    return !clients_.anyWaiting() ? Message() : Message("the name server, or enough data nodes, cannot be reached");
}

// Alarms cannot be cancelled, so each handler checks whether it still has work.
void FileSystem::ring(const FileSystemAlarm& alarm, Context& context) {
    switch (alarm.what) {
        case FileSystemAlarm::For::silence:
        case FileSystemAlarm::For::failover:
            return changedNodes_.push_back(alarm.node);
        case FileSystemAlarm::For::round:
            return repairs_.markRoundDue();
        case FileSystemAlarm::For::access:
            return clients_.wake(alarm.subject);
        case FileSystemAlarm::For::order:
            return repairs_.orderDue(alarm.subject, context);
        case FileSystemAlarm::For::scan:
            if (const BlockReplica* copy = copies_.find(alarm.subject, alarm.node);
                copy == nullptr || copy->gone || !copy->rotten)
                return;
            if (nodes_.isLive(alarm.node)) return repairs_.condemn(alarm.subject, alarm.node, context);
            return agenda_.setAlarm(alarm, settings_.scan, context);
    }
}

void FileSystem::flowEnded(ActivityId id, Reason broken, Context& context) {
    if (!transfers_.flow(id.value).to.valid()) return;  // it was stopped in this instant
    const BlockTransfer flow = transfers_.closeFlow(id, broken == Reason::none ? FlowStep::ends : FlowStep::breaks, context);
    if (flow.cause >= FlowCause::repair) return repairs_.flowEnded(flow, id, broken, context);
    clients_.flowEnded(flow, broken, context);
}

void FileSystem::hear(const NodeChanged& change, Context& context) {
    switch (change.what) {
        case NodeChanged::What::life:
        case NodeChanged::What::gone:
            changeLife(change, context);
            break;
        case NodeChanged::What::pause:
            nodes_[change.node].paused = !change.up;
            break;
        case NodeChanged::What::disk:
            if (layout_.isDataNode(change.node)) changeDisk(change, context);
            break;
        case NodeChanged::What::rot:
            return blocks_.rotOne(change, context);
        default:
            return;
    }
    changedNodes_.push_back(change.node);
    clusterChanged_ = true;
}

void FileSystem::changeLife(const NodeChanged& change, Context& context) {
    DataNode& node = nodes_[change.node];
    node.up = change.what == NodeChanged::What::life && change.up;
    node.gone = !node.up && (change.forGood || change.what == NodeChanged::What::gone);
    if (!node.up) {
        breakFlows([&](const BlockTransfer& flow) { return flow.from == change.node || flow.to == change.node; }, context);
        transfers_.failOrdersTo(change.node, context);
        // A provider keeps no disk of a node that it takes back.
        const bool takenBack = change.reason == Reason::reclaimed || change.reason == Reason::scaledIn;
        if (node.gone || takenBack || settings_.crashWipes) blocks_.destroyCopies(change.node, std::nullopt, context);
    }
    for (const std::uint32_t block : copies_.blocksOn(change.node)) blocks_.examine(block, change.node, context);
}

void FileSystem::changeDisk(const NodeChanged& change, Context& context) {
    DataNode& node = nodes_[change.node];
    std::erase(node.disks, change.disk);
    if (change.up) node.disks.push_back(change.disk);
    const std::size_t all = std::max<std::size_t>(1, layout_.platform->node(change.node).disks.size());
    node.capacity =
        node.disks.empty() ? 0 : settings_.capacity * static_cast<double>(node.disks.size()) / static_cast<double>(all);
    if (change.up) return;
    const auto breaks = [&](const BlockTransfer& flow) {
        if (flow.to == change.node && flow.disk != DiskAccess::streamRead && node.disks.empty()) return true;
        if (flow.from != change.node || flow.disk == DiskAccess::streamWrite) return false;
        const BlockReplica* copy = copies_.find(flow.block, flow.from);
        return copy != nullptr && copy->disk == change.disk;
    };
    breakFlows(breaks, context);
    if (node.disks.empty()) transfers_.failOrdersTo(change.node, context);
    blocks_.destroyCopies(change.node, change.disk, context);
}

void FileSystem::reviewNodes(Context& context) {
    if (changedNodes_.empty() && !routesChanged_) return;
    if (nodes_.reviewNameServer(context)) routesChanged_ = true;
    const std::vector<NodeId> changed = std::exchange(changedNodes_, {});
    clusterChanged_ = clusterChanged_ || routesChanged_;
    for (const NodeId node : std::exchange(routesChanged_, false) ? layout_.dataNodes : changed)
        if (node.valid() && layout_.isDataNode(node)) reviewNode(node, context);
}

void FileSystem::reviewNode(NodeId node, Context& context) {
    DataNode& known = nodes_[node];
    if (!nodes_.isHeard(node)) {
        if (nodes_.isLive(node)) {
            known.silentSince = context.now();
            setLiveness(node, DataNode::Liveness::silent, context);
            agenda_.setAlarm({FileSystemAlarm::For::silence, 0, node}, settings_.stale, context);
            agenda_.setAlarm({FileSystemAlarm::For::silence, 0, node}, settings_.dead, context);
        }
        return reviewSilence(node, context);
    }
    const bool returns = !nodes_.isLive(node);
    if (returns) setLiveness(node, DataNode::Liveness::live, context);
    if (returns || known.unreported) report(node, context);
}

void FileSystem::reviewSilence(NodeId node, Context& context) {
    const DataNode& known = nodes_[node];
    const Time silence = context.now() - known.silentSince;
    if (!nodes_.namesServed()) return;
    if (known.liveness == DataNode::Liveness::silent && silence >= settings_.stale) {
        setLiveness(node, DataNode::Liveness::stale, context);
        // Transfers that have stalled on this node for so long turn to another node.
        const auto stands = [&](const BlockTransfer& flow) {
            const bool isClient = flow.cause < FlowCause::repair && clients_.clientOf(flow.owner) == node;
            return (flow.from == node || flow.to == node) && !isClient &&
                   (known.paused || !nodes_.reach().leads(flow.from, flow.to));
        };
        breakFlows(stands, context);
    }
    if (known.liveness == DataNode::Liveness::stale && silence >= settings_.dead) {
        setLiveness(node, DataNode::Liveness::dead, context);
        report(node, context);
    }
}

void FileSystem::setLiveness(NodeId node, DataNode::Liveness liveness, Context& context) {
    nodes_.setLiveness(node, liveness);
    clusterChanged_ = true;
    context.note(RecordKind::storeChanged, node.value, static_cast<std::uint32_t>(liveness));
}

// The name server learns what the node has, or that it has nothing any more.
void FileSystem::report(NodeId node, Context& context) {
    nodes_[node].unreported = false;
    for (const std::uint32_t block : copies_.blocksOn(node)) {
        if (copies_.find(block, node)->gone) copies_.remove(block, node);
        repairs_.consider(block, context);
    }
}

}  // namespace loom
