#include "sim/extension/sim_feature.h"
#include "sim/features/mapreduce/mapreduce_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature mapreduceSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("mapreduce", makeMapReduceDriver)};
    return feature;
}

}  // namespace loom
