#include "app/views/timeline/schedule_source.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "app/models/record_text.h"
#include "app/state/view_extensions.h"
#include "app/style/theme.h"
#include "app/text/system_text.h"
#include "app/views/canvas/state_glyph.h"
#include "app/views/canvas/trouble_text.h"
#include "app/views/timeline/fault_marks.h"
#include "app/views/timeline/phase_looks.h"
#include "app/views/timeline/trouble_rows.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

void ScheduleSource::setRuns(const RunPtr& run, const RunPtr& baseline, const picture::Aliases& aliases,
                             std::shared_ptr<const LimitingPath> path) {
    outline_ = {};
    path_.reset();
    notes_.reset();
    jobs_.reset();
    stages_.reset();
    troubles_.reset();
    runs_.setRuns(run, baseline, aliases, outline_);
    cause_.reset();
    isOnPath_.assign(run && path && showsGraph_ ? run->scenario->graph->taskCount() : 0, false);
    for (std::size_t i = 0; !isOnPath_.empty() && i < path->chain.size(); ++i) isOnPath_[path->chain[i].task.index()] = true;
    if (!run) return;
    outline_.clock = run->scenario->begins();
    notes_ = std::make_unique<NoteRows>(*runs_.main(), outline_);
    if (showsQueue(*run))
        jobs_ = firstAnswer(viewExtensions(), &ViewExtensions::makeQueueRows, *runs_.main(), runs_.thin(), kJobLooks, outline_);
    else if (path != nullptr)
        path_ = std::make_unique<PathRow>(*runs_.main(), std::move(path), outline_);
    plainRows_ = outline_.rows.size();
    remakeStagesAndTroubles();
}

const SchedulePart& ScheduleSource::partOf(const TimeBar& bar) const {
    assert(bar.place.row < outline_.rows.size());
    if (troubles_->isOwn(bar)) return *troubles_;
    if (path_ && path_->row() == bar.place.row) return *path_;
    if (isJobRow(bar.place.row)) return *jobs_;
    if (isStageRow(bar.place.row)) return *stages_;
    if (outline_.rows[bar.place.row].isNote) return *notes_;
    return text_;
}

void ScheduleSource::bars(std::uint32_t row, const TimeScale& range, Time shortest, std::vector<TimeBar>& out) const {
    if (path_ && path_->row() == row) return path_->bars(range, out);
    if (isJobRow(row)) return jobs_->bars(row, out);
    if (isStageRow(row)) return stages_->bars(row, range, out);
    if (troubles_->isOwnRow(row)) return troubles_->bars(row, range, out);
    if (outline_.rows[row].isNote) return notes_->bars(row, range, out);
    const std::size_t first = out.size();
    bars_.bars(row, range, shortest, out);
    for (TimeBar& bar : std::span(out).subspan(colorBy() == ColorBy::node && !isOnPath_.empty() ? first : out.size()))
        if (bar.look >= kGroupLooks && bar.look < kAdditionGroupLooks && !isOnPath_[model()->bars()[bar.id].task.index()])
            bar.look += kPaleGroupLooks - kGroupLooks;
    troubles_->bars(row, range, out);
}

bool ScheduleSource::widenQueueScale(std::int64_t jobs) {
    if (!jobs_ || std::exchange(jobs_->leastScale, jobs) == jobs) return false;
    ranges::find(outline_.rows, true, &TimeRow::isCurve)->detail = jobs_->queueScale();
    return true;
}

bool ScheduleSource::update(std::size_t records) {
    if (!runs_.main()) return false;
    const bool isBehind = runs_.update(records);
    outline_.hasMarks = plansFaults(*model()->run()) || !runs_.main()->lost().outages().empty();
    outline_.ends = runs_.ends();
    remakeStagesAndTroubles();
    if (jobs_) {
        jobs_->select(jobs_->selected());
        ranges::find(outline_.rows, true, &TimeRow::isCurve)->detail = jobs_->queueScale();
    }
    const std::size_t read = model()->read() + (runs_.thin() ? runs_.thin()->model().read() : 0);
    const std::size_t all = model()->run()->trace->size() + (runs_.thin() ? runs_.thin()->model().run()->trace->size() : 0);
    outline_.status = isBehind ? tr("Reading the run … %1 %").arg(100 * read / all) : QString();
    return isBehind;
}

std::vector<ArrowLook> ScheduleSource::arrowLooks() const {
    return {{Theme::instance().colors().text, 1.2}, {Theme::instance().colors().accent, 2}};
}

std::vector<TimeLegendEntry> ScheduleSource::legend(LegendScope scope) const {
    if (!runs_.main()) return {};
    const std::vector<BarLook> looks = barLooks();
    std::vector<TimeLegendEntry> entries;
    const BarLook& computes = looks[lookOf(SlotUse::compute, kNoGroup)];
    if (scope.isFolded) {
        if (runs_.thin())
            entries = {{runs_.thinName(), {Theme::instance().colors().ghost, {}, BarShape::slim}, 1},
                       {runs_.mainName(), computes}};
        if (stages_ && !runs_.thin()) entries.push_back({ScheduleText::useText(SlotUse::compute), computes});
        addPhaseLegend(entries);
        if (!runs_.main()->lost().outages().empty()) entries.push_back({tr("down"), looks[kDownLook]});
        return entries;
    }
    if (runs_.thin()) entries.push_back({runs_.thinName(), looks[kThinLook], 7});
    if (path_) path_->addLegend(looks, entries);
    if (runs_.style() != nullptr && colorBy() == ColorBy::state)
        for (const TimeLegendEntry& entry : runs_.style()->looks())
            if (!entry.text.isEmpty()) entries.push_back(entry);
    if (colorBy() != ColorBy::state) {
        for (const TaskGroups::Entry& entry : model()->groups(colorBy()).legend())
            if (colorBy() != ColorBy::wait || entry.group <= runs_.main()->lastWaitGroup())
                entries.push_back({runs_.main()->nameOf(entry.name), looks[lookOf(SlotUse::compute, entry.group)]});
    } else if (stages_) {
        entries.push_back({ScheduleText::useText(SlotUse::compute), computes});
        if (scope.hasCursor) entries.push_back({tr("computes now"), {computes.active}});
    } else if (runs_.main()->has(SlotUse::compute)) {
        entries.push_back({runs_.thin()      ? runs_.mainName()
                           : scope.hasCursor ? stateName(TaskState::done)
                                             : ScheduleText::useText(SlotUse::compute),
                           computes});
        if (scope.hasCursor)
            entries.insert(entries.end(),
                           {{stateName(TaskState::running), {computes.active}}, {tr("still to come"), {computes.future}}});
    }
    if (colorBy() == ColorBy::node && !isOnPath_.empty())
        entries.push_back(
            {scope.hasCursor ? tr("pale: still to come, or not on the critical path") : tr("pale: not on the critical path")});
    addPhaseLegend(entries);
    for (const SlotUse use : {SlotUse::held, SlotUse::lost, SlotUse::repeated, SlotUse::stopped, SlotUse::work}) {
        if (use == SlotUse::repeated && colorBy() != ColorBy::state) continue;
        if (ranges::count(entries, ScheduleText::useText(use), &TimeLegendEntry::text) > 0) continue;  // the critical path has it
        if (runs_.main()->has(use) || (use == SlotUse::lost && runs_.main()->lost().anyResultLost()))
            entries.push_back({ScheduleText::useText(use), looks[lookOf(use, kNoGroup)], use == SlotUse::held ? 6.0 : 12.0});
    }
    if (!runs_.main()->lost().outages().empty()) entries.push_back({tr("down"), looks[kDownLook]});
    troubles_->addLegend(entries);
    if (runs_.main()->failures().ofAny().contains({Trouble::wrong, 0}))
        entries.push_back({TroubleText::word(Trouble::wrong), looks[kWrongLook]});
    if (runs_.main()->scenario().file.autoscaling.rule)
        entries.insert(entries.end(), {{RecordText::down(DownCause::off), looks[kOffLook]},
                                       {RecordText::down(DownCause::starting), looks[kStartingLook]}});
    if (runs_.main()->hasTransferBars()) entries.push_back({tr("receives data"), looks[kTransferLook], 3});
    if (!model()->timeline().saves().empty()) entries.push_back({tr("checkpoint"), looks[kSaveLook], 7});
    return entries;
}

void ScheduleSource::load(std::uint32_t group, const TimeScale& range, std::span<GroupLoad> columns) const {
    const TimeScale grid{range.begin, range.end, 0, static_cast<double>(columns.size())};
    const auto fillIn = [&](float GroupLoad::*share, auto until) {
        forSharesOfColumns(grid, runs_.lanesOfGroup(group), until,
                           [&](std::size_t column, float value) { columns[column].*share = value; });
    };
    fillIn(&GroupLoad::busy, [&](Time time) { return runs_.main()->busyUntil(group, time); });
    fillIn(&GroupLoad::down, [&](Time time) { return runs_.main()->downUntil(group, time); });
    if (runs_.thin()) fillIn(&GroupLoad::thinBusy, [&](Time time) { return runs_.thin()->busyUntil(group, time); });
}

std::vector<TimeMark> ScheduleSource::marks(const TimeScale& range) const {
    std::vector<TimeMark> all = faultMarks(*model()->run(), range, runs_.main()->lost().outages(), runs_.main()->aliases());
    if (runs_.style() != nullptr) runs_.style()->addMarks(range, runs_.main()->aliases(), all);
    return all;
}

std::vector<TimeBar> ScheduleSource::barsOf(const Selection& thing) const {
    std::vector<TimeBar> found;
    const auto add = [&](TaskId task, TimeTrack track) {
        const GanttModel& all = runs_.indexOf(track).model();
        all.forBarsOf(task, [&](const Bar& bar) {
            if (!isOfAttempt(bar)) return;
            all.forPartsOf(bar, [&](const HeldLanes& part) {
                if (all.rowCount(part.node) > 0 && (track == TimeTrack::main || runs_.showsThin(bar, part)))
                    found.push_back(runs_.toTimeBar(bar, part, track));
            });
        });
    };
    add(thing.task(), TimeTrack::main);
    if (runs_.thin()) add(runs_.counterpart(thing.task(), TimeTrack::main), TimeTrack::thin);
    stableSort(found, {}, [](const TimeBar& bar) { return std::pair(bar.place.row, bar.place.lane); });
    return found;
}

// An arrow leads from a slow attempt to its speculative attempt. If there are many, only their double edges mark them.
bool ScheduleSource::arrows(const TimeScale& range, std::span<const std::uint32_t> /*rows*/, std::size_t most,
                            std::vector<TimeArrow>& out) const {
    const auto beginOf = [&](std::uint32_t bar) { return model()->bars()[bar].begin; };
    const std::span<const std::uint32_t> copies(ranges::lower_bound(runs_.main()->copies(), range.begin, {}, beginOf),
                                                ranges::upper_bound(runs_.main()->copies(), range.end, {}, beginOf));
    if (selected_.valid() && selected_.index() < model()->run()->scenario->graph->taskCount()) addDependencies(out);
    if (copies.size() > most / 10) return true;
    for (const std::uint32_t index : copies) {
        const Bar& copy = model()->bars()[index];
        const Bar* first = model()->findBarOf(
            copy.task, [&](const Bar& bar) { return isAttempt(bar) && bar.attempt < copy.attempt && bar.end > copy.begin; });
        if (first != nullptr && rowOf(first->node) != NodeRows::kNoRow && rowOf(copy.node) != NodeRows::kNoRow)
            out.push_back({rowOf(first->node), rowOf(copy.node), copy.begin, copy.begin, 0, false, copy.task});
    }
    return true;
}

void ScheduleSource::addDependencies(std::vector<TimeArrow>& out) const {
    constexpr std::size_t kMostOfTask = 50;
    const auto add = [&](TaskId before, TaskId after) {
        const auto isResult = [](const Bar& bar) { return isAttempt(bar) && bar.kind == BarKind::compute; };
        const Bar* to = model()->findBarOf(after, isResult);
        const Bar* from =
            model()->findBarOf(before, [&](const Bar& bar) { return to != nullptr && isResult(bar) && bar.end <= to->begin; });
        if (from != nullptr && rowOf(from->node) != NodeRows::kNoRow && rowOf(to->node) != NodeRows::kNoRow)
            out.push_back({.from = rowOf(from->node),
                           .to = rowOf(to->node),
                           .begin = from->end,
                           .end = to->begin,
                           .look = 1,
                           .isOfSelection = true});
    };
    const TaskGraph& graph = *model()->run()->scenario->graph;
    for (std::size_t i = 0; i < std::min(kMostOfTask, graph.predecessors(selected_).size()); ++i)
        add(graph.predecessors(selected_)[i], selected_);
    for (std::size_t i = 0; i < std::min(kMostOfTask, graph.successors(selected_).size()); ++i)
        add(selected_, graph.successors(selected_)[i]);
}

// Lost work and outages have labels of their own.
void ScheduleSource::showCause(const GapCause& cause) {
    using enum GapCause::Kind;
    cause_.reset();
    if (runs_.main() != nullptr && cause.end > cause.begin) {
        const QString length = briefSeconds((cause.end - cause.begin).seconds());
        const QString task = cause.task.valid() ? runs_.main()->labelsOf(cause.task).value(0) : QString();
        const QString text = cause.kind == idleNode                                ? tr("idle for %1").arg(length)
                             : cause.kind == slowNode || cause.kind == longerTasks ? tr("%1 is slower here").arg(task)
                             : cause.kind == slowLink                              ? tr("%1 waits for data").arg(task)
                             : cause.kind == serial                                ? tr("one task after the other")
                             : cause.kind == passedOver || cause.kind == blocked   ? tr("%1 waits").arg(task)
                             : cause.kind == lostWork || cause.kind == downNode    ? QString()
                                                                                   : tr("%1 starts late").arg(task);
        cause_ = {{}, cause.begin, cause.end, text, true};
        for (std::uint32_t row = 0; row < outline_.rows.size(); ++row)
            if (const NodeId node = runs_.nodeOf(row, TimeTrack::main);
                node.valid() && (node == cause.node || !cause.node.valid()))
                cause_->rows.push_back(row);
    }
    if (!outline_.claim || outline_.claim->isCause) outline_.claim = cause_;
}

void ScheduleSource::addRepeat(const Redo& redo, std::vector<TimeRepeat>& out) const {
    const Bar* again = model()->findBarOf(
        redo.task, [&](const Bar& bar) { return isAttempt(bar) && bar.begin == redo.begin && bar.node == redo.to; });
    const Bar* lost = model()->findBarOf(redo.task, [&](const Bar& bar) {
        return isAttempt(bar) && &bar != again && bar.node == redo.from && bar.end <= redo.lostAt;
    });
    if (again != nullptr && lost != nullptr && rowOf(redo.from) != NodeRows::kNoRow && rowOf(redo.to) != NodeRows::kNoRow)
        out.push_back({runs_.toTimeBar(*lost, TimeTrack::main), runs_.toTimeBar(*again, TimeTrack::main)});
}

bool ScheduleSource::repeats(const TimeScale& range, std::size_t most, std::vector<TimeRepeat>& out) const {
    const FailureHistory& history = runs_.main()->failures();
    const auto beginOf = [&](std::uint32_t redo) { return history.redos()[redo].begin; };
    const std::span<const std::uint32_t> begun(ranges::lower_bound(history.redosBegun(), range.begin, {}, beginOf),
                                               ranges::upper_bound(history.redosBegun(), range.end, {}, beginOf));
    if (begun.size() > most) return false;
    for (const std::uint32_t redo : begun) addRepeat(history.redos()[redo], out);
    return true;
}

std::vector<TimeRepeat> ScheduleSource::repeatsOf(const Selection& thing) const {
    constexpr std::size_t kMaxOfATask = 32;
    std::vector<TimeRepeat> found;
    if (!thing.task().valid()) return found;
    for (const Redo& redo : runs_.main()->failures().redos())
        if (redo.task == thing.task() && redo.to.valid() && found.size() < kMaxOfATask) addRepeat(redo, found);
    return found;
}

void ScheduleSource::remakeStagesAndTroubles() {
    outline_.rows.resize(plainRows_);
    outline_.needsLegend = runs_.main()->phases() != nullptr;
    if (runs_.main()->stages() != nullptr)
        stages_ =
            firstAnswer(viewExtensions(), &ViewExtensions::makeStageBand, *runs_.main(), stagesAreOpen_, kStageLooks, outline_);
    troubles_ = std::make_unique<TroubleRows>(*runs_.main(), runs_.nodes().main, kTroubleLooks, outline_);
    if (runs_.style() != nullptr) runs_.style()->annotate(outline_);
}

bool ScheduleSource::showJob(TaskId job, const TaskReasons* reasons, Time now) {
    if (!jobs_) return showsGraph_ && std::exchange(selected_, job) != job;
    const bool isOther = job != jobs_->selected();
    if (isOther) jobs_->select(job);
    std::optional<TimeClaim> claim = reasons != nullptr ? jobs_->claim(*reasons, now, runs_.nodes().main) : std::nullopt;
    if (!claim) claim = cause_;
    return std::exchange(outline_.claim, claim) != claim || isOther;
}

void ScheduleSource::curve(std::uint32_t row, const TimeScale& range, std::span<GroupLoad> columns) const {
    isJobRow(row) ? jobs_->queue(range, columns) : troubles_->curve(range, columns);
}

QString ScheduleSource::describeCurve(std::uint32_t row, Time time) const {
    return isJobRow(row) ? jobs_->describeQueue(time) : troubles_->describeCurve(time);
}

bool ScheduleSource::toggleStages() {
    if (!stages_ || !stages_->folds()) return false;
    stagesAreOpen_ = !stagesAreOpen_;
    remakeStagesAndTroubles();
    return true;
}

std::vector<TimeLayer> ScheduleSource::layers(std::uint32_t group, const TimeScale& range, std::size_t columns) const {
    std::vector<TimeLayer> found;
    if (runs_.main()->phases() == nullptr || runs_.nodes().main.lanesOfGroup[group] == 0) return found;
    const TimeScale grid{range.begin, range.end, 0, static_cast<double>(columns)};
    const double lanes = runs_.lanesOfGroup(group);
    for (const AttemptPhase phase : kPhasesStacked) {
        const LaneCurve& curve = runs_.main()->phases()->curve(group, phase);
        if (curve.empty()) continue;
        found.push_back({phaseText(phase), lookOf(phase), std::vector<float>(columns)});
        forSharesOfColumns(
            grid, lanes, [&](Time time) { return curve.until(std::min(time, model()->readEnd())); },
            [&](std::size_t column, float share) { found.back().shares[column] = share; });
    }
    return found;
}

void ScheduleSource::addPhaseLegend(std::vector<TimeLegendEntry>& entries) const {
    for (std::size_t i = 0; runs_.main()->phases() != nullptr && i < kAttemptPhases; ++i)
        if (const auto phase = static_cast<AttemptPhase>(i);
            phase != AttemptPhase::computing && runs_.main()->phases()->has(phase))
            entries.push_back({phaseText(phase), phaseLook(phase)});
}

// The bars of the run, then those of the second run from the first that differs, then the stages, then the troubles.
std::size_t ScheduleSource::itemCount() const {
    return model()->bars().size() + (runs_.thin() ? runs_.thin()->model().bars().size() - runs_.sameBars() : 0) +
           (stages_ ? stages_->itemCount() : 0) + troubles_->itemCount();
}

std::optional<std::size_t> ScheduleSource::itemOf(const Selection& thing) const {
    const Bar* last = model()->findBarOf(thing.task(), [](const Bar&) { return true; });
    return last == nullptr ? std::nullopt : std::optional<std::size_t>(model()->indexOf(*last));
}

TimeItem ScheduleSource::item(std::size_t index) const {
    const std::size_t firstTrouble = itemCount() - troubles_->itemCount();
    if (index >= firstTrouble) return troubles_->item(index - firstTrouble);
    if (stages_ && index + stages_->itemCount() >= firstTrouble)
        return stages_->item(index + stages_->itemCount() - firstTrouble);
    return text_.item(index);
}

}  // namespace loom
