#include "core/extension/core_feature.h"
#include "core/features/dataflow/workload/dataflow_fields.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature dataflowCoreFeature() {
    CoreFeature feature;
    feature.addGenerators = [](Listing<Generator>& list) {
        list.add("montage", {mapReduceGenerator()});
        list.add(kAtEnd, savedSince(kWithSystems, dataflowGenerators()));
    };
    feature.addJobKinds = [](Listing<JobKind>& list) { list.add(kAtEnd, {{"datasets", "dataflow", describeDataflowJob}}); };
    return feature;
}

}  // namespace loom
