// Which models a scenario switches on, in words, so that every report can say what its figures rest on.
#pragma once

#include <string>
#include <vector>

#include "core/base/message.h"
#include "core/scenario/scenario.h"

namespace loom {

struct ModelPhrases {
    const char* name;
    void (*add)(const Scenario& scenario, Messages& out);
};

// One phrase a model beside the network's: multi-core tasks, shared cores, disks, profiles, links that fail. Empty for a plain
// scenario.
Messages modelsInUse(const Scenario& scenario);

}  // namespace loom
