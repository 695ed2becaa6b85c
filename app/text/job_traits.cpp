#include "app/text/job_traits.h"

#include "core/scenario/own_system.h"
#include "core/systems/system.h"

namespace loom {

QString JobTraits::whyFixed(const SystemJob&) const {
    return tr(
        "The system %1 divides this job into tasks. Change the job by its parameters or as text; under a scheduler "
        "its tasks can be edited.");
}

std::vector<JobStage> JobTraits::stages(const Scenario& scenario) const {
    const TaskGraph& graph = *scenario.graph;
    std::vector<JobStage> all(graph.kindCount());
    for (std::size_t kind = 0; kind < all.size(); ++kind) {
        all[kind].name = graph.kindName(KindId(kind));
        if (!hasEdges && kind > 0) all[kind].inputs.insert(kind - 1);
    }
    for (std::size_t t = 0; t < graph.taskCount(); ++t) ++all[graph.kind(TaskId(t)).index()].tasks;
    for (std::size_t e = 0; e < graph.edgeCount(); ++e)
        all[graph.kind(graph.target(EdgeId(e))).index()].inputs.insert(graph.kind(graph.source(EdgeId(e))).index());
    return all;
}

const JobTraits& jobTraitsOf(const Scenario& scenario) {
    return jobTraitsOf(scenario.system ? scenario.system->system : nullptr);
}

const JobTraits& jobTraitsOf(const WorkloadSource& workload) {
    const char* own = ownSystemOf(workload);
    return jobTraitsOf(own != nullptr ? findSystem(own) : nullptr);
}

}  // namespace loom
