#include "sim/extension/sim_feature.h"
#include "sim/features/pregel/pregel_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature pregelSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("pregel", makePregelDriver)};
    return feature;
}

}  // namespace loom
