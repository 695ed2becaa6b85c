#include "core/extension/core_feature.h"
#include "core/features/mapreduce/mapreduce_plan.h"

namespace loom {

CoreFeature mapreduceCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {mapReduceSystem()}); };
    return feature;
}

}  // namespace loom
