// What only the command line asks of a run under a system: one table whole, why a task ran where it did, and the three
// answers of requests.
#pragma once

#include <optional>
#include <string>

#include "app/cli/feature_parts.h"
#include "core/io/report/report.h"
#include "core/results/trace/run.h"
#include "sim/real/same_job.h"

namespace loom::cli {

// Prints the named table as CSV or JSON. Both functions return nothing for a run without a system.
std::optional<Status> printSystemTable(const Run& run, const std::string& name, bool json);
Report explainUnderSystem(const Run& run, TaskId task);

// Adds a table of these metrics by formula, simulation and real run to the section. `job` must have a real run.
RealRunReport reportOfRequestAnswers(const SameJob& job, std::initializer_list<const char*> metrics, ReportSection section);

}  // namespace loom::cli
