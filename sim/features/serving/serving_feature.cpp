#include "sim/extension/sim_feature.h"
#include "sim/features/serving/driver/serving_driver.h"
#include "sim/features/serving/plan/sizing_question.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature servingSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("serving", makeServingDriver)};
    feature.keepsPlanAssumptions = asksAboutServing;
    return feature;
}

}  // namespace loom
