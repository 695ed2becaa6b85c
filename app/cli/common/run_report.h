// A whole run as `run` and `replay` print it: the sections of core/results/sections, between those that only the command line has.
#pragma once

#include <string>

#include "core/results/sections/run_sections.h"
#include "core/results/trace/run.h"

namespace loom::cli {

inline ReportAudience audienceOf(bool json) { return json ? ReportAudience::program : ReportAudience::terminal; }

// `advice` stands before the last line, and its keys come last.
Report runReport(const RunSectionInput& input, const Report& advice = {});
// The object of `run --json`.
ReportValue runData(const RunMeasures& measures);
// "8 nodes, max-min network"; without the network where that is unused.
std::string clusterText(const Scenario& scenario);

// Prints `error: FILE: why` for a run that did not finish; the command's exit status.
// `measures`, if given, spares checking the run again.
int runStatus(const Run& run, const std::string& path, const RunMeasures* measures = nullptr);

// The keys with which `answers --json` begins for every kind of job.
ReportValue answersHeadData(const RunMeasures& simulated, const ReportValue& formulas);

}  // namespace loom::cli
