#include "core/extension/core_feature.h"
#include "core/features/streams/stream_fields.h"
#include "core/features/streams/streaming_plan.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature streamsCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {streamingSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) { list.add("requests", savedSince(kWithSites, {streamGenerator()})); };
    feature.addJobKinds = [](Listing<JobKind>& list) {
        list.add(kAtEnd, {{"operators", "streamJob", describeStreamJob, nullptr, true}});
    };
    return feature;
}

}  // namespace loom
