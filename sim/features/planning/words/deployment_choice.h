// The question "edge boxes or cloud?", which varies the key "deployment".
#pragma once

#include "sim/features/planning/words/sentence.h"

namespace loom {

// "Choose the cloud", or that no deployment will do, without a full stop. Empty unless the deployment is varied.
Message deploymentChoice(const PlanResult& result);
// Names the choice, and then the best configuration of each deployment. Empty unless the deployment is varied.
Message deploymentSentences(const PlanResult& result, const SettingNames& names);

}  // namespace loom
