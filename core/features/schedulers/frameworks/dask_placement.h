// Which worker Dask gives a ready task to: the decide_worker functions of distributed/scheduler.py.
#pragma once

#include <cstddef>
#include <vector>

#include "core/features/schedulers/frameworks/dask_groups.h"
#include "core/features/schedulers/frameworks/dask_workers.h"

namespace loom {

struct DaskChoice {
    NodeId worker;             // none(): no worker can run it
    std::vector<NodeId> pool;  // the candidates
    bool preferred = false;    // the worker holds an input, or has the task's neighbour
};

// Chooses a worker; the caller records the assignment. At least one worker must be live. Keeps references to its arguments.
class DaskPlacement {
public:
    DaskPlacement(DaskWorkers& workers, const DaskGroups& groups) : workers_(workers), groups_(groups), runs_(groups.count()) {}

    // The worker that would start the task first, among the holders of an input or, if none can run it, among `others`.
    DaskChoice nearInputs(TaskId task, std::vector<NodeId> holders, const std::vector<NodeId>& others);
    // Places a root task without queuing: neighbours in the order go to one worker, until it has its share of the group.
    DaskChoice together(TaskId task);
    [[nodiscard]] std::size_t share(TaskId task, NodeId worker) const;
    // Places a task without inputs. Among few idle workers it takes the least occupied; with many, or with empty ones, it goes
    // round-robin.
    DaskChoice anywhere(std::size_t turn);
    // Places a queued root task on the worker with a free slot and the fewest tasks per thread. Returns none() if all are full.
    [[nodiscard]] NodeId withSlot(double saturation) const;
    [[nodiscard]] int freeSlots(NodeId worker, double saturation) const;
    [[nodiscard]] double load(NodeId worker) const;  // tasks per thread

private:
    struct Run {
        NodeId worker;
        std::size_t left = 0;
    };
    [[nodiscard]] std::vector<NodeId> idleOrAll();

    DaskWorkers& workers_;
    const DaskGroups& groups_;
    std::vector<Run> runs_;  // by group
};

}  // namespace loom
