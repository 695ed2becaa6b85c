// What `real` and `answers` say of a program of ranks or a training job that ran for real.
#pragma once

#include <optional>

#include "app/cli/feature_parts.h"
#include "sim/real/same_job.h"

namespace loom::cli {

// `job` must have a real run. Returns nothing for a job without ranks.
std::optional<RealRunReport> realRanksReport(const SameJob& job);

}  // namespace loom::cli
