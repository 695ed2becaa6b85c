// The result of a sweep for people and for programs. Its rows are also those of comparisons.
#pragma once

#include <optional>
#include <vector>

#include "core/io/report/report.h"
#include "sim/features/studies/study/sweep_study.h"

namespace loom {

// The last columns of CSV and of the table.
struct TimeColumn {
    const char* key;
    Text title;
    double SweepRow::*value;
};
inline constexpr TimeColumn kTimeColumns[] = {{"meanResponse", Text("mean response"), &SweepRow::meanResponse},
                                              {"p99Response", Text("p99"), &SweepRow::p99Response},
                                              {"planned", Text("planned"), &SweepRow::planned}};

// The columns that say what a row is about. Varied values stand under their path, as numbers in SI base units where they are
// quantities. People see scheduler and network only where the plan names them.
std::vector<ReportColumn> sweptPointColumns(const SweepPlan& plan);
ReportRow sweptPointCells(const SweepRow& row);

struct SweepTableOptions {
    bool times = false;  // adds the processor time of each row, which alone differs from run to run
    std::optional<DeadlineTerms> deadline = {};
};

// A row for each point. Rows are made on demand, so `result` must outlive the table and its data.
ReportTable sweepTable(const SweepPlan& plan, const SweepResult& result, const SweepTableOptions& options);
// That table, with the data of `sweep --json`.
ReportSection sweepSection(const SweepPlan& plan, const SweepResult& result, const SweepTableOptions& options);

}  // namespace loom
