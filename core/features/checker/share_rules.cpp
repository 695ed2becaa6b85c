#include "core/features/checker/share_rules.h"

#include <algorithm>
#include <cmath>

#include "core/base/units.h"
#include "core/model/cost/estimator.h"

namespace loom {

ShareRules::ShareRules(CheckerState& state) : CheckerPart(state) {
if (platform_.sharesCores() && run_.world == WorldKind::simulated) shares_ = std::make_unique<CoreAccount>(graph_, platform_);
}

void ShareRules::changeSpeed(const Record& record) {
    spedUp_ = spedUp_ || record.a > 1'000'000;
if (!shares_) return;
const double factor = record.a * 1e-6;
    if (factor > 0) leastSpeed_ = std::min(leastSpeed_, factor);
    shares_->setSpeed(record.node(), factor, record.time);
}

void ShareRules::checkShares(const Record& record) {
    if (!shares_) return;
const TaskId task = record.task();
    const CoreShares::Had had = shares_->end(task, record.time);
    // What saving costs and a saved state spares is not in the shares.
    const bool saves = !graph_.distinctTerms().empty() && graph_.terms(task).save.every > 0;
    if (record.kind != RecordKind::computeEnd || saves) return;
    const std::uint32_t width = sharedWidth(graph_, task);
    const Time alone = trueComputeTime(graph_, platform_, task, record.node());
    const double asked = alone.seconds() * std::max(1u, width);
    // Ends are whole nanoseconds, speeds whole millionths, and what an attempt had is a difference of sums as old as the run.
    const double slack =
        1e-9 * std::max(1u, width) + 1e-9 * asked + 1e-14 * record.time.seconds() * platform_.node(record.node()).cores + (leastSpeed_ < 1 || spedUp_ ? 1e-6 / leastSpeed_ * asked : 0);
    // A job may be killed once it has had its estimate.
    const bool killed = graph_.estimate(task) > 0 && had.work >= graph_.estimate(task) * std::max(1u, width) - slack;
    if (had.work < asked - slack && !killed)
        return blame("shares", name(task) + " commits on " + name(record.node()) + " with " + formatNumber(had.work, 12) +
                                   " of " + formatNumber(asked, 12) + " core-seconds");
    // What else an accelerator needs is not in the records: it is set up for another kind of task first.
    if (width > 0 && had.work > asked + slack)
        blame("shares", name(task) + " commits on " + name(record.node()) + " after " + formatNumber(had.work, 12) +
                            " core-seconds, more than its " + formatNumber(asked, 12));
}

}  // namespace loom
