// The checker of traces.
#include "core/extension/core_feature.h"
#include "core/features/checker/checker.h"

namespace loom {

CoreFeature checkerCoreFeature() {
    CoreFeature feature;
    feature.confirmsTrace = [](const Run& run) { return checkTrace(run, 1).empty(); };
    return feature;
}

}  // namespace loom
