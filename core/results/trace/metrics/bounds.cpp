#include "core/results/trace/metrics/bounds.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/model/cost/device_cost.h"
#include "core/model/cost/estimator.h"
#include "core/model/cost/places.h"
#include "core/model/graph/moldable.h"
#include "core/results/trace/metrics/metrics.h"

namespace loom {

namespace {

// TaskGraph::plainWork() answers for all tasks of a graph or for none.
bool hasOnlyPlainWork(const TaskGraph& graph) { return graph.taskCount() > 0 && graph.plainWork(TaskId(0)) >= 0; }

// Every task takes the same time on both, unless it names nodes or states its time on each.
bool computeAlike(const NodeInfo& a, const NodeInfo& b) {
    return a.speed == b.speed && a.cores == b.cores && a.memory == b.memory && a.accelerators == b.accelerators && a.rates == b.rates;
}

// The shortest time of each task over all nodes. Where time is work / speed, nodes are tried by falling speed and the
// first that can run the task is the answer; a thousand nodes then cost no more than one.
class FastestNode {
public:
    FastestNode(const TaskGraph& graph, const Platform& platform, Pace pace) : graph_(graph), platform_(platform) {
        for (std::size_t i = 0; i < platform.nodeCount(); ++i) {
            const NodeId node(i);
            factors_.push_back(pace == Pace::highest ? highestFactor(platform.node(node).speedProfile) : 1);
            if (platform.computes(node)) byFallingSpeed_.push_back(node);
        }
        stableSort(byFallingSpeed_, [&](NodeId a, NodeId b) { return speedOf(a) > speedOf(b); });
        if (!hasDeviceModel_) return;
        std::ranges::unique_copy(byFallingSpeed_, std::back_inserter(unlike_), [&](NodeId a, NodeId b) {
            return factors_[a.index()] == factors_[b.index()] && computeAlike(platform.node(a), platform.node(b));
        });
    }

    Time timeOf(TaskId task) {
        if (isPlain_ && !byFallingSpeed_.empty())
            if (const Time time = timeOn(task, byFallingSpeed_.front()); !time.isNever()) return time;
        return search(task);
    }

    [[nodiscard]] double speedOf(NodeId node) const { return platform_.node(node).speed * factors_[node.index()]; }
    [[nodiscard]] const std::vector<NodeId>& byFallingSpeed() const { return byFallingSpeed_; }

private:
    // Not inlined, so that timeOf() stays small enough to be inlined into the loops over all tasks.
    [[gnu::noinline]] Time search(TaskId task) {
        if (const NodeId only = named_.pinOf(graph_.terms(task)); only.valid() && platform_.computes(only)) return timeOn(task, only);
        if (hasDeviceModel_ && graph_.runtimes(task).empty()) return smallest(task, graph_.terms(task).on.empty() ? unlike_ : byFallingSpeed_);
        if (!graph_.runtimes(task).empty()) return smallest(task, byFallingSpeed_);
        if (const std::string_view kind = graph_.accelerator(task); !kind.empty())
            return smallest(task, graph_.terms(task).on.empty() ? nodesWith(kind) : byFallingSpeed_);
        for (const NodeId node : byFallingSpeed_) {
            const Time time = timeOn(task, node);
            if (!time.isNever()) return time;
        }
        return Time::never();
    }

    // What makes two nodes with an accelerator of one kind equal for every task without runtimes of its own.
    using DeviceNode = std::tuple<double, double, double, std::uint32_t, double, std::uint32_t>;

    // One node of each kind of node that has such a device. The fastest device need not be the best: copies take their time, too.
    const std::vector<NodeId>& nodesWith(std::string_view accelerator) {
        const auto known = withDevice_.find(accelerator);
        if (known != withDevice_.end()) return known->second;
        std::vector<NodeId> nodes;
        std::set<DeviceNode> seen;
        for (const NodeId node : byFallingSpeed_) {
            const NodeInfo& info = platform_.node(node);
            const auto device = ranges::find_if(info.accelerators,
                                                [&](const AcceleratorInfo& one) { return one.kind == accelerator; });
            if (device != info.accelerators.end() &&
                seen.insert({device->speed, device->bandwidth, factors_[node.index()], info.cores, info.memory, device->count}).second)
                nodes.push_back(node);
        }
        return withDevice_.emplace(std::string(accelerator), std::move(nodes)).first->second;
    }

    [[nodiscard]] Time smallest(TaskId task, const std::vector<NodeId>& nodes) const {
        Time best = Time::never();
        for (const NodeId node : nodes) best = std::min(best, timeOn(task, node));
        return best;
    }

    // A node that is always at a standstill never ends a task.
    [[nodiscard]] Time timeOn(TaskId task, NodeId node) const {
        const Time time = trueComputeTime(graph_, platform_, task, node);
        const double factor = factors_[node.index()];
        return factor == 1 || time.isNever() ? time : Time::fromSeconds(time.seconds() / factor);
    }

    const TaskGraph& graph_;
    const Platform& platform_;
    NodesByWord named_{platform_};
    std::vector<double> factors_;  // by node: of its nominal speed
    std::vector<NodeId> byFallingSpeed_;  // nodes with cores
    bool hasDeviceModel_ = usesDeviceModel(graph_, platform_);
    bool isPlain_ = !hasDeviceModel_ && hasOnlyPlainWork(graph_);
    std::vector<NodeId> unlike_;  // with the device model: those nodes, without neighbours that are alike
    std::map<std::string, std::vector<NodeId>, std::less<>> withDevice_;
};

// How many times as long a task takes on a node that does all of it alone, and so must run its parts one after another. A moldable
// task takes as many parts as fit there, if it may.
double turnsOn(const TaskGraph& graph, const Platform& platform, TaskId task, NodeId node) {
    const TaskTerms& terms = graph.terms(task);
    if (terms.parts == 1) return 1;
    const std::uint32_t atOnce = terms.wholeNodes ? 1 : std::max(1u, platform.node(node).slotCount() / graph.cores(task));
    const std::uint32_t parts = std::clamp(atOnce, terms.fewestParts(), terms.parts);
    const std::uint64_t turns = (std::uint64_t{parts} + atOnce - 1) / atOnce;
    return static_cast<double>(turns) * (terms.isMoldable() ? stretchOn(graph, task, parts) : 1);
}

// s; infinite where the node cannot run some task.
double serialOn(const TaskGraph& graph, const Platform& platform, NodeId node) {
    const bool plain = graph.distinctTerms().empty();
    Time sum = Time::zero();
    double beyond = 0;  // s; a year of a large cluster is more than a Time holds
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        const Time once = trueComputeTime(graph, platform, TaskId(i), node);
        if (once.isNever()) return secondsOf(once);
        const double turns = plain ? 1 : turnsOn(graph, platform, TaskId(i), node);
        const double seconds = once.seconds() * turns;
        if (const Time more = sum + (turns == 1 ? once : Time::fromSeconds(seconds)); more.isNever()) beyond += seconds;
        else sum = more;
    }
    return sum.seconds() + beyond;
}

bool tellsNodesApart(const TaskGraph& graph) {
    if (hasOnlyPlainWork(graph)) return false;
    for (std::size_t i = 0; i < graph.taskCount(); ++i)
        if (!graph.runtimes(TaskId(i)).empty() || !graph.terms(TaskId(i)).on.empty()) return true;
    return false;
}

// Time is work / speed for every task, so that the fastest node that can run them all is the best.
bool fasterIsBetter(const TaskGraph& graph) {
    if (hasOnlyPlainWork(graph)) return true;
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        if (!graph.runtimes(TaskId(i)).empty() || !graph.accelerator(TaskId(i)).empty()) return false;
    }
    return ranges::none_of(graph.distinctTerms(), hasKernelTerms);
}

// The fewest cores that all parts of the task take together: a whole node is the narrowest that has enough.
std::uint64_t leastWidth(const TaskGraph& graph, const Platform& platform, TaskId task) {
    const TaskTerms& terms = graph.terms(task);
    std::uint32_t cores = terms.wholeNodes ? Record::kNone : graph.cores(task);
    for (std::size_t n = 0; terms.wholeNodes && n < platform.nodeCount(); ++n)
        if (const std::uint32_t has = platform.node(NodeId(n)).slotCount(); has >= graph.cores(task)) cores = std::min(cores, has);
    return std::uint64_t{cores} * terms.parts;
}

// All work over the sum of all cores' speeds; zero where the speeds are equal. A task whose time does not follow from the speed
// counts with its shortest time on the slowest core. Times are rounded to nanoseconds, so each may be half of one shorter.
Time areaBySpeed(const TaskGraph& graph, const Platform& platform) {
    FastestNode fastest(graph, platform, Pace::highest);
    const std::vector<NodeId>& nodes = fastest.byFallingSpeed();
    if (nodes.empty() || fastest.speedOf(nodes.front()) == fastest.speedOf(nodes.back()) || usesDeviceModel(graph, platform))
        return Time::zero();
    double capacity = 0, work = 0;  // flop/s and flop, in slots
    std::vector<double> speeds;
    for (const NodeId node : nodes) {
        capacity += fastest.speedOf(node) * platform.node(node).slotCount();
        if (speeds.empty() || speeds.back() != fastest.speedOf(node)) speeds.push_back(fastest.speedOf(node));
    }
    const bool molds = hasMoldableTasks(graph);
    std::int64_t rounded = 0;  // tasks whose time on some node is no whole nanosecond
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        const TaskId task(i);
        if (!graph.accelerator(task).empty()) continue;
        const double flop = graph.runtimes(task).empty() ? graph.work(task) * graph.scaling(task)
                                                         : fastest.timeOf(task).seconds() * fastest.speedOf(nodes.back());
        const bool isMoldable = molds && graph.terms(task).isMoldable();
        work += flop * static_cast<double>(leastWidth(graph, platform, task)) * (isMoldable ? leastWorkShare(graph, task) : 1);
        rounded += isMoldable || ranges::any_of(speeds, [&](double speed) { return flop / speed * 1e9 != std::floor(flop / speed * 1e9); }) ? 1 : 0;
    }
    return Time::fromSeconds(work / capacity - 0.5e-9 * static_cast<double>(rounded));
}

}  // namespace

double highestFactor(const Profile& speed) {
    double highest = speed.empty() || speed.points.front().time > 0 ? 1 : 0;
    for (const Profile::Point& point : speed.points) highest = std::max(highest, point.value);
    return highest;
}

std::vector<Time> fastestTimes(const TaskGraph& graph, const Platform& platform, Pace pace) {
    FastestNode fastest(graph, platform, pace);
    std::vector<Time> times;
    times.reserve(graph.taskCount());
    for (std::size_t i = 0; i < graph.taskCount(); ++i) times.push_back(fastest.timeOf(TaskId(i)));
    return times;
}

Time criticalPathTime(const TaskGraph& graph, const Platform& platform) {
    FastestNode fastest(graph, platform, Pace::highest);
    std::vector<Time> finish(graph.taskCount());
    Time longest = Time::zero();
    for (TaskId task : graph.topologicalOrder()) {
        Time start = Time::fromSeconds(graph.release(task));
        for (TaskId parent : graph.predecessors(task)) start = std::max(start, finish[parent.index()]);
        finish[task.index()] = start + fastest.timeOf(task);
        longest = std::max(longest, finish[task.index()]);
    }
    return longest;
}

Time areaTimeAtTopSpeed(const TaskGraph& graph, const Platform& platform) {
    FastestNode fastest(graph, platform, Pace::highest);
    const std::uint64_t cores = platform.totalSlots();
    const std::uint64_t limit = static_cast<std::uint64_t>(Time::never().nanoseconds());
    // Quotients and remainders apart: cores x time alone could overflow 64 bits, these products cannot.
    Time whole = Time::zero();
    std::uint64_t rest = 0;
    const bool plain = graph.distinctTerms().empty();
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        Time time = fastest.timeOf(TaskId(i));
        if (time.isNever()) return Time::never();
        if (!plain && graph.terms(TaskId(i)).isMoldable()) time = Time::fromSeconds(time.seconds() * leastWorkShare(graph, TaskId(i)));
        if (platform.sharesCores() && !graph.accelerator(TaskId(i)).empty()) continue;
        const std::uint64_t width = plain ? graph.cores(TaskId(i)) : leastWidth(graph, platform, TaskId(i));
        if (width > (platform.sharesCores() ? Record::kNone : cores)) return Time::never();
        const std::uint64_t ns = static_cast<std::uint64_t>(time.nanoseconds());
        const std::uint64_t remainder = ns % cores * width + rest;
        if (ns / cores > limit / width) return Time::never();
        whole += Time::fromNanoseconds(static_cast<std::int64_t>(ns / cores * width));
        whole += Time::fromNanoseconds(static_cast<std::int64_t>(remainder / cores));
        rest = remainder % cores;
    }
    return whole;
}

Time areaTime(const TaskGraph& graph, const Platform& platform) {
    const Time atTopSpeed = areaTimeAtTopSpeed(graph, platform);
    return atTopSpeed.isNever() ? atTopSpeed : std::max(atTopSpeed, areaBySpeed(graph, platform));
}

double criticalPathBound(const TaskGraph& graph, const Platform& platform) {
    return secondsOf(criticalPathTime(graph, platform));
}

double areaBound(const TaskGraph& graph, const Platform& platform) { return secondsOf(areaTime(graph, platform)); }

// The node on which all tasks take least one after another, and that time. The node is none() if none can run them all.
static std::pair<NodeId, double> bestSingleNode(const TaskGraph& graph, const Platform& platform) {
    const FastestNode nodes(graph, platform, Pace::nominal);
    const bool bySpeed = fasterIsBetter(graph);
    const bool firstWins = bySpeed && graph.distinctTerms().empty();
    const bool apart = tellsNodesApart(graph);
    std::pair best(NodeId::none(), secondsOf(Time::never()));
    const NodeInfo* tried = nullptr;
    std::uint32_t widest = 0;  // of the faster nodes that can run all: a slower one needs more cores to be better
    for (NodeId node : nodes.byFallingSpeed()) {
        if (bySpeed && platform.node(node).cores <= widest) continue;
        if (!apart && tried != nullptr && computeAlike(*tried, platform.node(node))) continue;
        tried = &platform.node(node);
        const double alone = serialOn(graph, platform, node);
        if (std::isfinite(alone)) widest = platform.node(node).cores;
        if (alone < best.second) best = {node, alone};
        if (firstWins && best.first.valid()) break;
    }
    return best;
}

double serialSeconds(const TaskGraph& graph, const Platform& platform) { return bestSingleNode(graph, platform).second; }

double serialShareOf(const TaskGraph& graph, const Platform& platform, const std::vector<TaskId>& tasks) {
    const auto [node, all] = bestSingleNode(graph, platform);
    if (!node.valid() || !(all > 0)) return static_cast<double>(tasks.size()) / static_cast<double>(graph.taskCount());
    double seconds = 0;
    for (const TaskId task : tasks) seconds += trueComputeTime(graph, platform, task, node).seconds() * turnsOn(graph, platform, task, node);
    return seconds / all;
}

}  // namespace loom
