// What `real` and `answers` both say of a real run.
#pragma once

#include <string>

#include "app/cli/feature_parts.h"
#include "sim/real/same_job.h"

namespace loom::cli {

// The keys of `answers --json` that compare the real run with its prediction.
ReportValue realAnswerData(const RealReport& real, const Messages& notes);
// `job` must have run for real under a system.
RealRunReport realSystemReport(const SameJob& job);
// Reports a failed verification, and returns the command's exit status.
int realSystemStatus(const SameJob& job, const Message& wrong, const std::string& path);

}  // namespace loom::cli
