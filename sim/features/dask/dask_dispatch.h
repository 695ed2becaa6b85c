// The scheduler's side of a task from ready to done: it is queued or given to a worker by core/schedule's rules, and taken back.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "core/features/schedulers/frameworks/dask_placement.h"
#include "sim/features/dask/dask_cluster.h"
#include "sim/features/dask/dask_threads.h"

namespace loom {

class DaskDispatch {
public:
    DaskDispatch(DaskCluster& cluster, DaskThreads& threads);

    // Makes a task ready whose inputs are in memory. Ignores one that is ready or assigned already.
    void offer(TaskId task);
    // The task is neither ready nor assigned any more, and orders for it are void. It does not run.
    void withdraw(TaskId task);
    // Gives out what is ready, and what is queued as far as there are slots.
    void place();
    // Records what has changed.
    void show();

    // The task counts for this worker, though it may still be with another.
    void book(TaskId task, NodeId node);
    // Books the task on the worker, and sends the order after the scheduler has spent `own` on it.
    void send(TaskId task, NodeId node, Time own);

    // Returns none() if the task is not assigned.
    [[nodiscard]] NodeId workerOf(TaskId task) const { return tasks_[task.index()].worker; }
    [[nodiscard]] NodeId bookedOn(TaskId task) const { return tasks_[task.index()].booked; }
    // The epoch changes whenever the task is sent or withdrawn.
    [[nodiscard]] std::uint32_t epoch(TaskId task) const { return tasks_[task.index()].epoch; }
    // How often a booking or a worker has changed.
    [[nodiscard]] std::uint64_t changes() const { return changes_ + cluster_.changes(); }
    [[nodiscard]] std::size_t queued() const { return queued_.size(); }
    // The first task that no worker can take, or none().
    [[nodiscard]] TaskId homeless() const { return homeless_.empty() ? TaskId() : homeless_.begin()->second; }

private:
    using Queue = std::set<std::pair<std::uint32_t, TaskId>>;
    struct Task {
        NodeId worker, booked;
        std::uint32_t epoch = 0;
        bool ready = false, toldHomeless = false;
    };

    [[nodiscard]] Queue::value_type entry(TaskId task) const { return {cluster_.plan.order[task.index()], task}; }
    [[nodiscard]] NodeId choose(TaskId task, bool isRoot);
    [[nodiscard]] NodeId chooseTogether(TaskId task);
    [[nodiscard]] NodeId chooseNearInputs(TaskId task);
    void explain(TaskId task, DaskChoice choice);
    void drainQueue();

    DaskCluster& cluster_;
    DaskThreads& threads_;
    DaskGroups groups_;
    DaskPlacement placement_;
    std::vector<Task> tasks_;
    Queue fresh_, queued_, homeless_;
    std::set<NodeId> touched_;  // workers changed since show()
    std::size_t turn_ = 0;
    std::uint64_t changes_ = 0, drainedAt_ = 0, workersSeen_ = 0;
};

}  // namespace loom
