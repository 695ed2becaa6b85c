#include "core/extension/core_feature.h"
#include "core/features/regions/wide_area_builders.h"

namespace loom {

CoreFeature regionsCoreFeature() {
    CoreFeature feature;
    feature.addPlatformBuilders = [](Listing<PlatformBuilder>& list) { list.add("full", {dumbbellBuilder(), wanBuilder()}); };
    return feature;
}

}  // namespace loom
