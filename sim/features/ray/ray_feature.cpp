#include "sim/extension/sim_feature.h"
#include "sim/features/ray/ray_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature raySimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("ray", makeRayDriver)};
    return feature;
}

}  // namespace loom
