// What a replay and a fit found, in English. core/base/phrasebook.h says each in another language.
#pragma once

#include <string>
#include <vector>

#include "sim/calibrate/past_fit.h"
#include "sim/calibrate/past_replay.h"

namespace loom {

// "the simulated month ends 3 % earlier than the recorded one; waits are 12 % too short"
std::string pastHeadline(const PastReplay& replay);
// How many starts agree, where the difference lies, and what in the log the scenario cannot explain.
std::vector<std::string> pastFindings(const PastReplay& replay);
// "5 to 16 cores", "1 min to 10 min", or the name.
std::string pastGroupText(const PastGroup& group);
// Whether the fit helps on the jobs that it has not seen.
std::string pastFitVerdict(const PastFit& fit);

}  // namespace loom
