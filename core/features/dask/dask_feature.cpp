#include "core/extension/core_feature.h"
#include "core/features/dask/dask_plan.h"

namespace loom {

CoreFeature daskCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {daskSystem()}); };
    return feature;
}

}  // namespace loom
