#include "sim/features/dask/dask_fetcher.h"

#include <algorithm>

#include "core/schedule/online/online_scheduler.h"

namespace loom {

namespace {

constexpr Time kDaskBusyWait = Time::fromNanoseconds(150'000'000);       // retry_busy_worker_later()
constexpr Time kDaskMissingWait = Time::fromNanoseconds(1'000'000'000);  // between calls of find_missing()
constexpr double kDaskUnthrottledBytes = 10e6;                           // transfer_incoming_bytes_throttle_threshold
constexpr std::uint32_t kMaxDaskBreaks = 1000;                           // consecutive broken fetches; Dask would retry for ever

}  // namespace

DaskFetcher::DaskFetcher(DaskCluster& cluster, DaskMemory& memory, DaskHeartbeats& heartbeats, Listener listener)
    : cluster_(cluster),
      memory_(memory),
      heartbeats_(heartbeats),
      listener_(std::move(listener)),
      rows_(cluster.runtime.platform().nodeCount()) {}

void DaskFetcher::want(DataId data, NodeId node, TaskId task) {
    const auto [need, isNew] =
        rows_[node.index()].needs.try_emplace(data, Need{task.valid() ? cluster_.plan.order[task.index()] : 0});
    need->second.tasks.insert(task);
    // A replica stays wanted when its object is lost, and is then listed nowhere.
    if (isNew || need->second.tasks.contains(TaskId())) list(data, node);
}

void DaskFetcher::unwant(DataId data, NodeId node, TaskId task) {
    std::map<DataId, Need>& needs = rows_[node.index()].needs;
    const auto need = needs.find(data);
    if (need != needs.end() && need->second.tasks.erase(task) > 0 && need->second.tasks.empty()) needs.erase(need);
}

void DaskFetcher::landed(DataId data, NodeId node) {
    if (const auto need = rows_[node.index()].needs.extract(data))
        for (const TaskId task : need.mapped().tasks)
            if (task.valid()) listener_.supplied(task);
}

// Enters a needed object under all who hold it now.
void DaskFetcher::list(DataId data, NodeId node) {
    Row& row = rows_[node.index()];
    const auto need = row.needs.find(data);
    if (need == row.needs.end() || row.flying.contains(data)) return;
    for (const ObjectTable::Copy& copy : cluster_.objects.copies(data)) {
        row.byPeer[copy.node].insert({need->second.rank, data});
        offer(node, copy.node, need->second.rank);
    }
}

void DaskFetcher::offer(NodeId node, NodeId peer, std::uint32_t rank) {
    rows_[node.index()].offers.insert(
        {rank, static_cast<std::uint32_t>((peer.index() + rows_.size() - node.index()) % rows_.size())});
    cluster_.stir(node);
}

// The peer may be asked again, and so may all who have got a copy meanwhile.
void DaskFetcher::reopen(NodeId node, NodeId peer) {
    Row& row = rows_[node.index()];
    row.avoided.erase(peer);
    if (const auto listed = row.byPeer.extract(peer))
        for (const auto& [rank, data] : listed.mapped()) list(data, node);
}

// What is listed under the peer; its first object is needed, not on its way, and there.
const DaskFetcher::Ranked& DaskFetcher::tidy(NodeId node, NodeId peer) {
    Row& row = rows_[node.index()];
    Ranked& listed = row.byPeer[peer];
    while (!listed.empty()) {
        const DataId data = listed.begin()->second;
        if (row.needs.contains(data) && !row.flying.contains(data) && cluster_.has(data, peer)) break;
        listed.erase(listed.begin());
        list(data, node);
    }
    return listed;
}

double DaskFetcher::maxIncoming(NodeId node) const {
    return cluster_.settings.memory.transfer * cluster_.plan.limits[node.index()];
}

// The first message is always allowed, however large.
bool DaskFetcher::mayFetch(NodeId node, double bytes) {
    Row& row = rows_[node.index()];
    const bool tooMany = row.messages.size() >= cluster_.settings.maxFetches && row.incoming >= kDaskUnthrottledBytes;
    if (row.messages.empty() || (!tooMany && row.incoming + bytes <= maxIncoming(node))) return true;
    if (!std::exchange(row.toldThrottled, true))
        cluster_.runtime.because(DaskRule::throttled, {}, node,
                                 {static_cast<double>(row.messages.size()), row.incoming,
                                  static_cast<double>(cluster_.settings.maxFetches), maxIncoming(node)});
    return false;
}

void DaskFetcher::pump(NodeId node) {
    Row& row = rows_[node.index()];
    if (row.serving < maxServed(node)) recallRefused(node);
    if (memory_.isPaused(node) || memory_.isSpilling(node)) return;
    while (!row.offers.empty()) {
        const auto [rank, distance] = row.offers.extract(row.offers.begin()).value();
        const NodeId peer((node.index() + distance) % rows_.size());
        if (row.messages.contains(peer) || row.avoided.contains(peer) || !cluster_.lives(peer)) continue;
        const Ranked& listed = tidy(node, peer);
        if (listed.empty()) continue;
        const auto [firstRank, first] = *listed.begin();
        if (firstRank > rank) {
            row.offers.insert({firstRank, distance});
        } else if (!mayFetch(node, cluster_.graph.dataBytes(first))) {
            row.offers.insert({firstRank, distance});
            return;
        } else if (Row& server = rows_[peer.index()]; server.serving >= maxServed(peer)) {
            cluster_.runtime.because(DaskRule::peerBusy, *row.needs.at(first).tasks.begin(), node,
                                     {static_cast<double>(server.serving), static_cast<double>(maxServed(peer))}, peer.value);
            row.avoided.insert(peer);
            server.refused.push_back({node, cluster_.runtime.now()});
        } else {
            send(node, peer);
        }
    }
    row.toldThrottled = false;
}

// Refused workers retry every 0.15 s. Only the first retry after the worker has room again is simulated.
void DaskFetcher::recallRefused(NodeId node) {
    for (const Refusal& refusal : std::exchange(rows_[node.index()].refused, {})) {
        const Time waited = cluster_.runtime.now() - refusal.at;
        cluster_.whileAlive(refusal.node, nextMultiple(kDaskBusyWait, waited) - waited,
                            [this, asker = refusal.node, node] { reopen(asker, node); });
    }
}

void DaskFetcher::send(NodeId node, NodeId peer) {
    Row& row = rows_[node.index()];
    const double room = std::min(cluster_.settings.messageBytes, maxIncoming(node) - row.incoming);
    std::vector<DataId> objects;
    double bytes = 0;
    while (!tidy(node, peer).empty()) {
        const DataId data = row.byPeer[peer].begin()->second;
        if (!objects.empty() && bytes + cluster_.graph.dataBytes(data) > room) break;
        objects.push_back(data);
        bytes += cluster_.graph.dataBytes(data);
        row.flying.insert(data);
    }
    const TaskId first = *row.needs.at(objects.front()).tasks.begin();
    cluster_.runtime.because(first.valid() ? DaskRule::fetches : DaskRule::handsOver, first, node,
                             {static_cast<double>(objects.size()), bytes}, peer.value);
    Batch& message = row.messages[peer] = {.bytes = bytes, .underWay = bytes, .begun = cluster_.runtime.now()};
    for (const DataId data : objects) {
        memory_.touch(data, peer);
        const FlowOrder order{.purpose = FlowPurpose::object,
                              .from = peer,
                              .to = node,
                              .bytes = cluster_.graph.dataBytes(data),
                              .disks = cluster_.objects.isSpilled(data, peer) ? FlowDisks::read : FlowDisks::none,
                              .delay = cluster_.settings.transfer,
                              .data = data};
        message.transfers[data] =
            cluster_.runtime.move(order, [this, data, node, peer](Reason reason) { ended(data, node, peer, reason); });
    }
    ++rows_[peer.index()].serving;
    memory_.setIncoming(node, row.incoming += bytes);
}

void DaskFetcher::ended(DataId data, NodeId node, NodeId peer, Reason reason) {
    Row& row = rows_[node.index()];
    Batch& message = row.messages.at(peer);
    const double bytes = cluster_.graph.dataBytes(data);
    message.transfers.erase(data);
    message.underWay -= bytes;
    message.broken = message.broken || reason != Reason::none;
    row.flying.erase(data);
    memory_.setIncoming(node, row.incoming -= bytes);
    if (reason == Reason::none) listener_.arrived(data, node);
    list(data, node);
    if (!message.transfers.empty()) return;
    if (message.broken) {
        avoidAfterBreak(node, peer);
    } else {
        row.breaks = 0;
        heartbeats_.fetched(node, message.bytes, cluster_.runtime.now() - message.begun);
        cluster_.addTo(DaskGauge::fetched, message.bytes, node);
    }
    close(node, peer);
}

void DaskFetcher::avoidAfterBreak(NodeId node, NodeId peer) {
    Row& row = rows_[node.index()];
    if (!cluster_.lives(node)) return;
    cluster_.runtime.because(DaskRule::fetchBroke, {}, node, {kDaskMissingWait.seconds()}, peer.value);
    row.avoided.insert(peer);
    cluster_.whileAlive(node, kDaskMissingWait, [this, node, peer] { reopen(node, peer); });
    if (++row.breaks < kMaxDaskBreaks) return;
    const Platform& platform = cluster_.runtime.platform();
    cluster_.runtime.fail(Message("worker %1 could not fetch from %2 in %3 attempts",
                                  {platform.node(node).name, platform.node(peer).name, row.breaks}));
}

void DaskFetcher::close(NodeId node, NodeId peer) {
    Row& row = rows_[node.index()];
    const Batch message = std::move(row.messages.extract(peer).mapped());
    row.incoming = row.messages.empty() ? 0 : row.incoming - message.underWay;
    memory_.setIncoming(node, row.incoming);
    cluster_.addTo(DaskGauge::fetchTime, (cluster_.runtime.now() - message.begun).seconds(), node);
    for (const auto& [data, ticket] : message.transfers) {
        cluster_.runtime.cancel(ticket);
        row.flying.erase(data);
        list(data, node);
    }
    --rows_[peer.index()].serving;
    cluster_.stir(peer);
    offer(node, peer, 0);
}

void DaskFetcher::wipe(NodeId node) {
    Row& row = rows_[node.index()];
    while (!row.messages.empty()) close(node, row.messages.begin()->first);
    for (std::size_t n = 0; n < rows_.size(); ++n) {
        if (rows_[n].messages.contains(node)) close(NodeId(n), node);
        reopen(NodeId(n), node);
    }
    row = {};
}

}  // namespace loom
