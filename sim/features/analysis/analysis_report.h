// An analysis as one screen of text, and as data.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/analysis/run_analysis.h"

namespace loom {

// The time and what limits it, in one sentence.
Message analysisHeadline(const RunAnalysis& analysis);

// At most 25 lines. Its data refers to the analysis.
Report analysisReport(const RunAnalysis& analysis);

}  // namespace loom
