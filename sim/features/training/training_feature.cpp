#include "sim/extension/sim_feature.h"
#include "sim/features/systems/system_part.h"
#include "sim/features/training/plan/training_question.h"
#include "sim/features/training/training_drivers.h"

namespace loom {

SimFeature trainingSimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("megatron", makeMegatronDriver), systemPart("ddp", makeDdpDriver),
                     systemPart("parameter-server", makeParameterServerDriver), systemPart("federated", makeFederatedDriver)};
    feature.keepsPlanAssumptions = asksAboutTraining;
    feature.plansGpuCount = asksAboutTraining;
    return feature;
}

}  // namespace loom
