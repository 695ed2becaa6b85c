#include "core/extension/core_feature.h"
#include "core/features/ray/system/ray_plan.h"
#include "core/features/ray/workload/remote_fields.h"
#include "core/features/ray/workload/remote_jobs.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature rayCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {raySystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) { list.add("frontiers", savedSince(kWithSystems, remoteGenerators())); };
    feature.addJobKinds = [](Listing<JobKind>& list) { list.add(kAtEnd, {{"calls", "remoteJob", describeRemoteJob}}); };
    return feature;
}

}  // namespace loom
