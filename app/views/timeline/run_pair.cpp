#include "app/views/timeline/run_pair.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "app/state/difference_phrases.h"
#include "app/state/run_figure.h"
#include "app/text/job_traits.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/units.h"

namespace loom {

namespace {

// Empty while the run is being written.
std::optional<Outcome> recordedOutcome(const Trace& trace) {
    const std::size_t size = trace.size();
    if (size == 0 || trace[size - 1].kind != RecordKind::runEnd) return std::nullopt;
    return static_cast<Outcome>(trace[size - 1].subject);
}

// The difference of the two times as they are rounded for display, so that the three numbers add up.
QString shownDifference(Time a, Time b) {
    const QString one = briefSeconds(a.seconds(), b.seconds()), other = briefSeconds(b.seconds(), a.seconds());
    if (const QString unit = one.section(u' ', 1); unit == other.section(u' ', 1))
        return toQString(formatNumber(std::abs(one.section(u' ', 0, 0).toDouble() - other.section(u' ', 0, 0).toDouble()), 4)) +
               u' ' + unit;
    const Result<double> first = parseQuantity(one.toStdString(), Dimension::time),
                         second = parseQuantity(other.toStdString(), Dimension::time);
    return briefSeconds(std::abs(first && second && *first != *second ? *first - *second : (a - b).seconds()));
}

}  // namespace

void RunPair::setRuns(const RunPtr& run, const RunPtr& baseline, const picture::Aliases& aliases, TimeOutline& outline) {
    const RunPtr second = run && baseline != run ? baseline : nullptr;
    sameBars_ = 0;
    nodes_ = run ? NodeRows(*run->scenario->platform, second ? second->scenario->platform.get() : nullptr, aliases, outline)
                 : NodeRows();
    const auto follow = [&](std::unique_ptr<ScheduleIndex>& index, const RunPtr& shown, const NodeRows::Side& side) {
        if (!index || !index->isOf(shown, side.groupOfNode))
            index = shown ? std::make_unique<ScheduleIndex>(shown, side.groupOfNode) : nullptr;
        if (index) index->setAliases(aliases);
    };
    if (main_ && main_->isOf(second, nodes_.thin.groupOfNode)) main_.swap(thin_);  // after an edit, the run becomes the baseline
    if (nextMain_ && nextMain_->isOf(run, nodes_.main.groupOfNode)) main_ = std::move(nextMain_);
    if (nextThin_ && nextThin_->isOf(second, nodes_.thin.groupOfNode)) thin_ = std::move(nextThin_);
    follow(main_, run, nodes_.main);
    follow(thin_, second, nodes_.thin);
    if (thin_) nameRuns();
}

bool RunPair::update(std::size_t records) {
    assert(main_ && (thin_ || sameBars_ == 0));
    return main_->update(records) || (thin_ && (thin_->update(records) || findDivergence(records)));
}

void RunPair::readAhead(const RunPtr& next, std::size_t records) {
    if (!nextMain_ || nextMain_->model().run() != next) {
        nextMain_.reset();
        nextThin_.reset();
        if (!next || !main_) return;
        TimeOutline outline;
        const NodeRows rows(*next->scenario->platform, thin_ ? thin_->scenario().platform.get() : nullptr, {}, outline);
        nextMain_ = std::make_unique<ScheduleIndex>(next, rows.main.groupOfNode);
        // Another number of nodes also changes the groups of the baseline.
        if (thin_ && rows.thin.groupOfNode != nodes_.thin.groupOfNode)
            nextThin_ = std::make_unique<ScheduleIndex>(thin_->model().run(), rows.thin.groupOfNode);
    }
    nextMain_->update(records);
    if (nextThin_) nextThin_->update(records);
}

NodeId RunPair::nodeOf(std::uint32_t row, TimeTrack track) const {
    return row < sideOf(track).nodeOfRow.size() ? sideOf(track).nodeOfRow[row] : NodeId::none();
}

std::uint32_t RunPair::lanesOf(std::uint32_t row, TimeTrack track) const {
    const NodeId node = nodeOf(row, track);
    return node.valid() ? indexOf(track).scenario().platform->lanes(node) : 0;
}

double RunPair::lanesOfGroup(std::uint32_t group) const {
    return std::max(nodes_.main.lanesOfGroup[group], thin_ ? nodes_.thin.lanesOfGroup[group] : 0);
}

TaskId RunPair::counterpart(TaskId task, TimeTrack from) const {
    const Scenario& scenario = indexOf(from).scenario();
    if (!thin_ || task.index() >= scenario.graph->taskCount()) return TaskId::none();
    return counterpartOf(task, scenario, (from == TimeTrack::thin ? main_ : thin_)->scenario()).task();
}

bool RunPair::showsThin(const Bar& thin, const HeldLanes& part) const {
    if (!isComputing(thin) || thin_->model().indexOf(thin) < sameBars_) return false;
    const Bar* main = mainBarBeneath(thin, part);
    return main == nullptr || main->end != thin.end || main->kind != thin.kind;
}

TimeBar RunPair::toTimeBar(const Bar& bar, const HeldLanes& part, TimeTrack track) const {
    const GanttModel& all = indexOf(track).model();
    const bool isOutage = bar.kind == BarKind::down;
    TimeBar shown{{sideOf(track).rowOfNode[part.node.index()], isOutage ? 0 : part.lane, track},
                  bar.begin,
                  bar.end,
                  isOutage ? kThinDownLook : kThinLook,
                  all.indexOf(bar),
                  part.lanes};
    if (track == TimeTrack::thin) {
        // An attempt that is lost in this run was the same in both runs until the loss.
        const Bar* main = isOutage ? nullptr : mainBarBeneath(bar, part);
        if (main != nullptr && main->kind == BarKind::lost && main->end < bar.end) shown.begin = main->end;
        return shown;
    }
    const SlotUse use = main_->lost().isResultLost(all.indexOf(bar)) ? SlotUse::lost : GanttModel::useOf(bar);
    const std::uint8_t downLook = bar.down == DownCause::off        ? kOffLook
                                  : bar.down == DownCause::starting ? kStartingLook
                                                                    : kDownLook;
    shown.look = isOutage ? downLook : lookOf(use, all.groupOf(bar, part.node, colorBy()));
    if (const NodeOutage* outage = main_->lost().outageOf(all.indexOf(bar)); outage != nullptr && bar.kind == BarKind::compute) {
        shown.earlierLook = lookOf(GanttModel::useOf(bar), all.groupOf(bar, part.node, colorBy()));
        shown.lookSince = outage->at;
    }
    if (style() != nullptr && !isOutage && use == SlotUse::compute) shown.look = usefulLook(bar, part.node);
    if (bar.kind == BarKind::compute && main_->failures().verdictOf(bar.task, bar.attempt).wrong) shown.look = kWrongLook;
    shown.doubleEdge = bar.isCopy;
    if (const std::optional<HeldLanes> above = all.partAbove(bar, part))
        shown.joinsAbove = rowOf(above->node) + 1 == shown.place.row;
    return shown;
}

std::uint8_t RunPair::usefulLook(const Bar& bar, NodeId node) const {
    const auto own = style() != nullptr && colorBy() == ColorBy::state ? style()->lookOf(bar.task, node) : std::nullopt;
    return own ? static_cast<std::uint8_t>(kStyleLooks + *own) : lookOf(SlotUse::compute, model()->groupOf(bar, node, colorBy()));
}

std::optional<TimeEnds> RunPair::ends() const {
    if (!thin_) return std::nullopt;
    const std::optional<Outcome> before = recordedOutcome(*thin_->model().run()->trace),
                                 now = recordedOutcome(*model()->run()->trace);
    if (!before || !now) return std::nullopt;
    const auto endOf = [](const Run& run, Outcome outcome) {
        return outcome == Outcome::finished ? endOfJob(run) : run.trace->end();
    };
    TimeEnds found{endOf(*thin_->model().run(), *before), endOf(*model()->run(), *now)};
    const auto endText = [](Outcome outcome, Time end, Time other) {
        const QString time = briefSeconds(end.seconds(), other.seconds());
        return outcome == Outcome::finished ? time : tr("stops at %1").arg(time);
    };
    found.thinText = (differsByFaults_ ? tr("before: %1") : tr("baseline: %1")).arg(endText(*before, found.thin, found.main));
    found.mainText = (differsByFaults_ ? tr("now: %1") : tr("this run: %1")).arg(endText(*now, found.main, found.thin));
    if (before == Outcome::finished && now == Outcome::finished && found.thin != found.main &&
        jobTraitsOf(*model()->run()->scenario).isJudgedByTasks)  // a service ends with its last request, whatever happened before
        found.difference =
            (found.main > found.thin ? QStringLiteral("+ ") : QStringLiteral("− ")) + shownDifference(found.main, found.thin);
    return found;
}

void RunPair::nameRuns() {
    const Scenario& now = main_->scenario();
    const FailurePlan& before = thin_->scenario().file.failures;
    differsByFaults_ = model()->run()->world == thin_->model().run()->world && now.file.failures != before &&
                       differencePhrases(now, thin_->scenario()).isEmpty() &&
                       faultPhrases(before, now.file.failures, Time::never()).isEmpty();
    FailurePlan withoutCrashes = now.file.failures;
    withoutCrashes.crashes = before.crashes;
    const bool byCrashes = differsByFaults_ && withoutCrashes == before;
    const bool byOne = now.file.failures.crashes.size() == before.crashes.size() + 1;
    thinName_ = !byCrashes ? tr("baseline") : byOne ? tr("without the crash") : tr("without the crashes");
    mainName_ = !byCrashes ? tr("this run") : byOne ? tr("with it") : tr("with them");
    if (byCrashes || !differsByFaults_) return;
    const bool isOneFault =
        faultPhrases(now.file.failures, before, Time::never()).size() == 1 && now.file.failures.random == before.random;
    thinName_ = isOneFault ? tr("without the failure") : tr("without the failures");
    mainName_ = isOneFault ? tr("with it") : tr("with them");
}

// Compares at most `bars` more; true while some are left.
bool RunPair::findDivergence(std::size_t bars) {
    const std::vector<Bar>& thin = thin_->model().bars();
    for (; bars > 0; --bars, ++sameBars_)
        if (sameBars_ >= std::min(thin.size(), model()->bars().size()) || !isSame(thin[sameBars_], model()->bars()[sameBars_]))
            return false;
    return true;
}

bool RunPair::isSame(const Bar& thin, const Bar& main) const {
    if (thin.begin != main.begin || thin.end != main.end || thin.kind != main.kind || thin.lane != main.lane) return false;
    if (nodes_.thin.rowOfNode[thin.node.index()] != rowOf(main.node)) return false;
    const auto sameLanes = [&](const PartRange& a, const PartRange& b) {
        const auto rowsOf = [](const NodeRows::Side& side, const PartRange& range) {
            return std::span(side.rowOfNode).subspan(range.firstNode, range.endNode - range.firstNode);
        };
        return a.lane == b.lane && std::ranges::equal(rowsOf(nodes_.thin, a), rowsOf(nodes_.main, b));
    };
    if (!std::ranges::equal(thin_->model().rangesOf(thin), model()->rangesOf(main), sameLanes)) return false;
    return thin.task.valid() ? counterpart(thin.task, TimeTrack::thin) == main.task : thin.process == main.process;
}

// The bar of the same task or process that begins at the same time in the same lane; null if there is none.
const Bar* RunPair::mainBarBeneath(const Bar& thin, const HeldLanes& part) const {
    const NodeId node = nodeOf(nodes_.thin.rowOfNode[part.node.index()], TimeTrack::main);
    if (!node.valid()) return nullptr;
    const auto isBeneath = [&](const Bar& main) {
        const std::optional<HeldLanes> own = main.begin == thin.begin ? model()->partAt(main, node, part.lane) : std::nullopt;
        return own && own->lane == part.lane && main.process == thin.process;
    };
    if (thin.task.valid()) return model()->findBarOf(counterpart(thin.task, TimeTrack::thin), isBeneath);
    const Bar* main = model()->barAt(node, part.lane, thin.begin);
    return main != nullptr && isBeneath(*main) ? main : nullptr;
}

}  // namespace loom
