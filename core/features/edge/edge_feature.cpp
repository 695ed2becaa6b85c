#include <optional>
#include <utility>

#include "core/extension/core_feature.h"
#include "core/features/edge/edge_devices_file.h"
#include "core/features/edge/edge_measures.h"
#include "core/features/edge/edge_platform.h"
#include "core/features/edge/edge_section.h"
#include "core/features/edge/edge_summary.h"
#include "core/features/edge/offload_outlook.h"
#include "core/features/edge/offloading_scheduler.h"
#include "core/results/measures/service_needs.h"
#include "core/scenario/key_group.h"
#include "core/scenario/resolve/resolve_steps.h"
#include "core/schedule/families.h"

namespace loom {

namespace {

void addEdgeScenarioKeys(Listing<KeyGroup<ScenarioFile>>& keys) {
    keys.add("deployment", {{"edgeDevices", describeSettings<EdgeDeviceSpecs, describeEdgeDevices>}});
}

void classifyRequests(Scenario& scenario) {
    if (scenario.work.kind == WorkKind::system || !hasDeviceRequests(scenario)) return;
    scenario.work.kind = WorkKind::requests;
    scenario.work.requestTime = "p99RequestTime";
    if (scenario.work.metric != "missedDeadlines") scenario.work.metric = scenario.work.requestTime;
}

void addEdgeResolveSteps(Listing<ResolveStep>& steps) {
    steps.add("savePoints", {{"edgeDevices", resolveEdgeDevices}, {"requests", warningStep<classifyRequests>}});
}

void addEdgeSection(Listing<RunSection>& sections) {
    sections.add("fates",
                 {{"edge", [](const RunSectionInput& in) { return measuredEdge(in.measures) != nullptr; }, edgeSection}});
}

}  // namespace

CoreFeature edgeCoreFeature() {
    CoreFeature feature;
    feature.addSchedulers = [](Listing<SchedulerRow>& list) {
        std::vector<SchedulerRow> rows;
        addOffloadingRows(rows);
        list.add(kAtEnd, std::move(rows));
    };
    feature.addSchedulerFamilies = [](Listing<SchedulerFamily>& list) {
        list.add(
            "named systems",
            {SchedulerFamily{.title = "offloading policies",
                             .members = {"offload-local", "offload-cloud", "offload-nearest", "offload-fastest", "offload-cut"},
                             .offloads = true,
                             .titles = {{"offload-local", Text("local execution")},
                                        {"offload-cloud", Text("cloud offloading")},
                                        {"offload-nearest", Text("nearest-server offloading")},
                                        {"offload-fastest", Text("least-time offloading")},
                                        {"offload-cut", Text("minimum-cut offloading")}}}});
    };
    feature.addPlatformBuilders = [](Listing<PlatformBuilder>& list) { list.add("full", {edgeBuilder()}); };
    feature.addScenarioKeys = addEdgeScenarioKeys;
    feature.addResolveSteps = addEdgeResolveSteps;
    feature.isAboutSites = isEdgeScenario;
    feature.addMetrics = addEdgeMetrics;
    feature.addSections = addEdgeSection;
    feature.addLaws = addOffloadLaw;
    feature.addClients = [](const ScenarioFile& file, std::vector<std::string>& selections) {
        for (const EdgeDeviceSpec& spec : file.of<EdgeDeviceSpecs>()) selections.push_back(spec.on);
    };
    feature.addCoordinatorKeys = [](const ScenarioFile& file, Listing<CoordinatorKey>& keys) {
        const Text instead("batteries and handovers need a scheduler, such as offload-fastest");
        keys.add("compute", {{!file.of<EdgeDeviceSpecs>().empty(), "edgeDevices", instead}});
    };
    feature.clustersDiffer = [](const ScenarioFile& a, const ScenarioFile& b) {
        return a.of<EdgeDeviceSpecs>() != b.of<EdgeDeviceSpecs>();
    };
    return feature;
}

}  // namespace loom
