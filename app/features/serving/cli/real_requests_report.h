// What `real` and `answers` say of requests that were served on worker threads.
#pragma once

#include "core/io/report/report.h"
#include "sim/real/same_job.h"

namespace loom::cli {

// `job` must have a real run.
ReportSection realRequestsSection(const SameJob& job);

}  // namespace loom::cli
