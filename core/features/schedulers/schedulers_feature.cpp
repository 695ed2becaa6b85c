#include "core/extension/core_feature.h"
#include "core/features/schedulers/scheduler_rows.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature schedulersCoreFeature() {
    CoreFeature feature;
    feature.addSchedulers = addFurtherSchedulers;
    feature.addSchedulerFamilies = addFurtherFamilies;
    feature.addGenerators = [](Listing<Generator>& list) {
        list.add(kAtEnd, savedSince(kWithSystems, {anomalyGenerator()}));
        list.add(kAtEnd, {deviceKernelsGenerator()});
    };
    return feature;
}

}  // namespace loom
