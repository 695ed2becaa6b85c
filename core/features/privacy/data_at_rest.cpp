#include "core/features/privacy/data_at_rest.h"

#include "core/features/privacy/privacy.h"
#include "core/features/privacy/residency.h"
#include "core/features/storage/storage.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/systems/system.h"

namespace loom {

namespace {

Status checkPlannedInputsReside(const SystemPlan& plan, const Residency& residency) {
    for (const DataId data : DataSpan::consecutive(0, plan.inputNodes.size()))
        if (const NodeId node = plan.inputNodes[data.index()]; !residency.mayHold(data, node))
            return failureAt("privacy", "%1 must stay in %2, but starts on node '%3'; add that node to 'regions'",
                             {restrictedDataText(*plan.graph, data), residency.regionsText(residency.restrictionOf(data)),
                              plan.platform->node(node).name});
    return Done{};
}

Status checkInputsReside(const Scenario& scenario, const Residency& residency) {
    if (scenario.system && !scenario.system->inputNodes.empty()) return checkPlannedInputsReside(*scenario.system, residency);
    const ScenarioFile& file = scenario.file;
    const NodeId storage = scenario.platform->storage();
    if (!storage.valid() || file.disks.inputsOnDisk || (file.of<Storage>().use && file.of<Storage>().inputs)) return Done{};
    for (const DataId data : DataSpan::consecutive(0, scenario.graph->dataCount()))
        if (!scenario.graph->producer(data).valid() && !residency.mayHold(data, storage))
            return failureAt("privacy",
                             "%1 must stay in %2, but starts on the storage node '%3'; add that node to 'regions', or keep the "
                             "inputs in a store",
                             {restrictedDataText(*scenario.graph, data), residency.regionsText(residency.restrictionOf(data)),
                              scenario.platform->node(storage).name});
    return Done{};
}

// A coordinated checkpoint also takes the outputs that are still to be read.
Status checkCheckpointsReside(const Scenario& scenario, const Residency& residency, TaskId task) {
    const TaskGraph& graph = *scenario.graph;
    const auto check = [&](const CheckpointSpec& save, const Restriction& restriction) -> Status {
        const NodeId keeper = keeperOfStates(save, *scenario.platform, NodeId::none());
        if (!keeper.valid() || restriction.nodes[keeper.index()]) return Done{};
        return failureAt("task '" + std::string(graph.name(task)) + "'",
                         "its data must stay in %1, but its checkpoints go to node '%2'; name another node with 'to'",
                         {residency.regionsText(restriction), scenario.platform->node(keeper).name});
    };
    if (const CheckpointSpec& save = scenario.savePlan->of(task); save.isOn() && save.bytes > 0)
        if (Status own = check(save, residency.restrictionOf(task)); !own) return own;
    for (const DataId data : graph.outputs(task))
        if (scenario.savePlan->isCoordinated() && !graph.consumers(data).empty())
            if (Status output = check(scenario.file.savePoints.save, residency.restrictionOf(data)); !output) return output;
    return Done{};
}

}  // namespace

Status checkDataAtRest(const Scenario& scenario) {
    if (scenario.part<Residency>() == nullptr || !scenario.file.of<Privacy>().enforce) return Done{};
    if (Status inputs = checkInputsReside(scenario, *scenario.part<Residency>()); !inputs) return inputs;
    for (std::size_t t = 0; scenario.savePlan != nullptr && t < scenario.graph->taskCount(); ++t)
        if (Status kept = checkCheckpointsReside(scenario, *scenario.part<Residency>(), TaskId(t)); !kept) return kept;
    return Done{};
}

}  // namespace loom
