#include "sim/features/dask/dask_memory.h"

#include <algorithm>
#include <cmath>

#include "core/base/function.h"
#include "core/schedule/online/online_scheduler.h"

namespace loom {

DaskMemory::DaskMemory(DaskCluster& cluster, Function<void(NodeId)> terminate)
    : cluster_(cluster),
      settings_(cluster.settings.memory),
      terminate_(std::move(terminate)),
      rows_(cluster.runtime.platform().nodeCount()) {}

double DaskMemory::process(NodeId node) const {
    if (cluster_.status(node) == DaskStatus::absent) return 0;
    const Row& row = rows_[node.index()];
    return settings_.unmanaged + row.leaked + row.working + row.incoming + cluster_.objects.memoryBytes(node);
}

void DaskMemory::recount(NodeId node) {
    const double bytes = cluster_.objects.memoryBytes(node) + cluster_.objects.diskBytes(node);
    stored_ = std::max(0.0, stored_ + bytes - cluster_.ledger().stored(node));
    cluster_.ledger().setStored(node, bytes);
    cluster_.stir(node);
}

void DaskMemory::forget(DataId data, NodeId node) {
    Row& row = rows_[node.index()];
    if (const auto age = row.ages.extract(data)) row.byAge.erase(age.mapped());
}

void DaskMemory::touch(DataId data, NodeId node) {
    if (std::isinf(cluster_.plan.limits[node.index()]) || cluster_.objects.isSpilled(data, node)) return;
    forget(data, node);
    const Age age{cluster_.graph.dataBytes(data) <= mark(settings_.target, node), ++clock_};
    rows_[node.index()].ages.emplace(data, age);
    rows_[node.index()].byAge.emplace(age, data);
}

bool DaskMemory::keep(DataId data, NodeId node) {
    if (!cluster_.objects.add(data, node)) return false;
    cluster_.ledger().arrived(data, node);
    touch(data, node);
    recount(node);
    return true;
}

void DaskMemory::release(DataId data, NodeId node) {
    forget(data, node);
    cluster_.objects.release(data, node);
    recount(node);
}

void DaskMemory::release(DataId data) {
    while (cluster_.objects.exists(data)) release(data, cluster_.objects.copies(data).back().node);
}

std::vector<DataId> DaskMemory::wipe(NodeId node) {
    Row& row = rows_[node.index()];
    countPause(node);
    cluster_.runtime.cancel(row.write);
    row = {};
    std::vector<DataId> lost = cluster_.objects.loseNode(node);
    recount(node);
    return lost;
}

std::vector<DataId> DaskMemory::loseDisk(NodeId node) {
    std::vector<DataId> lost = cluster_.objects.loseDisk(node);
    recount(node);
    return lost;
}

// What a task states includes its results, which it builds while it runs.
double DaskMemory::workingBytes(TaskId task) const {
    double results = 0;
    for (const DataId data : cluster_.graph.outputs(task)) results += cluster_.graph.dataBytes(data);
    return std::max(results, cluster_.graph.memory(task));
}

double DaskMemory::seize(TaskId task, NodeId node) {
    Row& row = rows_[node.index()];
    ++row.tasks;
    row.working += workingBytes(task);
    double read = 0;
    for (const DataId data : cluster_.graph.inputs(task)) {
        if (std::isinf(cluster_.plan.limits[node.index()]) || !cluster_.graph.producer(data).valid()) continue;
        Hold& hold = row.held[data];
        ++hold.tasks;
        if (cluster_.objects.isSpilled(data, node)) {
            const double bytes = cluster_.graph.dataBytes(data);
            const bool staysOnDisk = bytes > mark(settings_.target, node);
            if (!hold.unmanaged) read += bytes;
            if (std::exchange(hold.unmanaged, staysOnDisk) != staysOnDisk) row.working += staysOnDisk ? bytes : -bytes;
            if (!staysOnDisk) cluster_.objects.unspill(data, node);
        }
        touch(data, node);
    }
    return read;
}

void DaskMemory::giveBack(TaskId task, NodeId node) {
    Row& row = rows_[node.index()];
    row.working -= workingBytes(task);
    row.leaked += settings_.leak;
    for (const DataId data : cluster_.graph.inputs(task)) {
        const auto hold = row.held.find(data);
        if (hold == row.held.end() || --hold->second.tasks > 0) continue;
        if (hold->second.unmanaged) row.working -= cluster_.graph.dataBytes(data);
        row.held.erase(hold);
    }
    if (--row.tasks == 0) row.working = 0;  // fractions of bytes do not cancel exactly
    cluster_.stir(node);
}

bool DaskMemory::canSpill(NodeId node) {
    Row& row = rows_[node.index()];
    if (row.byAge.empty() || row.diskFails) return false;
    const double onDisk = cluster_.objects.diskBytes(node);
    const bool full = onDisk + cluster_.graph.dataBytes(row.byAge.begin()->second) > settings_.maxSpilled;
    if (!std::exchange(row.toldFull, full) && full)
        cluster_.runtime.because(DaskRule::spillFull, {}, node, {onDisk, settings_.maxSpilled});
    return !full;
}

void DaskMemory::keepTarget(NodeId node) {
    const double managed = cluster_.objects.memoryBytes(node), target = mark(settings_.target, node);
    if (managed <= target || isSpilling(node) || !canSpill(node)) return;
    cluster_.runtime.because(DaskRule::spillsResults, {}, node, {managed, target});
    spillNext(node);
}

double DaskMemory::processGoal(NodeId node) const {
    return mark(std::isinf(settings_.target) ? settings_.spill : settings_.target, node);
}

void DaskMemory::spillNext(NodeId node) {
    Row& row = rows_[node.index()];
    row.toProcessGoal = row.toProcessGoal && process(node) > processGoal(node);
    row.spilling = (row.toProcessGoal || cluster_.objects.memoryBytes(node) > mark(settings_.target, node)) && canSpill(node);
    row.toProcessGoal = row.toProcessGoal && row.spilling;
    if (!row.spilling) return;
    const DataId data = row.byAge.begin()->second;
    forget(data, node);
    row.write = cluster_.runtime.move({FlowPurpose::spill, node, node, cluster_.graph.dataBytes(data), FlowDisks::write},
                                      [this, data, node](Reason reason) { written(data, node, reason); });
}

void DaskMemory::written(DataId data, NodeId node, Reason reason) {
    Row& row = rows_[node.index()];
    if (reason != Reason::none || !cluster_.lives(node)) {
        if (cluster_.has(data, node)) touch(data, node);
        row.diskFails = true;
        const auto tryAgain = [this, node] {
            rows_[node.index()].diskFails = false;
            cluster_.stir(node);
        };
        cluster_.whileAlive(node, Time::fromSeconds(1), tryAgain, true);
    } else if (cluster_.has(data, node)) {
        forget(data, node);
        cluster_.objects.spill(data, node);
        if (const auto hold = row.held.find(data); hold != row.held.end() && !std::exchange(hold->second.unmanaged, true))
            row.working += cluster_.graph.dataBytes(data);
    }
    spillNext(node);
    cluster_.stir(node);
}

void DaskMemory::watch(NodeId node) {
    const double bytes = process(node);
    cluster_.show(DaskGauge::process, bytes, node);
    cluster_.show(DaskGauge::managed, cluster_.objects.memoryBytes(node), node);
    cluster_.show(DaskGauge::spilled, cluster_.objects.diskBytes(node), node);
    Row& row = rows_[node.index()];
    if (row.monitored || !cluster_.lives(node)) return;
    row.monitored = bytes > mark(settings_.terminate, node) || (bytes > mark(settings_.pause, node)) != isPaused(node) ||
                    (bytes > mark(settings_.spill, node) && !row.toProcessGoal && bytes > processGoal(node) && canSpill(node));
    const Time now = cluster_.runtime.now();
    if (row.monitored)
        cluster_.whileAlive(node, nextMultiple(settings_.monitorInterval, now) - now, [this, node] { monitor(node); });
}

void DaskMemory::monitor(NodeId node) {
    Row& row = rows_[node.index()];
    row.monitored = false;
    if (!cluster_.lives(node)) return;
    SystemRuntime& runtime = cluster_.runtime;
    const double bytes = process(node), unmanaged = bytes - cluster_.objects.memoryBytes(node);
    cluster_.stir(node);
    if (bytes > mark(settings_.terminate, node)) {
        cluster_.show(DaskGauge::process, bytes, node);
        runtime.because(DaskRule::terminated, {}, node, {bytes, mark(settings_.terminate, node), unmanaged});
        return terminate_(node);
    }
    if (bytes <= mark(settings_.pause, node)) {
        resume(node);
    } else if (!isPaused(node)) {
        runtime.because(DaskRule::paused, {}, node, {bytes, mark(settings_.pause, node), unmanaged});
        row.pausedSince = runtime.now();
        if (cluster_.status(node) == DaskStatus::running) cluster_.setStatus(node, DaskStatus::paused);
    }
    if (bytes <= std::max(mark(settings_.spill, node), processGoal(node)) || row.toProcessGoal || !canSpill(node)) return;
    runtime.because(DaskRule::spillsProcess, {}, node, {bytes, mark(settings_.spill, node), processGoal(node)});
    row.toProcessGoal = true;
    if (!row.spilling) spillNext(node);
}

void DaskMemory::countPause(NodeId node) {
    if (isPaused(node))
        cluster_.addTo(DaskGauge::pausedTime, (cluster_.runtime.now() - rows_[node.index()].pausedSince).seconds(), node);
}

void DaskMemory::countPauses() {
    for (std::size_t n = 0; n < rows_.size(); ++n) countPause(NodeId(n));
}

void DaskMemory::resume(NodeId node) {
    if (!isPaused(node)) return;
    countPause(node);
    rows_[node.index()].pausedSince = Time::never();
    cluster_.runtime.because(DaskRule::resumed, {}, node, {process(node), mark(settings_.pause, node)});
    if (cluster_.status(node) == DaskStatus::paused) cluster_.setStatus(node, DaskStatus::running);
}

}  // namespace loom
