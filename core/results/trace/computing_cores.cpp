#include "core/results/trace/computing_cores.h"

#include "core/extension/core_feature.h"
#include "core/scenario/scenario.h"

namespace loom {

std::unique_ptr<ComputingCores> computingCoresOf(const Scenario& scenario) {
    if (scenario.system == nullptr) return nullptr;
    return firstAnswer(coreFeatures(), &CoreFeature::computingCores, *scenario.system);
}

}  // namespace loom
