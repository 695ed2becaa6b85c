// What the recorded starts and ends of jobs say of the limits that they ran under.
#pragma once

#include "core/scenario/scenario.h"
#include "core/schedule/batch/batch_rules.h"

namespace loom {

class RecordedLoad;

// The scenario's rules, with the usable share of its nodes and the limits that its log shows. A list of rules that the
// scenario states stays as it is. Takes no simulation.
BatchRules limitsOfLog(const Scenario& scenario);
BatchRules limitsOfLoad(const RecordedLoad& load);

// The JobLimit::text of a stated limit beyond which the recorded jobs often started. Empty if there is none.
Message exceededLimitOf(const Scenario& scenario);

}  // namespace loom
