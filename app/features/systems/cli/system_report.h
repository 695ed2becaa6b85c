// What only the command line asks of a run under a system: one table whole, and why a task ran where it did.
#pragma once

#include <string>

#include "core/io/report/report.h"
#include "core/results/trace/run.h"

namespace loom::cli {

// Prints the named table as CSV or JSON.
Status printSystemTable(const Run& run, const std::string& name, bool json);
ReportSection explainUnderSystem(const Run& run, TaskId task);

}  // namespace loom::cli
