// How workers get the inputs of their tasks from each other: _ensure_communicating() of distributed/worker_state_machine.py, and
// get_data() of worker.py.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "sim/features/dask/dask_cluster.h"
#include "sim/features/dask/dask_heartbeats.h"
#include "sim/features/dask/dask_memory.h"

namespace loom {

// A worker has at most one message on its way from each peer, with the most urgent objects that the peer holds. Each object of a
// message is a transfer of its own.
class DaskFetcher {
public:
    struct Listener {
        Function<void(DataId, NodeId)> arrived;  // it must keep the object or give it up
        Function<void(TaskId)> supplied;         // once for each want()
    };

    DaskFetcher(DaskCluster& cluster, DaskMemory& memory, DaskHeartbeats& heartbeats, Listener listener);

    // The worker lacks the object. Without a task it is a replica that the scheduler asks for.
    void want(DataId data, NodeId node, TaskId task);
    // An object that is already in transit still arrives.
    void unwant(DataId data, NodeId node, TaskId task);
    // The worker has the object now.
    void landed(DataId data, NodeId node);
    // Begins all fetches that the worker may, and recalls the peers that it has turned away.
    void pump(NodeId node);
    // The worker is gone, with all messages from and to it.
    void wipe(NodeId node);

private:
    using Ranked = std::set<std::pair<std::uint32_t, DataId>>;
    struct Need {
        std::uint32_t rank = 0;  // the place of the first task that wanted it
        std::set<TaskId> tasks = {};
    };
    struct Batch {
        std::map<DataId, Ticket> transfers = {};  // the transfers in progress
        double bytes = 0, underWay = 0;
        Time begun = {};
        bool broken = false;
    };
    struct Refusal {
        NodeId node;
        Time at;
    };
    struct Row {
        std::map<DataId, Need> needs = {};
        std::set<DataId> flying = {};
        std::map<NodeId, Ranked> byPeer = {};  // may hold what is not needed any more, or not there any more
        // Peers to look at, as (rank of their first object, distance of their numbers): equals spread over the peers.
        std::set<std::pair<std::uint32_t, std::uint32_t>> offers = {};
        std::map<NodeId, Batch> messages = {};
        std::set<NodeId> avoided = {};  // peers that are busy, or whose last message broke
        double incoming = 0;            // B that have not arrived
        std::uint32_t serving = 0, breaks = 0;
        std::vector<Refusal> refused = {};
        bool toldThrottled = false;
    };

    void list(DataId data, NodeId node);
    void offer(NodeId node, NodeId peer, std::uint32_t rank);
    void reopen(NodeId node, NodeId peer);
    [[nodiscard]] const Ranked& tidy(NodeId node, NodeId peer);
    [[nodiscard]] double maxIncoming(NodeId node) const;
    [[nodiscard]] bool mayFetch(NodeId node, double bytes);
    [[nodiscard]] std::uint32_t maxServed(NodeId node) const { return memory_.isPaused(node) ? 1 : cluster_.settings.maxServed; }
    void send(NodeId node, NodeId peer);
    void ended(DataId data, NodeId node, NodeId peer, Reason reason);
    void close(NodeId node, NodeId peer);
    void avoidAfterBreak(NodeId node, NodeId peer);
    void recallRefused(NodeId node);

    DaskCluster& cluster_;
    DaskMemory& memory_;
    DaskHeartbeats& heartbeats_;
    Listener listener_;
    std::vector<Row> rows_;
};

}  // namespace loom
