// The tasks on Dask's workers: they wait for their inputs, then for a thread, and run. After _ensure_computing() of
// distributed/worker_state_machine.py and execute() of worker.py.
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "sim/features/dask/dask_cluster.h"
#include "sim/features/dask/dask_fetcher.h"
#include "sim/features/dask/dask_heartbeats.h"
#include "sim/features/dask/dask_memory.h"
#include "sim/features/dataflow/graph_files.h"

namespace loom {

class DaskThreads {
public:
    // Called when a worker's report reaches the scheduler.
    struct Listener {
        Function<void(TaskId, NodeId, double seconds)> finished;
        Function<void(TaskId, NodeId, Reason)> erred;
    };

    DaskThreads(DaskCluster& cluster, DaskMemory& memory, DaskFetcher& fetcher, DaskHeartbeats& heartbeats, Listener listener);

    // The scheduler's order arrives.
    void deliver(TaskId task, NodeId node);
    // One of the task's missing inputs has arrived.
    void supplied(TaskId task);
    // Its worker forgets the task, which does not run.
    void withdraw(TaskId task);
    // Starts what can be started.
    void fill(NodeId node);
    // The attempt is over without a result, and its worker lives.
    void failed(AttemptId attempt, Reason reason);
    // Ends the attempts of a worker that is gone.
    void wipe(NodeId node, Reason reason);

    // Whether the task runs, or has run since it was delivered.
    [[nodiscard]] bool hasBegun(TaskId task) const { return tasks_[task.index()].state == State::begun; }
    [[nodiscard]] bool holdsUnbegun(TaskId task) const { return tasks_[task.index()].node.valid() && !hasBegun(task); }
    [[nodiscard]] Message trouble() const { return files_.trouble(); }

private:
    enum class State : std::uint8_t { absent, fetching, ready, begun };
    using Heap = std::set<std::pair<std::uint32_t, TaskId>>;
    struct Task {
        State state = State::absent;
        std::uint32_t lacking = 0;
        NodeId node = {};
    };
    struct Row {
        std::array<Heap, 2> ready = {};  // those that need only a thread, and the constrained ones
        std::vector<TaskId> fresh = {};  // ready since the last fill()
    };

    [[nodiscard]] Heap& heapOf(TaskId task);
    void makeReady(TaskId task);
    [[nodiscard]] TaskId next(NodeId node) const;
    void explainWaits(NodeId node);
    void begin(TaskId task, NodeId node);
    void readBack(AttemptId attempt, double bytes);
    void execute(AttemptId attempt);
    [[nodiscard]] SystemRuntime::FlowThen orFail(AttemptId attempt, SystemRuntime::Then then);
    void commit(AttemptId attempt);

    DaskCluster& cluster_;
    SystemRuntime& runtime_;
    DaskMemory& memory_;
    DaskFetcher& fetcher_;
    DaskHeartbeats& heartbeats_;
    GraphFiles files_;
    Listener listener_;
    std::vector<Task> tasks_;
    std::vector<Row> rows_;
};

}  // namespace loom
