#include <memory>
#include <utility>

#include "core/features/edge/edge_summary.h"
#include "core/model/platform/edge_device_spec.h"
#include "core/results/trace/run.h"
#include "core/schedule/families.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/edge/device_shutdown.h"
#include "sim/logic/booking/bookings.h"

namespace loom {

namespace {

RunPart shutdownPart(RunAssembly& assembly) {
    if (assembly.run.scenario->platform->edgeDevices() == nullptr) return {};
    auto logic = std::make_unique<DeviceShutdown>(assembly.run, assembly.bookings.isShared());
    RecordReader* reader = logic.get();
    return {std::move(logic), reader};
}

}  // namespace

SimFeature edgeSimFeature() {
    SimFeature feature;
    feature.parts = {{PartRole::power, shutdownPart}};
    feature.addSweptMetrics = [](const Scenario& scenario, Listing<SweptMetrics>& groups) {
        groups.add("preemptions", {{isEdgeScenario(scenario), {"meanRequestTime"}},
                                   {!scenario.file.of<EdgeDeviceSpecs>().empty(), {"energyPerRequest"}}});
    };
    feature.addComparedSchedulers = [](const Scenario& scenario, std::vector<std::string>& names) {
        if (isEdgeScenario(scenario)) names.insert(names.end(), offloadingPolicies().begin(), offloadingPolicies().end());
    };
    return feature;
}

}  // namespace loom
