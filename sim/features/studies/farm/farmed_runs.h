// Independent simulations as a farm takes them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/function.h"
#include "sim/parallel/threads.h"

namespace loom {

// Identifies a run within its study.
struct RunName {
    std::string cell;       // what is varied: "platform.nodes=4, heft"
    std::uint64_t run = 0;  // added to the scenario's seed
    friend bool operator==(const RunName&, const RunName&) = default;
};

struct PackedRun {
    std::string result;   // all that its study needs of it
    double makespan = 0;  // s; with `failure`, repeats part of `result` for SQL queries
    Message failure;      // why the run failed; empty if it finished
    bool lasting = true;  // false if a repeat may give another result, so this one is not kept
};

template <class Fields>
void listFields(Fields& fields, PackedRun& run) {
    fields(run.result, run.makespan, run.failure, run.lasting);
}

// The runs are numbered from 0, and each has a place of its own for its result. The functions are called for different runs at
// once; all but `simulator` only where results are kept or sent.
struct FarmedRuns {
    std::size_t count = 0;
    Function<RunSimulator()> simulator = {};
    Function<RunName(std::size_t)> name = {};
    Function<PackedRun(std::size_t)> pack = {};
    // False for bytes that are no result; the run then has none.
    Function<bool(std::size_t, std::string_view)> unpack = {};
    // What follows depends on all results, as in a search: every shard and rank needs them.
    bool neededByAll = false;
};

}  // namespace loom
