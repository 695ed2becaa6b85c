// The owners' queues of tasks, one for each shape, and the workers that they lease for them (normal_task_submitter.cc).
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "sim/features/ray/ray_calls.h"

namespace loom {

class RaySubmitter {
public:
    explicit RaySubmitter(RayCluster& ray) : ray_(ray), living_(ray.plan.workers.size()) {}

    // The call's arguments must be ready.
    void enqueue(CallId call);
    void granted(RayLeaseId lease);
    // The raylet has ended the request: an argument is gone or, if not that, its placement group.
    void refused(RayLeaseId lease, bool forArguments);
    // The worker has ended its task, with an exception unless the fault is empty.
    void replied(RayLeaseId lease, const RayFault& fault);
    // The lease is over. Its task is retried unless `mayRetry` is false.
    void workerDied(RayLeaseId lease, Reason reason, bool mayRetry);
    // The owner's leased workers exit.
    void ownerDied(RayWorkerId owner);
    void countNodes(int by) { living_ += static_cast<std::size_t>(by); }
    // The task that the worker was sent; none() between two.
    [[nodiscard]] CallId taskOf(RayLeaseId lease) const;

private:
    // Ray's SchedulingKey, of one owner.
    struct Shape {
        RayWorkerId owner;
        std::uint32_t function = 0, depth = 0, group = 0, bundle = 0;
        NodeId bound;
        std::vector<DataId> arguments;
        friend auto operator<=>(const Shape&, const Shape&) = default;
    };
    struct Queue {
        std::vector<CallId> tasks;  // valid from `front` on
        std::size_t front = 0;
        std::set<RayLeaseId> asked, leased;
        [[nodiscard]] std::size_t size() const { return tasks.size() - front; }
    };
    using Queues = std::map<Shape, Queue>;
    struct Lease {
        Queues::iterator queue;
        Time granted = {};
        RayAttempt task = {};
    };

    [[nodiscard]] std::size_t maxRequests() const;
    void serve(RayLeaseId lease, RayRule rule);
    CallId takeNext(Queue& queue);
    void push(RayLeaseId lease, CallId call);
    Queues::iterator forget(RayLeaseId lease);
    void review(Queues::iterator queue);

    RayCluster& ray_;
    Queues queues_;
    std::map<RayLeaseId, Lease> leases_;
    std::size_t living_;  // number of nodes
};

}  // namespace loom
