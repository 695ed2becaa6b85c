#include "app/views/timeline/fault_marks.h"

#include <algorithm>
#include <set>

#include <QCoreApplication>

#include "app/style/theme.h"
#include "app/words/job_words.h"
#include "app/words/run_words.h"
#include "app/words/text.h"

namespace loom {

namespace {

constexpr std::size_t kMostFlags = 6;  // of each kind

struct FaultMarkWords {
    Q_DECLARE_TR_FUNCTIONS(FaultMarks)
};

QString flagText(const QString& form, const std::string& name, Time at, const Run& run) {
    const std::optional<WallTime> begins = run.scenario->begins();
    return form.arg(toQString(name), begins ? clockText(at, begins) : briefSeconds(at.seconds()));
}

QString crashFlag(const std::string& node, Time at, const Run& run, bool reclaimed = false) {
    if (reclaimed) return flagText(FaultMarkWords::tr("%1 is taken back at %2"), node, at, run);
    return Theme::instance().colors().down.glyph + QLatin1Char(' ') +
           flagText(FaultMarkWords::tr("%1 crashes at %2"), node, at, run);
}

// The last of the plan first: that is what a person has just added.
template <class Fault, class MakeMark>
void addPlanned(const std::vector<Fault>& faults, const TimeScale& range, std::vector<TimeMark>& marks, MakeMark make) {
    const std::size_t most = marks.size() + kMostFlags;
    for (std::size_t i = faults.size(); i-- > 0 && marks.size() < most;)
        if (faults[i].at >= range.begin && faults[i].at <= range.end) marks.push_back(make(faults[i], i));
}

}  // namespace

bool plansFaults(const Run& run) {
    const FailurePlan& plan = run.scenario->file.failures;
    return run.world == WorldKind::simulated && !(plan.crashes.empty() && plan.slowdowns.empty() && plan.cuts.empty());
}

std::vector<TimeMark> faultMarks(const Run& run, const TimeScale& range, std::span<const NodeOutage> outages) {
    std::vector<TimeMark> marks;
    std::set<Time> flagged;
    if (plansFaults(run)) {
        const FailurePlan& plan = run.scenario->file.failures;
        addPlanned(plan.crashes, range, marks, [&](const NodeCrash& crash, std::size_t index) {
            flagged.insert(crash.at);
            return TimeMark{crash.at, crashFlag(crash.node, crash.at, run), index};
        });
        addPlanned(plan.slowdowns, range, marks, [&](const Slowdown& slow, std::size_t) {
            const QString form =
                slow.factor >= kPauseFactor ? FaultMarkWords::tr("%1 pauses at %2") : FaultMarkWords::tr("%1 slows down at %2");
            return TimeMark{slow.at, flagText(form, slow.node, slow.at, run), std::nullopt, false};
        });
        addPlanned(plan.cuts, range, marks, [&](const LinkCut& cut, std::size_t) {
            return TimeMark{cut.at, flagText(FaultMarkWords::tr("link %1 is cut at %2"), cut.link, cut.at, run)};
        });
    }
    auto outage = std::ranges::lower_bound(outages, range.begin, {}, &NodeOutage::at);
    const auto end = std::ranges::upper_bound(outage, outages.end(), range.end, {}, &NodeOutage::at);
    const bool areFew = static_cast<std::size_t>(end - outage) <= kMostFlags;
    while (outage != end) {
        const std::string& node = run.scenario->platform->node(outage->node).name;
        if (!flagged.contains(outage->at))
            marks.push_back({outage->at, areFew ? crashFlag(node, outage->at, run, outage->reclaimed) : QString()});
        outage = std::ranges::lower_bound(outage + 1, end, range.time(range.x(outage->at) + 3), {}, &NodeOutage::at);
    }
    return marks;
}

}  // namespace loom
