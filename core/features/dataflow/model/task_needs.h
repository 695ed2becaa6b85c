// What one task of a stage reads and computes, given which of its partitions are in a cache.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/function.h"
#include "core/features/dataflow/model/dataflow.h"

namespace loom {

// The lists hold datasets; the partition is the task's own.
struct TaskNeeds {
    std::vector<std::uint32_t> splits;  // stored sources that the task reads
    std::vector<std::uint32_t> hits;    // cached datasets that the task reads instead of computing
    std::vector<std::uint32_t> caches;  // cached datasets that the task computes
    std::vector<StageInput> shuffles, broadcasts;
    double work = 0;  // flop, without combining
};

// Whether the task's partition of a dataset is in the cache. If null, nothing is cached.
using CacheLookup = Function<bool(std::uint32_t dataset)>;

// Walks from the stage's last dataset towards the sources, and stops at what is in the cache.
TaskNeeds needsOf(const Dataflow& flow, const DataflowStage& stage, std::uint32_t task, const CacheLookup& inCache = nullptr);

}  // namespace loom
