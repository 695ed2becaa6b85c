// The answer with which a comparison begins: who wins, and why.
#pragma once

#include <vector>

#include "sim/features/studies/study/system_comparison.h"

namespace loom {

// Says that other systems lack the parameters of the file's; empty if it has none, or is compared with its own variants.
Message ownParametersSentence(const ScenarioFile& file);

// Sets the best against the worst. For the reason it simulates those two again under the first seed, unless they are very large
// or the calling program brings schedulers. Its data are the keys "sentence" and "reason". It is empty if fewer than two have a
// value.
ReportSection verdictSection(const SystemComparison& plan, const std::vector<SweepResult>& results, const Progress& progress);
// Over several cases, it names the scheduler with the best mean rank.
ReportSection verdictSection(const std::vector<ComparedRound>& rounds, const Contest& contest, const Progress& progress);

}  // namespace loom
