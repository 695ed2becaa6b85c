#include "sim/extension/sim_feature.h"
#include "sim/features/quantum/quantum_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature quantumSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("quantum", makeQuantumDriver)};
    return feature;
}

}  // namespace loom
