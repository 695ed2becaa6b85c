// The parameters of Spark, with the defaults of a version and of a recorded application filled in.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/spec.h"
#include "core/features/dataflow/model/dataflow_spec.h"
#include "core/features/schedulers/frameworks/locality_ladder.h"
#include "core/features/spark/system/adaptive_reads.h"
#include "core/model/platform/platform.h"

namespace loom {

struct SparkSpeculationSettings {
    bool on = false;
    double quantile = 0, multiplier = 0;
    Time interval, leastAge;
    std::optional<Time> threshold;  // for stages that fit on one executor
    bool efficiency = false;        // tasks that are long because they read much are spared
};

struct SparkSettings {
    int version = 0;  // 305 for 3.5
    bool fair = false;
    std::uint32_t cpusPerTask = 1;
    Time taskOverhead;
    double overlap = 0;

    SparkWaits waits;
    bool legacyReset = false, reducerLocality = true;
    Time revive;  // zero: all free cores are offered at every change
    SparkSpeculationSettings speculation;

    std::uint32_t maxFailures = 0, maxStageAttempts = 0, fetchRetries = 0;
    Time timeout, retryWait;
    bool shuffleService = false, excludeOnFailure = false;
    std::vector<NodeId> killed;
    Time killAt, executorRestart;

    double executorMemory = 0;  // B; 0: that of the node
    double memoryFraction = 0, storageFraction = 0, expansion = 1;
    std::uint32_t replicas = 0;
    NodeId driver;
    std::optional<SparkAdaptive> adaptive;

    // Only for a what-if on a log.
    double dataScale = 1, contention = 0;
    bool partitionsFollow = true;

    // The bytes that tasks and cached partitions share on an executor; infinite where nobody has said how much memory it has.
    [[nodiscard]] double unifiedMemory(const NodeInfo& node) const;
};

RegistryEntry sparkEntry();
// Errors name the parameter.
Result<SparkSettings> sparkSettings(const Params& params, const DataflowSpec& flow, const Platform& platform);

}  // namespace loom
