// The memory of Dask's workers and what they do about it: distributed/worker_memory.py and spill.py.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "sim/features/dask/dask_cluster.h"

namespace loom {

// Every change of a copy goes through here. Managed memory is that of results. Unmanaged is that of an idle worker, what has
// leaked, what running tasks take, what is on its way in, and inputs of running tasks that count as spilled but are still held.
class DaskMemory {
public:
    // `terminate` is the nanny, which must wipe() the worker.
    DaskMemory(DaskCluster& cluster, Function<void(NodeId)> terminate);

    // Returns false if the worker has it already.
    bool keep(DataId data, NodeId node);
    void release(DataId data, NodeId node);
    void release(DataId data);
    // Marks the object as just used, so that it is spilled last.
    void touch(DataId data, NodeId node);
    // Both return the objects of which a copy is lost.
    std::vector<DataId> wipe(NodeId node);
    std::vector<DataId> loseDisk(NodeId node);

    // The task starts. Returns the bytes of its inputs that must be read back from the disk.
    double seize(TaskId task, NodeId node);
    void giveBack(TaskId task, NodeId node);
    void setIncoming(NodeId node, double bytes) { rows_[node.index()].incoming = bytes; }

    // Begins to spill if results are above the target. As that blocks a worker's event loop, it starts and fetches nothing
    // meanwhile.
    void keepTarget(NodeId node);
    // Records the gauges, and has the monitor look at its next tick if it will find something to do.
    void watch(NodeId node);
    // Counts the pauses that are still open when the run ends.
    void countPauses();
    void showTotal() { cluster_.show(DaskGauge::stored, stored_); }

    [[nodiscard]] double process(NodeId node) const;
    [[nodiscard]] bool isSpilling(NodeId node) const { return rows_[node.index()].spilling; }
    [[nodiscard]] bool isPaused(NodeId node) const { return !rows_[node.index()].pausedSince.isNever(); }

private:
    using Age = std::pair<bool, std::uint64_t>;  // objects larger than the target spill first, then in LRU order
    struct Hold {
        std::uint32_t tasks = 0;
        bool unmanaged = false;
    };
    struct Row {
        std::map<Age, DataId> byAge = {};  // results in memory that are not being written; only with a limit
        std::map<DataId, Age> ages = {};
        std::map<DataId, Hold> held = {};  // objects held by running tasks
        std::uint32_t tasks = 0;
        double working = 0, incoming = 0, leaked = 0;  // B; `working` includes the unmanaged of `held`
        bool spilling = false, toProcessGoal = false;
        bool diskFails = false, toldFull = false, monitored = false;
        Time pausedSince = Time::never();
        Ticket write = {};
    };

    [[nodiscard]] double mark(double share, NodeId node) const { return share * cluster_.plan.limits[node.index()]; }
    [[nodiscard]] double workingBytes(TaskId task) const;
    [[nodiscard]] double processGoal(NodeId node) const;
    void forget(DataId data, NodeId node);
    void recount(NodeId node);
    [[nodiscard]] bool canSpill(NodeId node);
    void spillNext(NodeId node);
    void written(DataId data, NodeId node, Reason reason);
    void monitor(NodeId node);
    void countPause(NodeId node);
    void resume(NodeId node);

    DaskCluster& cluster_;
    const DaskMemorySettings& settings_;
    Function<void(NodeId)> terminate_;
    std::vector<Row> rows_;
    std::uint64_t clock_ = 0;  // counts uses, for the LRU order
    double stored_ = 0;        // B on all workers, in memory and on disk
};

}  // namespace loom
