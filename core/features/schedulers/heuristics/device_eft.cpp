// Every ready task joins the queue of the processor on which it is expected to finish first, as in StarPU's dmda (Augonnet et
// al., ICPADS 2010). A device that must be set up prefers tasks of the kind that it has loaded, up to an age limit.
// O(processors) a task.
#include <cmath>
#include <limits>
#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/features/schedulers/scheduler_rows.h"
#include "core/io/archive/run_schema.h"
#include "core/model/cost/device_cost.h"
#include "core/schedule/online/ready_book.h"

namespace loom {

namespace {

// The tasks that are assigned to the cores of a node, or to its devices of one kind.
struct ProcessorQueue {
    NodeId node;
    std::size_t processor = kOnCores;
    std::uint32_t units = 0, streams = 1;
    double setup = 0;  // s
    bool startsEmpty = false;
    std::map<std::uint64_t, TaskId> waiting = {};         // by number of arrival
    std::set<std::pair<KindId, std::uint64_t>> byKind{};  // the same, where kinds matter
    std::uint64_t arrivals = 0;
    std::uint32_t running = 0;
    double waitingSeconds = 0, runningEnds = 0;  // sums of expected times, and of expected ends
    std::vector<KindId> loaded = {};             // what each free stream ran last, longest idle first
    std::vector<KindId> assigned = {};           // the latest different kinds, at most one for each device
    KindId lastBegun = {};

    [[nodiscard]] std::size_t capacity() const { return std::size_t{units} * streams; }
    [[nodiscard]] std::size_t size() const { return waiting.size() + running; }
    [[nodiscard]] double secondsLeft(double now) const { return waitingSeconds + std::max(0.0, runningEnds - running * now); }
    [[nodiscard]] double setupFor(KindId kind) const {
        return (!startsEmpty && assigned.size() < units) || ranges::count(assigned, kind) > 0 ? 0 : setup;
    }
    // The number of arrival of the oldest waiting task of the kind, or `arrivals`.
    [[nodiscard]] std::uint64_t oldestOf(KindId kind) const {
        const auto found = byKind.lower_bound({kind, 0});
        return found != byKind.end() && found->first == kind ? found->second : arrivals;
    }
    [[nodiscard]] TaskId next(std::uint64_t maxSkips) const {
        // All who arrived before the oldest have left, so the others who have left have skipped it.
        const auto [oldest, task] = *waiting.begin();
        if (arrivals - waiting.size() - oldest >= maxSkips) return task;
        std::uint64_t match = streams > 1 ? oldestOf(lastBegun) : arrivals;
        if (match == arrivals)
            for (const KindId kind : loaded) match = std::min(match, oldestOf(kind));
        return match == arrivals ? task : waiting.at(match);
    }
};

class DeviceEft final : public OnlineScheduler {
public:
    explicit DeviceEft(std::uint64_t maxSkips) : maxSkips_(maxSkips) {}

    [[nodiscard]] bool wantsNews() const override { return true; }
    [[nodiscard]] std::optional<std::size_t> processorOf(TaskId task, NodeId node) const override {
        const ProcessorQueue* queue = tasks_[task.index()].queue;
        return queue != nullptr && queue->node == node ? std::optional(queue->processor) : std::nullopt;
    }

private:
    struct Assignment {
        ProcessorQueue* queue = nullptr;
        double finish = std::numeric_limits<double>::infinity();  // s, as expected when it was assigned
        double seconds = 0;                                       // what it adds to the queue
        double end = 0;                                           // s, as expected when it was placed
        std::uint64_t arrival = 0;
        bool isPlaced = false;
    };

    void hear(const View& view) override {
        if (graph_ == nullptr) readPlatform(view.estimate);
        for (const TaskNews& news : view.news)
            if (news.task.index() < tasks_.size() && tasks_[news.task.index()].isPlaced) remove(news.task);
    }

    void readPlatform(const Estimator& estimate) {
        graph_ = &estimate.graph();
        tasks_.resize(graph_->taskCount());
        queues_.resize(estimate.platform().nodeCount());
        wasUp_.resize(queues_.size());
        for (const NodeId node : estimate.workers()) {
            std::vector<ProcessorQueue>& queues = queues_[node.index()];
            for (const AcceleratorInfo& device : estimate.platform().node(node).accelerators)
                queues.push_back(
                    {node, queues.size(), device.slotCount(), device.streams, device.setupSeconds(), startsEmpty(device)});
            queues.push_back({node, kOnCores, estimate.platform().lanes(node)});  // last, so that devices get free cores first
        }
    }

    void choose(const View& view) override {
        if (nodesHaveChanged(view)) {
            for (const TaskId task : TaskSpan::consecutive(0, tasks_.size()))
                if (!tasks_[task.index()].isPlaced) remove(task);
            book_ = {};
        }
        std::vector<TaskId> fresh;
        book_.sync(
            view, [&](TaskId task) { fresh.push_back(task); }, [&](TaskId task) { remove(task); });
        std::map<KindId, double> alike;
        for (const TaskId task : fresh) ++alike[graph_->kind(task)];
        const double longestRun = tasksPerSetup(fresh, alike.size());
        for (const TaskId task : fresh) assign(view, task, alike[graph_->kind(task)]--, longestRun);
        ranges::erase_if(unqueued_, [&](TaskId task) { return idle().any() && idle().mayFit(task) && placeAtOnce(view, task); });
        for (const NodeId node : view.estimate.workers())
            if (idle().has(node))
                for (ProcessorQueue& queue : queues_[node.index()]) serve(view, queue);
    }

    // How many of the tasks can follow one setup: those of a kind that arrive in a row, and those that skip older ones. A
    // waiting task is skipped by all other kinds, which therefore share the age limit.
    [[nodiscard]] double tasksPerSetup(const std::vector<TaskId>& tasks, std::size_t kinds) const {
        double runs = 1;
        for (std::size_t i = 1; i < tasks.size(); ++i) runs += graph_->kind(tasks[i]) != graph_->kind(tasks[i - 1]) ? 1 : 0;
        const std::uint64_t skipping = kinds > 1 ? maxSkips_ / (kinds - 1) : 0;
        return static_cast<double>(tasks.size()) / runs + static_cast<double>(skipping);
    }

    bool nodesHaveChanged(const View& view) {
        bool changed = false;
        for (std::size_t n = 0; n < wasUp_.size(); ++n) {
            if (wasUp_[n] == view.nodes[n].up) continue;
            wasUp_[n] = view.nodes[n].up;
            changed = true;
            for (ProcessorQueue& queue : queues_[n]) queue.assigned.clear();
        }
        return changed;
    }

    // The best processor of the node. `alike` new tasks of this kind remain, of which `longestRun` can follow one setup.
    Assignment bestOn(const View& view, TaskId task, NodeId node, double alike, double longestRun) {
        const Platform& platform = view.estimate.platform();
        const Time there = inputsThere(view, task, node);
        if (!view.nodes[node.index()].up || !view.estimate.canRun(task, node) || there.isNever()) return {};
        const double now = view.now.seconds(), fetching = there.seconds() - now, cores = platform.lanes(node);
        const double truth = view.estimate.isExact() ? 0 : trueComputeTime(*graph_, platform, task, node).seconds();
        // Only ratios of true times are used. They are rounded alike, so that no rounding error gives the truth away.
        const auto believed = [&](double seconds) {
            if (view.estimate.isExact()) return seconds;
            return view.estimate.computeTime(task, node).seconds() *
                   (truth > 0 ? Time::fromSeconds(seconds).seconds() / truth : 1);
        };
        // A task on a device holds a core, too.
        double coresTaken = 0, coreSeconds = 0;
        for (const ProcessorQueue& queue : queues_[node.index()]) {
            coresTaken += static_cast<double>(std::min(queue.size(), queue.capacity()));
            coreSeconds += queue.secondsLeft(now) * std::min<double>(queue.streams, cores);
        }
        const double untilCore = (coresTaken + 1) * graph_->cores(task) <= cores ? 0 : coreSeconds / cores;
        Assignment best;
        for (ProcessorQueue& queue : queues_[node.index()]) {
            const ProcessorCost cost = processorCost(*graph_, platform, task, node, queue.processor);
            if (!cost.isPossible()) continue;
            const double wait = std::max(untilCore, queue.size() < queue.units ? 0 : queue.secondsLeft(now) / queue.units);
            double setup = queue.setupFor(graph_->kind(task));
            // The first task of a kind is charged only its share of the setup; else short tasks would never load a device.
            double charged = setup / std::clamp(alike / cores, 1.0, longestRun);
            if (queue.oldestOf(graph_->kind(task)) != queue.arrivals) charged = setup /= static_cast<double>(maxSkips_ + 1);
            const double finish = now + wait + fetching + charged + believed(cost.total);
            const double width = queue.processor == kOnCores ? graph_->cores(task) : 1;
            if (finish < best.finish)
                best = {&queue, finish, setup + width * (fetching / queue.streams + believed(cost.period(queue.streams)))};
        }
        return best;
    }

    void assign(const View& view, TaskId task, double alike, double longestRun) {
        remove(task);
        Assignment& best = tasks_[task.index()];
        const TaskTerms& terms = graph_->terms(task);
        if (terms.parts == 1 && !terms.wholeNodes && terms.near.empty() && terms.apart.empty() && terms.together.empty())
            for (const NodeId node : view.estimate.workers()) {
                const Assignment option = bestOn(view, task, node, alike, longestRun);
                if (isExplained(task)) finishes_[{task, node}] = option.finish;
                if (option.finish < best.finish) best = option;
            }
        if (best.queue == nullptr) {
            unqueued_.insert(task);
            return;
        }
        ProcessorQueue& queue = *best.queue;
        best.arrival = queue.arrivals++;
        queue.waiting.emplace(best.arrival, task);
        queue.waitingSeconds += best.seconds;
        if (queue.setup == 0) return;
        queue.byKind.emplace(graph_->kind(task), best.arrival);
        std::erase(queue.assigned, graph_->kind(task));
        queue.assigned.push_back(graph_->kind(task));
        if (queue.assigned.size() > queue.units) queue.assigned.erase(queue.assigned.begin());
    }

    void remove(TaskId task) {
        unqueued_.erase(task);
        const Assignment was = std::exchange(tasks_[task.index()], {});
        if (was.queue == nullptr) return;
        ProcessorQueue& queue = *was.queue;
        if (was.isPlaced) {
            queue.runningEnds = --queue.running == 0 ? 0 : queue.runningEnds - was.end;
            if (queue.setup > 0) queue.loaded.push_back(graph_->kind(task));
            return;
        }
        queue.waiting.erase(was.arrival);
        queue.byKind.erase({graph_->kind(task), was.arrival});
        queue.waitingSeconds = queue.waiting.empty() ? 0 : queue.waitingSeconds - was.seconds;
    }

    void serve(const View& view, ProcessorQueue& queue) {
        // An idle node has room even if the news of its tasks was lost.
        const auto isIdle = [&] { return idle().freeCores(queue.node) == view.estimate.platform().lanes(queue.node); };
        while (!queue.waiting.empty() && (queue.running < queue.capacity() || isIdle())) {
            const TaskId task = queue.next(maxSkips_);
            if (!idle().fits(task, queue.node)) return;
            const Text rule = task != queue.waiting.begin()->second
                                  ? Text("the task skips older ones, because the device is set up for its kind")
                              : queue.processor == kOnCores
                                  ? Text("when the task became ready, a core of this node was expected to finish it first")
                                  : Text(
                                        "when the task became ready, a device of this node was expected to finish it first, with "
                                        "copies and setup");
            place(task, queue.node, 0, rule, Text("finish expected when ready"), [&](const Candidate& each) {
                return finishes_[{task, each.node}];
            });
            book_.taken(task);
            const double end = view.now.seconds() + tasks_[task.index()].seconds;
            remove(task);
            tasks_[task.index()] = {.queue = &queue, .end = end, .isPlaced = true};
            ++queue.running;
            queue.runningEnds += end;
            queue.lastBegun = graph_->kind(task);
            if (const auto same = ranges::find(queue.loaded, queue.lastBegun); same != queue.loaded.end())
                queue.loaded.erase(same);
            else if (!queue.loaded.empty() && queue.running + queue.loaded.size() > queue.capacity())
                queue.loaded.erase(queue.loaded.begin());
        }
    }

    bool placeAtOnce(const View& view, TaskId task) {
        const NodeId node = soonestIdle(view, task);
        if (!node.valid()) return false;
        place(task, node, 0, Text("the task goes to the idle node where it finishes first"), kFinishScore,
              [](const Candidate& each) { return each.finish.seconds(); });
        book_.taken(task);
        return true;
    }

    std::uint64_t maxSkips_;
    const TaskGraph* graph_ = nullptr;
    std::vector<std::vector<ProcessorQueue>> queues_;  // by node
    std::vector<bool> wasUp_;                          // by node
    std::vector<Assignment> tasks_;
    std::set<TaskId> unqueued_;  // ready tasks whose place depends on other tasks or nodes, or that no live node can run
    std::map<std::pair<TaskId, NodeId>, double> finishes_;  // what was compared, for the tasks that are explained
    ReadyBook book_;
};

}  // namespace

void addDeviceRows(std::vector<SchedulerRow>& rows) {
    rows.push_back(
        {{"device-eft",
          "online: each task queues for the CPU, GPU or FPGA that is expected to finish it first, with copies and setup",
          "Augonnet et al., ICPADS 2010",
          {integerParam("skips", "32", 0, 1e9,
                        "tasks of the loaded kind that may pass an older task at a device; 0 = first come first served")},
          kWithSites},
         [](const Params& p) -> SchedulerPtr {
             return std::make_unique<DeviceEft>(static_cast<std::uint64_t>(p.integer("skips")));
         }});
}

}  // namespace loom
