#include "core/extension/core_feature.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/features/serving/token_measures.h"
#include "core/features/serving/workload/serving_jobs.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature servingCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {servingSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) { list.add(kAtEnd, savedSince(kWithServing, servingGenerators())); };
    feature.addMetrics = addTokenMetrics;
    return feature;
}

}  // namespace loom
