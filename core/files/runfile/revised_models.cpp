#include "core/files/runfile/revised_models.h"

#include <algorithm>

#include "core/io/archive/run_schema.h"
#include "core/model/platform/gpu_cluster.h"
#include "core/results/bill/bill.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/workload/measured_model.h"
#include "core/systems/system.h"

namespace loom {

bool usesRevisedModels(const Scenario& scenario) {
    const bool hasTariff = scenario.tariff != nullptr;
    if (const SystemPlan* plan = scenario.system.get()) {
        if (std::max(plan->savedFormat, plan->system->savedFormat) >= kWithSlotSharing) return true;
        if ((hasTariff && !plan->currency.empty()) || (scenario.file.autoscaling.rule && !plan->stays.empty())) return true;
    }
    if (!isBilled(scenario)) return false;
    const std::vector<bool> isClient = clientNodes(*scenario.platform, scenario.file);
    for (std::size_t n = 0; n < isClient.size(); ++n)
        if (isClient[n] || (hasTariff && isGpuNode(scenario.platform->node(NodeId(n))))) return true;
    return false;
}

bool hasFormerModels(const Scenario& scenario) {
    const ModelRevision revision = scenario.file.modelRevision;
    if (revision <= ModelRevision::wholeCores && scenario.report.cluster) return true;  // a log may have fractions or GPU types
    if (revision <= ModelRevision::version110 &&
        (fitsPartitionsToCores(scenario.file) ||
         (scenario.work.kind == WorkKind::jobs && widestWholeJob(*scenario.platform, 1) < widestNode(*scenario.platform))))
        return true;
    if (revision == ModelRevision::wholeCores) return scenario.system != nullptr && scenario.system->savedFormat >= kWithLimits;
    return revision < ModelRevision::version18 || (revision == ModelRevision::version18 && usesRevisedModels(scenario));
}

}  // namespace loom
