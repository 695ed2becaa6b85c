#include "app/views/timeline/fault_marks.h"

#include <algorithm>
#include <set>

#include <QCoreApplication>

#include "app/style/theme.h"
#include "app/text/job_messages.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

namespace {

constexpr std::size_t kMaxFlags = 6;  // for each kind of fault

struct FaultMarkText {
    Q_DECLARE_TR_FUNCTIONS(FaultMarks)
};

QString flagText(const QString& form, const std::string& name, Time at, const Run& run) {
    const std::optional<WallTime> begins = run.scenario->begins();
    return form.arg(toQString(name), begins ? clockText(at, begins) : briefSeconds(at.seconds()));
}

QString crashForm(FaultScope scope) {
    return Theme::instance().colors().down.glyph + QLatin1Char(' ') +
           (scope == FaultScope::node   ? FaultMarkText::tr("%1 crashes at %2")
            : scope == FaultScope::disk ? FaultMarkText::tr("the disk of %1 fails at %2")
                                        : FaultMarkText::tr("%1 fails at %2"));
}

// Makes one flag for all failures of one instant. `form` is the text for a single failure.
TimeMark failureMark(const QString& form, QStringList names, Time at, const Run& run) {
    constexpr qsizetype kMaxNamed = 3;
    names.removeDuplicates();
    const QString glyph = Theme::instance().colors().down.glyph + QLatin1Char(' ');
    const QString all = names.size() <= kMaxNamed
                            ? listed(names)
                            : FaultMarkText::tr("%1 and %2 more").arg(names.front(), countText(names.size() - 1));
    return {.at = at,
            .text = flagText(names.size() == 1 ? form : glyph + FaultMarkText::tr("%1 fail at %2"), all.toStdString(), at, run),
            .brief = glyph + all};
}

// All outages must begin at the same instant.
TimeMark outageMark(std::span<const NodeOutage> outages, const Run& run, const picture::Aliases& aliases) {
    const Platform& platform = *run.scenario->platform;
    QStringList names;
    for (const NodeOutage& outage : outages) {
        const std::string whole = failedWhole(outage, platform);
        names << toQString(aliases.nameOf(whole.empty() ? platform.node(outage.node).name : whole));
    }
    const NodeOutage& first = outages.front();
    const QString form = !failedWhole(first, platform).empty() ? crashForm(FaultScope::rack)
                         : first.reason == Reason::reclaimed   ? FaultMarkText::tr("%1 is reclaimed at %2")
                         : first.reason == Reason::restarted   ? FaultMarkText::tr("%1 restarts at %2")
                                                               : crashForm(FaultScope::node);
    return failureMark(form, names, first.at, run);
}

// The time of the fault's first occurrence; never() for random faults.
template <class Fault>
Time plannedTime(const Fault& fault, const Run& run) {
    if constexpr (requires { fault.every; }) {
        if (fault.every > 0) return Time::never();
    }
    if (fault.moment.clock.empty()) return fault.at;
    const Result<Time> at = clockMoment(fault.moment.clock, run.scenario->begins());
    return at ? *at : Time::never();
}

// Goes through the plan backwards, because the user has just added its last fault.
template <class Fault, class MakeMark>
void addPlanned(const std::vector<Fault>& faults, const Run& run, const TimeScale& range, std::vector<TimeMark>& marks,
                MakeMark make) {
    const std::size_t most = marks.size() + kMaxFlags;
    for (std::size_t i = faults.size(); i-- > 0 && marks.size() < most;)
        if (const Time at = plannedTime(faults[i], run); at >= range.begin && at <= range.end)
            marks.push_back(make(faults[i], at, i));
}

void addPlan(const Run& run, const picture::Aliases& aliases, const TimeScale& range, std::vector<TimeMark>& marks,
             std::set<Time>& crashTimes) {
    const FailurePlan& plan = run.scenario->file.failures;
    addPlanned(plan.crashes, run, range, marks, [&](const NodeCrash& crash, Time at, std::size_t index) {
        if (crash.scope == FaultScope::disk)
            return TimeMark{at, flagText(crashForm(crash.scope), aliases.nameOf(crash.node), at, run), index};
        if (!crashTimes.insert(at).second) return TimeMark{at};
        QStringList names;
        for (const NodeCrash& each : plan.crashes)
            if (each.scope != FaultScope::disk && plannedTime(each, run) == at)
                names << messageText(faultSubjectTitle(each.scope, std::string(aliases.nameOf(each.node))));
        TimeMark mark = failureMark(crashForm(crash.scope), names, at, run);
        mark.handle = index;
        return mark;
    });
    addPlanned(plan.slowdowns, run, range, marks, [&](const Slowdown& slow, Time at, std::size_t) {
        return TimeMark{at, flagText(FaultMarkText::tr("%1 slows down at %2"), aliases.nameOf(slow.node), at, run), std::nullopt,
                        false};
    });
    addPlanned(plan.pauses, run, range, marks, [&](const NodePause& pause, Time at, std::size_t) {
        return TimeMark{at, flagText(FaultMarkText::tr("%1 pauses at %2"), aliases.nameOf(pause.node), at, run), std::nullopt,
                        false};
    });
    std::set<Time> cutTimes;  // both directions of a cable have one flag
    addPlanned(plan.cuts, run, range, marks, [&](const LinkCut& cut, Time at, std::size_t) {
        return TimeMark{at, cutTimes.insert(at).second
                                ? flagText(FaultMarkText::tr("link %1 is cut at %2"), aliases.nameOf(cut.link), at, run)
                                : QString()};
    });
}

}  // namespace

bool plansFaults(const Run& run) {
    const FailurePlan& plan = run.scenario->file.failures;
    return run.world == WorldKind::simulated &&
           !(plan.crashes.empty() && plan.slowdowns.empty() && plan.pauses.empty() && plan.cuts.empty());
}

std::vector<TimeMark> faultMarks(const Run& run, const TimeScale& range, std::span<const NodeOutage> outages,
                                 const picture::Aliases& aliases) {
    std::vector<TimeMark> marks;
    std::set<Time> flagged;
    if (plansFaults(run)) addPlan(run, aliases, range, marks, flagged);
    auto outage = ranges::lower_bound(outages, range.begin, {}, &NodeOutage::at);
    const auto end = std::ranges::upper_bound(outage, outages.end(), range.end, {}, &NodeOutage::at);
    const bool areFew = !incidentsOf({outage, end}, kMaxFlags).empty();
    while (outage != end) {
        if (!flagged.contains(outage->at))
            marks.push_back(areFew ? outageMark({outage, std::ranges::upper_bound(outage, end, outage->at, {}, &NodeOutage::at)},
                                                run, aliases)
                                   : TimeMark{outage->at});
        outage = std::ranges::lower_bound(outage + 1, end, range.time(range.x(outage->at) + 3), {}, &NodeOutage::at);
    }
    return marks;
}

}  // namespace loom
