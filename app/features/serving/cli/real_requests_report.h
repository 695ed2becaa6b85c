// What `real` and `answers` say of requests that were served on worker threads.
#pragma once

#include <optional>

#include "app/cli/feature_parts.h"
#include "sim/real/same_job.h"

namespace loom::cli {

// `job` must have a real run. Returns nothing for a job without requests.
std::optional<RealRunReport> realRequestsReport(const SameJob& job);

}  // namespace loom::cli
