// The inputs of the durability analysis that a scenario provides.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/features/durability/durability_question.h"
#include "core/scenario/scenario.h"

namespace loom {

struct ScenarioDurability {
    Spec keys{"durability", {}};  // of durabilityEntry(); what the scenario does not say is left out
    BlockPlacer::Nodes rackOfNode = {};
    std::optional<DataLayout> layout = {};  // of its file system
    Messages notes = {};                    // what was assumed or left out, a sentence each
};

// As in a run, data is destroyed by a failing disk and by a crash without repair, or any crash under hdfs[crash=wipes]. Other
// crashes make it unreadable for a while.
ScenarioDurability scenarioDurability(const Scenario& scenario);

}  // namespace loom
