#include "core/scenario/models_in_use.h"

#include <utility>

#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/failures/attempts_file.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/own_system.h"
#include "core/scenario/information_modes.h"
#include "core/scenario/failures/recovery_file.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/shapes_in_use.h"
#include "core/systems/system.h"

namespace loom {

namespace {

Message hostText(const SchedulerHost& host) {
    std::string delays;
    for (const auto& [key, seconds] : {std::pair("hear", host.hear), {"tell", host.tell}, {"perTask", host.perTask}, {"start", host.start},
                                       {"transfer", host.transfer}, {"takeover", host.takeover}})
        if (seconds > 0) delays += std::string(delays.empty() ? ": " : ", ") + key + " " + formatQuantity(seconds, Dimension::time);
    return Message("%1%2", {host.on.empty() ? Message("takes time") : Message("lives on %1", {host.on}), delays});
}

// `whose`: "", or " of 'night'".
void addGraphModels(const Message& whose, const SchedulerHost& host, SpeculationPolicy second, std::size_t additions,
                    Messages& out) {
    if (additions > 0) out.push_back(Message("the graph%1 grows by %2 %plural{addition|additions}2", {whose, additions}));
    if (host != SchedulerHost()) out.push_back(Message("the scheduler%1 %2", {whose, hostText(host)}));
    if (second.after > 0) out.push_back(Message("tasks%1 get a speculative attempt %2", {whose, secondAttemptsText(second)}));
}

void addShapeModels(const Scenario& scenario, Messages& out) {
    const ShapesInUse has = shapesInUse(scenario);
    if (has.parts > 0) out.push_back(Message("%1 %plural{task runs|tasks run}1 in parts, on one node or several", {has.parts}));
    if (has.wholeNodes > 0) out.push_back(Message("%1 %plural{task has|tasks have}1 whole nodes", {has.wholeNodes}));
    if (has.places > 0) out.push_back(Message("%1 %plural{task asks|tasks ask}1 for certain nodes", {has.places}));
    if (has.apart > 0) out.push_back(Message("%1 %plural{task keeps|tasks keep}1 apart from others", {has.apart}));
    if (has.together > 0) out.push_back(Message("%1 %plural{task begins|tasks begin}1 together with others", {has.together}));
    if (has.saves > 0) out.push_back(Message("%1 %plural{task has|tasks have}1 checkpoints", {has.saves}));
    if (has.programCores) out.push_back(Message("processes take cores while they compute"));
    const ScenarioFile& file = scenario.file;
    if (file.workloads.size() > 1)
        out.push_back(Message("%1 workloads share the nodes by priority, then %select{in their order|in equal shares}2",
                              {file.workloads.size(), file.sharing == GraphSharing::fair}));
    addGraphModels(Message(), usesOwnScheduler(file) ? file.schedulerHost : SchedulerHost(), file.secondAttempts,
                   file.additions.size(), out);
    for (Message& model : attemptModels(file)) out.push_back(std::move(model));
    for (const WorkloadSpec& each : file.workloads) {
        if (each.most > 0) out.push_back(Message("'%1' has at most %2 %plural{core|cores}2", {each.name, each.most}));
        addGraphModels(Message(" of '%1'", {each.name}), each.host, each.secondAttempts, each.additions.size(), out);
    }
}

std::size_t scalingTasks(const TaskGraph& graph) {
    std::size_t count = 0;
    for (std::size_t t = 0; t < graph.taskCount(); ++t)
        count += graph.serialFraction(TaskId(t)) >= 0 || !graph.efficiency(TaskId(t)).empty() ? 1 : 0;
    return count;
}

std::size_t changingNodes(const Platform& platform) {
    std::size_t count = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        count += node.speedProfile.empty() && node.stateProfile.empty() ? 0 : 1;
    }
    return count;
}

std::size_t changingLinks(const Platform& platform) {
    std::size_t count = 0;
    for (std::size_t l = 0; l < platform.linkCount(); ++l) {
        const LinkInfo& link = platform.link(LinkId(l));
        count += link.bandwidthProfile.empty() && link.latencyProfile.empty() && link.stateProfile.empty() ? 0 : 1;
    }
    return count;
}

void addSystemModel(const Scenario& scenario, Messages& out) {
    const char* name = scenario.file.system ? ownSystemOf(scenario.file.workload) : nullptr;
    const System* own = name != nullptr ? findSystem(name) : nullptr;
    if (scenario.file.system && (own == nullptr || own->replacesScheduler))
        out.push_back(Message("the system %1 runs the workload, in place of a scheduler", {scenario.file.system->text()}));
}

void addTaskAndNodeModels(const Scenario& scenario, Messages& out) {
    const std::size_t tasks = scalingTasks(*scenario.graph);
    if (tasks > 0) out.push_back(Message("%1 %plural{task scales|tasks scale}1 with the number of cores", {tasks}));
    addShapeModels(scenario, out);
    addRecoveryModels(scenario, out);
    if (scenario.platform->sharesCores())
        out.push_back(
            Message("tasks share the cores of their node, up to %1 for each", {multiprogrammingDegree(scenario.file.compute)}));
    if (const Result<Knowledge> known = knowledgeOf(scenario.file.information); known && known->mode != Information::exact)
        out.push_back(Message(
            "of task times the scheduler knows: %1 (%2)",
            {informationRegistry()[static_cast<std::size_t>(known->mode)].description, scenario.file.information.text()}));
    if (scenario.file.viewDelay > 0)
        out.push_back(Message("the scheduler sees the nodes as they were %1 ago",
                              {formatQuantity(scenario.file.viewDelay, Dimension::time)}));
    const DiskModel& disks = scenario.file.disks;
    if (disks.inputsOnDisk) out.push_back(Message("workflow inputs are read from every node's disk"));
    if (disks.transfers == DiskTransfers::stream) out.push_back(Message("transfers stream from disk to disk"));
    if (disks.transfers == DiskTransfers::staged)
        out.push_back(Message("transfers are read from disk, sent and written one after the other"));
    const std::size_t nodes = changingNodes(*scenario.platform);
    if (nodes > 0) out.push_back(Message("%1 %plural{node changes|nodes change}1 over time", {nodes}));
    const std::size_t links = changingLinks(*scenario.platform);
    if (links > 0) out.push_back(Message("%1 %plural{link changes|links change}1 over time", {links}));
    if (!namedClients(scenario.file).empty()) out.emplace_back(Text("edge devices use energy to compute and to communicate"));
    if (scenario.platform->hasMovingNodes()) out.emplace_back(Text("devices move from site to site"));
}

void addClusterChangeModels(const Scenario& scenario, Messages& out) {
    const FailurePlan& failures = scenario.file.failures;
    if (const std::optional<Spec>& rule = scenario.file.autoscaling.rule)
        out.push_back(Message("the cluster grows and shrinks by %1", {rule->text()}));
    if (!failures.spot.empty()) out.emplace_back(Text("spot nodes are interrupted with notice"));
    if (!failures.cuts.empty() || !failures.randomCuts.empty())
        out.push_back(Message("links fail, and transfers stall for up to %1",
                              {formatQuantity(failures.stallTimeout, Dimension::time)}));
}

}  // namespace

Messages modelsInUse(const Scenario& scenario) {
    static const std::vector<ModelPhrases> all = collectItems(coreFeatures(), &CoreFeature::addModelPhrases,
        {{"system", addSystemModel}, {"tasks and nodes", addTaskAndNodeModels}, {"changes", addClusterChangeModels}}, [](const ModelPhrases& row) { return row.name; });
    Messages out;
    for (const ModelPhrases& row : all) row.add(scenario, out);
    return out;
}

}  // namespace loom
