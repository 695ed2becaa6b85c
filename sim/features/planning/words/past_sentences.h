// What a replay and a fit found, as messages.
#pragma once

#include <string>
#include <vector>

#include "sim/features/planning/subject/calibrate/past_fit.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"

namespace loom {

// "the simulated month ends 3 % earlier than the recorded one; waits are 12 % too short"
Message pastHeadline(const PastReplay& replay);
// How many starts agree, where the difference lies, and what in the log the scenario cannot explain.
Messages pastFindings(const PastReplay& replay);
// "5 to 16 cores", "1 min to 10 min", or the name.
Message pastGroupText(const PastGroup& group);
// Whether the fit helps on the jobs that it has not seen.
Message pastFitVerdict(const PastFit& fit);

}  // namespace loom
