// Ray's task scheduling: hybrid_scheduling_policy.cc and the locality-aware lease policy, as of 2.x. The owner of all tasks is the
// driver on the lowest-numbered worker. It asks the raylet of the node that holds most bytes of the task's arguments, its own
// when none does. That raylet grants the task a place on its own node, or names a better one by what it knows of the others,
// which is up to 100 ms old; the owner asks there (one round trip between owner and target later), and the target may have no
// room after all and name another.
// A lease request holds no task (normal_task_submitter.cc): tasks wait in the owner's queue, one for all tasks of a shape that read
// the same objects, and any of its workers that becomes free takes the front. Here tasks without arguments share queues by their
// shape, and one with arguments has a queue of its own. While no node has room, the request of such a task waits at a raylet, which
// fetches the arguments meanwhile and passes the request on as soon as it hears of room elsewhere (LocalTaskManager::TrySpillback).
// Nodes below the threshold of utilisation are packed, others spread; among the best one is drawn. Tasks that need no
// accelerator keep away from nodes that have some while another has room.
// Left out: leases held while there is nothing to run, the first request's round trip, other strategies (spread, affinity, placement groups),
// actors, objects kept in line, and tasks that submit tasks: the system `ray` has them. A task's resources count from when its place is granted.
// O(m log m) a hop.
#include <algorithm>
#include <deque>
#include <limits>
#include <map>
#include <queue>
#include <optional>
#include <string_view>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/features/schedulers/frameworks/named_schedulers.h"
#include "core/schedule/online/online_scheduler.h"
#include "core/features/schedulers/policies.h"
#include "core/schedule/online/queue_scheduler.h"
#include "core/features/schedulers/frameworks/ray_view.h"
#include "core/schedule/online/ready_book.h"

namespace loom {

namespace {

class Ray final : public QueueScheduler {
public:
    explicit Ray(const RayParameters& parameters) : parameters_(parameters), known_(parameters.viewDelay) {}

private:
    // A lease the owner asks for. From the first hop on it is under way to `target`, which grants or rejects it.
    struct Request {
        TaskId task;
        NodeId first;  // the raylet that names targets
        NodeId target;
        std::uint32_t hops = 0;
        bool moves = false;  // of a task that waits at `first` meanwhile
    };

    // A ready task the owner keeps; `order`: in which it became ready, 0 if it was turned away.
    struct Kept {
        std::uint64_t order = 0;
        TaskId task;
        NodeId refusedBy = {};  // a raylet that knew of no room by `knowledge`
        std::uint64_t knowledge = 0;
    };
    // What a lease is for, and whether its task has arguments.
    using Shape = std::tuple<std::uint32_t, double, std::string_view, std::uint32_t, bool>;
    [[nodiscard]] Shape shapeOf(const View& view, TaskId task) {
        const TaskGraph& graph = view.estimate.graph();
        if (terms_.empty()) terms_ = termShapes(graph);
        return {graph.cores(task), graph.memory(task), graph.accelerator(task), terms_[graph.termsNumber(task)], !graph.inputs(task).empty()};
    }
    [[nodiscard]] static bool hasArguments(const View& view, TaskId task) { return !view.estimate.graph().inputs(task).empty(); }

    void heard(const View& view, const TaskNews& news, NodeId assigned) override {
        if (news.what == TaskNews::What::committed && !hasArguments(view, news.task)) leases_.emplace_back(news.node, shapeOf(view, news.task));
        // Also where a move was refused: the task has begun.
        for (const NodeId node : {assigned, book().of(news.task)})
            if (node.valid() && node.index() < waiting_.size()) std::erase(waiting_[node.index()], news.task);
        lookAgainAt_ = known_.nextUpdate(view.now);
    }

    void decide(const View& view) override {
        const bool knowMore = known_.look(view);
        knowledge_ += knowMore ? 1 : 0;
        waiting_.resize(view.nodes.size());
        ready_.sync(
            view, [&](TaskId task) { kept_[shapeOf(view, task)].push_back({++order_, task}); },
            [&](TaskId task) {
                ranges::erase_if(requests_, [task](const auto& r) { return r.second.task == task; });
                ranges::erase_if(kept_[shapeOf(view, task)], [task](const Kept& kept) { return kept.task == task; });
            });
        useLeases(view);
        for (const Request& request : arrived(view.now)) {
            if (request.moves) moveOn(view, request);
            else if (!ask(view, request)) kept_[shapeOf(view, request.task)].push_front({0, request.task, request.first, knowledge_});
        }
        const bool anyWaits = passOn(view, knowMore), anyStays = askForKept(view) || anyWaits;
        if (!requests_.empty()) wakeBy(requests_.begin()->first);
        if (anyStays && lookAgainAt_ > view.now) wakeBy(lookAgainAt_);
        known_.remember(book(), view);
    }
    // In the order the tasks became ready; a shape one of which stays with the owner is not asked for again. True when any stays.
    bool askForKept(const View& view) {
        ranges::erase_if(kept_, [](const auto& queue) { return queue.second.empty(); });
        using Front = std::tuple<std::uint64_t, TaskId, std::deque<Kept>*>;  // all that were turned away have order 0
        std::priority_queue<Front, std::vector<Front>, std::greater<>> fronts;
        for (auto& [shape, tasks] : kept_) fronts.emplace(tasks.front().order, tasks.front().task, &tasks);
        bool anyStays = false;
        while (!fronts.empty()) {
            std::deque<Kept>& tasks = *std::get<2>(fronts.top());
            fronts.pop();
            if (!askFor(view, tasks.front())) {
                anyStays = true;
                continue;
            }
            tasks.pop_front();
            if (!tasks.empty()) fronts.emplace(tasks.front().order, tasks.front().task, &tasks);
        }
        return anyStays;
    }
    // False when it stays with the owner.
    bool askFor(const View& view, Kept& kept) {
        // Nobody could grant it, and no further request may wait; or more are under way than could be granted.
        const std::size_t open = openNodes(view);
        if ((open == 0 && mustStay(view, kept.task)) || requests_.size() >= std::max<std::uint64_t>(parameters_.requests, open)) return false;
        // The raylet knows no more than last time.
        if (kept.knowledge == knowledge_ && !hasRoom(kept.refusedBy, kept.task) && mustStay(view, kept.task)) return false;
        const NodeId first = firstRaylet(view, kept.task);
        if (ask(view, {kept.task, first, {}})) return true;
        kept.refusedBy = first;
        kept.knowledge = knowledge_;
        return false;
    }
    // Raylets that know more pass requests that wait on to nodes that have room. True when some wait while there is room.
    bool passOn(const View& view, bool knowMore) {
        if (!parameters_.spillback || openNodes(view) == 0) return false;
        bool anyWaits = false;
        for (const NodeId node : view.estimate.workers()) {
            const std::vector<TaskId>& there = waiting_[node.index()];
            // Those that have begun are the first of them.
            const std::vector<TaskId> tasks(there.end() - std::min<std::ptrdiff_t>(view.nodes[node.index()].queued, std::ssize(there)), there.end());
            anyWaits = anyWaits || !tasks.empty();
            if (!knowMore) continue;
            for (const TaskId task : tasks)
                if (!isInGang(view.estimate.graph(), task) && !onItsWay(task) && !passOn(view, task, node)) break;
        }
        return anyWaits;
    }
    // Nodes that have room for something.
    [[nodiscard]] std::size_t openNodes(const View& view) const {
        const std::vector<NodeId>& workers = view.estimate.workers();
        return static_cast<std::size_t>(ranges::count_if(workers, [&](NodeId node) {
            return view.nodes[node.index()].up && book().cores(node) < view.estimate.platform().lanes(node);
        }));
    }
    [[nodiscard]] bool hasRoom(NodeId node, TaskId task) const { return known_.seen(node, node, task, book()).available; }
    [[nodiscard]] bool onItsWay(TaskId task) const {
        return ranges::any_of(requests_, [task](const auto& r) { return r.second.task == task; });
    }
    // False when the raylet knows of no room for it.
    bool passOn(const View& view, TaskId task, NodeId raylet) {
        const std::optional<RayChoice> choice = hybrid(view, task, raylet);
        if (!choice || !choice->available || choice->node == raylet) return false;
        known_.sent(raylet, choice->node, task);
        const Request request{task, raylet, choice->node, 1, true};
        if (const Time trip = roundTrip(view, choice->node); trip > Time::zero()) requests_.emplace(view.now + trip, request);
        else moveOn(view, request);
        return true;
    }
    // A request that was passed on has arrived: the task moves if there is room, else it waits where it did.
    void moveOn(const View& view, const Request& request) {
        std::vector<TaskId>& there = waiting_[request.first.index()];
        const auto waits = ranges::find(there, request.task);
        if (waits == there.end() || !couldRun(view, request.task, request.target)) return;
        if (!hasRoom(request.target, request.task)) return;
        there.erase(waits);
        assign(request.task, request.target, request.hops,
               Text("the raylet where the task waited forwards it to a node with enough free resources"), Text("score"),
               [&](NodeId node) { return node == request.target ? 0 : std::numeric_limits<double>::infinity(); });
    }
    // The worker of a task that has ended runs the owner's next one of the shape at once.
    void useLeases(const View& view) {
        for (const auto& [node, shape] : leases_) {
            std::deque<Kept>& tasks = kept_[shape];
            if (tasks.empty() || !couldRun(view, tasks.front().task, node) || !hasRoom(node, tasks.front().task)) continue;
            const NodeId leased = node;
            const TaskId task = tasks.front().task;
            tasks.pop_front();
            ready_.taken(task);
            assign(task, leased, 0, Text("a finished task's lease is reused for the owner's next task with the same needs"),
                   Text("score"), [&](NodeId other) { return other == leased ? 0 : std::numeric_limits<double>::infinity(); });
        }
        leases_.clear();
    }
    // With the owner, while no node has room.
    [[nodiscard]] bool mustStay(const View& view, TaskId task) const { return !hasArguments(view, task) || queuesAreFull(view, task); }
    // As many requests as Ray lets a shape have under way wait at nodes without room.
    [[nodiscard]] bool queuesAreFull(const View& view, TaskId task) const {
        std::uint64_t over = 0;
        for (const NodeId node : view.estimate.workers()) {
            const std::uint64_t lanes = view.estimate.platform().lanes(node);
            over += book().cores(node) > lanes ? book().cores(node) - lanes : 0;
        }
        return over >= parameters_.requests * view.estimate.graph().cores(task);
    }
    std::vector<Request> arrived(Time now) {
        std::vector<Request> out;
        while (!requests_.empty() && requests_.begin()->first <= now) {
            out.push_back(requests_.begin()->second);
            requests_.erase(requests_.begin());
        }
        return out;
    }

    [[nodiscard]] static NodeId owner(const View& view) { return view.estimate.workers().front(); }
    [[nodiscard]] static NodeId firstRaylet(const View& view, TaskId task) {
        NodeId best = owner(view);
        double most = 0;
        for (const NodeId node : view.estimate.workers()) {
            const double bytes = view.nodes[node.index()].up ? localBytes(view, task, node) : 0;
            if (bytes <= most) continue;
            best = node;
            most = bytes;
        }
        return best;
    }

    // A target with room grants; one without sends the owner back to the first raylet, at once where there is no distance. False
    // when the task stays with the owner.
    bool ask(const View& view, Request request) {
        while (!grantsAtTarget(view, request)) {
            const std::optional<RayChoice> choice = hybrid(view, request.task, request.first);
            if (!choice) {
                ready_.taken(request.task);  // no live node can run it: asked again as long as it is ready
                return true;
            }
            if (!choice->available && mustStay(view, request.task)) return false;
            // Beyond as many hops as there are nodes somebody has to take it.
            const bool stays = choice->node == request.first || !choice->available || !parameters_.spillback;
            if (stays || request.hops >= view.estimate.workers().size()) {
                if (!hasArguments(view, request.task) && !hasRoom(choice->node, request.task)) return false;
                grant(request, *choice);
                return true;
            }
            known_.sent(request.first, choice->node, request.task);
            request.target = choice->node;
            ++request.hops;
            const Time trip = roundTrip(view, request.target);
            if (trip > Time::zero()) {
                requests_.emplace(view.now + trip, request);
                return true;
            }
            if (openNodes(view) > 0) continue;
            // All others the raylet would name turn the request away as well.
            for (const RayCandidate& other : feasible_) {
                if (!other.seen.available || other.node == choice->node) continue;
                known_.sent(request.first, other.node, request.task);
                ++request.hops;
            }
        }
        return true;
    }
    bool grantsAtTarget(const View& view, const Request& request) {
        if (request.hops == 0 || !couldRun(view, request.task, request.target)) return false;
        const RaySeen target = known_.seen(request.target, request.target, request.task, book());
        if (!target.available) return false;
        const double score = laws::rayScore(target.utilisation, parameters_.threshold);
        grant(request, RayChoice{request.target, true, {{request.target, score}}});
        return true;
    }
    [[nodiscard]] static Time roundTrip(const View& view, NodeId raylet) {
        const Platform& platform = view.estimate.platform();
        if (raylet == owner(view)) return Time::zero();
        return Time::fromSeconds(platform.pathCost(owner(view), raylet).latency + platform.pathCost(raylet, owner(view)).latency);
    }

    [[nodiscard]] std::optional<RayChoice> hybrid(const View& view, TaskId task, NodeId raylet) {
        feasible_.clear();
        const bool needsNone = view.estimate.graph().accelerator(task).empty();
        for (const NodeId node : view.estimate.workers())
            if (couldRun(view, task, node))
                feasible_.push_back({node, known_.seen(raylet, node, task, book()), needsNone && !view.estimate.platform().node(node).accelerators.empty()});
        if (feasible_.empty()) return std::nullopt;
        RandomStream draw(view.seed, Purpose::scheduler, draw_++);
        return rayHybrid(feasible_, raylet, laws::rayTop(view.estimate.workers().size(), parameters_.topFraction), parameters_.threshold, draw);
    }
    void grant(const Request& request, const RayChoice& choice) {
        Text rule = Text("the node with the most argument bytes has enough free resources, and no node has a lower score");
        if (!choice.available)
            rule = Text("the raylet knows no node with enough free resources, so the task waits where the score is lowest");
        else if (request.hops > 0)
            rule = Text("the first raylet forwards the task to a node with enough free resources and a lower known score");
        ready_.taken(request.task);
        if (!hasRoom(choice.node, request.task)) waiting_[choice.node.index()].push_back(request.task);
        assign(request.task, choice.node, request.hops, rule, Text("score"), [&](NodeId node) {
            for (const auto& [compared, score] : choice.compared)
                if (compared == node) return score;
            return std::numeric_limits<double>::infinity();
        });
    }

    RayParameters parameters_;
    RayView known_;
    ReadyBook ready_;
    std::vector<std::uint32_t> terms_;              // termShapes()
    std::map<Shape, std::deque<Kept>> kept_;        // ready tasks that ask for no lease yet, in the order they became ready
    std::uint64_t order_ = 0, knowledge_ = 0;       // of tasks that became ready; of times that raylets heard of each other
    std::vector<std::vector<TaskId>> waiting_;      // by node: whose requests wait there, first come first; they may have begun
    std::vector<std::pair<NodeId, Shape>> leases_;  // of tasks that have ended since the last decision
    Time lookAgainAt_;                              // raylets know more from then on
    std::multimap<Time, Request> requests_;         // under way, by arrival
    std::uint64_t draw_ = 0;
    std::vector<RayCandidate> feasible_;            // of hybrid()
};

}  // namespace

SchedulerPtr makeRay(const RayParameters& parameters) { return std::make_unique<Ray>(parameters); }

}  // namespace loom
