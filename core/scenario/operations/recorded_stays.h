// Who decides when the nodes of a replayed log come and go: the log, or an autoscaler.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Up to 1.8.0 the recorded times held beside the autoscaler's decisions.
inline bool keepsRecordedStays(const ScenarioFile& file) {
    return !file.autoscaling.rule || file.modelRevision <= ModelRevision::version18;
}

}  // namespace loom
