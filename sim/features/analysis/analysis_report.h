// An analysis as one screen of text, and as data.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/analysis/run_analysis.h"

namespace loom {

// Seconds with three digits, which is more than a prediction deserves.
std::string analyzedTime(double time);
// The cores on which the run was recorded, or 0.
std::uint32_t recordedCores(const Scenario& scenario);

// The time and what limits it, in one sentence.
Message analysisHeadline(const RunAnalysis& analysis);
// The parts of the critical path or of the load, which add up to the time.
Message limitCaption(const RunAnalysis& analysis);
// The number of workers beyond which more hardly help.
Message enoughWorkersSentence(const RunAnalysis& analysis);

// At most 25 lines. Its data refers to the analysis.
Report analysisReport(const RunAnalysis& analysis);

}  // namespace loom
