// Any bytes as a service's table of requests, access log or result of a load test.
#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <string>

#include "core/features/services/workload/request_logs.h"
#include "core/features/services/workload/service_job.h"
#include "core/workloads/registry.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string content(reinterpret_cast<const char*>(data), size);
    (void)loom::isRequestLog(content);
    const loom::JobSources sources{1, [&](const std::string&) { return loom::Result<std::string>(content); }};
    for (const char* text : {"service[requests=a.log]", "service[requests=a.log,workers=2,instances=2]",
                             "service[requests=a.csv,time=1s,pool=2,query=1s,rate=5]"}) {
        const auto made = loom::buildJob(*loom::parseSpec(text), sources);
        if (!made) continue;
        const auto job = *made->get<loom::ServiceJob>();
        if (!std::ranges::is_sorted(job->rows.arrivals) || !(job->span >= 0)) std::abort();
        for (const loom::ServiceStep& step : job->tiers.front().steps)
            if (!(step.mean >= 0) || (!step.samples.empty() && step.samples.size() < job->rows.arrivals.size())) std::abort();
    }
    return 0;
}
