#include "core/features/schedulers/rehearsal.h"

#include <utility>

namespace loom {

Rehearsal rehearse(Scheduler& scheduler, const View& view) {
    Rehearsal out;
    scheduler.plan(view, out.placements, nullptr);
    out.makespan = plannedMakespan(out.placements);
    return out;
}

void PrefixedLog::record(Decision decision) {
    decision.rule = Message("%1%2", {prefix_, decision.rule});
    log_->record(std::move(decision));
}

void planAs(Scheduler& scheduler, const View& view, std::vector<Placement>& placements, const Message& prefix,
            DecisionLog* log) {
    if (log == nullptr) return scheduler.plan(view, placements, nullptr);
    PrefixedLog prefixed(prefix, log);
    scheduler.plan(view, placements, &prefixed);
}

}  // namespace loom
