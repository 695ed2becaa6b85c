// The logs of web servers and the results of load tests, as the load and the times of a service.
#pragma once

#include <string_view>

#include "core/features/services/workload/service_job.h"

namespace loom {

// Whether a file that begins so is an access log of nginx, the results of JMeter, the summary of k6 or the statistics of Locust.
bool isRequestLog(std::string_view beginning);

// Gives the job its load, and its only step its times, unless these are stated.
Status readRequestLog(std::string_view text, ServiceJob& job, Messages& warnings);

}  // namespace loom
