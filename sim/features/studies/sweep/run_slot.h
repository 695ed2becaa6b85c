// The result of one run of a sweep, in memory and as bytes.
#pragma once

#include <array>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "sim/features/studies/farm/farmed_runs.h"
#include "sim/features/studies/sweep/sweep.h"

namespace loom {

// The metrics that a row averages over its seeds.
inline constexpr double Metrics::*kAveraged[] = {&Metrics::speedup,     &Metrics::efficiency, &Metrics::slr,
                                                 &Metrics::utilisation, &Metrics::throughput, &Metrics::bytesMoved};
inline constexpr double SweepRow::*kAveragedTimes[] = {&SweepRow::meanResponse, &SweepRow::p99Response, &SweepRow::planned};

// A program's metrics differ between seeds: Raft has no election time without a second election. So they go by name.
struct KeyedValue {
    std::uint64_t key = 0;
    double value = 0;
};

// Every run has its own slot, so that threads write without locks.
struct RunSlot {
    double makespan = 0;
    double lowerBound = 0;
    std::array<double, std::size(kAveraged)> averaged{};
    std::array<double, std::size(kAveragedTimes)> times{};
    double cpuSeconds = 0;
    std::vector<KeyedValue> figures;  // those of shapeFigures(), then those of the programs
    std::vector<double> measures;     // as SweepRow::measures; NaN: none
    Message failure;
    bool done = false;
    bool lasting = true;  // false if it failed for lack of memory

    // A result that was read from a file may have too few.
    [[nodiscard]] double figureAt(std::size_t index) const {
        return index < figures.size() ? figures[index].value : SweepRow::kNone;
    }
    [[nodiscard]] double measureAt(std::size_t index) const {
        return index < measures.size() ? measures[index] : SweepRow::kNone;
    }
};

// The first seed of a point has the `row`, as that seed leaves it; the others have null. Neither is changed.
PackedRun packSweptRun(RunSlot& slot, SweepRow* row);
// False, and neither is changed, where the bytes are not such a run.
bool unpackSweptRun(std::string_view bytes, RunSlot& slot, SweepRow* row);

}  // namespace loom
