#include "core/workloads/job_description.h"

#include <nlohmann/json.hpp>

#include "core/extension/core_feature.h"
#include "core/io/fields/fields.h"

namespace loom {

std::span<const JobKind> jobKinds() {
    static const std::vector<JobKind> kinds =
        collectItems(coreFeatures(), &CoreFeature::addJobKinds, {}, [](const JobKind& kind) { return kind.key; });
    return kinds;
}

const JobKind* jobKindOf(const Json& workload) {
    for (const JobKind& kind : jobKinds())
        if (workload.contains(kind.key)) return &kind;
    return nullptr;
}

Result<JobPointer> readDescribedJob(const Json& workload) {
    const JobKind* kind = jobKindOf(workload);
    if (kind == nullptr) return failureAt("workload", "is no job");
    JobPointer job;
    if (const Status read = readFields(workload, "workload", [&](Fields& f) { kind->describe(f, job); }); !read)
        return read.error();
    return job;
}

}  // namespace loom
