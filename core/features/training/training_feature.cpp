#include "core/extension/core_feature.h"
#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "core/features/training/federated/federated_plan.h"
#include "core/features/training/megatron/megatron_plan.h"
#include "core/features/training/workload/training_jobs.h"
#include "core/io/archive/run_schema.h"

namespace loom {

CoreFeature trainingCoreFeature() {
    CoreFeature feature;
    feature.addSystems = [](Listing<System>& list) {
        list.add(kAtEnd, {megatronSystem(), ddpSystem(), parameterServerSystem(), federatedSystem()});
    };
    feature.addGenerators = [](Listing<Generator>& list) { list.add(kAtEnd, savedSince(kWithPeople, trainingGenerators())); };
    return feature;
}

}  // namespace loom
