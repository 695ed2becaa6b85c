#include "sim/features/ray/ray_workers.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/ray/ray_actors.h"
#include "sim/features/ray/ray_executor.h"
#include "sim/features/ray/ray_memory_monitor.h"
#include "sim/features/ray/ray_raylets.h"
#include "sim/features/ray/ray_references.h"
#include "sim/features/ray/ray_submitter.h"

namespace loom {

namespace {

constexpr Time kRayIdleLife = Time::fromNanoseconds(1'000'000'000);  // idle_worker_killing_time_threshold_ms

}  // namespace

RayWorkers::RayWorkers(RayCluster& ray) : ray_(ray), rows_{{ray.plan.head}}, pools_(ray.nodes) {}

void RayWorkers::showCount(NodeId node) {
    ray_.show(RayGauge::workers, static_cast<double>(countOn(node)), node);
    if (ray_.settings.workerMemory > 0) ray_.monitor->look(node);
}

void RayWorkers::prestart(NodeId node) {
    pools_[node.index()].unused = ray_.runtime.platform().node(node).cores;
    showCount(node);
}

RayWorkerId RayWorkers::add(NodeId node) {
    const RayWorkerId worker(rows_.size());
    rows_.push_back({node});
    pools_[node.index()].living.insert(worker);
    return worker;
}

void RayWorkers::assign(RayWorkerId worker, RayLeaseId lease) {
    if (!std::exchange(rows_[worker.index()].lease, lease).valid()) ray_.countHeld(nodeOf(worker), 1);
    rows_[worker.index()].since = ray_.runtime.now();
    ray_.raylets->staffed(lease, worker);
}

void RayWorkers::lease(NodeId node, RayLeaseId lease) {
    Pool& pool = pools_[node.index()];
    if (!pool.idle.empty()) {
        const RayWorkerId worker = pool.idle.back();
        pool.idle.pop_back();
        return assign(worker, lease);
    }
    if (pool.unused > 0) {
        --pool.unused;
        return assign(add(node), lease);
    }
    ray_.because(RayRule::awaitsWorker, ray_.raylets->callOf(lease), node, {ray_.settings.workerStart.seconds()});
    pool.waiting.insert(lease);
    startProcesses(node);
}

// Starts as many at a time as the node has cores (worker_maximum_startup_concurrency).
void RayWorkers::startProcesses(NodeId node) {
    Pool& pool = pools_[node.index()];
    for (; pool.starting < std::min<std::size_t>(pool.waiting.size(), ray_.runtime.platform().node(node).cores);
         ++pool.starting) {
        ray_.runtime.after(ray_.settings.workerStart, [this, node, life = pool.life] {
            if (pools_[node.index()].life != life || ray_.runtime.nodes().isDown(node)) return;
            --pools_[node.index()].starting;
            const RayWorkerId worker = add(node);
            ray_.because(RayRule::workerStarted, {}, node, {static_cast<double>(countOn(node))});
            showCount(node);
            offer(worker);
            startProcesses(node);
        });
    }
}

void RayWorkers::offer(RayWorkerId worker) {
    Row& row = rows_[worker.index()];
    Pool& pool = pools_[row.node.index()];
    if (!pool.waiting.empty()) return assign(worker, pool.waiting.extract(pool.waiting.begin()).value());
    if (std::exchange(row.lease, {}).valid()) ray_.countHeld(row.node, -1);
    row.since = ray_.runtime.now();
    pool.idle.push_back(worker);
    trimLater(row.node);
}

// Idle workers beyond one for each core exit, unless they own something (num_workers_soft_limit).
void RayWorkers::trimLater(NodeId node) {
    const std::size_t cores = ray_.runtime.platform().node(node).cores;
    if (pools_[node.index()].idle.size() <= cores || std::exchange(pools_[node.index()].trims, true)) return;
    const auto trim = [this, node, cores] {
        Pool& pool = pools_[node.index()];
        pool.trims = false;
        for (const RayWorkerId worker : std::deque(pool.idle)) {
            if (pool.idle.size() <= cores) break;
            if (since(worker) + kRayIdleLife > ray_.runtime.now()) return trimLater(node);
            if (!ray_.references->ownsAny(worker) && !ray_.calls->ownsAny(worker)) kill(worker, Reason::notNeeded);
        }
    };
    ray_.runtime.after(kRayIdleLife, trim, true);
}

void RayWorkers::giveBack(NodeId node, RayLeaseId lease, RayWorkerId worker) {
    pools_[node.index()].waiting.erase(lease);
    if (worker.valid() && isAlive(worker)) offer(worker);
}

void RayWorkers::markDead(RayWorkerId worker) {
    Row& row = rows_[worker.index()];
    Pool& pool = pools_[row.node.index()];
    row.alive = false;
    if (row.lease.valid()) ray_.countHeld(row.node, -1);
    pool.living.erase(worker);
    if (const auto idle = row.lease.valid() ? pool.idle.end() : ranges::find(pool.idle, worker); idle != pool.idle.end())
        pool.idle.erase(idle);
    showCount(row.node);
}

void RayWorkers::kill(RayWorkerId worker, Reason reason, bool mayRetry) {
    if (!isAlive(worker)) return;
    markDead(worker);
    bury(worker, reason, mayRetry);
}

void RayWorkers::bury(RayWorkerId worker, Reason reason, bool mayRetry) {
    ray_.calls->ownerDied(worker);
    ray_.references->ownerDied(worker);
    ray_.submitter->ownerDied(worker);
    ray_.executor->abortOn(worker, reason);
    const RayLeaseId lease = leaseOf(worker);
    if (!lease.valid() || ray_.raylets->workerOf(lease) != worker) return;
    const CallId call = ray_.raylets->callOf(lease);
    ray_.raylets->end(lease);
    if (ray_.job.isConstructor(call))
        ray_.actors->workerDied(ray_.job.call(call).actor, lease, nodeOf(worker), mayRetry || reason == Reason::outOfMemory);
    else
        ray_.submitter->workerDied(lease, reason, mayRetry);
}

void RayWorkers::nodeLost(NodeId node, Reason reason) {
    Pool& pool = pools_[node.index()];
    const std::set<RayWorkerId> workers = pool.living;
    pool.unused = pool.starting = 0;
    pool.idle.clear();
    ++pool.life;
    for (const RayWorkerId worker : workers) markDead(worker);
    for (const RayWorkerId worker : workers) bury(worker, reason, true);
    showCount(node);
}

}  // namespace loom
