#include "core/results/causes/cause.h"

#include <algorithm>
#include <array>

#include "core/base/units.h"
#include "core/results/causes/run_facts.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/limiting_path.h"
#include "core/results/trace/task_fates.h"

namespace loom {

namespace {

// A rejection also drops the tasks that depend on the rejected one.
std::size_t admittedTasks(const Run& run) {
    const TaskFates fates = rejectedJobs(run) > 0 ? taskFates(run) : TaskFates{};
    return run.scenario->graph->taskCount() - fates.rejected - fates.droppedWithOthers;
}

// The mean share of their parts that the moldable jobs held; 1 without any.
double meanHeldShare(const Run& run) {
    const std::vector<double> shares = heldShares(run);
    double sum = 0, count = 0;
    for (std::size_t job = 0; job < shares.size(); ++job) {
        if (!run.scenario->graph->terms(TaskId(job)).isMoldable()) continue;
        sum += shares[job];
        ++count;
    }
    return count > 0 ? sum / count : 1;
}

// The other causes assume that both runs have the same jobs at the same sizes.
GapCause causeInAdmission(const Run& worse, const Run& better, bool fewerJobsHelp) {
    const Time end = worse.totals.lastCommit;
    if (const std::size_t jobs = admittedTasks(worse), other = admittedTasks(better);
        worse.scenario->graph->taskCount() == better.scenario->graph->taskCount() &&
        (fewerJobsHelp ? jobs > other : jobs < other))
        return {GapCause::Kind::moreTasks,
                Message(worse.scenario->work.isQueue() ? Text("%1 %plural{job is|jobs are}1 admitted instead of %2")
                                                       : Text("%1 %plural{task runs|tasks run}1 instead of %2"),
                        {jobs, other}),
                {},
                {},
                end};
    const double share = meanHeldShare(worse), other = meanHeldShare(better);
    if (std::max(share, other) < 1.1 * std::min(share, other)) return {};
    return {share < other ? GapCause::Kind::longerTasks : GapCause::Kind::blocked,
            Message("moldable jobs get on average %1 % of their parts instead of %2 %",
                    {formatNumber(100 * share, 3), formatNumber(100 * other, 3)}),
            {},
            {},
            end};
}

}  // namespace

RunFacts::RunFacts(const Run& of, const Run& other)
    : run(of),
      graph(*of.scenario->graph),
      otherGraph(*other.scenario->graph),
      platform(*of.scenario->platform),
      otherPlatform(*other.scenario->platform),
      tasks(taskScheduleOf(of)) {}

std::string RunFacts::nameOf(TaskId task) const { return labelOfTask(graph.name(task), graph.kindName(graph.kind(task))); }

Message RunFacts::tasksPhrase(TaskId task, std::size_t count) const {
    return count == 1 ? Message::verbatim(nameOf(task)) : Message("%1 and %2 %plural{other|others}2", {nameOf(task), count - 1});
}

Message insteadOf(double seconds, double other) {
    const double usual = std::max(seconds, other);
    int digits = 3;
    while (digits < 6 && formatDuration(seconds, digits, usual) == formatDuration(other, digits, usual)) ++digits;
    return {Text("%1 instead of %2", "times"), {formatDuration(seconds, digits, usual), formatDuration(other, digits, usual)}};
}

GapCause causeInCores(const RunFacts& worse, const RunFacts& better) {
    const std::uint32_t cores = worse.platform.totalCores(), other = better.platform.totalCores();
    if (cores >= other) return {};
    return {GapCause::Kind::fewerCores, Message("the tasks share %1 %plural{core|cores}1 instead of %2", {cores, other})};
}

const char* wordOf(GapCause::Kind kind) {
    constexpr std::array kWords{"none",      "lostWork", "downNode",  "slowNode",   "longerTasks", "idleNode", "slowLink",
                                "lateStart", "serial",   "moreTasks", "fewerCores", "passedOver",  "blocked"};
    return kWords.at(static_cast<std::size_t>(kind));
}

GapCause causeOfGap(const Run& worse, const Run& better, const std::string& metric) {
    for (const Run* run : {&worse, &better})
        if (run->world != WorldKind::simulated || !run->complete() || run->detail != RecordDetail::full ||
            run->scenario->system != nullptr || run->totals.commits == 0)
            return {};
    const bool isOfJobs = worse.scenario->graph->edgeCount() == 0 && (parseTaskStatistic(metric) || metric == "missedDeadlines");
    if (metric != "makespan" && !isOfJobs) return {};
    if (GapCause cause = causeInAdmission(worse, better, metric != "missedDeadlines"); cause.kind != GapCause::Kind::none)
        return cause;
    const RunFacts own(worse, better), other(better, worse);
    return isOfJobs ? causeOfWaits(own, other, metric) : causeOfMakespan(own, other);
}

}  // namespace loom
