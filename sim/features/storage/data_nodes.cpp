#include "sim/features/storage/data_nodes.h"

#include <algorithm>
#include <cassert>
#include <numeric>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

DataNodes::DataNodes(const StorageLayout& layout, const std::vector<Partition>& partitions, const ReplicaTable& copies,
                     FileSystemAgenda& agenda)
    : layout_(layout),
      agenda_(agenda),
      reach_(*layout.platform, partitions),
      rows_(layout.platform->nodeCount()),
      liveCount_(static_cast<std::uint32_t>(layout.dataNodes.size())) {
    const std::vector<NodeId>& all = layout.dataNodes;
    for (const NodeId node : all) {
        DataNode& added = rows_[node.index()];
        added.disks.resize(std::max<std::size_t>(1, layout.platform->node(node).disks.size()));
        std::iota(added.disks.begin(), added.disks.end(), std::uint16_t{0});
        added.capacity = layout_.fileSystem->capacity;
    }
    for (std::uint32_t block = 0; block < layout.blockCount(); ++block) {
        const double bytes = layout.copyBytes(block);
        for (const BlockReplica& copy : copies.of(block)) rows_[copy.node.index()].used += bytes;
    }
    constexpr std::size_t kMaxWitnesses = 9;
    const std::size_t count = std::min(kMaxWitnesses, all.size());
    for (std::size_t i = 0; i < count; ++i) witnesses_.push_back(all[(2 * i + 1) * all.size() / (2 * count)]);
    if (!layout.nameServers.empty()) nameServer_ = layout.nameServers.front();
}

void DataNodes::setLiveness(NodeId node, DataNode::Liveness liveness) {
    assert(layout_.isDataNode(node) && rows_[node.index()].liveness != liveness);
    if (isLive(node)) --liveCount_;
    if (liveness == DataNode::Liveness::live) ++liveCount_;
    rows_[node.index()].liveness = liveness;
}

bool DataNodes::namesAreGone() const {
    return nameServer_.valid() && ranges::all_of(layout_.nameServers, [this](NodeId node) { return rows_[node.index()].gone; });
}

bool DataNodes::reviewNameServer(Context& context) {
    if (!nameServer_.valid() || (namesServed_ && canServeNames(nameServer_))) return false;
    if (std::exchange(namesServed_, false))
        context.note(RecordKind::storeChanged, nameServer_.value, static_cast<std::uint32_t>(StoreChange::nameServerDown));
    const auto successor = ranges::find_if(layout_.nameServers, [this](NodeId node) { return canServeNames(node); });
    if (successor == layout_.nameServers.end()) {
        failoverAt_.reset();
        return false;
    }
    if (!failoverAt_) {
        failoverAt_ = context.now() + layout_.fileSystem->failover;
        agenda_.setAlarm({FileSystemAlarm::For::failover}, layout_.fileSystem->failover, context);
    }
    if (context.now() < *failoverAt_) return false;
    failoverAt_.reset();
    nameServer_ = *successor;
    namesServed_ = true;
    context.note(RecordKind::storeChanged, nameServer_.value, static_cast<std::uint32_t>(StoreChange::nameServerUp));
    return true;
}

bool DataNodes::isHeard(NodeId node) const {
    return rows_[node.index()].up && !rows_[node.index()].paused &&
           (nameServer_.valid() ? reach_.joins(node, nameServer_) : isWithMajority(node));
}

std::optional<Time> DataNodes::askNameServer(NodeId client) const {
    if (!nameServer_.valid()) return Time::zero();
    if (!namesServed_ || !reach_.joins(client, nameServer_)) return std::nullopt;
    const Platform& platform = *layout_.platform;
    return Time::fromSeconds(platform.pathCost(client, nameServer_).latency + platform.pathCost(nameServer_, client).latency);
}

// A name server outside the cluster hears the nodes that the majority hears. If the cluster is split in half, it hears both
// halves.
bool DataNodes::isWithMajority(NodeId node) const {
    const auto joined = ranges::count_if(witnesses_, [&](NodeId witness) { return reach_.joins(node, witness); });
    const auto largestOther = [&] {
        std::ptrdiff_t most = 0;
        for (const NodeId other : witnesses_)
            most = std::max(most, ranges::count_if(witnesses_, [&](NodeId witness) { return reach_.joins(other, witness); }));
        return most;
    };
    return 2 * static_cast<std::size_t>(joined) > witnesses_.size() || joined >= largestOther();
}

// A name server with standbys steps down when it is cut off from the majority.
bool DataNodes::canServeNames(NodeId node) const {
    return rows_[node.index()].up && !rows_[node.index()].paused && (layout_.nameServers.size() == 1 || isWithMajority(node));
}

}  // namespace loom
