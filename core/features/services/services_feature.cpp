#include "core/extension/core_feature.h"
#include "core/features/services/service_cores.h"
#include "core/features/services/service_plan.h"
#include "core/features/services/service_tally.h"
#include "core/features/services/workload/service_fields.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature servicesCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {serviceSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) { list.add(kAtEnd, savedSince(kWithContention, {serviceGenerator()})); };
    feature.addJobKinds = [](Listing<JobKind>& list) {
        list.add(kAtEnd, {{"tiers", "serviceJob", describeServiceJob, "requests", true}});
    };
    feature.correctWork = countWorkOfService;
    feature.computingCores = serviceCores;
    return feature;
}

}  // namespace loom
