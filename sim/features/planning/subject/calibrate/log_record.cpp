#include "sim/features/planning/subject/calibrate/log_record.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cassert>
#include <cmath>
#include <map>
#include <numbers>
#include <numeric>
#include <optional>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/results/measures/task_statistic.h"
#include "core/scenario/managed_nodes.h"
#include "sim/features/planning/subject/calibrate/roomy_replay.h"

namespace loom {
namespace {

constexpr std::size_t kFewestSimilarJobs = 20;

// The user, the queue, and the magnitudes of width, estimate and run time. What a level leaves out is 0.
using JobLikeness = std::array<std::uint64_t, 6>;
constexpr std::array<std::array<bool, 5>, 6> kLevelsOfLikeness{{{true, true, true, true, true},
                                                                {true, true, true, true, false},
                                                                {false, true, true, true, true},
                                                                {false, true, true, false, true},
                                                                {false, false, true, false, false},
                                                                {}}};

JobLikeness likenessOf(const PastJob& job, const TaskGraph& graph, std::size_t level) {
    const auto bits = [](double value) {
        return static_cast<std::uint64_t>(std::bit_width(static_cast<std::uint64_t>(std::min(value, 1e15))));
    };
    JobLikeness key{graph.user(job.task),
                    graph.queue(job.task),
                    bits(static_cast<double>(job.cores)),
                    bits(graph.estimate(job.task) / 60) / 2,
                    bits(job.simulated.run() / 60) / 3,
                    level};
    for (std::size_t i = 0; i < kLevelsOfLikeness[level].size(); ++i) key[i] = kLevelsOfLikeness[level][i] ? key[i] : 0;
    return key;
}

// The metrics that follow from when the jobs end.
enum class EndMetric : std::uint8_t { makespan, missedDeadlines, meanTardiness, maxTardiness };

std::optional<EndMetric> endMetricOf(std::string_view name) {
    constexpr std::array<std::string_view, 4> kNames{"makespan", "missedDeadlines", "meanTardiness", "maxTardiness"};
    const auto* found = ranges::find(kNames, name);
    return found == kNames.end() ? std::nullopt : std::optional(static_cast<EndMetric>(found - kNames.begin()));
}

// `times` has the wait and the response time of each of the jobs in that run.
double valueOfEnds(EndMetric metric, std::span<const PastJob> jobs, PastTimes PastJob::*run, std::span<const JobTime> times) {
    assert(jobs.size() == times.size());
    double end = 0, withDeadline = 0, missed = 0, sum = 0, most = 0;
    for (std::size_t i = 0; i < jobs.size(); ++i) {
        end = std::max(end, (jobs[i].*run).ready + times[i].response);
        if (jobs[i].deadline == 0) continue;
        const double late = std::max(0.0, times[i].response - jobs[i].deadline);
        ++withDeadline;
        missed += late > 1e-6 || (run == &PastJob::simulated && jobs[i].isKilled) ? 1 : 0;
        sum += late;
        most = std::max(most, late);
    }
    const double count = std::max(1.0, withDeadline);
    return std::array{end, missed / count, sum / count, most}.at(static_cast<std::size_t>(metric));
}

}  // namespace

double misfitOf(std::span<const PastJob> jobs) {
    double apart = 0, longer = 0;
    for (const PastJob& job : jobs) {
        apart += std::abs(job.recorded.wait() - job.simulated.wait());
        longer += std::max(job.recorded.wait(), job.simulated.wait());
    }
    return apart > 0 ? std::min(1.0, 2 * apart / longer) : 0;
}

ModelError LogRecord::errorOf(const std::string& statistic, const std::vector<bool>& ofTask) const {
    constexpr double kWidest = 2;  // resources/manual/accuracy.md has how often the range held
    const std::optional<TaskStatistic> parsed = parseTaskStatistic(statistic);
    const std::optional<EndMetric> ofEnds = ofTask.empty() ? endMetricOf(statistic) : std::nullopt;
    if (!parsed && !ofEnds) return {};
    std::vector<PastJob> chosen;
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < jobs.size(); ++i)
        if (ofTask.empty() || ofTask[jobs[i].task.index()]) places.push_back(i);
    const auto of = [&](PastTimes PastJob::*run, const auto& waitOf) {
        std::vector<JobTime> times;
        times.reserve(places.size());
        for (const std::size_t i : places) times.push_back({waitOf(i), waitOf(i) + (jobs[i].*run).run()});
        return parsed ? statisticOf(times, *parsed).value_or(0) : valueOfEnds(*ofEnds, jobs, run, times);
    };
    for (std::size_t i = 0; i < places.size() && !ofTask.empty(); ++i) chosen.push_back(jobs[places[i]]);
    ModelError error{.factor = 1 + (kWidest - 1) * std::max(misfit, misfitOf(chosen)),
                     .recorded = of(&PastJob::recorded, [&](std::size_t i) { return jobs[i].recorded.wait(); }),
                     .replayed = of(&PastJob::simulated, [&](std::size_t i) { return jobs[i].simulated.wait(); }),
                     .least = of(&PastJob::simulated, [](std::size_t) { return 0.0; }),
                     .recordedNodes = nodes,
                     .most = ofEnds == EndMetric::missedDeadlines ? 1 : HUGE_VAL};
    using Floors = ModelError::Floors;
    for (const auto floor : {&Floors::ofLimits, &Floors::ofKnown, &Floors::ofAll, &Floors::besideLimits})
        error.floors.*floor = of(&PastJob::simulated, [&](std::size_t i) { return floors.empty() ? 0 : floors[i].*floor; });
    if (!mayShorten) error.replayed = std::min(error.replayed, error.recorded);
    return error;
}

LogRecord recordOfReplay(const Run& replay, const LastingDelays* causes) {
    const Scenario& scenario = *replay.scenario;
    LogRecord record{recordedJobs(scenario), static_cast<double>(serverCount(scenario))};
    takeSimulatedTimes(replay, record.jobs);
    const double tolerance = startTolerance(record.jobs);
    for (PastJob& job : record.jobs) {
        const double release = scenario.graph->release(job.task);
        if (!job.finished) job.simulated = {release, release, release + job.recorded.run()};
        if (startAgrees(job, tolerance)) job.recorded = job.simulated;
        for (PastTimes* times : {&job.recorded, &job.simulated}) times->ready = std::min(release, times->start);
    }
    record.misfit = misfitOf(record.jobs);
    const TaskGraph& graph = *scenario.graph;
    std::vector<double> delays(graph.taskCount());
    for (const PastJob& job : record.jobs) {
        const double lacking = std::max(0.0, job.recorded.wait() - job.simulated.wait());
        delays[job.task.index()] = causes != nullptr ? causes->unexplainedOfTask[job.task.index()] : lacking;
    }
    const std::span<const PastStretch> outages = causes != nullptr ? causes->outages : std::span<const PastStretch>();
    const BatchRules& rules = scenario.file.batch;
    const std::vector<double> ofLimits = waitsWithRoom(graph, record.jobs, rules),
                              ofKnown = waitsWithRoom(graph, record.jobs, rules, outages),
                              ofAll = waitsWithRoom(graph, record.jobs, rules, outages, delays),
                              besideLimits = waitsWithRoom(graph, record.jobs, {}, outages, delays);
    record.floors.reserve(record.jobs.size());
    for (std::size_t i = 0; i < record.jobs.size(); ++i)
        record.floors.push_back({ofLimits[i], ofKnown[i], ofAll[i], besideLimits[i]});
    return record;
}

WaitForecast forecastWaits(std::span<const PastJob> known, std::span<const double> residuals, const TaskGraph& graph,
                           std::span<const PastJob> unseen) {
    assert(!known.empty() && residuals.size() == known.size());
    const double begin = startOfWindow(known), sum = std::accumulate(residuals.begin(), residuals.end(), 0.0);
    double recorded = 0, simulated = 0;
    std::map<JobLikeness, std::vector<double>> similar;
    for (std::size_t i = 0; i < known.size(); ++i) {
        recorded += known[i].recorded.start - std::max(begin, known[i].recorded.ready);
        simulated += known[i].simulated.wait();
        for (std::size_t level = 0; level < kLevelsOfLikeness.size() && known[i].recorded.ready >= begin; ++level)
            similar[likenessOf(known[i], graph, level)].push_back(residuals[i]);
    }
    // What the simulation lacks is added, and waits that are too long are scaled down.
    const double added = sum > 0 ? std::clamp((recorded - simulated) / sum, 0.0, 1.0) : 0;
    const double kept = simulated > recorded ? recorded / simulated : 1;
    LogRecord expected{{unseen.begin(), unseen.end()}, 0, misfitOf(known)};
    double draw = 0;
    for (PastJob& job : expected.jobs) {
        std::size_t level = 0;
        while (level + 1 < kLevelsOfLikeness.size() && similar[likenessOf(job, graph, level)].size() < kFewestSimilarJobs)
            ++level;
        const std::vector<double>& waits = similar[likenessOf(job, graph, level)];
        draw = std::fmod(draw + std::numbers::phi, 1);  // spreads the draws more evenly than chance would
        const double wait =
            kept * job.simulated.wait() + added * waits[static_cast<std::size_t>(draw * static_cast<double>(waits.size()))];
        job.recorded = {0, wait, wait + job.simulated.run()};
    }
    const auto predicted = [&](const char* statistic) {
        // resources/manual/accuracy.md has how often this range held. Waits were more often far shorter than far longer.
        constexpr double kWidestAbove = 3, kWidestBelow = 8;
        const double value = expected.errorOf(statistic).recorded;
        return Prediction{value, value / (1 + (kWidestBelow - 1) * expected.misfit),
                          value * (1 + (kWidestAbove - 1) * expected.misfit)};
    };
    return {predicted("mean(wait)"), predicted("p95(wait)")};
}

}  // namespace loom
