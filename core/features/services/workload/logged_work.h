// The work of logged requests. A logged time includes the wait for a worker, which a simulation would add again.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/services/workload/service_job.h"

namespace loom {

struct LoggedRequest {
    double arrival = 0, seconds = 0;  // s; the latter until its end
    std::uint32_t instance = 0;
    bool hasFailed = false;
};

struct RequestLog {
    std::vector<LoggedRequest> requests;  // not empty
    std::uint32_t instances = 0;          // that it names
    bool hasTimes = true, hasExactArrivals = true;
};

// Gives the job the arrivals of the log, and the step their work unless it states a time.
void takeLoggedRequests(RequestLog log, ServiceJob& job, ServiceStep& step, Messages& warnings);

}  // namespace loom
