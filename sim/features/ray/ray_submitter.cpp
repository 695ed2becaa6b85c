#include "sim/features/ray/ray_submitter.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/ray/ray_executor.h"
#include "sim/features/ray/ray_raylets.h"
#include "sim/features/ray/ray_references.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

std::size_t RaySubmitter::maxRequests() const {
    return ray_.settings.pendingRequests > 0 ? ray_.settings.pendingRequests : std::max<std::size_t>(10, living_);
}

void RaySubmitter::enqueue(CallId call) {
    const RemoteCall& facts = ray_.job.call(call);
    const auto queue = queues_
                           .try_emplace({ray_.calls->ownerOf(call), facts.function, facts.depth, facts.group, facts.bundle,
                                         ray_.plan.boundNode(call), ray_.calls->storedArguments(call)})
                           .first;
    Queue& of = queue->second;
    if (of.asked.size() >= maxRequests())
        ray_.because(RayRule::queuedAtOwner, call, {}, {static_cast<double>(of.size()), static_cast<double>(of.asked.size())});
    of.tasks.push_back(call);
    review(queue);
}

// Asks for as many leases as it may, and none without tasks. Each request is named after the task that it would get.
void RaySubmitter::review(Queues::iterator queue) {
    Queue& of = queue->second;
    while (of.asked.size() < std::min(of.size(), maxRequests())) {
        const RayLeaseId lease = ray_.raylets->request(of.tasks[of.front + of.asked.size()], queue->first.owner);
        of.asked.insert(lease);
        leases_.emplace(lease, Lease{queue});
    }
    if (of.size() > 0) return;
    for (const RayLeaseId lease : std::exchange(of.asked, {})) {
        leases_.erase(lease);
        ray_.raylets->end(lease);
    }
    if (of.leased.empty()) queues_.erase(queue);
}

RaySubmitter::Queues::iterator RaySubmitter::forget(RayLeaseId lease) {
    const Queues::iterator queue = leases_.extract(lease).mapped().queue;
    queue->second.asked.erase(lease);
    queue->second.leased.erase(lease);
    return queue;
}

void RaySubmitter::granted(RayLeaseId lease) {
    Lease& of = leases_.at(lease);
    if (ray_.workers->isMute(of.queue->first.owner)) return;
    of.granted = ray_.runtime.now();
    of.queue->second.asked.erase(lease);
    of.queue->second.leased.insert(lease);
    serve(lease, RayRule::leaseNew);
}

// Tasks whose arguments have been lost meanwhile go back to wait for them.
CallId RaySubmitter::takeNext(Queue& queue) {
    while (queue.size() > 0) {
        const CallId call = queue.tasks[queue.front++];
        if (queue.size() == 0) {
            queue.tasks.clear();
            queue.front = 0;
        }
        if (ranges::all_of(ray_.job.arguments(call), [&](DataId data) { return ray_.references->isReady(data); })) return call;
        ray_.calls->resolveSoon(call);
    }
    return {};
}

void RaySubmitter::serve(RayLeaseId lease, RayRule rule) {
    const Queues::iterator queue = leases_.at(lease).queue;
    const NodeId node = ray_.raylets->nodeOf(lease);
    const Time age = ray_.runtime.now() - leases_.at(lease).granted;
    const bool expired = age > ray_.settings.leaseTimeout;
    const bool spent = !ray_.raylets->servesAnother(lease);
    const CallId call = expired || spent ? CallId::none() : takeNext(queue->second);
    if (call.valid()) {
        ray_.because(rule, call, node);
        if (queue->second.size() == 0 && !queue->second.asked.empty()) ray_.because(RayRule::requestsCancelled, call, {});
        push(lease, call);
    } else {
        if (queue->second.size() == 0)
            ray_.because(RayRule::leaseIdle, {}, node);
        else if (expired)
            ray_.because(RayRule::leaseExpired, {}, node, {age.seconds(), ray_.settings.leaseTimeout.seconds()});
        else
            ray_.because(RayRule::leaseSpent, {}, node);
        forget(lease);
        ray_.raylets->end(lease);
    }
    review(queue);
}

void RaySubmitter::push(RayLeaseId lease, CallId call) {
    leases_.at(lease).task = ray_.calls->tryOf(call);
    ray_.send(ray_.workers->nodeOf(ray_.calls->ownerOf(call)), ray_.raylets->nodeOf(lease),
              ray_.calls->inlineBytes(ray_.job.arguments(call)), FlowPurpose::object, [this, lease] {
                  if (const CallId task = taskOf(lease); task.valid()) ray_.executor->start(task, ray_.raylets->workerOf(lease));
              });
}

CallId RaySubmitter::taskOf(RayLeaseId lease) const {
    const auto found = leases_.find(lease);
    if (found == leases_.end()) return {};
    const RayAttempt task = found->second.task;
    return task.call.valid() && ray_.calls->isCurrent(task) ? task.call : CallId::none();
}

void RaySubmitter::replied(RayLeaseId lease, const RayFault& fault) {
    const CallId call = taskOf(lease);
    if (!call.valid() || ray_.workers->isMute(ray_.calls->ownerOf(call))) return;
    leases_.at(lease).task = {};
    ray_.calls->conclude(call, fault);
    serve(lease, RayRule::leaseReused);
}

void RaySubmitter::refused(RayLeaseId lease, bool forArguments) {
    const Queues::iterator queue = forget(lease);
    const std::vector<CallId> tasks = std::exchange(queue->second.tasks, {});
    const std::size_t front = std::exchange(queue->second.front, 0);
    review(queue);
    for (std::size_t i = front; i < tasks.size(); ++i) {
        if (forArguments)
            ray_.calls->resolveSoon(tasks[i]);
        else
            ray_.calls->fail(tasks[i], {Reason::preempted, tasks[i]}, RayRule::groupGone);
    }
}

void RaySubmitter::workerDied(RayLeaseId lease, Reason reason, bool mayRetry) {
    if (!leases_.contains(lease)) return;
    const CallId call = taskOf(lease);
    review(forget(lease));
    if (!call.valid()) return;
    if (mayRetry)
        ray_.calls->retry(call, {reason, call});
    else
        ray_.calls->fail(call, {reason, call}, reason == Reason::outOfMemory ? RayRule::killedAlone : RayRule::groupGone);
}

void RaySubmitter::ownerDied(RayWorkerId owner) {
    std::vector<RayLeaseId> leased;
    for (auto queue = queues_.lower_bound({owner, 0, 0, 0, 0, NodeId(0U), {}});
         queue != queues_.end() && queue->first.owner == owner; queue = queues_.erase(queue)) {
        for (const RayLeaseId lease : queue->second.asked) {
            leases_.erase(lease);
            ray_.raylets->end(lease);
        }
        for (const RayLeaseId lease : queue->second.leased) {
            leases_.erase(lease);
            leased.push_back(lease);
        }
    }
    for (const RayLeaseId lease : leased)
        if (const RayWorkerId worker = ray_.raylets->workerOf(lease); worker.valid())
            ray_.workers->kill(worker, Reason::ownerDied);
}

}  // namespace loom
