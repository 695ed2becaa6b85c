#include <cassert>
#include <memory>
#include <utility>

#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/results/trace/run.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/alerts/live_monitor.h"
#include "sim/logic/hosting/node_verdicts.h"

namespace loom {

namespace {

bool alertsMoveNodes(const Scenario& scenario) {
    return scenario.part<AlertPlan>() != nullptr && scenario.part<AlertPlan>()->movesNodes();
}

RunPart monitorPart(RunAssembly& assembly) {
    if (assembly.run.scenario->part<AlertPlan>() == nullptr) return {};
    Fleet* fleet = assembly.made.of<Fleet*>();
    assert(fleet != nullptr || !alertsMoveNodes(*assembly.run.scenario));
    const auto declareDead = [verdicts = &assembly.verdicts](NodeId node) { verdicts->declareDead(node); };
    auto logic = std::make_unique<LiveMonitor>(assembly.run, fleet, declareDead);
    LiveMonitor* monitor = logic.get();
    return {.logic = std::move(logic), .reader = monitor, .onlyReads = !monitor->acts()};
}

}  // namespace

SimFeature alertsSimFeature() {
    SimFeature feature;
    feature.parts = {{PartRole::observer, monitorPart}};
    feature.movesNodes = alertsMoveNodes;
    feature.addRealObstacles = [](const Scenario& scenario, Listing<RealObstacle>& obstacles) {
        const AlertPlan* plan = scenario.part<AlertPlan>().get();
        obstacles.add(kAtEnd, {{plan != nullptr && plan->changesRun(), Text("alerts that do more than notify")}});
    };
    feature.removeUnrecorded = [](ScenarioFile& file) { file.of<MonitoringSettings>() = {}; };
    return feature;
}

}  // namespace loom
