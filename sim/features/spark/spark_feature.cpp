#include "sim/extension/sim_feature.h"
#include "sim/features/spark/spark_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature sparkSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("spark", makeSparkDriver)};
    return feature;
}

}  // namespace loom
