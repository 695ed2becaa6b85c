// What only the command line asks of a run under a system: one table whole, and why a task ran where it did.
#pragma once

#include <optional>
#include <string>

#include "core/io/report/report.h"
#include "core/results/trace/run.h"

namespace loom::cli {

// Prints the named table as CSV or JSON. Both functions return nothing for a run without a system.
std::optional<Status> printSystemTable(const Run& run, const std::string& name, bool json);
Report explainUnderSystem(const Run& run, TaskId task);

}  // namespace loom::cli
