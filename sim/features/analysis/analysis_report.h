// An analysis as one screen of text, and as data.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/analysis/run_analysis.h"

namespace loom {

struct RecordedPoint {
    double time = 0;          // s; 0 without a record, and if the analysis is of response times
    std::uint32_t cores = 0;  // 0 if they are not known
    Message size = {};        // "8 workers"
};
RecordedPoint recordedPointOf(const RunAnalysis& analysis);

// The time and what limits it, in one sentence.
Message analysisHeadline(const RunAnalysis& analysis);
// What qualifies the headline: a replay that misses its record, tasks that slow each other, or a slow step. May be empty.
Message secondSentenceOf(const RunAnalysis& analysis);
// The part of the schedule that it speaks of; empty if there is none.
GapCause stretchOfSecondSentence(const RunAnalysis& analysis);
// "5.8 to 7.5 h".
Message rangeText(const RunAnalysis& analysis, const WorkerPoint& point);
// The parts of the critical path or of the load, which add up to the time.
Message limitCaption(const RunAnalysis& analysis);
// Which nodes the smaller sizes of the curve have. Empty where the nodes are alike.
Message keptNodesSentence(const RunAnalysis& analysis);
// Empty unless a size of the curve has a crash on another node than the stated one.
Message movedFailuresSentence(const RunAnalysis& analysis);
// The number of workers beyond which more hardly help.
Message enoughWorkersSentence(const RunAnalysis& analysis);

// At most 25 lines. Its data refers to the analysis.
Report analysisReport(const RunAnalysis& analysis);

}  // namespace loom
