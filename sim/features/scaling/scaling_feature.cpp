#include <memory>
#include <utility>

#include "core/results/trace/run.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/scaling/fleet.h"

namespace loom {

namespace {

// Other features move nodes through the fleet, too.
RunPart fleetPart(RunAssembly& assembly) {
    const Scenario& scenario = *assembly.run.scenario;
    if (!firstAnswer(simFeatures(), &SimFeature::movesNodes, scenario)) return {};
    auto logic = std::make_unique<Fleet>(scenario, assembly.bookings);
    Fleet* fleet = logic.get();
    assembly.made.of<Fleet*>() = fleet;
    return {.logic = std::move(logic), .reader = fleet, .hearsFirst = true};
}

}  // namespace

SimFeature scalingSimFeature() {
    SimFeature feature;
    feature.parts = {{PartRole::nodes, fleetPart}};
    feature.movesNodes = [](const Scenario& scenario) {
        return scenario.file.autoscaling.rule || !scenario.file.failures.spot.empty();
    };
    feature.addSweptMetrics = [](const Scenario& scenario, Listing<SweptMetrics>& groups) {
        groups.add("preemptions", {{!scenario.file.failures.spot.empty(), {"spotReclaims"}}});
    };
    return feature;
}

}  // namespace loom
