// The file of a service's requests: a table with a row for each request, or a log.
#pragma once

#include "core/features/services/workload/service_job.h"

namespace loom {

// Gives the job its rows, and the steps their samples. Errors name the file.
Status readRequestFile(ServiceJob& job, const JobSources& sources, Messages& warnings);

}  // namespace loom
