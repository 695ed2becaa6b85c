// Which tasks the scheduler has heard to be done, which results are still needed, and what must run again when some are lost.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/function.h"
#include "sim/features/dask/dask_cluster.h"
#include "sim/features/dask/dask_memory.h"

namespace loom {

class DaskLineage {
public:
    struct Listener {
        Function<void(TaskId)> fed;              // the task, which is not done, has all that it needs
        Function<void(TaskId, DataId)> starved;  // the task had all its inputs, and has lost this one
    };

    DaskLineage(DaskCluster& cluster, DaskMemory& memory, Listener listener);

    // The client submits the graph.
    void start();
    // The scheduler hears that the task has finished.
    void finished(TaskId task, NodeId node);
    // Copies of these objects are gone.
    void lost(const std::vector<DataId>& objects);
    // The client has the object itself, and wants no copy on a worker any more.
    void gathered(DataId data) { objects_[data.index()].wanted = false; }

    [[nodiscard]] bool isFed(TaskId task) const { return tasks_[task.index()].missing == 0; }
    [[nodiscard]] bool isDone(TaskId task) const { return tasks_[task.index()].done; }
    // Whether the scheduler has heard of the result, and somebody needs it.
    [[nodiscard]] bool isInMemory(DataId data) const { return objects_[data.index()].inMemory; }
    [[nodiscard]] bool isNeeded(DataId data) const { return objects_[data.index()].wanted || waiters(data) > 0; }
    [[nodiscard]] std::uint32_t waiters(DataId data) const { return objects_[data.index()].waiters; }
    [[nodiscard]] std::size_t openTasks() const { return open_; }

private:
    struct Task {
        std::uint32_t missing = 0;  // inputs that are not in memory, parents that were never done, and its release
        std::uint16_t finishes = 0;
        bool done = false;
    };
    struct Object {
        std::uint32_t waiters = 0;  // readers that are not done
        bool wanted = false, inMemory = false;
    };
    struct Group {
        std::uint32_t open = 0, submissions = 0;
        bool submitted = false;
    };

    void supply(TaskId task);
    void announce(TaskId task);
    void releaseSpent(TaskId task, NodeId node);
    void remake(DataId data);
    bool reopen(TaskId task, DataId data);

    DaskCluster& cluster_;
    const TaskGraph& graph_;
    DaskMemory& memory_;
    Listener listener_;
    std::vector<Task> tasks_;
    std::vector<Object> objects_;
    std::vector<Group> groups_;  // by kind
    std::size_t open_ = 0;
};

}  // namespace loom
