// Why the jobs of one run wait longer than those of another.
#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/statistics.h"
#include "core/base/units.h"
#include "core/model/graph/job_cores.h"
#include "core/results/causes/run_facts.h"

namespace loom {

namespace {

// A job that counts for the metric, and fares worse than in the other run.
struct Loser {
    TaskId job, other;
    double loss = 0;
};

// A percentile or a maximum is decided by the jobs at and above it. The one with the greatest loss comes first.
std::vector<Loser> losersOf(const RunFacts& worse, const RunFacts& better, const std::string& metric) {
    const JobValues own = jobValuesOf(worse.graph, worse.tasks, metric);
    std::vector<double> others(better.tasks.size(), std::nan("")), sorted;
    for (const auto& [job, value] : jobValuesOf(better.graph, better.tasks, metric).values) others[job.index()] = value;
    for (const auto& [job, value] : own.values) sorted.push_back(value);
    std::ranges::sort(sorted);
    const std::optional<double> share = parseTaskStatistic(metric).value_or(TaskStatistic()).share;
    const double least = share && !sorted.empty() ? nearestRankQuantile(sorted, *share) : 0;
    std::vector<Loser> losers;
    for (const auto& [job, value] : own.values)
        if (const TaskId other = worse.counterpart(job); other.valid() && value >= least && value > others[other.index()] &&
                                                         worse.tasks[job.index()].node.valid() &&
                                                         better.tasks[other.index()].node.valid())
            losers.push_back({job, other, value - others[other.index()]});
    if (!losers.empty()) std::iter_swap(losers.begin(), std::ranges::max_element(losers, {}, &Loser::loss));
    return losers;
}

// "4 short jobs". They are long, short or wide by a factor of two beside the median job.
Message losersPhrase(const RunFacts& run, const std::vector<Loser>& losers) {
    const auto ratiosOf = [&](const auto& quantity) {
        std::vector<double> all, some;
        for (std::size_t job = 0; job < run.tasks.size(); ++job) all.push_back(quantity(TaskId(job)));
        std::ranges::sort(all);
        for (const Loser& each : losers) some.push_back(quantity(each.job));
        std::ranges::sort(some);
        for (double& each : some) each /= nearestRankQuantile(all, 0.5);
        return some;
    };
    const std::vector<double> lengths = ratiosOf([&](TaskId job) { return run.secondsOf(job); }),
                              widths = ratiosOf([&](TaskId job) { return exactJobCores(run.graph, job); });
    const double length = nearestRankQuantile(lengths, 0.5), width = nearestRankQuantile(widths, 0.5);
    const int trait = width >= 2 && width > length ? 3 : length >= 2 ? 1 : length <= 0.5 ? 2 : 0;
    const std::array holdsForAll{true, lengths.front() >= 2, lengths.back() <= 0.5, widths.front() >= 2};
    return Message("%1 %select{mostly |}3%select{|long |short |wide }2jobs",
                   {losers.size(), trait, holdsForAll[static_cast<std::size_t>(trait)]});
}

// They become ready after the job, and start before it.
std::size_t jobsThatPass(const RunFacts& run, TaskId job) {
    const ScheduledTask& own = run.tasks[job.index()];
    return static_cast<std::size_t>(ranges::count_if(run.tasks, [&](const ScheduledTask& each) {
        return each.node.valid() && std::pair(each.ready, &each) > std::pair(own.ready, &own) && each.start < own.start;
    }));
}

}  // namespace

GapCause causeOfWaits(const RunFacts& worse, const RunFacts& better, const std::string& metric) {
    if (GapCause cores = causeInCores(worse, better); cores.kind != GapCause::Kind::none) return cores;
    const std::vector<Loser> losers = losersOf(worse, better, metric);
    if (losers.empty()) return {};
    const auto [job, other, loss] = losers.front();
    const ScheduledTask &own = worse.tasks[job.index()], &there = better.tasks[other.index()];
    // The jobs that go before it only in the worse run came later and have passed it, or came earlier and have held it up.
    double passingWork = 0, earlierWork = 0, largest = 0;
    TaskId blocker;
    for (std::size_t i = 0; i < worse.tasks.size(); ++i) {
        const TaskId rival(i), match = worse.counterpart(rival);
        if (!worse.tasks[i].node.valid() || !match.valid() || i == job.index() || worse.tasks[i].start > own.start ||
            worse.tasks[i].finish <= own.ready || better.tasks[match.index()].start < there.start)
            continue;
        const double work = worse.secondsOf(rival) * exactJobCores(worse.graph, rival);
        const bool isLater = std::pair(worse.tasks[i].ready, i) > std::pair(own.ready, job.index());
        if (isLater && worse.tasks[i].start == own.start) continue;
        (isLater ? passingWork : earlierWork) += work;
        if (!isLater && work > largest) std::tie(blocker, largest) = std::pair(rival, work);
    }
    if (passingWork == 0 && !blocker.valid()) return {};
    const std::string wait = formatDuration((own.start - own.ready).seconds());
    const std::size_t passing = jobsThatPass(worse, job), otherPassing = jobsThatPass(better, other);
    const bool isPassed = passingWork >= earlierWork;
    const Message jobs = losersPhrase(worse, losers);
    const Message clause =
        isPassed ? (losers.size() == 1
                        ? Message("%1 waits %2, while %3 later %plural{job passes|jobs pass}3 it%select{| instead of %5}4",
                                  {worse.nameOf(job), wait, passing, otherPassing > 0 && otherPassing < passing, otherPassing})
                        : Message("%1 are passed over, such as %2, which waits %3", {jobs, worse.nameOf(job), wait}))
        : losers.size() == 1
            ? Message("%1 waits %2 behind %3", {worse.nameOf(job), wait, worse.nameOf(blocker)})
            : Message("%1 are held up, such as %2 for %3 behind %4", {jobs, worse.nameOf(job), wait, worse.nameOf(blocker)});
    return {isPassed ? GapCause::Kind::passedOver : GapCause::Kind::blocked, clause, {}, own.ready, own.start, job};
}

}  // namespace loom
