#include "sim/extension/sim_feature.h"

namespace loom {

std::span<const SimFeature> simFeatures() {
    static const std::vector<SimFeature> rows = makeRows(linkedSimFeatures());
    return rows;
}

Status checkFeaturesCanRun(const Scenario& scenario) {
    for (const SimFeature& feature : simFeatures())
        if (feature.checkRun != nullptr)
            if (Status possible = feature.checkRun(scenario); !possible) return possible;
    return Done{};
}

}  // namespace loom
