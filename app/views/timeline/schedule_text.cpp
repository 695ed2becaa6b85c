#include "app/views/timeline/schedule_text.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <utility>

#include "app/models/record_text.h"
#include "app/style/theme.h"
#include "app/text/job_messages.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "app/views/canvas/trouble_text.h"
#include "app/views/timeline/feature_rows.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/model/process/program.h"

namespace loom {

namespace {

// The name of the bar's task, process or node.
QString nameOfBar(const Bar& bar, const ScheduleIndex& index) {
    const Scenario& scenario = index.scenario();
    constexpr std::size_t kLongestName = 200;  // bytes
    if (bar.task.valid()) return index.nameOf(toQString(scenario.graph->name(bar.task).substr(0, kLongestName)));
    const Population* population = scenario.population.get();
    const bool isProcess = population != nullptr && bar.process.index() < population->processes.size();
    return index.nameOf(isProcess ? toQString(population->processes[bar.process.index()].name)
                                  : RecordText::node(bar.node, *scenario.platform));
}

// "on n0", or "3 parts on n0, n1, n4".
QString placeOfBar(const Bar& bar, const ScheduleIndex& index) {
    constexpr qsizetype kMaxNodes = 8;
    QStringList nodes;
    index.model().forPartsOf(bar, [&](const HeldLanes& part) {
        if (nodes.size() > kMaxNodes) return;
        const QString node = index.nameOf(RecordText::node(part.node, *index.scenario().platform));
        if (!nodes.contains(node)) nodes << (nodes.size() == kMaxNodes ? QStringLiteral("…") : node);
    });
    const auto parts = static_cast<int>(bar.task.valid() ? index.scenario().graph->terms(bar.task).parts : 1);
    return (parts > 1 ? ScheduleText::tr("%n part(s) on %1", nullptr, parts) : ScheduleText::tr("on %1")).arg(listed(nodes));
}

// Includes the autoscaler's steps at the moment when the bar began.
QStringList fateOfDownBar(const Bar& bar, const Trace& trace, const Scenario& scenario) {
    QStringList lines{RecordText::down(bar.down)};
    for (std::size_t i = trace.upperBound(bar.begin); isByAutoscaler(bar.down) && i-- > 0 && trace[i].time == bar.begin;)
        if (trace[i].kind == RecordKind::scaleStep)
            lines.insert(1, labelled(RecordText::subject(trace[i], scenario), RecordText::detail(trace[i], scenario)));
    return lines;
}

QStringList fateOfBar(const Bar& bar, const ScheduleIndex& index) {
    const QString node = index.nameOf(RecordText::node(bar.node, *index.scenario().platform)), place = placeOfBar(bar, index);
    if (bar.kind == BarKind::down) return fateOfDownBar(bar, *index.model().run()->trace, index.scenario());
    if (bar.kind == BarKind::held) return {ScheduleText::tr("holds a slot of %1 until its inputs arrive").arg(node)};
    if (bar.kind == BarKind::work) return {ScheduleText::tr("computes on %1, without a task").arg(node)};
    if (bar.isAbandoned) return {place, ScheduleText::tr("the attempt has timed out, so its result will be discarded")};
    if (bar.loss == LossCause::group) return {place, ScheduleText::tr("stopped: another task of its group failed")};
    if (bar.loss == LossCause::scheduler) return {place, ScheduleText::tr("stopped: its scheduler was lost")};
    if (index.failures().verdictOf(bar.task, bar.attempt).votes > 0 && bar.kind == BarKind::stopped) return {place};
    if (bar.kind == BarKind::stopped && index.scenario().system) return {place, ScheduleText::tr("stopped by the system")};
    if (bar.kind == BarKind::stopped) return {place, ScheduleText::tr("stopped: another attempt was first")};
    if (bar.kind == BarKind::lost)
        return !index.model().rangesOf(bar).empty() ? QStringList{place, ScheduleText::tr("lost with all its parts")}
                                                    : QStringList{ScheduleText::tr("lost on %1").arg(node)};
    if (const NodeOutage* outage = index.lost().outageOf(index.model().indexOf(bar)))
        return {place,
                ScheduleText::tr("its result was lost when %1 went down at %2")
                    .arg(index.nameOf(RecordText::node(outage->node, *index.scenario().platform)), momentText(outage->at))};
    return index.lost().isResultLost(index.model().indexOf(bar)) ? QStringList{place, ScheduleText::tr("its result was lost")}
                                                                 : QStringList{place};
}

QString savedShare(const SavePoint& saved) { return percentText(saved.done / 1e4, 0); }

// The result of a vote or checksum on the attempt; empty if there is none.
QString verdictOfBar(const Bar& bar, const ScheduleIndex& index) {
    const AttemptVerdict verdict =
        isOfAttempt(bar) && !bar.isAbandoned ? index.failures().verdictOf(bar.task, bar.attempt) : AttemptVerdict();
    if (verdict.wrong) return verdict.corrupt ? TroubleText::word(Trouble::wrong) : ScheduleText::tr("wrong input");
    if (verdict.corrupt) return ScheduleText::tr("corrupt, caught");
    if (verdict.votes == 0) return {};
    return ScheduleText::tr("vote %1 of %2").arg(verdict.votes).arg(index.scenario().file.copies.agree);
}

QString copyWord(const Scenario& scenario) {
    return scenario.file.copies.count > 1 ? ScheduleText::tr("replica") : ScheduleText::tr("speculative attempt");
}

// "a, b and c".
QString enumerated(QStringList names) {
    const QString last = names.takeLast();
    return names.isEmpty() ? last : ScheduleText::tr("%1 and %2").arg(listed(names), last);
}

// The time spent in each phase, in the order in which the attempt first entered them.
QStringList phaseLinesOfBar(const Bar& bar, const ScheduleIndex& index) {
    if (index.phases() == nullptr) return {};
    std::vector<std::pair<AttemptPhase, double>> sums;
    index.phases()->forPhasesOf(bar, [&](const PhaseSpan& span) {
        auto sum = ranges::find(sums, span.phase, &std::pair<AttemptPhase, double>::first);
        if (sum == sums.end()) sum = sums.insert(sum, {span.phase, 0});
        sum->second += (span.end - span.begin).seconds();
    });
    QStringList lines;
    if (const std::string_view device = index.phases()->deviceOf(bar); !device.empty())
        lines << labelled(messageText(Text("device")), toQString(device));
    for (const auto& [phase, seconds] : sums) lines << labelled(phaseText(phase), briefSeconds(seconds));
    return lines;
}

}  // namespace

Selection ScheduleText::thingOf(const TimeBar& shown) const {
    const TimeRow& row = outline_.rows[shown.place.row];
    if (shown.look == kTransferLook) return row.thing;
    const TaskId task = runs_.indexOf(shown.place.track).model().bars()[shown.id].task;
    if (!task.valid()) return row.thing;
    return shown.place.track == TimeTrack::thin ? runs_.counterpart(task, TimeTrack::thin) : task;
}

QStringList ScheduleText::namesOf(const TimeBar& shown) const {
    if (shown.look == kDownLook || shown.look == kOffLook || shown.look == kStartingLook) return {};
    const Bar& bar = runs_.model()->bars()[shown.id];
    QString remark = bar.isCopy ? copyWord(runs_.main()->scenario()) : QString();
    if (const SavePoint* saved = runs_.model()->restoreOf(bar)) remark = tr("resumes from %1").arg(savedShare(*saved));
    if (bar.kind == BarKind::stopped) remark = tr("stopped at %1").arg(briefSeconds(bar.end.seconds()));
    if (bar.loss != LossCause::own) remark = bar.loss == LossCause::group ? tr("its group failed") : tr("scheduler lost");
    if (const SavePoint* saved = runs_.model()->lastSaveOf(bar);
        saved != nullptr && bar.kind == BarKind::lost && shown.end < bar.end)
        remark = tr("%1 saved").arg(savedShare(*saved));

    if (bar.isAbandoned) remark = tr("timed out");
    if (const QString verdict = verdictOfBar(bar, *runs_.main()); !verdict.isEmpty()) remark = verdict;
    QStringList names = bar.task.valid() ? runs_.main()->labelsOf(bar.task) : QStringList{nameOfBar(bar, *runs_.main())};
    if (GanttModel::useOf(bar) == SlotUse::repeated && shown.look < kStyleLooks) {
        const QString& sign = Theme::instance().style(TaskState::retry).glyph;
        names = {sign + QLatin1Char(' ') + names.front(), names.front(), sign};
    }
    if (remark.isEmpty() && runs_.main()->phases() != nullptr) remark = toQString(runs_.main()->phases()->deviceOf(bar));
    if (!remark.isEmpty()) names.prepend(names.front() + QStringLiteral(" · ") + remark);
    return names;
}

QString ScheduleText::describe(const TimeBar& shown) const {
    const TimeRow& row = outline_.rows[shown.place.row];
    if (shown.look == kTransferLook)
        return labelled(row.name, tr("receives data")) + QLatin1Char('\n') + intervalText(shown.begin, shown.end);
    const ScheduleIndex& index = runs_.indexOf(shown.place.track);
    const Bar& bar = index.model().bars()[shown.id];
    const QString name = nameOfBar(bar, index);
    QStringList lines{shown.place.track == TimeTrack::thin ? labelled(runs_.thinName(), name) : name};
    lines << fateOfBar(bar, index) << intervalText(bar.begin, bar.end) << phaseLinesOfBar(bar, index);
    if (const QString verdict = verdictOfBar(bar, index); !verdict.isEmpty()) lines << verdict;
    if (shown.look >= kStyleLooks) lines << runs_.style()->looks()[shown.look - kStyleLooks].text;
    if (showsQueue(*runs_.model()->run()) && bar.task.valid()) {
        const Time submit = Time::fromSeconds(index.scenario().graph->release(bar.task));
        lines << tr("submitted at %1, waited %2").arg(clockText(submit, outline_.clock), momentText(bar.begin - submit));
    }
    if (bar.isCopy || bar.attempt > 0)
        lines << (bar.isCopy ? tr("attempt %L1, begun while another one ran") : tr("attempt %L1")).arg(bar.attempt + 1);
    if (const SavePoint* saved = index.model().restoreOf(bar)) lines << tr("resumes from %1").arg(savedShare(*saved));
    if (const SavePoint* saved = index.model().lastSaveOf(bar))
        lines << tr("checkpoint at %1, %2 done").arg(momentText(saved->at), savedShare(*saved));
    if (runs_.thin() && bar.task.valid()) lines << inOtherRun(bar.task, shown.place.track);
    return lines.join(QLatin1Char('\n'));
}

QString ScheduleText::describe(const TimeArrow& arrow) const {
    return labelled(runs_.main()->nameOf(RecordText::task(arrow.thing.task(), *runs_.main()->scenario().graph)),
                    copyWord(runs_.main()->scenario()));
}

std::vector<TimeCallout> ScheduleText::callouts(const TimeScale& range) const {
    constexpr std::size_t kMaxCallouts = 3;
    const std::vector<NodeOutage>& all = runs_.main()->lost().outages();
    const std::span<const NodeOutage> outages(ranges::lower_bound(all, range.begin, {}, &NodeOutage::at),
                                              ranges::upper_bound(all, range.end, {}, &NodeOutage::at));
    std::vector<std::span<const NodeOutage>> incidents = incidentsOf(outages, kMaxCallouts);
    if (incidents.empty()) incidents.push_back(outages);
    std::vector<TimeCallout> found;
    for (const std::span<const NodeOutage> incident : incidents)
        if (TimeCallout callout = calloutOf(incident); !callout.title.isEmpty()) found.push_back(std::move(callout));
    return found;
}

// An event at the start of an interval counts in the previous one, so that adjacent intervals add up.
QStringList ScheduleText::totals(TimeInterval interval) const {
    const ScheduleIndex::Counts before =
        interval.begin > Time::zero() ? runs_.main()->countsUntil(interval.begin) : ScheduleIndex::Counts();
    const ScheduleIndex::Counts after = runs_.main()->countsUntil(interval.end);
    const std::vector<double>& lanes = runs_.nodes().main.lanesOfGroup;
    double busy = 0;
    for (std::uint32_t group = 0; group < lanes.size(); ++group)
        busy += runs_.main()->busyUntil(group, interval.end) - runs_.main()->busyUntil(group, interval.begin);
    const double capacity = std::accumulate(lanes.begin(), lanes.end(), 0.0) * (interval.end - interval.begin).seconds();
    QStringList lines{tr("%Ln task(s) done", nullptr, static_cast<int>(after.tasksDone - before.tasksDone))};
    if (capacity > 0)
        lines << (runs_.main()->scenario().platform->sharesCores() ? tr("slots %1 busy") : tr("cores %1 busy"))
                     .arg(percentText(100 * busy / capacity, 0));
    if (runs_.main()->phases() != nullptr)
        lines << phaseTotals(interval);
    else if (runs_.model()->run()->detail == RecordDetail::full)
        lines << tr("%1 of data arrived").arg(quantityText(after.bytesMoved - before.bytesMoved, Dimension::bytes));
    if (const double lost = runs_.main()->lost().coreSecondsIn(interval.begin, interval.end); lost > 0)
        lines << tr("%1 of this work is lost").arg(briefSeconds(lost));
    return lines;
}

TimeItem ScheduleText::item(std::size_t index) const {
    const std::size_t own = runs_.model()->bars().size();
    const TimeTrack track = index < own ? TimeTrack::main : TimeTrack::thin;
    const ScheduleIndex& run = runs_.indexOf(track);
    const Bar& bar = run.model().bars()[index < own ? index : index - own + runs_.sameBars()];
    QString what = bar.kind == BarKind::down ? RecordText::down(bar.down) : useText(GanttModel::useOf(bar));
    if (run.lost().isResultLost(run.model().indexOf(bar))) what = tr("its result was lost");
    if (!run.model().rangesOf(bar).empty()) what = listed({what, placeOfBar(bar, run)});
    TimeItem found{nameOfBar(bar, run), index < own ? what : labelled(runs_.thinName(), what), {}, runs_.toTimeBar(bar, track)};
    found.bar.begin = bar.begin;
    if (found.bar.look >= kStyleLooks) found.what = runs_.style()->looks()[found.bar.look - kStyleLooks].text;
    if (found.bar.place.row != NodeRows::kNoRow) found.thing = thingOf(found.bar);
    return found;
}

QString ScheduleText::useText(SlotUse use) {
    const QString texts[kSlotUses] = {tr("computes"),         tr("done again"), tr("lost"),
                                      tr("waiting for data"), tr("stopped"),    tr("a program computes")};
    return texts[static_cast<std::size_t>(use)];
}

QString ScheduleText::inOtherRun(TaskId task, TimeTrack from) const {
    const ScheduleIndex& other = from == TimeTrack::thin ? *runs_.main() : *runs_.thin();
    const Bar* last = other.model().findBarOf(runs_.counterpart(task, from),
                                              [](const Bar& bar) { return isAttempt(bar) && bar.kind != BarKind::stopped; });
    return labelled(
        from == TimeTrack::thin ? runs_.mainName() : runs_.thinName(),
        last == nullptr ? tr("did not run") : listed({placeOfBar(*last, other), intervalText(last->begin, last->end)}));
}

// The callout stands at the first outage. It has no title if the outages destroyed nothing.
TimeCallout ScheduleText::calloutOf(std::span<const NodeOutage> outages) const {
    constexpr std::size_t kMaxNamed = 3, kMaxArrows = 6;
    std::vector<std::uint32_t> results, attempts;
    double work = 0;
    for (const NodeOutage& outage : outages) {
        results.insert(results.end(), outage.results.begin(), outage.results.end());
        attempts.insert(attempts.end(), outage.attempts.begin(), outage.attempts.end());
        work += outage.coreSeconds;
    }
    const std::size_t count = results.size() + attempts.size();
    if (count == 0) return {};
    const std::uint32_t row = runs_.rowOf(outages.front().node);
    TimeCallout callout{row == NodeRows::kNoRow ? 0 : row, outages.front().at};
    // The callout must not cover the time until the crash is detected.
    if (const TroubleSpan* unnoticed = runs_.main()->failures().at(Trouble::unnoticed, outages.front().node.value, callout.at))
        callout.at = std::min(unnoticed->end, runs_.model()->readEnd());
    // Looking for every repeat would take too long where a run lost thousands of attempts.
    bool allRepeated = outages.size() == 1;
    const auto follow = [&](std::vector<std::uint32_t>& lost) {
        QStringList names;
        if (outages.size() > 1) return names;
        stableSort(lost);
        for (const std::uint32_t attempt : lost) {
            const Bar* repeat = runs_.main()->lost().repeatOf(attempt);
            allRepeated = allRepeated && repeat != nullptr;
            if (repeat != nullptr && count <= kMaxArrows && runs_.rowOf(repeat->node) != NodeRows::kNoRow)
                callout.targets.push_back(runs_.toTimeBar(*repeat, TimeTrack::main));
            if (count <= kMaxNamed) names << nameOfBar(runs_.model()->bars()[attempt], *runs_.main());
        }
        return names;
    };
    const QStringList resultNames = follow(results), attemptNames = follow(attempts), names = resultNames + attemptNames;
    const bool isNamed = !names.isEmpty() && listed(names).size() <= 40;
    QStringList parts;
    if (const auto n = static_cast<int>(results.size()); n > 0)
        parts << (!isNamed ? tr("%Ln result(s)", nullptr, n)
                           : (n == 1 ? tr("the result of %1") : tr("the results of %1")).arg(enumerated(resultNames)));
    // Several crashes may hit one task again and again.
    if (const auto n = static_cast<int>(attempts.size()); n > 0 && outages.size() > 1)
        parts << tr("%Ln attempt(s)", nullptr, n);
    else if (n > 0)
        parts << (!isNamed ? tr("%Ln running task(s)", nullptr, n) : tr("the unfinished %1").arg(enumerated(attemptNames)));
    const QString crashes = countText(outages.size()), time = briefSeconds(work);
    callout.title =
        outages.size() == 1 ? tr("Lost: %1.").arg(listed(parts)) : tr("Lost in %1 crashes: %2.").arg(crashes, listed(parts));
    const bool isWide = ranges::any_of(outages, &NodeOutage::hitWideAttempt);
    callout.text = (allRepeated ? tr("%1 of work is done again.") : tr("%1 of work is lost."))
                       .arg(isWide ? tr("Summed over the cores, %1").arg(time) : time);
    callout.brief = outages.size() == 1 ? tr("lost: %1, %2 of work").arg(listed(isNamed ? names : parts), time)
                                        : tr("lost in %1 crashes: %2 of work").arg(crashes, time);
    const QString whole = toQString(failedWhole(outages.front(), *runs_.main()->scenario().platform));
    if (outages.size() > 1 && !whole.isEmpty() && outages.front().at == outages.back().at) {
        callout.title = tr("Lost with %1: %2.").arg(whole, listed(parts));
        callout.brief = tr("lost with %1: %2, %3 of work").arg(whole, listed(parts), time);
    }
    return callout;
}

// Lists the phases that take at least 5 % of the tasks' time.
QStringList ScheduleText::phaseTotals(TimeInterval interval) const {
    const Time begin = std::min(interval.begin, runs_.model()->readEnd()), end = std::min(interval.end, runs_.model()->readEnd());
    std::array<double, kAttemptPhases> seconds{};
    for (std::uint32_t group = 0; group < runs_.nodes().main.lanesOfGroup.size(); ++group)
        for (std::size_t i = 0; i < kAttemptPhases && runs_.nodes().main.lanesOfGroup[group] > 0; ++i) {
            const LaneCurve& curve = runs_.main()->phases()->curve(group, static_cast<AttemptPhase>(i));
            seconds[i] += curve.until(end) - curve.until(begin);
        }
    const double all = std::accumulate(seconds.begin(), seconds.end(), 0.0);
    QStringList lines;
    for (std::size_t i = 0; i < kAttemptPhases; ++i)
        if (all > 0 && 20 * seconds[i] >= all)
            lines << labelled(phaseText(static_cast<AttemptPhase>(i)), percentText(100 * seconds[i] / all, 0));
    return lines;
}

}  // namespace loom
