#include "core/extension/core_feature.h"
#include "core/features/jobs/log_formats.h"
#include "core/features/spark/import/rolled_log.h"
#include "core/features/spark/system/spark_plan.h"

namespace loom {

CoreFeature sparkCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) { list.add(kAtEnd, {sparkSystem()}); };
    feature.addImporters = [](Listing<const WorkloadImporter*>& list) { list.add(kAlibabaImporter.name, {&kSparkImporter}); };
    feature.partsOfLog = partsOfSparkLog;
    return feature;
}

}  // namespace loom
