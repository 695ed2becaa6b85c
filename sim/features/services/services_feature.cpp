#include "sim/extension/sim_feature.h"
#include "sim/features/services/service_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature servicesSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("service", makeServiceDriver)};
    return feature;
}

}  // namespace loom
