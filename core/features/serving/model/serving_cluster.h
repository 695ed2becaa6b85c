// The platform and the parameters that a served model gets where a scenario leaves them open.
#pragma once

#include "core/base/model_revision.h"
#include "core/features/serving/model/replica_setup.h"

namespace loom {

// The replica that `system` describes. Where the requests come from a benchmark on the cluster's kind of GPU, its engine's
// settings take the place of the defaults. Parameters that are not a replica's are ignored.
Result<Params> replicaParamsFor(const Spec& system, const ServingJob& job, const GpuCluster& cluster);
Result<ReplicaSetup> replicaSetupFor(const Spec& system, const ServingJob& job, const GpuCluster& cluster,
                                     ModelRevision revision = ModelRevision::current);

// Exactly the GPUs of the replicas that `system` asks for. What is wrong in it is ignored.
Spec clusterForServing(const ServingJob& job, const Spec& system);

}  // namespace loom
