#include "core/base/ranges.h"
#include "core/features/privacy/privacy.h"
#include "core/features/privacy/residency.h"
#include "sim/extension/sim_feature.h"

namespace loom {

SimFeature privacySimFeature() {
    SimFeature feature;
    feature.restrictsNode = [](const Scenario& scenario, NodeId node) {
        const Residency* residency = scenario.part<Residency>().get();
        const auto excludes = [&](const Restriction& each) { return !residency->mayProcess(each, node); };
        return residency != nullptr && scenario.file.of<Privacy>().enforce && ranges::any_of(residency->restrictions, excludes);
    };
    feature.addRealObstacles = [](const Scenario& scenario, Listing<RealObstacle>& obstacles) {
        obstacles.add("detection", {{scenario.part<Residency>() != nullptr, Text("privacy rules")}});
    };
    return feature;
}

}  // namespace loom
