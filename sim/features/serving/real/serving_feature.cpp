#include "core/features/serving/system/serving_plan.h"
#include "sim/extension/real_feature.h"
#include "sim/features/serving/real/real_serving.h"
#include "sim/real/system_runs.h"

namespace loom {

RealFeature servingRealFeature() {
    static constexpr RealSystem kServing{checkServesForReal, servingOnThreads, measureServing};
    return {[](const Scenario& scenario) { return servingPlanIn(scenario) == nullptr ? nullptr : &kServing; }};
}

}  // namespace loom
