#include <cmath>
#include <nlohmann/json.hpp>

#include "core/dataflow/dataflow.h"
#include "core/scenario/dataflow_file.h"
#include "core/scenario/scenario_parts.h"

namespace loom {
namespace {

void putAmounts(Json& object, const char* key, const std::vector<double>& amounts, Dimension dimension) {
    if (amounts.empty()) return;
    Json& list = object[key];
    for (const double amount : amounts) list.push_back(quantityJson(amount, dimension));
}

// A list of one is written as its element.
Json oneOrMany(Json list) { return list.size() == 1 ? Json(list[0]) : list; }

Json dependencyJson(const DataflowSpec& spec, const DatasetDependency& parent) {
    const std::string& name = spec.datasets[parent.dataset].name;
    if (parent.kind == DependencyKind::narrow) return name;
    Json out{{"dataset", name}, {"by", dependencyWords()[static_cast<std::size_t>(parent.kind)]}};
    putQuantity(out, "combine", parent.combine, 1, Dimension::number);
    putQuantity(out, "combineWork", parent.combineWork, 0, Dimension::work);
    return out;
}

Json stageCausesJson(const StageCauses& causes) {
    Json out{{"executors", causes.executors}, {"slots", causes.slots}};
    for (const auto& [key, value] : {std::pair("driver", causes.driver),
                                     {"idle", causes.idle},
                                     {"warmUp", causes.warmUp},
                                     {"input", causes.input},
                                     {"cached", causes.cached},
                                     {"missCost", causes.missCost}})
        putQuantity(out, key, value, 0, Dimension::number);
    if (causes.readsCache) out["readsCache"] = true;
    putAmounts(out, "missed", causes.missed, Dimension::number);
    return out;
}

Json recordedStageJson(const RecordedStage& stage) {
    Json out = Json::object();
    putQuantity(out, "delay", stage.delay, 0, Dimension::number);
    putAmounts(out, "spacing", stage.spacing, Dimension::number);
    putAmounts(out, "start", stage.start, Dimension::number);
    putAmounts(out, "fetch", stage.fetch, Dimension::number);
    putAmounts(out, "write", stage.write, Dimension::number);
    putAmounts(out, "fetched", stage.fetched, Dimension::number);
    if (stage.causes) out["causes"] = stageCausesJson(*stage.causes);
    return out;
}

Json datasetJson(const DataflowSpec& spec, const DatasetSpec& set) {
    Json out{{"name", set.name}};
    Json from = Json::array();
    for (const DatasetDependency& parent : set.from) from.push_back(dependencyJson(spec, parent));
    if (!from.empty()) out["from"] = oneOrMany(std::move(from));
    if (set.partitions > 0) out["partitions"] = set.partitions;
    if (set.bytes) out["bytes"] = quantityJson(*set.bytes, Dimension::bytes);
    putQuantity(out, "selectivity", set.selectivity, 1, Dimension::number);
    putQuantity(out, "work", set.work, 0, Dimension::work);
    putQuantity(out, "workPerByte", set.workPerByte, 0, Dimension::work);
    putQuantity(out, "skew", set.skew.zipf, 0, Dimension::number);
    putQuantity(out, "hot", set.skew.hot, 0, Dimension::number);
    putAmounts(out, "weights", set.skew.weights, Dimension::number);
    putAmounts(out, "partitionBytes", set.partitionBytes, Dimension::bytes);
    putAmounts(out, "partitionWork", set.partitionWork, Dimension::work);
    putQuantity(out, "split", set.split, 0, Dimension::bytes);
    if (set.generated) out["generated"] = true;
    for (const std::vector<std::string>& nodes : set.places) out["places"].push_back(oneOrMany(Json(nodes)));
    if (set.cache != CacheLevel::none) out["cache"] = cacheWords()[static_cast<std::size_t>(set.cache)];
    if (set.fixedPartitions) out["fixedPartitions"] = true;
    if (set.sharesShuffle) out["sharesShuffle"] = true;
    if (set.recorded) out["recorded"] = recordedStageJson(*set.recorded);
    return out;
}

Json dataflowActionJson(const DataflowSpec& spec, std::uint32_t number) {
    const DataflowAction& action = spec.actions[number];
    Json out = Json::object();
    if (!action.name.empty()) out["name"] = action.name;
    out["dataset"] = spec.datasets[action.dataset].name;
    if (action.output != StageOutput::store) out["output"] = outputWords()[static_cast<std::size_t>(action.output)];
    if (action.replicas > 0) out["replicas"] = action.replicas;
    putQuantity(out, "submit", action.submit, 0, Dimension::time);
    const bool follows = number > 0 && action.submit == 0;  // unless it says otherwise
    if (action.after != (follows ? std::vector{number - 1} : std::vector<std::uint32_t>())) {
        Json after = Json::array();
        for (const std::uint32_t before : action.after) after.push_back(nameOfAction(spec.actions[before], before));
        out["after"] = oneOrMany(std::move(after));
    }
    putQuantity(out, "pause", action.pause, 0, Dimension::time);
    if (!action.pool.empty()) out["pool"] = action.pool;
    for (const std::uint32_t dataset : action.uncache) out["uncache"].push_back(spec.datasets[dataset].name);
    if (action.recorded)
        out["recorded"] = Json{{"firstTask", action.recorded->firstTask}, {"lastTask", action.recorded->lastTask}};
    return out;
}

Json recordedApplicationJson(const RecordedApplication& recorded) {
    Json out = Json::object();
    if (!recorded.version.empty()) out["version"] = recorded.version;
    for (const auto& [name, value] : recorded.settings) out["settings"].push_back(name + "=" + value);
    if (const std::optional<RecordedCluster>& cluster = recorded.cluster)
        out["cluster"] = Json{{"executors", cluster->executors}, {"cores", cluster->cores}, {"storage", cluster->storage}};
    for (const RecordedExecutor& executor : recorded.executors) {
        Json each{{"node", executor.node}};
        putQuantity(each, "added", executor.added, 0, Dimension::number);
        if (std::isfinite(executor.removed)) each["removed"] = executor.removed;
        out["executors"].push_back(std::move(each));
    }
    return out;
}

}  // namespace

Json dataflowJson(const DataflowSpec& spec) {
    Json out{{"datasets", Json::array()}};
    for (const DatasetSpec& set : spec.datasets) out["datasets"].push_back(datasetJson(spec, set));
    for (std::uint32_t a = 0; a < spec.actions.size(); ++a) out["actions"].push_back(dataflowActionJson(spec, a));
    for (const DataflowPool& pool : spec.pools) {
        Json each{{"name", pool.name}};
        putQuantity(each, "weight", pool.weight, 1, Dimension::number);
        if (pool.minShare > 0) each["minShare"] = pool.minShare;
        if (pool.fair) each["fair"] = true;
        out["pools"].push_back(std::move(each));
    }
    if (spec.taskCores != 1) out["taskCores"] = spec.taskCores;
    if (spec.recorded) out["recorded"] = recordedApplicationJson(*spec.recorded);
    return out;
}

}  // namespace loom
