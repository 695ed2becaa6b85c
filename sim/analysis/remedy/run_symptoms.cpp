#include "sim/analysis/remedy/run_symptoms.h"

#include <algorithm>

#include "core/results/trace/timeline.h"

namespace loom {

RunSymptoms::RunSymptoms(const Run& run) : length(run.trace->end().seconds()) {
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) {
        const Record& record = (*run.trace)[i];
        kinds_.set(static_cast<std::size_t>(record.kind));
        const bool hasReason = record.kind == RecordKind::taskRetry || record.kind == RecordKind::taskDropped;
        if (hasReason && record.a < reasons_.size()) reasons_.set(record.a);
    }
    Timeline timeline(*run.scenario->graph, *run.scenario->platform, *run.trace, TransferBars::no);
    timeline.update();
    for (const Bar& bar : timeline.bars())
        if (isAttempt(bar)) longestAttempt = std::max(longestAttempt, (bar.end - bar.begin).seconds());
}

}  // namespace loom
