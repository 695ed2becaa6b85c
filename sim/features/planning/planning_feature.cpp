// What the planners know of logs, for every command that simulates one.
#include "sim/extension/sim_feature.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"

namespace loom {

SimFeature planningSimFeature() {
    SimFeature feature;
    feature.underPolicyOfLog = underPolicyOfLog;
    return feature;
}

}  // namespace loom
