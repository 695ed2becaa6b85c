#include "sim/extension/sim_feature.h"
#include "sim/features/streams/streaming_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

SimFeature streamsSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("streaming", makeStreamingDriver)};
    return feature;
}

}  // namespace loom
