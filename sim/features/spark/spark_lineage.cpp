#include "sim/features/spark/spark_lineage.h"

#include <set>
#include <string>

#include "core/base/ranges.h"

namespace loom {

namespace {

// MapOutputTrackerMaster: REDUCER_PREF_LOCS_FRACTION, and SHUFFLE_PREF_MAP_THRESHOLD and SHUFFLE_PREF_REDUCE_THRESHOLD.
constexpr double kSparkReducerShare = 0.2;
constexpr std::uint32_t kSparkPreferringTasks = 1000;

}  // namespace

SparkLineage::SparkLineage(SystemRuntime& runtime, const SparkPlan& plan, const SparkMemory& memory,
                           const SparkShuffles& shuffles)
    : plan_(plan), memory_(memory), shuffles_(shuffles), files_(runtime) {
    std::uint32_t count = 0;
    for (std::uint32_t d = 0; d < plan.datasets.size(); ++d) {
        const Dataset& dataset = plan.flow->datasets[d];
        firstSplits_.push_back(count);
        for (std::uint32_t p = 0; p < dataset.partitions && plan.datasets[d].firstSplit.valid(); ++p, ++count)
            files_.addInput({dataset.sizes[p], plan.settings.replicas, plan.split(d, p), namedPlaces(d, p)});
    }
    for (std::uint32_t s = 0; s < plan.stages.size(); ++s) {
        const SparkPlanStage& stage = plan.stages[s];
        firstOutputs_.push_back(count);
        for (std::uint32_t t = 0; t < stage.tasks && stage.firstOutput.valid(); ++t, ++count)
            files_.addOutput({stage.outputs[t], plan.replicasOf(s), DataId(stage.firstOutput.value + t)});
    }
}

std::vector<NodeId> SparkLineage::namedPlaces(std::uint32_t dataset, std::uint32_t p) const {
    std::vector<NodeId> nodes;
    for (const std::string& name : plan_.flow->datasets[dataset].placesOf(p))
        if (const NodeId node = plan_.platform->find(name); node.valid()) nodes.push_back(node);
    return nodes;
}

std::vector<std::uint32_t> SparkLineage::neededParents(std::uint32_t stage) const {
    const TaskNeeds needs = needsOf(*plan_.flow, plan_.flow->stages[stage], 0,
                                    [this](std::uint32_t dataset) { return memory_.isWhollyCached(dataset); });
    std::set<std::uint32_t> parents;
    for (const std::vector<StageInput>* inputs : {&needs.shuffles, &needs.broadcasts})
        for (const StageInput& input : *inputs) parents.insert(input.stage);
    return {parents.begin(), parents.end()};
}

// The datasets of the stage, from its last one through each narrow dependency in turn.
std::vector<std::uint32_t> SparkLineage::depthFirst(std::uint32_t stage) const {
    std::vector<std::uint32_t> order, left{plan_.flow->stages[stage].dataset};
    std::set<std::uint32_t> seen;
    while (!left.empty()) {
        const std::uint32_t dataset = left.back();
        left.pop_back();
        if (!seen.insert(dataset).second) continue;
        order.push_back(dataset);
        const std::vector<DatasetDependency>& from = plan_.flow->datasets[dataset].from;
        for (auto each = from.rbegin(); each != from.rend(); ++each)
            if (each->kind == DependencyKind::narrow) left.push_back(each->dataset);
    }
    return order;
}

// Every reducer takes the same share of each map, so all of them prefer the same nodes. A dataset that also has a narrow
// parent goes where that lies, as a CoGroupedRDD does.
std::vector<NodeId> SparkLineage::reducerPlaces(std::uint32_t stage, std::uint32_t dataset) const {
    const DataflowStage& cut = plan_.flow->stages[stage];
    std::vector<NodeId> nodes;
    if (!plan_.settings.reducerLocality || plan_.recorded(stage) != nullptr || cut.tasks >= kSparkPreferringTasks) return nodes;
    if (ranges::count(plan_.flow->datasets[dataset].from, DependencyKind::narrow, &DatasetDependency::kind) > 0) return nodes;
    for (const StageInput& shuffle : cut.shuffles) {
        const MapOutputs& outputs = shuffles_.registered(shuffle.stage);
        if (shuffle.dataset != dataset || !nodes.empty() || outputs.maps() >= kSparkPreferringTasks || !outputs.complete())
            continue;
        for (const auto& [node, held] : outputs.holders())
            if (!held.maps.empty() && held.bytes > 0 && held.bytes >= outputs.bytes() * kSparkReducerShare * (1 - 1e-12))
                nodes.push_back(node);
    }
    return nodes;
}

std::vector<SparkPlaces> SparkLineage::placesOf(std::uint32_t stage, const std::vector<TaskId>& tasks) const {
    std::vector<SparkPlaces> all(tasks.size());
    for (const std::uint32_t d : depthFirst(stage)) {
        const Dataset& dataset = plan_.flow->datasets[d];
        const std::vector<NodeId> ofReducers = reducerPlaces(stage, d);
        for (std::size_t i = 0; i < tasks.size(); ++i) {
            SparkPlaces& places = all[i];
            if (!places.nodes.empty()) continue;
            const std::uint32_t p = plan_.indexOf(tasks[i]);
            if (dataset.isCached())
                for (const SparkMemory::Copy& copy : memory_.copies(d, p)) places.nodes.push_back(copy.node);
            places.cached = !places.nodes.empty();
            if (!places.cached) places.nodes = dataset.isStored() ? files_.holders(split(d, p)) : namedPlaces(d, p);
            if (places.nodes.empty()) places.nodes = ofReducers;
        }
    }
    return all;
}

}  // namespace loom
