#include "app/views/timeline/path_row.h"

#include <algorithm>
#include <array>
#include <utility>

#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

PathRow::PathRow(const ScheduleIndex& index, std::shared_ptr<const LimitingPath> path, TimeOutline& outline)
    : index_(index), path_(std::move(path)), row_(static_cast<std::uint32_t>(outline.rows.size())) {
    outline.rows.push_back({.name = tr("critical path"), .isNote = true, .isHead = true});
}

QString PathRow::waitText(std::size_t wait, bool isAfterLoss) {
    return std::array{isAfterLoss ? tr("delayed by a failure") : tr("cannot start yet"), tr("waiting for a core"),
                      tr("waiting for data")}
        .at(wait);
}

QString PathRow::waitTextOf(const TimeBar& bar) const {
    const ChainStep& step = path_->chain[bar.id];
    return waitText(bar.look - kPathWaitLooks, step.cause == ChainCause::retry || step.recovering > Time::zero());
}

// A task may wait for a core before and after its data arrives. At most one step is added for each pixel.
void PathRow::bars(const TimeScale& range, std::vector<TimeBar>& out) const {
    const std::vector<ChainStep>& chain = path_->chain;
    for (auto step = ranges::lower_bound(chain, range.begin, {}, &ChainStep::end);
         step != chain.end() && step->begin - step->gap <= range.end;) {
        const auto id = static_cast<std::size_t>(step - chain.begin());
        Time since = step->begin - step->gap;
        const auto waitUntil = [&](Time moment, std::size_t wait) {
            const Time end = std::max(since, std::min(moment, step->begin)), begin = std::exchange(since, end);
            if (range.x(end) - range.x(begin) >= 1)
                out.push_back({{row_}, begin, end, static_cast<std::uint8_t>(kPathWaitLooks + wait), id});
        };
        const Time blocked =
            step->cause == ChainCause::retry ? step->gap : step->recovering + Time::fromSeconds(path_->times[id].beforeRelease);
        waitUntil(since + blocked, kBlocked);
        waitUntil(step->moved - step->moving, kForCore);
        waitUntil(step->moved, kForData);
        waitUntil(step->begin, kForCore);
        const bool isGrouped = colorBy() != ColorBy::state && colorBy() != ColorBy::wait;
        const std::uint8_t group = isGrouped ? index_.model().groups(colorBy()).of(step->task, step->node) : kNoGroup;
        const bool isLost = step->useful == Time::zero() && step->end > step->begin;
        out.push_back({{row_}, step->begin, step->end, lookOf(isLost ? SlotUse::lost : SlotUse::compute, group), id});
        step = std::ranges::lower_bound(step + 1, chain.end(), range.time(range.x(step->end) + 1), {}, &ChainStep::end);
    }
}

void PathRow::addLegend(const std::vector<BarLook>& looks, std::vector<TimeLegendEntry>& entries) const {
    constexpr double kLeastShare = 0.002;
    const PathTimes& total = path_->total;
    const std::array<double, kWaits> seconds{total.beforeRelease + total.failures, total.waitingForCore, total.waitingForData};
    for (std::size_t wait = 0; wait < kWaits; ++wait)
        if (seconds[wait] > kLeastShare * path_->chain.back().end.seconds())
            entries.push_back({waitText(wait, total.failures > total.beforeRelease), looks[kPathWaitLooks + wait]});
}

QStringList PathRow::namesOf(const TimeBar& bar) const {
    if (!isWait(bar)) return index_.labelsOf(path_->chain[bar.id].task);
    const QString length = briefSeconds((bar.end - bar.begin).seconds());
    return {labelled(waitTextOf(bar), length), tr("waits %1").arg(length)};
}

QString PathRow::describe(const TimeBar& bar) const {
    const QString length = briefSeconds((bar.end - bar.begin).seconds());
    QStringList lines{index_.nameOf(toQString(index_.scenario().graph->name(path_->chain[bar.id].task))),
                      labelled(isWait(bar) ? waitTextOf(bar) : tr("runs"), length),
                      tr("%1 to %2").arg(momentText(bar.begin), momentText(bar.end))};
    if (bar.look == kPathWaitLooks + kForCore && !index_.model().run()->plan.empty())
        lines << tr("In a fixed plan, even an idle core is kept for the task that is planned next.");
    return lines.join(u'\n');
}

}  // namespace loom
