// Schedulers every other one must be seen against: they choose the node without looking at times.
#include <algorithm>
#include <queue>

#include "core/base/rng.h"
#include "core/schedule/schedulers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// Task i on worker i mod n (or the next one that can run it). On each node tasks run in index order; where indices are not
// topological that order could wait for itself, so the position in the topological order stands for it.
class RoundRobin final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{Message("task i goes to worker i mod n, which runs its tasks in index order"),
                               kUncomparedEftScore};
        PartialSchedule schedule(view, Fill::append, reason, log);
        const std::vector<NodeId>& workers = schedule.workers();
        for (const TaskId task : indexOrder(schedule.graph())) {
            for (std::size_t i = 0; i < workers.size(); ++i) {
                const NodeId node = workers[(task.index() + i) % workers.size()];
                const Candidate option = schedule.candidate(task, node, schedule.dataReady(task, node));
                if (option.finish.isNever()) continue;
                schedule.place(task, option, 0);
                break;
            }
        }
        schedule.emit(placements);
    }
};

// Appends tasks, each on the node given for it, in the order in which their last parents end.
void placeWhenReady(PartialSchedule& schedule, const std::vector<NodeId>& nodes) {
    const TaskGraph& graph = schedule.graph();
    using Entry = std::pair<Time, TaskId>;
    std::priority_queue<Entry, std::vector<Entry>, std::greater<>> ready;
    std::vector<std::size_t> missing(graph.taskCount());
    std::vector<Time> since(graph.taskCount());
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        missing[i] = graph.predecessors(TaskId(i)).size();
        if (missing[i] == 0) ready.emplace(Time::zero(), TaskId(i));
    }
    while (!ready.empty() && !schedule.cancelled()) {
        const TaskId task = ready.top().second;
        ready.pop();
        const NodeId node = nodes[task.index()];
        if (!node.valid()) continue;  // its successors are left out too
        if (!placeOnOrElse(schedule, task, node, 0)) continue;
        for (const TaskId child : graph.successors(task)) {
            since[child.index()] = std::max(since[child.index()], schedule.finish(task));
            if (--missing[child.index()] == 0) ready.emplace(since[child.index()], child);
        }
    }
}

// A node drawn for each task, uniformly among those that can run it.
class RandomNode final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        PartialSchedule schedule(view, Fill::append,
                                 {Message("each task goes to a random node as it becomes ready"), kUncomparedEftScore}, log);
        std::vector<NodeId> nodes(schedule.graph().taskCount());
        std::vector<NodeId> able;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            able.clear();
            for (const NodeId node : schedule.workers())
                if (!view.estimate.computeTime(TaskId(i), node).isNever()) able.push_back(node);
            if (!able.empty()) nodes[i] = able[RandomStream(view.seed, Purpose::scheduler, i).below(able.size())];
        }
        placeWhenReady(schedule, nodes);
        schedule.emit(placements);
    }
};

// The node that can run the most tasks and, among those, all of them in the least time.
NodeId fastestNode(const Estimator& estimate) {
    NodeId best;
    std::size_t mostTasks = 0;
    Time leastTime = Time::never();
    for (const NodeId node : estimate.workers()) {
        std::size_t tasks = 0;
        Time sum = Time::zero();
        for (std::size_t i = 0; i < estimate.graph().taskCount(); ++i) {
            const Time time = estimate.computeTime(TaskId(i), node);
            if (time.isNever()) continue;
            ++tasks;
            sum += time;
        }
        if (best.valid() && (tasks < mostTasks || (tasks == mostTasks && sum >= leastTime))) continue;
        best = node;
        mostTasks = tasks;
        leastTime = sum;
    }
    return best;
}

// Everything on one node; what it cannot run goes to the node that runs it soonest.
class FastestNodeScheduler final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{Message("all tasks go to the node that is fastest overall, as they become ready"),
                               kUncomparedEftScore};
        PartialSchedule schedule(view, Fill::append, reason, log);
        const NodeId fastest = fastestNode(view.estimate);
        std::vector<NodeId> nodes(schedule.graph().taskCount(), fastest);
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            Time least = view.estimate.computeTime(TaskId(i), fastest);
            if (!least.isNever()) continue;
            nodes[i] = NodeId::none();
            for (const NodeId node : schedule.workers()) {
                const Time time = view.estimate.computeTime(TaskId(i), node);
                if (time >= least) continue;
                least = time;
                nodes[i] = node;
            }
        }
        placeWhenReady(schedule, nodes);
        schedule.emit(placements);
    }
};

}  // namespace

SchedulerPtr makeRoundRobin() { return std::make_unique<RoundRobin>(); }
SchedulerPtr makeRandom() { return std::make_unique<RandomNode>(); }
SchedulerPtr makeFastestNode() { return std::make_unique<FastestNodeScheduler>(); }

}  // namespace loom
