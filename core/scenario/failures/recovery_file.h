// Declares and resolves the keys "savePoints" and "lineage", a scheduler's "standby" and a task's "save".
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

// The name of the detector among a scenario's programs.
inline constexpr const char* kDetectorName = "detection";

void describeRecovery(Fields& f, ScenarioFile& file);
void describeStandby(Fields& f, Standby& standby);
void describeTaskCheckpoints(Fields& f, CheckpointSpec& save);

// Sets Scenario::savePlan. The graph and the platform must have been built.
Status resolveRecovery(Scenario& scenario);

// One line for each of these keys, and "detection", that the scenario uses.
void addRecoveryModels(const Scenario& scenario, Messages& lines);

}  // namespace loom
