// Repeats of a real log: a block bootstrap whose blocks are its weeks.
#pragma once

#include <cstdint>

#include "core/import/importer.h"

namespace loom {

// Replaces the jobs of the log by those of so many of its whole weeks, drawn with replacement and laid end to end. Weeks count
// from time 0, so every job keeps its weekday and time of day. What the log has recorded of its own run is dropped.
// The jobs arrive `demand` times as densely as they did, and a week is that much shorter, so that every load has the same jobs.
Status sampleWeeks(ImportedWorkload& log, std::uint32_t weeks, double demand, std::uint64_t seed);

}  // namespace loom
