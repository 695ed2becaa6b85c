#include "core/workloads/job_description.h"

#include <nlohmann/json.hpp>

#include "core/io/fields/fields.h"
#include "core/features/crowd/workload/label_fields.h"
#include "core/features/dataflow/workload/dataflow_fields.h"
#include "core/features/ranks/workload/rank_fields.h"
#include "core/features/ray/workload/remote_fields.h"
#include "core/features/streams/stream_fields.h"
#include "core/features/pregel/workload/vertex_fields.h"

namespace loom {

std::span<const JobKind> jobKinds() {
    static constexpr JobKind kinds[]{
        {"datasets", "dataflow", describeDataflowJob},
        {"calls", "remoteJob", describeRemoteJob},
        {"labels", "labelJob", describeLabelJob, "labels", true, labelJobOfFile},
        {"program", "rankJob", describeRankJob, "program", true, rankJobOfFile},
        {"ranks", "rankJob", describeRankJob, "program", true},
        {"operators", "streamJob", describeStreamJob, nullptr, true},
        {"algorithm", "vertexJob", describeVertexJob, "graph"},
        {"graph", "vertexJob", describeVertexJob, "graph"},
    };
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
