// Formulas beside a run under `dask`.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/dask/dask_plan.h"
#include "core/features/schedulers/frameworks/dask_groups.h"
#include "core/features/schedulers/policies.h"
#include "core/model/cost/device_cost.h"
#include "core/model/cost/estimator.h"

namespace loom {

namespace {

struct DaskExtent {
    double workers = 0, threads = 0, speed = 0;  // speed: flop/s of all threads
    NodeId fastest;
};

DaskExtent daskExtent(const Platform& platform) {
    DaskExtent extent;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        if (node.cores == 0) continue;
        ++extent.workers;
        extent.threads += node.cores;
        extent.speed += node.cores * node.speed;
        if (!extent.fastest.valid() || node.speed > platform.node(extent.fastest).speed) extent.fastest = NodeId(n);
    }
    return extent;
}

double daskLeastSeconds(const DaskPlan& plan, TaskId task, const DaskExtent& extent) {
    const Time onFastest = trueComputeTime(*plan.graph, *plan.platform, task, extent.fastest);
    if (!plan.restricted[task.index()] && plan.graph->runtimes(task).empty() && !hasKernelTerms(plan.graph->terms(task)))
        return onFastest.seconds();
    Time least = onFastest;
    for (std::size_t n = 0; n < plan.platform->nodeCount(); ++n)
        if (plan.platform->computes(NodeId(n)))
            least = std::min(least, trueComputeTime(*plan.graph, *plan.platform, task, NodeId(n)));
    return least.seconds();
}

double daskMakespanBound(const DaskPlan& plan, const DaskExtent& extent) {
    const TaskGraph& graph = *plan.graph;
    const DaskSettings& settings = plan.settings;
    const double trip = (settings.perTask + settings.tell + settings.hear).seconds();
    std::vector<double> ends(graph.taskCount());
    double path = 0, busy = 0;
    for (const TaskId task : graph.topologicalOrder()) {
        const double seconds = daskLeastSeconds(plan, task, extent);
        double begin = graph.release(task);
        for (const TaskId parent : graph.predecessors(task)) begin = std::max(begin, ends[parent.index()]);
        ends[task.index()] = begin + trip + seconds;
        path = std::max(path, ends[task.index()] - settings.hear.seconds());  // the makespan ends on the worker
        busy += seconds * graph.cores(task);
    }
    // Seconds on the fastest node are work only where time is work over speed.
    bool byWork = ranges::none_of(graph.distinctTerms(), hasKernelTerms);
    for (std::size_t t = 0; t < graph.taskCount(); ++t)
        byWork = byWork && graph.runtimes(TaskId(t)).empty() && graph.accelerator(TaskId(t)).empty();
    const double area = byWork ? busy * plan.platform->node(extent.fastest).speed / extent.speed : busy / extent.threads;
    return std::max({path, area, static_cast<double>(graph.taskCount()) * settings.perTask.seconds()});
}

struct DaskFootprint {
    double alone = 0;  // B: the most that is stored when one thread runs the tasks in Dask's order
    double all = 0;    // B of all results
    double root = 0;   // B: the mean result of a root
    double roots = 0;
};

DaskFootprint daskFootprint(const DaskPlan& plan, const DaskExtent& extent) {
    const TaskGraph& graph = *plan.graph;
    const DaskGroups groups(graph);
    std::vector<std::size_t> readers(graph.dataCount());
    std::vector<TaskId> tasks(graph.taskCount());
    const std::vector<std::uint32_t> order = depthFirstOrder(graph);
    for (std::size_t t = 0; t < tasks.size(); ++t) tasks[order[t]] = TaskId(t);
    DaskFootprint footprint;
    double stored = 0;
    for (const TaskId task : tasks) {
        double made = 0, unread = 0;
        for (const DataId data : graph.outputs(task)) {
            readers[data.index()] = graph.consumers(data).size();
            made += graph.dataBytes(data);
            if (readers[data.index()] == 0 && !plan.isWanted(data)) unread += graph.dataBytes(data);
        }
        footprint.alone = std::max(footprint.alone, stored + made);
        footprint.all += made;
        stored += made - unread;
        for (const DataId data : graph.inputs(task))
            if (graph.producer(data).valid() && --readers[data.index()] == 0) stored -= graph.dataBytes(data);
        if (plan.restricted[task.index()] || !groups.isRootish(task, static_cast<std::size_t>(extent.threads))) continue;
        footprint.root += made;
        ++footprint.roots;
    }
    if (footprint.roots > 0) footprint.root /= footprint.roots;
    return footprint;
}

void addDaskMemoryLaws(const DaskPlan& plan, const DaskExtent& extent, std::vector<ExpectedFigure>& out) {
    const DaskFootprint footprint = daskFootprint(plan, extent);
    if (footprint.root == 0) return;
    const double slots = plan.queues()
                             ? plan.slots()
                             : extent.workers * laws::daskSlots(1.1, static_cast<int>(extent.threads / extent.workers), 0);
    const ExpectedFigure queued{{"peakStoredQueued", std::min(footprint.all, footprint.alone + slots * footprint.root)},
                                Message("S1 + slots × result of a root; S1 is the peak of one thread alone"),
                                "after Blelloch, Gibbons, Matias, JACM 1999: one depth-first order for all",
                                Message("an estimate without replicas")};
    const ExpectedFigure unqueued{
        {"peakStoredUnqueued", std::min(footprint.all, extent.workers * footprint.alone + extent.threads * footprint.root)},
        Message("workers × S1 + threads × result of a root; S1 is the peak of one thread alone"),
        "after Blumofe, Leiserson, JACM 1999: a depth-first order for each worker",
        Message("an estimate without replicas; more where results wait for roots of other workers")};
    out.push_back(plan.queues() ? queued : unqueued);
    out.back().figure.name = "peakStored";
    out.push_back(plan.queues() ? unqueued : queued);
}

}  // namespace

std::vector<ExpectedFigure> daskLaws(const DaskPlan& plan) {
    const DaskExtent extent = daskExtent(*plan.platform);
    std::vector<ExpectedFigure> out{
        {{"makespan", daskMakespanBound(plan, extent)},
         Message("max(work / threads, longest path with a round trip to the scheduler for each task, tasks × perTask)"),
         "the bounds of Graham 1969, and the scheduler as one server",
         Message("a lower bound: transfers, spilling and failures add to it")},
        {{"schedulerSeconds", static_cast<double>(plan.graph->taskCount()) * plan.settings.perTask.seconds()},
         Message("tasks × perTask"),
         "distributed/scheduler.py: one event loop",
         Message()}};
    if (plan.queues())
        out.push_back({{"slots", plan.slots()},
                       Message("sum over the workers of max(ceil(saturation × threads), 1)"),
                       "distributed/scheduler.py, _task_slots_available",
                       Message()});
    addDaskMemoryLaws(plan, extent, out);
    return out;
}

}  // namespace loom
