#include "core/extension/core_feature.h"
#include "core/features/quantum/quantum_plan.h"
#include "core/features/quantum/quantum_rows.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature quantumCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {quantumSystem()}); };
    feature.addGenerators = [](Listing<Generator>& list) { list.add(kAtEnd, savedSince(kWithSites, {variationalGenerator()})); };
    feature.addPlatformBuilders = [](Listing<PlatformBuilder>& list) { list.add(kAtEnd, {quantumBuilder()}); };
    return feature;
}

}  // namespace loom
