#include "sim/real/system_runs.h"

#include <span>
#include <vector>

#include "sim/extension/real_feature.h"

namespace loom {

const RealSystem* realSystemOf(const Scenario& scenario) {
    static const std::vector<RealFeature> rows = makeRows(linkedRealFeatures());
    return scenario.system != nullptr ? firstAnswer(std::span(rows), &RealFeature::system, scenario) : nullptr;
}

}  // namespace loom
