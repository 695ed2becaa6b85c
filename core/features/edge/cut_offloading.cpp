// Divides a task graph between its device and one server by a minimum cut (Stone, IEEE TSE 3(1), 1977). The cut minimises the sum
// of all computing and transfer times, which is the response time only if nothing runs in parallel.
#include <algorithm>
#include <cmath>
#include <utility>

#include "core/features/edge/minimum_cut.h"
#include "core/features/edge/offloading_scheduler.h"

namespace loom {

namespace {

class CutOffloading final : public OffloadingScheduler {
public:
    using OffloadingScheduler::OffloadingScheduler;

private:
    // A larger graph is cut in parts of this size, which bounds the time of a decision and the depth of the recursion.
    static constexpr std::size_t kMaxTasksInCut = 2000;

    struct Division {
        NodeId server;
        double cost = HUGE_VAL, allLocal = 0, allRemote = 0;  // s
        std::vector<bool> isRemote = {};                      // by position in the part
        NodeId rival = {};                                    // the server of the other tier
        double rivalCost = HUGE_VAL;                          // s, of the minimum cut with that one
    };
    struct Membership {
        std::uint32_t part = View::kUnlimited;  // in divisions_
        std::uint32_t position = 0;
    };

    bool offload(TaskId task) override {
        members_.resize(graph().taskCount());
        if (members_[task.index()].part == View::kUnlimited) divide(task);
        const Division& division = divisions_[members_[task.index()].part];
        const NodeId chosen = plannedNodeOf(task);
        if (!chosen.valid() || !mayUse(task, chosen)) return false;
        const Text rule(
            "the minimum cut of the task graph, compared with all tasks on the other side and with the cut for the other tier");
        return assignAmong(task, {&chosen, 1}, rule, costName(), [&](NodeId node) {
            if (node == chosen) return division.cost;
            double sum = node == division.rival ? division.rivalCost : HUGE_VAL;
            if (node == division.server) sum = division.allRemote;
            if (node == originOf(task)) sum = division.allLocal;
            return std::max(sum, std::nextafter(division.cost, HUGE_VAL));
        });
    }

    [[nodiscard]] NodeId plannedNodeOf(TaskId task) const {
        const auto [part, position] = members_[task.index()];
        if (part >= divisions_.size() || !divisions_[part].server.valid()) return origins().pin(task);
        return divisions_[part].isRemote[position] ? divisions_[part].server : originOf(task);
    }

    // The tasks that are connected with `first`, are released, share its origin and are neither pinned nor in another part.
    std::vector<TaskId> takePart(TaskId first) {
        std::vector<TaskId> tasks;
        const auto take = [&](TaskId task) {
            members_[task.index()] = {static_cast<std::uint32_t>(divisions_.size()), static_cast<std::uint32_t>(tasks.size())};
            tasks.push_back(task);
        };
        take(first);
        for (std::size_t i = 0; i < tasks.size(); ++i)
            for (const TaskSpan neighbours : {graph().successors(tasks[i]), graph().predecessors(tasks[i])})
                for (const TaskId next : neighbours)
                    if (tasks.size() < kMaxTasksInCut && isKnown(next) && members_[next.index()].part == View::kUnlimited &&
                        !origins().pin(next).valid() && originOf(next) == originOf(first) &&
                        current().estimate.releaseTime(next) <= current().now)
                        take(next);
        return tasks;
    }

    // Tries one server of each tier: the one that would finish the whole part first.
    void divide(TaskId first) {
        const std::vector<TaskId> tasks = takePart(first);
        Division best;
        for (const NodeTier tier : {NodeTier::edge, NodeTier::cloud}) {
            const auto finish = [&](NodeId node) {
                if (origins().tier(node) != tier || node == originOf(first) || !current().nodes[node.index()].up ||
                    isCutOff(first, node))
                    return HUGE_VAL;
                double seconds = std::max(inputSeconds(first, node), queueSeconds(first, node));
                for (const TaskId task : tasks)
                    seconds += computeSeconds(task, current().estimate.canRun(task, node) ? node : originOf(first));
                return seconds;
            };
            const NodeId server = bestServer(first, finish, [&](NodeId node) {
                if (origins().tier(node) != tier) return HUGE_VAL;
                double seconds = leastInputSeconds(first, node);
                for (const TaskId task : tasks)
                    seconds += std::min(leastComputeSeconds(task, node), computeSeconds(task, originOf(first)));
                return seconds;
            });
            if (!server.valid()) continue;
            Division other = cut(tasks, server);
            if (other.cost < best.cost) std::swap(best, other);
            best.rival = other.server;
            best.rivalCost = other.cost;
        }
        divisions_.push_back(std::move(best));
    }

    [[nodiscard]] double edgeCost(EdgeId edge, NodeId from, NodeId to) const {
        if (!from.valid() || !to.valid()) return 0;
        const double seconds = edgeSeconds(edge, from, to);
        return seconds + radioPenalty(from, to, seconds);
    }

    // Includes the transfers from and to tasks outside the part, whose nodes are settled.
    [[nodiscard]] double taskCost(TaskId task, NodeId node) const {
        if (!current().nodes[node.index()].up || !current().estimate.canRun(task, node)) return HUGE_VAL;
        const double computing = computeSeconds(task, node);
        double cost = computing + computePenalty(task, node, computing) + secondsOf(current().estimate.stagingTime(task, node));
        for (const EdgeId edge : graph().inEdges(task)) {
            const TaskId parent = graph().source(edge);
            cost += edgeCost(edge, lastNodeOf(parent).valid() ? lastNodeOf(parent) : plannedNodeOf(parent), node);
        }
        for (const EdgeId edge : graph().outEdges(task))
            if (isKnown(graph().target(edge))) cost += edgeCost(edge, node, plannedNodeOf(graph().target(edge)));
        return cost;
    }

    [[nodiscard]] Division cut(const std::vector<TaskId>& tasks, NodeId server) const {
        const NodeId origin = originOf(tasks.front());
        Division division{server};
        MinimumCut problem(static_cast<std::uint32_t>(tasks.size()));
        for (std::uint32_t i = 0; i < tasks.size(); ++i) {
            const double local = taskCost(tasks[i], origin), remote = taskCost(tasks[i], server);
            division.allLocal += local;
            division.allRemote += remote;
            problem.addItemCost(i, nanosecondsOf(local), nanosecondsOf(remote));
            for (const EdgeId edge : graph().outEdges(tasks[i]))
                if (const Membership& next = members_[graph().target(edge).index()]; next.part == divisions_.size())
                    problem.addPairCost(i, next.position, nanosecondsOf(edgeCost(edge, origin, server)),
                                        nanosecondsOf(edgeCost(edge, server, origin)));
        }
        // The server's queue is waited for once, and only if the server is used.
        const double wait = std::max(0.0, queueSeconds(tasks.front(), server) - inputSeconds(tasks.front(), server));
        const double divided = Time::fromNanoseconds(problem.solve()).seconds() + wait;
        division.allRemote += wait;
        division.cost = std::min(divided, division.allLocal);
        for (std::uint32_t i = 0; i < tasks.size(); ++i)
            division.isRemote.push_back(divided < division.allLocal && problem.isRemote(i));
        return division;
    }

    // Costs above 46 days count as equal, so that the sum over a part fits 63 bits.
    static std::int64_t nanosecondsOf(double seconds) { return Time::fromSeconds(std::min(seconds, 4e6)).nanoseconds(); }

    std::vector<Membership> members_;  // by task
    std::vector<Division> divisions_;
};

}  // namespace

std::unique_ptr<Scheduler> makeCutOffloading(double secondsPerJoule) { return std::make_unique<CutOffloading>(secondsPerJoule); }

}  // namespace loom
