#include "sim/features/planning/subject/resource_bound.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <vector>

#include "core/results/trace/metrics/bounds.h"

namespace loom {
namespace {

using NodeResources = std::array<double, 3>;  // slots of cores, B of memory, and slots of devices
using SecondsByDemand = std::map<NodeResources, double>;

// One kind of node, seen as a number of places that divide one of its resources.
struct NodePlaces {
    NodeResources size{};
    double nodes = 0, places = 0;
    std::size_t resource = 0;

    [[nodiscard]] bool holds(const NodeResources& demand) const { return std::ranges::equal(demand, size, std::less_equal()); }
    [[nodiscard]] double shareOf(const NodeResources& demand) const {
        return demand[resource] > 0 ? demand[resource] / size[resource] : 0;
    }
};

// Each task takes the fewest places that it would take on any node. With k whole places, a task with the share x of a node takes
// ceil((k + 1) x) - 1 of them, since those add up to at most k (a dual feasible function, as in bin packing).
double timeOnPlaces(const SecondsByDemand& work, const std::vector<NodePlaces>& kinds, bool areWhole) {
    const auto placesOf = [&](const NodePlaces& kind) { return areWhole ? std::floor(kind.places + 1e-6) : kind.places; };
    double places = 0, sum = 0;
    for (const NodePlaces& kind : kinds) places += kind.nodes * placesOf(kind);
    for (const auto& [demand, seconds] : work) {
        double least = HUGE_VAL;
        for (const NodePlaces& kind : kinds)
            if (const double k = placesOf(kind), x = kind.shareOf(demand); kind.holds(demand))
                least = std::min(least, areWhole ? std::max(0.0, std::ceil((k + 1) * x - 1e-6) - 1) : k * x);
        sum += std::isfinite(least) ? least * seconds : 0;
    }
    return places > 0 ? sum / places : 0;
}

// A place is what the mean task needs of the resource that runs out first.
void divideByScarcest(NodePlaces& kind, const SecondsByDemand& work) {
    NodeResources used{};
    double time = 0;
    for (const auto& [demand, seconds] : work) {
        if (!kind.holds(demand)) continue;
        time += seconds;
        for (std::size_t r = 0; r < used.size(); ++r) used[r] += demand[r] > 0 ? seconds * demand[r] / kind.size[r] : 0;
    }
    kind.resource = static_cast<std::size_t>(std::ranges::max_element(used) - used.begin());
    kind.places = time > 0 ? time / used[kind.resource] : 0;
}

}  // namespace

ResourceBound resourceBound(const TaskGraph& graph, const Platform& platform) {
    bool needsMore = false;
    for (std::size_t i = 0; i < graph.taskCount() && !needsMore; ++i)
        needsMore = graph.memory(TaskId(i)) > 0 || !graph.accelerator(TaskId(i)).empty();
    if (!needsMore || platform.sharesCores()) return {};
    const std::vector<Time> times = fastestTimes(graph, platform, Pace::highest);
    SecondsByDemand work;
    for (std::size_t i = 0; i < graph.taskCount(); ++i)
        if (const TaskId task(i); !times[i].isNever() && !graph.terms(task).isMoldable())
            work[{1.0 * graph.cores(task), graph.memory(task), graph.accelerator(task).empty() ? 0.0 : 1.0}] +=
                times[i].seconds() * graph.terms(task).parts;
    std::map<NodeResources, double> nodesBySize;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        double devices = 0;
        for (const AcceleratorInfo& each : node.accelerators) devices += each.capacity();
        if (platform.computes(NodeId(n)))
            ++nodesBySize[{1.0 * node.slotCount(), node.memory > 0 ? node.memory : HUGE_VAL, devices}];
    }
    std::vector<NodePlaces> kinds;
    for (const auto& [size, nodes] : nodesBySize) divideByScarcest(kinds.emplace_back(size, nodes), work);
    ResourceBound bound{std::max(timeOnPlaces(work, kinds, false), timeOnPlaces(work, kinds, true))};
    // Of the kinds whose cores stay idle, the one with the most cores names the resource.
    double mostCores = 0;
    for (const NodePlaces& kind : kinds)
        if (const double cores = kind.nodes * kind.size[0]; kind.resource > 0 && cores > mostCores) {
            mostCores = cores;
            bound.resource = static_cast<std::uint32_t>(kind.resource);
        }
    // Where tasks differ much, the whole cluster's memory or devices may give the higher bound.
    for (const std::uint32_t resource : {1U, 2U}) {
        for (NodePlaces& kind : kinds) kind = {kind.size, kind.nodes, kind.size[resource], resource};
        if (std::ranges::all_of(kinds, [](const NodePlaces& kind) { return std::isfinite(kind.places); }))
            if (const double seconds = timeOnPlaces(work, kinds, false); seconds >= bound.seconds) bound = {seconds, resource};
    }
    return bound;
}

}  // namespace loom
