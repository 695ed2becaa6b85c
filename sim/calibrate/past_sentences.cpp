#include "sim/calibrate/past_sentences.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/base/units.h"

namespace loom {
namespace {

std::string pastTime(double seconds) { return formatQuantity(seconds, Dimension::time); }
std::string pastPercent(double share) { return formatNumber(100 * share, share < 0.01 ? 1 : 2) + " %"; }
double shareOfPast(std::size_t part, std::size_t whole) { return static_cast<double>(part) / static_cast<double>(whole); }

const char* nameOfPastSpan(double seconds) {
    const double days = seconds / kSecondsInDay;
    for (const auto& [name, length] : {std::pair("day", 1.0), {"week", 7.0}, {"month", 30.0}, {"year", 365.0}})
        if (std::abs(days / length - 1) < 0.15) return name;
    return "run";
}

std::string pastEndClause(const PastReplay& replay) {
    if (!replay.simulatedSpan) return "the simulation does not finish";
    if (!replay.recordedSpan) return "the log does not say when it ends";
    const std::string ends = std::string("the simulated ") + nameOfPastSpan(*replay.recordedSpan) + " ends ";
    const double late = *replay.simulatedSpan / *replay.recordedSpan - 1;
    if (std::abs(late) < 1e-4) return ends + "with the recorded one";
    return ends + pastPercent(std::abs(late)) + (late < 0 ? " earlier" : " later") + " than the recorded one";
}

// `what` is "waits" or "run times"; both figures are means.
std::string pastMeanClause(const std::string& what, double recorded, double simulated) {
    if (std::abs(simulated - recorded) <= 1e-3 * recorded + 1e-6) return what + " are right on average";
    if (simulated > 3 * recorded)
        return what + " are " + pastTime(simulated) + " on average where the log has " + pastTime(recorded);
    return what + " are " + pastPercent(std::abs(simulated / recorded - 1)) + (simulated < recorded ? " too short" : " too long");
}

std::string pastGroupSubject(const PastGroup& group) {
    switch (group.aspect) {
        case PastAspect::width:
            return "jobs of " + pastGroupText(group);
        case PastAspect::length:
            return "jobs that ran " + pastGroupText(group);
        case PastAspect::queue:
            return "the queue '" + group.name + "'";
        case PastAspect::user:
            return "the user '" + group.name + "'";
        case PastAspect::kind:
            return "tasks of the kind '" + group.name + "'";
        case PastAspect::period:
            return "jobs that came from " + pastGroupText(group);
    }
    return {};
}

// Of each aspect the group that has most of the difference beyond its share of the jobs, if that is striking.
void addWhereDifferenceLies(const PastReplay& replay, std::vector<std::string>& findings) {
    const PastFigures& all = replay.all;
    const double inWaiting = all.waitError / (all.waitError + all.runError);
    findings.push_back(inWaiting > 0.995   ? "the difference lies in waiting, not in running"
                       : inWaiting < 0.005 ? "the difference lies in running, not in waiting"
                                           : pastPercent(inWaiting) + " of the difference lies in waiting, the rest in running");
    const auto excess = [&](const PastGroup& group) { return group.share - shareOfPast(group.figures.jobs, all.jobs); };
    std::vector<PastGroup> groups = replay.groups;
    stableSort(groups, {}, [&](const PastGroup& group) { return -excess(group); });
    std::vector<PastAspect> told;
    for (const PastGroup& group : groups) {
        if (excess(group) < 0.15 || told.size() == 3 || std::ranges::count(told, group.aspect) > 0) continue;
        told.push_back(group.aspect);
        findings.push_back(pastGroupSubject(group) + ": " + pastPercent(group.share) + " of the difference in " +
                           pastPercent(shareOfPast(group.figures.jobs, all.jobs)) + " of the jobs");
    }
    if (told.empty() && !groups.empty()) findings.emplace_back("no group of jobs has much more than its share of the difference");
}

void addWhatLogShows(const PastReplay& replay, std::vector<std::string>& findings) {
    const RecordedUse& use = replay.use;
    const std::string peak = std::to_string(use.peakCores), cores = std::to_string(replay.clusterCores);
    if (use.peakCores > replay.clusterCores)
        findings.push_back("the log uses more than the cluster's " + cores + " cores for " + pastTime(use.secondsAbove) +
                           ", at least " + peak + " at " + pastTime(use.peakAt));
    else if (shareOfPast(use.peakCores, replay.clusterCores) < 0.95 && replay.all.simulatedWait < 0.9 * replay.all.recordedWait)
        findings.push_back("jobs waited although the log never uses more than " + peak + " of the cluster's " + cores + " cores");
    if (use.idle.empty()) return;
    double idle = 0;
    for (const PastStretch& stretch : use.idle) idle += stretch.to - stretch.from;
    std::string sentence = "from " + pastTime(use.idle.front().from) + " to " + pastTime(use.idle.front().to) +
                           " jobs waited and none ran, which looks like downtime";
    if (use.idle.size() > 1)
        sentence += "; " + std::to_string(use.idle.size()) + " such stretches last " + pastTime(idle) + " in all";
    findings.push_back(std::move(sentence));
}

}  // namespace

std::string pastGroupText(const PastGroup& group) {
    if (group.aspect == PastAspect::width)
        return group.high == 1 ? "one core" : formatNumber(group.low) + " to " + formatNumber(group.high) + " cores";
    if (group.aspect != PastAspect::length && group.aspect != PastAspect::period) return group.name;
    return pastTime(group.low) + (std::isinf(group.high) ? " or more" : " to " + pastTime(group.high));
}

std::string pastHeadline(const PastReplay& replay) {
    std::string headline = pastEndClause(replay);
    const PastFigures& all = replay.all;
    if (all.jobs == 0) return headline;
    headline += "; " + pastMeanClause("waits", all.recordedWait, all.simulatedWait);
    if (std::abs(all.simulatedRun - all.recordedRun) > 0.01 * all.recordedRun)
        headline += "; " + pastMeanClause("run times", all.recordedRun, all.simulatedRun);
    return headline;
}

std::vector<std::string> pastFindings(const PastReplay& replay) {
    std::vector<std::string> findings;
    const PastFigures& all = replay.all;
    if (all.jobs + replay.unfinished == 0 && replay.ofSystem) return {};
    if (all.jobs + replay.unfinished == 0) return {"the log does not say when its tasks ran, so only the ends are compared"};
    if (all.jobs > 0)
        findings.push_back(std::to_string(all.startsAgree) + " of " + std::to_string(all.jobs) + " starts agree within " +
                           pastTime(replay.tolerance));
    if (all.jobs > 0 && all.recordedWait == 0)
        findings.emplace_back("no job of the log waited, or it does not say so: it is no test of the scheduler");
    if (replay.unfinished > 0)
        findings.push_back("jobs that do not end in the simulation are left out: " + std::to_string(replay.unfinished));
    if (replay.killed > 0)
        findings.push_back("jobs that the simulation kills at their estimates: " + std::to_string(replay.killed));
    if (replay.untimed > 0) findings.push_back("jobs without times in the log are left out: " + std::to_string(replay.untimed));
    if (all.jobs > 0 && (replay.firstDifference || all.runError >= replay.tolerance) && all.waitError + all.runError > 0)
        addWhereDifferenceLies(replay, findings);
    if (const std::optional<PastDifference>& first = replay.firstDifference) {
        const double late = first->simulatedStart - first->recordedStart;
        findings.push_back("the first job that differs is '" + first->name + "', which starts at " +
                           pastTime(first->recordedStart) + " in the log and " + pastTime(std::abs(late)) +
                           (late < 0 ? " earlier" : " later") + " in the simulation");
    }
    addWhatLogShows(replay, findings);
    return findings;
}

std::string pastFitVerdict(const PastFit& fit) {
    const PastFitPart& judged = fit.judged;
    if (fit.ofBatchModel)
        return std::string(fit.helps ? "the fit helps" : "the fit does not help") + ": the " +
               std::to_string(judged.before.jobs) + " jobs that it has not seen waited " + pastTime(judged.after.recordedWait) +
               " on average; it predicts " + pastTime(judged.after.simulatedWait) + ", and the plain simulation " +
               pastTime(judged.before.simulatedWait);
    if (fit.settings.empty())
        return "no other setting comes closer to the first " + std::to_string(fit.fitted.before.jobs) + " jobs of the log";
    const double stay = judged.after.recordedWait + judged.after.recordedRun;
    std::string left;
    if (fit.helps && stay > 0 && judged.after.error > stay / 10)
        left = "; that is still " + pastPercent(judged.after.error / stay) + " of the time that a job waits and runs";
    return std::string(fit.helps ? "the fit helps" : "the fit does not help") + ": on the " + std::to_string(judged.before.jobs) +
           " jobs that it has not seen, starts and ends are off by " + pastTime(judged.after.error) + " on average, and by " +
           pastTime(judged.before.error) + " without it" + left;
}

}  // namespace loom
