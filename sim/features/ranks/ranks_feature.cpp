#include "sim/extension/sim_feature.h"
#include "sim/features/ranks/mpi/mpi_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature ranksSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("mpi", makeMpiDriver)};
    return feature;
}

}  // namespace loom
