#include "sim/features/planning/words/past_sentences.h"

#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"

namespace loom {
namespace {

std::string pastPercent(double share) { return formatNumber(100 * share, share < 0.01 ? 1 : 2) + " %"; }
double shareOfPast(std::size_t part, std::size_t whole) { return static_cast<double>(part) / static_cast<double>(whole); }

Text nameOfPastSpan(double seconds) {
    const double days = seconds / kSecondsInDay;
    for (const auto& [name, length] : {std::pair(Text("day", "the simulated"), 1.0),
                                       {Text("week", "the simulated"), 7.0},
                                       {Text("month", "the simulated"), 30.0},
                                       {Text("year", "the simulated"), 365.0}})
        if (std::abs(days / length - 1) < 0.15) return name;
    return Text("run", "the simulated");
}

Message pastEndClause(const PastReplay& replay) {
    if (!replay.simulatedSpan) return Message("the simulation does not finish");
    if (!replay.recordedSpan) return Message("the log does not say when it ends");
    const Text span = nameOfPastSpan(*replay.recordedSpan);
    const double late = *replay.simulatedSpan / *replay.recordedSpan - 1;
    if (std::abs(late) < 1e-4) return Message("the simulated %1 ends with the recorded one", {span});
    return Message("the simulated %1 ends %2 %select{later|earlier}3 than the recorded one",
                   {span, pastPercent(std::abs(late)), late < 0});
}

// `what` is "waits" or "run times"; both figures are means.
Message pastMeanClause(const Message& what, double recorded, double simulated) {
    if (std::abs(simulated - recorded) <= 1e-3 * recorded + 1e-6) return Message("%1 are right on average", {what});
    if (simulated > 3 * recorded)
        return Message("%1 are %2 on average where the log has %3", {what, formatDuration(simulated), formatDuration(recorded)});
    return Message("%1 are %2%select{ too long| too short}3",
                   {what, pastPercent(std::abs(simulated / recorded - 1)), simulated < recorded});
}

Message pastGroupSubject(const PastGroup& group) {
    switch (group.aspect) {
        case PastAspect::width:
            return Message("jobs of %1", {pastGroupText(group)});
        case PastAspect::length:
            return Message("jobs that ran %1", {pastGroupText(group)});
        case PastAspect::queue:
            return Message("the queue '%1'", {group.name});
        case PastAspect::user:
            return Message("the user '%1'", {group.name});
        case PastAspect::kind:
            return Message("tasks of the kind '%1'", {group.name});
        case PastAspect::period:
            return Message("jobs that came from %1", {pastGroupText(group)});
    }
    return {};
}

// Of each aspect the group that has most of the difference beyond its share of the jobs, if that is striking.
void addWhereDifferenceLies(const PastReplay& replay, Messages& findings) {
    const PastFigures& all = replay.all;
    const double inWaiting = all.waitError / (all.waitError + all.runError);
    findings.push_back(inWaiting > 0.995 ? Message("the difference lies in waiting, not in running")
                       : inWaiting < 0.005
                           ? Message("the difference lies in running, not in waiting")
                           : Message("%1 of the difference lies in waiting, the rest in running", {pastPercent(inWaiting)}));
    const auto excess = [&](const PastGroup& group) { return group.share - shareOfPast(group.figures.jobs, all.jobs); };
    std::vector<PastGroup> groups = replay.groups;
    stableSort(groups, {}, [&](const PastGroup& group) { return -excess(group); });
    std::vector<PastAspect> told;
    for (const PastGroup& group : groups) {
        if (excess(group) < 0.15 || told.size() == 3 || ranges::count(told, group.aspect) > 0) continue;
        told.push_back(group.aspect);
        findings.push_back(
            Message("%1: %2 of the difference in %3 of the jobs",
                    {pastGroupSubject(group), pastPercent(group.share), pastPercent(shareOfPast(group.figures.jobs, all.jobs))}));
    }
    if (told.empty() && !groups.empty())
        findings.push_back(Message("no group of jobs has much more than its share of the difference"));
}

void addWhatLogShows(const PastReplay& replay, Messages& findings) {
    const RecordedCoreUse& use = replay.use;
    const std::string peak = std::to_string(use.peakCores), cores = std::to_string(replay.clusterCores);
    if (use.peakCores > replay.clusterCores)
        findings.push_back(Message("the log uses more than the cluster's %1 cores for %2, at least %3 at %4",
                                   {cores, formatDuration(use.secondsAbove), peak, formatDuration(use.peakAt)}));
    else if (shareOfPast(use.peakCores, replay.clusterCores) < 0.95 && replay.all.simulatedWait < 0.9 * replay.all.recordedWait)
        findings.push_back(
            Message("jobs waited although the log never uses more than %1 of the cluster's %2 cores", {peak, cores}));
    if (use.idle.empty()) return;
    double idle = 0;
    for (const PastStretch& stretch : use.idle) idle += stretch.to - stretch.from;
    Message sentence = Message("from %1 to %2 jobs waited and none ran, which looks like downtime",
                               {formatDuration(use.idle.front().from), formatDuration(use.idle.front().to)});
    if (use.idle.size() > 1) sentence += Message("; %1 such stretches last %2 in all", {use.idle.size(), formatDuration(idle)});
    findings.push_back(std::move(sentence));
}

}  // namespace

Message pastGroupText(const PastGroup& group) {
    if (group.aspect == PastAspect::width)
        return group.high == 1 ? Message("one core")
                               : Message("%1 to %2 cores", {formatNumber(group.low), formatNumber(group.high)});
    if (group.aspect != PastAspect::length && group.aspect != PastAspect::period) return Message::verbatim(group.name);
    return Message("%1%2", {formatDuration(group.low),
                            std::isinf(group.high) ? Message(" or more") : Message(" to %1", {formatDuration(group.high)})});
}

Message pastHeadline(const PastReplay& replay) {
    Message headline = pastEndClause(replay);
    const PastFigures& all = replay.all;
    if (all.jobs == 0) return headline;
    if (!replay.lacksWaits) headline += Message("; %1", {pastMeanClause(Message("waits"), all.recordedWait, all.simulatedWait)});
    if (std::abs(all.simulatedRun - all.recordedRun) > 0.01 * all.recordedRun)
        headline += Message("; %1", {pastMeanClause(Message("run times"), all.recordedRun, all.simulatedRun)});
    return headline;
}

Messages pastFindings(const PastReplay& replay) {
    Messages findings;
    const PastFigures& all = replay.all;
    if (all.jobs + replay.unfinished == 0 && replay.ofSystem) return {};
    if (all.jobs + replay.unfinished == 0)
        return {Message("the log does not say when its tasks ran, so only the ends are compared")};
    if (all.jobs > 0)
        findings.push_back(
            Message("%1 of %2 starts agree within %3", {all.startsAgree, all.jobs, formatDuration(replay.tolerance)}));
    if (all.jobs > 0 && all.recordedWait == 0)
        findings.push_back(Message("no job of the log waited, or it does not say so: it is no test of the scheduler"));
    if (replay.unfinished > 0)
        findings.push_back(Message("jobs that do not end in the simulation are left out: %1", {replay.unfinished}));
    if (replay.killed > 0) findings.push_back(Message("jobs that the simulation kills at their estimates: %1", {replay.killed}));
    if (replay.untimed > 0) findings.push_back(Message("jobs without times in the log are left out: %1", {replay.untimed}));
    if (all.jobs > 0 && (replay.firstDifference || all.runError >= replay.tolerance) && all.waitError + all.runError > 0)
        addWhereDifferenceLies(replay, findings);
    if (const std::optional<PastDifference>& first = replay.firstDifference) {
        const double late = first->simulatedStart - first->recordedStart;
        findings.push_back(Message(
            "the first job that differs is '%1', which starts at %2 in the log and %3%select{ later| earlier}4 in the simulation",
            {first->name, formatDuration(first->recordedStart), formatDuration(std::abs(late)), late < 0}));
    }
    addWhatLogShows(replay, findings);
    return findings;
}

Message pastFitVerdict(const PastFit& fit) {
    const PastFitPart& judged = fit.judged;
    if (fit.ofBatchModel)
        return Message(
            "%select{the fit does not help|the fit helps}1: the %2 jobs that it has not seen waited %3 on average; it predicts "
            "%4, and the plain simulation %5",
            {fit.helps, judged.before.jobs, formatDuration(judged.after.recordedWait), formatDuration(judged.after.simulatedWait),
             formatDuration(judged.before.simulatedWait)});
    if (fit.settings.empty())
        return Message("no other setting comes closer to the first %1 jobs of the log", {fit.fitted.before.jobs});
    const double stay = judged.after.recordedWait + judged.after.recordedRun;
    Message left;
    if (fit.helps && stay > 0 && judged.after.error > stay / 10)
        left = Message("; that is still %1 of the time that a job waits and runs", {pastPercent(judged.after.error / stay)});
    return Message(
        "%select{the fit does not help|the fit helps}1: on the %2 jobs that it has not seen, starts and ends are off by %3 on "
        "average, and by %4 without it%5",
        {fit.helps, judged.before.jobs, formatDuration(judged.after.error), formatDuration(judged.before.error), left});
}

}  // namespace loom
