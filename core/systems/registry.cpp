// The list of systems. It holds nothing else, so that tests/extension can link a longer one in its place.
#include "core/features/crowd/system/crowd_plan.h"
#include "core/features/dask/dask_plan.h"
#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "core/features/training/federated/federated_plan.h"
#include "core/features/mapreduce/mapreduce_plan.h"
#include "core/features/training/megatron/megatron_plan.h"
#include "core/features/ranks/mpi/mpi_plan.h"
#include "core/features/pregel/system/pregel_plan.h"
#include "core/features/quantum/quantum_plan.h"
#include "core/features/ray/system/ray_plan.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/features/spark/system/spark_plan.h"
#include "core/features/streams/streaming_plan.h"
#include "core/systems/system.h"

namespace loom {

const std::vector<System>& systemRegistry() {
    static const std::vector<System> systems{
        mapReduceSystem(),       sparkSystem(),   daskSystem(),      raySystem(),
        pregelSystem(),          mpiSystem(),     megatronSystem(),  ddpSystem(),
        parameterServerSystem(), crowdSystem(),   federatedSystem(), streamingSystem(),
        quantumSystem(),         servingSystem(),
    };
    return systems;
}

}  // namespace loom
