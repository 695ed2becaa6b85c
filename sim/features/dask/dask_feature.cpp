#include "sim/extension/sim_feature.h"
#include "sim/features/dask/dask_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature daskSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("dask", makeDaskDriver)};
    return feature;
}

}  // namespace loom
