// The metrics and formulas of programs, and the results of the checks of programs and histories.
#pragma once

#include "core/features/programs/protocols/checkers/history_file.h"
#include "core/features/programs/results/program_checks.h"
#include "core/io/report/report.h"
#include "core/results/sections/run_sections.h"

namespace loom {

ReportSection programsSection(const RunSectionInput& input);
// The formulas alone, without a run.
ReportSection programLawsSection(const Scenario& scenario);

// The result of checkPrograms(), which only the first call computes.
const std::vector<ProgramCheck>& measuredChecks(const RunMeasures& measures);
// Whether the report and the exit status include the checks. The protocols written in C++ are checked only on request,
// or if the scenario has the key "search".
bool isAlwaysChecked(const Scenario& scenario);
ReportSection checksSection(const Run& run, const std::vector<ProgramCheck>& checks);
// `place` is that of the check's position in the file.
ReportSection historySection(const HistoryFile& file, const HistoryCheck& check, const std::string& place);

}  // namespace loom
