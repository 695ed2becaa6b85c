#include "sim/features/planning/words/node_phrases.h"

#include <cassert>
#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/operations/billing_tariff.h"
#include "sim/features/planning/search/added_nodes.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

namespace {

// Empty where the configuration does not choose its kinds of nodes.
std::vector<AddedNodes> addedNodesOf(const PlanOutcome& cell) {
    const auto setting = ranges::find(cell.point, kClusterAdd, &Setting::path);
    const Result<std::vector<AddedNodes>> list = parseAddedNodes(setting == cell.point.end() ? "" : setting->value);
    return list && !list->front().isRemoved ? *list : std::vector<AddedNodes>();
}

}  // namespace

Message keptNodesOf(const PlanSubject& subject, const PlanOutcome& cell) {
    if (cell.nodes == 0 || cell.nodes >= subject.cluster.nodes) return {};
    const Result<ScenarioFile> file = scenarioOfRun(subject, cell.point, 0);
    return file ? keptNodesPhrase(*subject.scenario->platform, *file) : Message();
}

Message purchasePhrase(const PlanSubject& subject, const PlanOutcome& cell) {
    assert(cell.nodes > subject.cluster.nodes);
    const std::uint32_t more = cell.nodes - subject.cluster.nodes;
    const std::vector<AddedNodes> list = addedNodesOf(cell);
    const Text add = Text("add %1", "nodes");
    if (list.empty()) return {add, {nodesPhrase(more)}};
    const std::vector<KindOfNode> kinds = nodeKindsOf(*subject.scenario->platform);
    // By the type and the GPU type that is assumed for it, or else by the node to copy.
    std::map<std::pair<std::string, std::string>, std::size_t> counts;
    for (const AddedNodes* each : originalsOfAdded(list, more)) {
        const auto kind = ranges::find(kinds, each->like, &KindOfNode::first);
        const std::string type = each->type.cores > 0 || kind == kinds.end() ? each->type.name : kind->gpuType;
        const bool assumesGpus = each->type.gpus > 0 && kind != kinds.end() && gpuTypeNamedBy(each->type, kinds) != kind->gpuType;
        ++counts[{type, type.empty() ? each->like : assumesGpus ? kind->gpuType : ""}];
    }
    Messages parts;
    for (const auto& [key, count] : counts)
        parts.push_back(key.first.empty() ? Message("%1 %plural{node|nodes}1 like '%2'", {count, key.second})
                                          : Message("%1 '%2' %plural{node|nodes}1%select{| (assumed to have the GPU type '%4')}3",
                                                    {count, key.first, !key.second.empty(), key.second}));
    return {add, {joinAsList(parts)}};
}

bool addsUnpricedNodes(const PlanSubject& subject, const PlanOutcome& cell) {
    assert(cell.nodes > subject.cluster.nodes);
    const Scenario& scenario = *subject.scenario;
    const std::vector<AddedNodes> list = addedNodesOf(cell);
    if (list.empty() || !scenario.tariff || !scenario.tariff->prices) return false;
    return ranges::any_of(originalsOfAdded(list, cell.nodes - subject.cluster.nodes), [&](const AddedNodes* each) {
        const NodeId like = scenario.platform->find(each->like);
        return each->type.cores == 0 && like.valid() && scenario.tariff->priceRow[like.index()] == Tariff::kNoRow;
    });
}

Messages addedNodesSentences(const PlanSubject& subject, const PlanOutcome& cell) {
    const std::vector<AddedNodes> list = addedNodesOf(cell);
    if (const Message kept = keptNodesOf(subject, cell); !kept.empty()) return {Message("Keep %1.", {kept})};
    if (cell.nodes <= subject.cluster.nodes) return {};
    if (list.empty() && subject.isMixed && !subject.isJobQueue && ranges::count(cell.point, kClusterNodes, &Setting::path) > 0)
        return {
            Message("The added nodes copy all of today's in turn, so fewer of one kind may do%hint{; cluster.add says which}.")};
    if (list.empty()) return {};
    const std::vector<const AddedNodes*> originals = originalsOfAdded(list, cell.nodes - subject.cluster.nodes);
    const Platform& platform = *subject.scenario->platform;
    std::map<std::pair<std::string, std::string>, std::size_t> instances;  // by type and partition
    for (const AddedNodes* each : originals)
        if (const NodeId like = platform.find(each->like); each->type.cores > 0)
            ++instances[{each->type.name, like.valid() ? platform.node(like).group : std::string()}];
    Messages sentences;
    for (const auto& [key, count] : instances) {
        const auto& [type, partition] = key;
        sentences.push_back(partition.empty()
                                ? Message("Add %1 of the instance type '%2'.", {count, type})
                                : Message("Add %1 of the instance type '%2' to the partition '%3'.", {count, type, partition}));
    }
    const auto copiesOf = [&](const std::string& node) {
        return ranges::count_if(originals, [&](const AddedNodes* each) { return each->type.cores == 0 && each->like == node; });
    };
    for (const KindOfNode& kind : nodeKindsOf(platform))
        if (const auto count = copiesOf(kind.first); count > 0)
            sentences.push_back(
                Message("Add %1 like '%2' (cores: %3%4%5).",
                        {count, kind.first, kind.cores, kind.gpus > 0 ? Message(", GPUs: %1", {kind.gpus}) : Message(),
                         kind.group.empty() || !subject.isJobQueue ? Message() : Message(", partition: '%1'", {kind.group})}));
    return sentences;
}

Message costOfOption(const PlanResult& result, const PlanOutcome& cell) {
    const PlanQuestion& question = result.question;
    const PlanOutcome* today = todayIn(result);
    if (!std::isfinite(cell.comparedCost) || !hasUsefulCost(question, result.answer())) return {};
    if (today == nullptr || question.limitOn(question.costMeasure()) > 0) return costWithPeriod(question, cell);
    const double added = cell.comparedCost - today->comparedCost;
    if (cell.nodes == today->nodes) return Message("no further cost");
    if (cell.nodes > today->nodes && !(added > 0)) return Message("no known price");
    return Message("%1 %select{less|more}2 a month", {planCostText(std::abs(added), question), added > 0});
}

}  // namespace loom
