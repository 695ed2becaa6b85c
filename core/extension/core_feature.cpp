#include "core/extension/core_feature.h"

namespace loom {

std::span<const CoreFeature> coreFeatures() {
    static const std::vector<CoreFeature> rows = makeRows(linkedCoreFeatures());
    return rows;
}

}  // namespace loom
