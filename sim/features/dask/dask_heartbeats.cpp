#include "sim/features/dask/dask_heartbeats.h"

#include <algorithm>
#include <cstdint>
#include <string>

namespace loom {

namespace {

// Every round of beats leaves at most 1 / e of what the scheduler believed before, so more of them change nothing that counts.
constexpr std::int64_t kMaxDaskBlends = 20;

Time daskHeartbeatInterval(std::size_t workers) {
    if (workers <= 10) return Time::fromSeconds(0.5);
    if (workers < 50) return Time::fromSeconds(1);
    return Time::fromSeconds(workers < 200 ? 2 : static_cast<double>(workers) / 200 + 1);
}

}  // namespace

DaskHeartbeats::DaskHeartbeats(DaskCluster& cluster)
    : cluster_(cluster), since_(cluster.graph.taskCount(), Time::never()), bandwidths_(cluster.runtime.platform().nodeCount()) {
    const std::map<std::string, double>& durations = cluster.settings.durations;
    cluster.ledger().setUnknownDuration(cluster.settings.unknownDuration);
    for (std::size_t kind = 0; kind < cluster.graph.kindCount(); ++kind) {
        auto stated = durations.find(std::string(cluster.graph.kindName(KindId(kind))));
        if (stated == durations.end()) stated = durations.find("");
        if (stated != durations.end()) cluster.ledger().observe(KindId(kind), stated->second);
    }
}

void DaskHeartbeats::catchUp() {
    const std::vector<NodeId>& members = cluster_.workers().members();
    const std::int64_t interval = daskHeartbeatInterval(members.size()).nanoseconds();
    const std::int64_t beats = (cluster_.runtime.now() - lastBeat_).nanoseconds() / interval;
    if (beats == 0) return;
    lastBeat_ = lastBeat_ + Time::fromNanoseconds(beats * interval);
    DaskLedger& ledger = cluster_.ledger();
    for (const auto& [kind, tasks] : running_)
        if (const Time oldest = tasks.begin()->first; oldest < lastBeat_)
            ledger.observeRunning(kind, (lastBeat_ - oldest).seconds());
    if (!measured_ || members.empty()) return;
    const double weight = 1 / static_cast<double>(members.size());
    double believed = ledger.bandwidth();
    for (std::int64_t beat = 0; beat < std::min(beats, kMaxDaskBlends); ++beat)
        for (const NodeId node : members) believed = believed * (1 - weight) + bandwidths_[node.index()] * weight;
    ledger.setBandwidth(believed);
    cluster_.show(DaskGauge::bandwidth, believed);
}

void DaskHeartbeats::began(TaskId task) {
    catchUp();
    since_[task.index()] = cluster_.runtime.now();
    running_[cluster_.graph.kind(task)].insert({cluster_.runtime.now(), task});
}

double DaskHeartbeats::ended(TaskId task) {
    if (since_[task.index()].isNever()) return 0;
    catchUp();
    const Time since = std::exchange(since_[task.index()], Time::never());
    const auto kind = running_.find(cluster_.graph.kind(task));
    kind->second.erase({since, task});
    if (kind->second.empty()) running_.erase(kind);
    return (cluster_.runtime.now() - since).seconds();
}

void DaskHeartbeats::fetched(NodeId node, double bytes, Time took) {
    if (bytes <= 1e6) return;
    catchUp();
    measured_ = true;
    double& own = bandwidths_[node.index()];
    own = 0.95 * own + 0.05 * bytes / std::max(0.001, took.seconds());
}

}  // namespace loom
