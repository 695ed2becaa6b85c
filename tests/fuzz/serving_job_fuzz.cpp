// Any bytes as a file of requests, as the engine's settings beside it, and as a model's config.json.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "core/features/serving/model/serving_job.h"
#include "core/features/serving/workload/request_file.h"
#include "core/workloads/registry.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string content(reinterpret_cast<const char*>(data), size);
    (void)loom::isRequestFile(content);
    const loom::JobSources sources{1, [&](const std::string&) { return loom::Result<std::string>(content); }};
    for (const char* text :
         {"llm[requests=a.csv]", "llm[requests=requests.jsonl]", "inference[requests=a.csv]", "llm[model=config.json,count=1]"}) {
        const auto made = loom::buildJob(*loom::parseSpec(text), sources);
        if (!made) continue;
        const auto job = *made->get<loom::ServingJob>();
        if (job->requests.empty() || (!job->recorded.empty() && job->recorded.size() != job->requests.size())) std::abort();
        double last = 0;
        for (const loom::ServingRequest& request : job->requests) {
            if (!(request.arrival >= last) || request.promptTokens == 0 || request.outputTokens == 0) std::abort();
            last = request.arrival;
            for (const std::uint32_t id : job->prefixOf(request))
                if (id >= job->distinctPrefixIds || job->prefixBlockTokens == 0) std::abort();
        }
    }
    return 0;
}
