// The rows of a sweep as tables and CSV; `sweep`, `compare` and `run --network all` print alike.
#pragma once

#include <span>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "sim/study/sweep_rows.h"
#include "sim/sweep/sweep.h"

namespace loom::cli {

// Runs the plans while a terminal's standard error shows how far they are; Ctrl+C stops them. A result each.
Result<std::vector<SweepResult>> runSweeps(std::span<const SweepPlan> plans, unsigned threads);
Result<std::vector<SweepResult>> runSweeps(std::span<const SweepPlan> plans, RunFarm& farm);
Result<SweepResult> runSweep(const SweepPlan& plan, unsigned threads);

// What the plan is about, with the models that all its rows share.
void printHeading(const Scenario& scenario, const SweepPlan& plan);
// "3 seeds from 1"
std::string seedsText(const Scenario& scenario, const SweepPlan& plan);
// Varied values, schedulers and networks only where the plan names several.
void printRows(const SweepPlan& plan, const SweepResult& result);
// The same rows as comma-separated values.
std::string csvOfRows(const nlohmann::ordered_json& rows);
void printCsv(const nlohmann::ordered_json& rows);
// Errors for the rows that failed and for a cancelled sweep; the command's exit status.
int sweepStatus(const SweepResult& result, const std::string& path);

}  // namespace loom::cli
