// The worker processes of the nodes (worker_pool.cc), and what follows from the death of one.
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <vector>

#include "sim/features/ray/ray_cluster.h"

namespace loom {

class RayWorkers {
public:
    explicit RayWorkers(RayCluster& ray);

    // The node has one idle worker for each core.
    void prestart(NodeId node);
    // RayRaylets::staffed() follows, at once or when a process is free.
    void lease(NodeId node, RayLeaseId lease);
    // `worker` is none() if it had none yet.
    void giveBack(NodeId node, RayLeaseId lease, RayWorkerId worker);
    // Ends what the worker runs and all that it owns. Its task is retried unless `mayRetry` is false.
    void kill(RayWorkerId worker, Reason reason, bool mayRetry = true);
    void nodeLost(NodeId node, Reason reason);

    [[nodiscard]] bool isAlive(RayWorkerId worker) const { return rows_[worker.index()].alive; }
    // Whether the worker is dead, though nobody may know yet.
    [[nodiscard]] bool isMute(RayWorkerId worker) const {
        return !isAlive(worker) || ray_.runtime.nodes().isDown(nodeOf(worker));
    }
    [[nodiscard]] NodeId nodeOf(RayWorkerId worker) const { return rows_[worker.index()].node; }
    // Returns none() for an idle worker.
    [[nodiscard]] RayLeaseId leaseOf(RayWorkerId worker) const { return rows_[worker.index()].lease; }
    [[nodiscard]] Time since(RayWorkerId worker) const { return rows_[worker.index()].since; }
    // Omits prestarted workers that were never used.
    [[nodiscard]] const std::set<RayWorkerId>& on(NodeId node) const { return pools_[node.index()].living; }
    [[nodiscard]] std::size_t countOn(NodeId node) const { return on(node).size() + pools_[node.index()].unused; }

private:
    struct Row {
        NodeId node;
        RayLeaseId lease = {};
        Time since = {};  // since when it is leased or idle
        bool alive = true;
    };
    struct Pool {
        std::set<RayWorkerId> living;
        std::deque<RayWorkerId> idle;  // longest idle first
        std::set<RayLeaseId> waiting;
        std::uint32_t unused = 0, starting = 0;
        std::uint32_t life = 0;  // the node's incarnation
        bool trims = false;
    };

    RayWorkerId add(NodeId node);
    void startProcesses(NodeId node);
    void offer(RayWorkerId worker);
    void assign(RayWorkerId worker, RayLeaseId lease);
    void trimLater(NodeId node);
    void markDead(RayWorkerId worker);
    void bury(RayWorkerId worker, Reason reason, bool mayRetry);
    void showCount(NodeId node);

    RayCluster& ray_;
    std::vector<Row> rows_;
    std::vector<Pool> pools_;
};

}  // namespace loom
