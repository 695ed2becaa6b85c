// What `sweep`, `compare` and `run --network all` share: running, the heading, CSV and the exit status.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/io/report/report.h"
#include "sim/features/studies/study/sweep_rows.h"
#include "sim/features/studies/sweep/sweep.h"

namespace loom::cli {

// Runs the plans while a terminal's standard error shows how far they are; Ctrl+C stops them. A result each.
Result<std::vector<SweepResult>> runSweeps(std::span<const SweepPlan> plans, unsigned threads);
Result<std::vector<SweepResult>> runSweeps(std::span<const SweepPlan> plans, RunFarm& farm);

// What the plan is about, with the models that all its rows share.
ReportSection sweepHeading(const SweepPlan& plan);
// "3 seeds from 1"
std::string seedsText(const SweepPlan& plan);
// A list of objects as comma-separated values, in the released form: numbers as in JSON, and always a column "failure".
std::string csvOfRows(const ReportValue& rows);
void printCsv(const ReportValue& rows);
// Errors for the rows that failed and for a cancelled sweep; the command's exit status.
int sweepStatus(const SweepResult& result, const std::string& path);

// A table for people; programs find the measures in sweepTable(). Empty where there are no such columns.
ReportSection sweptMeasuresSection(const std::vector<SweptCase>& cases);
// An error for each measure that was asked for and that no row has; the command's exit status.
int measuresStatus(const std::vector<SweptCase>& cases);

}  // namespace loom::cli
