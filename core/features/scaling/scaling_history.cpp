#include "core/features/scaling/scaling_history.h"

namespace loom {

ScalingHistory scalingHistoryOf(const Trace& trace) {
    ScalingHistory history;
    Record failed;  // the last attempt that failed
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) {
        const Record& record = trace[i];
        const auto reason = static_cast<Reason>(record.a);
        if (record.kind == RecordKind::scaleStep) history.steps.push_back(scaleStepOf(record));
        if (record.kind == RecordKind::nodeOrdered) ++history.ordered;
        if (record.kind == RecordKind::nodeDown && reason == Reason::reclaimed) ++history.reclaimed;
        if (record.kind == RecordKind::computeFailed) failed = record;
        if (record.kind != RecordKind::taskRetry || record.subject != failed.subject || record.time != failed.time) continue;
        if (reason == Reason::scaledIn) ++history.evicted;
        if (reason == Reason::reclaimed) ++history.cutOffByReclaims;
    }
    return history;
}

}  // namespace loom
