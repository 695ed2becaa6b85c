#include "sim/features/scaling/fleet_kinds.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/features/scaling/managed_pools.h"
#include "core/model/cost/places.h"
#include "core/results/bill/node_leases.h"
#include "sim/extension/sim_feature.h"

namespace loom {

namespace {

FleetKind kindShownOf(const Scenario& scenario, NodeId node) {
    const NodeInfo& info = scenario.platform->node(node);
    FleetKind kind;
    kind.room.cores = scenario.platform->lanes(node);
    kind.room.memory = info.memory > 0 ? info.memory : std::numeric_limits<double>::infinity();
    for (const AcceleratorInfo& device : info.accelerators) kind.room.devices += device.capacity();
    kind.price = rateOf(scenario, node).all;
    kind.isRestricted = firstAnswer(simFeatures(), &SimFeature::restrictsNode, scenario, node);
    return kind;
}

// What decides which tasks the node can run: the words among `asked` that it answers to, its devices and its classes of
// operation.
std::vector<std::string> kindMarksOf(const NodeInfo& info, const std::set<std::string>& asked) {
    std::vector<std::string> marks;
    for (const std::string& word : asked)
        if (answersTo(info, word)) marks.push_back(word);
    const auto markClasses = [&](const ProcessorRates& rates) {
        for (const auto& [operation, rate] : rates.byClass) marks.push_back((rate > 0 ? "runs " : "lacks ") + operation);
    };
    markClasses(info.rates);
    for (const AcceleratorInfo& device : info.accelerators) {
        marks.push_back(std::to_string(device.capacity()) + " " + device.kind + " " + std::to_string(device.memory));
        if (device.speed == 0) marks.emplace_back("only listed classes");
        markClasses(device.rates);
    }
    return marks;
}

}  // namespace

FleetKinds sortIntoKinds(const Scenario& scenario, const ManagedNodes& managed) {
    const Platform& platform = *scenario.platform;
    std::vector<std::optional<std::size_t>> poolOf(platform.nodeCount());
    for (std::size_t p = 0; p < managed.pools.size(); ++p)
        for (const NodeId node : managed.pools[p].nodes) poolOf[node.index()] = p;
    std::set<std::string> asked;
    for (const TaskTerms& terms : scenario.graph->distinctTerms()) asked.insert(terms.on.begin(), terms.on.end());

    const std::vector<bool> hidden = nodesHiddenByReplicas(scenario);
    FleetKinds out;
    std::map<std::tuple<std::optional<std::size_t>, double, double, double, std::vector<std::string>>, std::size_t> known;
    for (std::size_t n = 0; n < poolOf.size(); ++n) {
        const NodeId node(n);
        if (!platform.computes(node) || hidden[n]) continue;
        const std::optional<std::size_t> pool = poolOf[n];
        FleetKind shown = kindShownOf(scenario, node);
        shown.managed = pool.has_value();
        shown.priority = pool ? managed.pools[*pool].priority : 0;
        const auto [at, isNew] = known.try_emplace(
            {pool, shown.room.cores, shown.room.memory, shown.price, kindMarksOf(platform.node(node), asked)}, out.kinds.size());
        if (isNew) out.kinds.push_back({shown, pool, {}});
        out.kinds[at->second].nodes.push_back(node);
        ++out.kinds[at->second].shown.count;
    }
    stableSort(out.kinds, {}, [](const FleetKinds::Kind& kind) { return std::pair(kind.shown.managed, -kind.shown.priority); });
    out.ofNode.resize(poolOf.size());
    for (std::uint32_t k = 0; k < out.kinds.size(); ++k)
        for (const NodeId node : out.kinds[k].nodes) out.ofNode[node.index()] = k;
    return out;
}

}  // namespace loom
