// The parameters of a replica, and what follows from them for a model on a kind of GPU.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/model_revision.h"
#include "core/base/spec.h"
#include "core/features/serving/model/replica_settings.h"
#include "core/features/serving/model/step_time.h"

namespace loom {

struct ReplicaSetup {
    ReplicaSettings settings;
    StepTime step;
    std::uint32_t tensor = 1;
    double weightBytesOnGpu = 0;
    double kvBytesPerToken = 0;  // on all GPUs together; 0 for a plain model
    double requestOverhead = 0;  // s from a request's arrival until a scheduler sees it

    [[nodiscard]] std::uint32_t gpus() const { return tensor * settings.ranks; }
};

// A part of the parameters of the system `serving`.
std::vector<ParamDef> replicaParams();
// Fails if the split does not divide the model, or the weights leave no room for a KV cache. Where the tensor parallelism is
// left open, it is the smallest that has room for the longest request. The cluster's number of servers does not matter.
Result<ReplicaSetup> replicaSetupOf(const Params& params, const ServingJob& job, const GpuCluster& cluster,
                                    ModelRevision revision = ModelRevision::current);

}  // namespace loom
