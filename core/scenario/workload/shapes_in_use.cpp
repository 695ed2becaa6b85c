#include "core/scenario/workload/shapes_in_use.h"

#include <string>

#include "core/base/ranges.h"
#include "core/scenario/failures/attempts_file.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"

namespace loom {

ShapesInUse shapesInUse(const Scenario& scenario) {
    ShapesInUse has;
    const TaskGraph& graph = *scenario.graph;
    for (std::size_t t = 0; !graph.distinctTerms().empty() && t < graph.taskCount(); ++t) {
        const TaskTerms& terms = graph.terms(TaskId(t));
        has.parts += terms.parts > 1 ? 1 : 0;
        has.wholeNodes += terms.wholeNodes ? 1 : 0;
        has.places += terms.on.empty() && terms.near.empty() ? 0 : 1;
        has.apart += terms.apart.empty() ? 0 : 1;
        has.together += terms.together.empty() ? 0 : 1;
        has.saves += terms.save.isOn() ? 1 : 0;
    }
    const ScenarioFile& file = scenario.file;
    has.workloads = !file.workloads.empty();
    has.additions = !graph.additions().empty();
    has.secondAttempts = file.secondAttempts.after > 0;
    for (const WorkloadSpec& workload : file.workloads) has.secondAttempts |= workload.secondAttempts.after > 0;
    has.copies = file.copies.count > 1;
    has.checksums = file.checksums.has_value();
    has.limitedAttempts = limitsAttempts(file);
    forEachScheduler(file, [&](const Spec&, const SchedulerHost& host, const std::string&) {
        has.hostedScheduler |= host != SchedulerHost();
    });
    has.programCores = scenario.population != nullptr && takesCores(*scenario.population);
    return has;
}

Message obstacleToReplanning(const TaskGraph& graph, const Scenario& scenario) {
    if (!graph.additions().empty()) return Message("graphs that grow");
    if (ranges::any_of(graph.distinctTerms(), [](const TaskTerms& terms) { return terms.parts > 1 || !terms.together.empty(); }))
        return Message("gangs or tasks of several parts");
    if (scenario.tariff != nullptr && scenario.tariff->rentsNodes) return Message("rented nodes");
    return shapesInUse(scenario).hostedScheduler ? Message("a scheduler on a node or with delays") : Message();
}

bool nodesMayGoDown(const Scenario& scenario) {
    if (!scenario.file.failures.empty() || scenario.file.autoscaling != Autoscaling{}) return true;
    if (!namedClients(scenario.file).empty()) return true;
    if (scenario.system != nullptr && scenario.system->failsNodes) return true;
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n)
        if (scenario.platform->node(NodeId(n)).stateProfile != Profile{}) return true;
    return false;
}

bool takesCores(const Population& population) {
    return ranges::any_of(population.programs, [](const ProgramInstance& each) { return each.cores > 0; });
}

}  // namespace loom
