#include <optional>

#include "core/features/dataflow/model/dataflow_spec.h"
#include "core/import/importer.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/spark/spark_driver.h"
#include "sim/features/systems/system_part.h"

namespace loom {

namespace {

std::optional<LoggedExecutors> executorsOfSparkLog(const ImportedWorkload& log) {
    const DataflowSpec* job = log.dataflow.get();
    if (job == nullptr || !job->recorded || !job->recorded->cluster) return std::nullopt;
    return LoggedExecutors{job->recorded->cluster->executors, job->recorded->cluster->cores};
}

}  // namespace

SimFeature sparkSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("spark", makeSparkDriver)};
    feature.executorsOfLog = executorsOfSparkLog;
    return feature;
}

}  // namespace loom
