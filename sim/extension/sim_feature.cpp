#include "sim/extension/sim_feature.h"

namespace loom {

std::span<const SimFeature> simFeatures() {
    static const std::vector<SimFeature> rows = makeRows(linkedSimFeatures());
    return rows;
}

}  // namespace loom
