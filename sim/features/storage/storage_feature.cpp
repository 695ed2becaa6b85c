#include <memory>
#include <utility>

#include "core/results/trace/run.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/storage/storage_remedies.h"
#include "sim/features/storage/storage_service.h"

namespace loom {

namespace {

bool runsWithStore(const Scenario& scenario) { return scenario.part<StorageLayout>() != nullptr; }

RunPart storagePart(RunAssembly& assembly) {
    Run& run = assembly.run;
    if (!runsWithStore(*run.scenario)) return {};
    auto logic = std::make_unique<StorageService>(*run.scenario);
    for (std::size_t i = 0; i < logic->portCount(); ++i) assembly.stores.push_back(&logic->port(i));
    const auto finish = [service = logic.get(), &run](const RunControl&) { service->addReadsTo(run.totals); };
    return {.logic = std::move(logic), .lasting = true, .finish = finish};
}

}  // namespace

SimFeature storageSimFeature() {
    SimFeature feature;
    feature.parts = {{PartRole::data, storagePart}};
    feature.usesDisks = runsWithStore;
    feature.addRealObstacles = [](const Scenario& scenario, Listing<RealObstacle>& obstacles) {
        obstacles.add("detection", {{runsWithStore(scenario), Text("a store")}});
    };
    feature.addFreeRemedies = addPlacementRemedies;
    feature.addCostlyRemedies = addReplicaRemedies;
    feature.addSweptMetrics = [](const Scenario& scenario, Listing<SweptMetrics>& groups) {
        const bool matter = runsWithStore(scenario) && (!scenario.file.failures.empty() || scenario.graph->taskCount() == 0);
        groups.add(kAtEnd, {{matter, {"dataLoss", "lostBlocks", "repairBytes"}}});
    };
    return feature;
}

}  // namespace loom
