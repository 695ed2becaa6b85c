// Grades solutions of an assignment. An assignment is a scenario whose first Lua program is the skeleton. A solution replaces
// only that program, so the nodes, clients, invariants, faults and trials stay the teacher's.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/programs/search/bug_search.h"

namespace loom {

struct GradingOptions {
    BugSearchOptions search = {};  // of each test
    bool runsExternal = false;     // whether solutions that are not Lua are started as processes
};

// A solution is a file in `folder`, or a subfolder that holds one. Each gets a row, whatever is wrong with it. The tests are
// searches without faults, with each kind alone, and with all kinds. `progress` counts rows; a cancel keeps the finished ones.
Result<ReportTable> gradeSolutions(const Scenario& assignment, const std::string& folder, const GradingOptions& options,
                                   Progress& progress);

}  // namespace loom
