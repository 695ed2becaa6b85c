// A recorded application on another cluster, or with more data. resources/manual/how-to/replay-a-spark-log.md explains the model.
#pragma once

#include <optional>

#include "core/features/spark/system/spark_settings.h"
#include "core/io/report/evidence.h"

namespace loom {

// The real time lies within this factor of the predicted one in nine cases of ten.
inline constexpr double kSparkWhatIfError = 1.6;

struct SparkWhatIf {
    DataflowSpec flow;
    Evidence evidence;
};

// None where the dataflow is no log, or is replayed on the executors that it had.
Result<std::optional<SparkWhatIf>> sparkWhatIf(const DataflowSpec& log, const SparkSettings& settings, const Platform& platform);

}  // namespace loom
