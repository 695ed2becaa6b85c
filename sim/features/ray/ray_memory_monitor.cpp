#include "sim/features/ray/ray_memory_monitor.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

#include "core/schedule/online/online_scheduler.h"
#include "sim/features/ray/ray_raylets.h"
#include "sim/features/ray/ray_submitter.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

void RayMemoryMonitor::count(NodeId node, const RemoteFunction& function, int by) {
    if (function.uses == 0) return;
    heaps_[node.index()] += by * std::round(function.uses);
    look(node);
}

double RayMemoryMonitor::inUse(NodeId node) const {
    return heaps_[node.index()] + ray_.settings.workerMemory * static_cast<double>(ray_.workers->countOn(node)) +
           std::min(ray_.store->bytesOn(node), ray_.plan.storeBytes[node.index()]);
}

double RayMemoryMonitor::limitOf(NodeId node) const {
    return ray_.settings.memoryThreshold * ray_.runtime.platform().node(node).memory;
}

void RayMemoryMonitor::look(NodeId node) {
    ray_.show(RayGauge::memory, inUse(node), node);
    const Time period = ray_.settings.memoryPeriod;
    if (period == Time::zero() || ray_.runtime.platform().node(node).memory == 0 || armed_[node.index()]) return;
    if (inUse(node) <= limitOf(node)) return;
    armed_[node.index()] = true;
    ray_.runtime.after(nextMultiple(period, ray_.runtime.now()) - ray_.runtime.now(), [this, node] {
        armed_[node.index()] = false;
        if (inUse(node) > limitOf(node) && !ray_.runtime.nodes().isSilent(node)) killOne(node);
    });
}

void RayMemoryMonitor::killOne(NodeId node) {
    struct Group {
        std::size_t size = 0;
        Time oldest = Time::never();
        RayWorkerId newest = {};
        CallId call = {};
    };
    std::map<CallId, Group> groups;  // by caller; none(): those that cannot be retried
    for (const RayWorkerId worker : ray_.workers->on(node)) {
        const RayLeaseId lease = ray_.workers->leaseOf(worker);
        if (!lease.valid()) continue;
        const CallId shape = ray_.raylets->callOf(lease);
        const CallId call = ray_.job.isConstructor(shape) ? shape : ray_.submitter->taskOf(lease);
        if (!call.valid()) continue;
        const bool retriable = ray_.plan.retriesOf(call) + ray_.job.functionOf(call).maxRestarts > 0;
        Group& group = groups[retriable ? ray_.job.call(call).caller : CallId::none()];
        group.oldest = std::min(group.oldest, ray_.workers->since(worker));
        if (++group.size > 1 && ray_.workers->since(worker) < ray_.workers->since(group.newest)) continue;
        group.newest = worker;
        group.call = call;
    }
    if (groups.empty()) return;
    const auto& [caller, group] = *std::ranges::max_element(
        groups, {}, [](const auto& each) { return std::tuple(each.first.valid(), each.second.size, each.second.oldest); });
    ray_.because(RayRule::memoryKill, group.call, node, {inUse(node), limitOf(node), static_cast<double>(group.size)});
    ray_.workers->kill(group.newest, Reason::outOfMemory, group.size > 1 || !caller.valid());
    look(node);
}

}  // namespace loom
