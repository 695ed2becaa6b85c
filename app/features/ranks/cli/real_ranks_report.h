// What `real` and `answers` say of a program of ranks or a training job that ran for real.
#pragma once

#include <string>

#include "core/io/report/report.h"
#include "sim/real/same_job.h"

namespace loom::cli {

// `job` must have findings of ranks and a real run.
Report realRanksReport(const SameJob& job);
// Reports a failed verification, and returns the command's exit status.
int realRanksStatus(const SameJob& job, const std::string& path);

}  // namespace loom::cli
