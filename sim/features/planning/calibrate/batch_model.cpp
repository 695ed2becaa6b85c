#include "sim/features/planning/calibrate/batch_model.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <bit>
#include <cmath>
#include <limits>
#include <map>
#include <numeric>
#include <span>
#include <utility>
#include <vector>

#include "core/base/hash.h"
#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/features/jobs/schedule/batch_file.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/planning/calibrate/log_limits.h"
#include "sim/features/planning/calibrate/past_guesses.h"
#include "sim/features/planning/calibrate/past_jobs.h"
#include "sim/parallel/threads.h"

namespace loom {
namespace {

constexpr std::size_t kFewestSimilarJobs = 20;

// The user, the queue, and the magnitudes of width and estimate. What a level leaves out is 0.
using JobLikeness = std::array<std::uint64_t, 5>;
constexpr std::array<std::array<bool, 4>, 5> kLevelsOfLikeness{
    {{true, true, true, true}, {true, true, true, false}, {false, true, true, true}, {false, true, true, false}, {}}};

JobLikeness likenessOf(const PastJob& job, const TaskGraph& graph, std::size_t level) {
    const auto minutes = static_cast<std::uint64_t>(std::min(graph.estimate(job.task) / 60, 1e15));
    JobLikeness key{graph.user(job.task), graph.queue(job.task), static_cast<std::uint64_t>(std::bit_width(job.cores)) / 2,
                    static_cast<std::uint64_t>(std::bit_width(minutes)) / 2, level};
    for (std::size_t i = 0; i < kLevelsOfLikeness[level].size(); ++i) key[i] = kLevelsOfLikeness[level][i] ? key[i] : 0;
    return key;
}

// Delays the simulated times of each `unseen` job by the residual wait of a similar `known` one. The `residuals`, by known job,
// are first scaled down until they add up to no more than the simulation of those jobs lacks.
void addResidualWaits(std::span<const PastJob> known, std::vector<double> residuals, const TaskGraph& graph,
                      std::span<PastJob> unseen) {
    double lacking = 0;
    for (const PastJob& job : known) lacking += job.recorded.wait() - job.simulated.wait();
    const double sum = std::accumulate(residuals.begin(), residuals.end(), 0.0);
    if (lacking <= 0 || sum <= 0) return;
    std::map<JobLikeness, std::vector<double>> similar;
    for (std::size_t i = 0; i < known.size(); ++i)
        for (std::size_t level = 0; level < kLevelsOfLikeness.size(); ++level)
            similar[likenessOf(known[i], graph, level)].push_back(residuals[i] * std::min(1.0, lacking / sum));
    for (PastJob& job : unseen) {
        std::size_t level = 0;
        while (level + 1 < kLevelsOfLikeness.size() && similar[likenessOf(job, graph, level)].size() < kFewestSimilarJobs)
            ++level;
        const std::vector<double>& waits = similar[likenessOf(job, graph, level)];
        const double wait = waits[mix64(job.task.index()) % waits.size()];
        job.simulated.start += wait;
        job.simulated.finish += wait;
    }
}

constexpr std::size_t kFewestJobsToLearn = 20;
constexpr double kLeastGainOfModel = 0.02;  // of the error; a simpler model is kept unless another gains more
constexpr double kShortWait = 600;          // s; differences below it count little
constexpr double kTrialOverLog = 1.25;      // a trial ends after so many times the recorded end of its jobs
constexpr double kLeastDelayShare = 0.01;   // of the mean run time
constexpr double kLongestDelay = 120;       // s; twice Slurm's default sched_interval
constexpr double kNoModelError = std::numeric_limits<double>::infinity();

struct ModelCandidate {
    BatchRules rules;
    Spec policy;
    double delay = 0;  // s from the end of a job until its cores are given out again
    double error = kNoModelError;
};

// The mean difference of the logarithms of waits. A model whose waits are too long on average pays for that too, since the
// residual waits can only add to them.
double errorOfWaits(std::span<const PastJob> jobs) {
    const PastFigures all = pastFiguresOf(jobs, 0);
    const double floor = std::clamp(all.recordedWait, 1e-3, kShortWait);
    double sum = 0;
    for (const PastJob& job : jobs) sum += std::abs(std::log((job.simulated.wait() + floor) / (job.recorded.wait() + floor)));
    return portable(sum / static_cast<double>(jobs.size()) +
                    std::max(0.0, std::log((all.simulatedWait + floor) / (all.recordedWait + floor))));
}

class BatchModelLearner {
public:
    BatchModelLearner(const ScenarioPtr& scenario, std::span<const PastJob> jobs, const BatchModelOptions& options,
                      Progress& progress)
        : base_(scenario),
          jobs_(jobs),
          options_(options),
          progress_(progress),
          best_{scenario->file.batch, scenario->file.scheduler, scenario->file.schedulerHost.hear} {
        for (const PastJob& job : jobs) horizon_ = std::max(horizon_, job.recorded.finish);
    }

    // Capacity and limits first, then the policy, then whether capacity and limits are still needed, and last the delay.
    Status learn(const RecordedLoad& load) {
        const BatchRules given = best_.rules;
        BatchRules found = given;
        if (given.users.empty() && given.queues.empty() && !base_->file.anonymise) found = load.limits(*base_->platform);
        const double share = std::ceil(1000 * load.usableCores() / base_->platform->totalCores()) / 1000;
        found.usable = given.usable == 1 && share > 0 ? std::min(1.0, share) : given.usable;
        const BatchRules capacity{given.queues, given.users, found.usable}, limits{found.queues, found.users, given.usable};
        std::vector<ModelCandidate> candidates;
        for (const Spec& policy : policies())
            for (const BatchRules& rules : {given, limits, capacity, found})
                if (policy == best_.policy || rules == capacity || rules == found) add(candidates, {rules, policy, best_.delay});
        if (Status tried = moveToBestOf(candidates); !tried) return tried;
        std::vector<ModelCandidate> simpler;
        for (const BatchRules& rules : {given, limits})
            if (best_.policy != base_->file.scheduler) add(simpler, {rules, best_.policy, best_.delay});
        ranges::erase_if(simpler, [&](const ModelCandidate& each) { return each.rules == best_.rules; });
        const double error = best_.error, allowed = error * (1 + kLeastGainOfModel) / (1 - kLeastGainOfModel);
        best_.error = allowed;
        if (Status tried = moveToBestOf(simpler); !tried) return tried;
        if (best_.error == allowed) best_.error = error;
        std::vector<ModelCandidate> delayed = withDelays();
        return moveToBestOf(delayed);
    }

    [[nodiscard]] std::vector<Setting> settings() const {
        std::vector<Setting> settings;
        if (best_.policy != base_->file.scheduler) settings.push_back({"scheduler", best_.policy.text()});
        if (best_.delay != base_->file.schedulerHost.hear)
            settings.push_back({"scheduler.hear", formatNumber(best_.delay, 12) + " s"});
        for (const auto& [key, value] : addedBatchRules(base_->file.batch, best_.rules)) settings.push_back({key, value});
        return settings;
    }
    [[nodiscard]] Result<ScenarioPtr> scenario() const { return scenarioOf(best_, Time::never()); }
    [[nodiscard]] std::size_t runs() const { return runs_; }

private:
    static void add(std::vector<ModelCandidate>& all, ModelCandidate one) {
        const auto same = [&](const ModelCandidate& each) { return each.rules == one.rules && each.policy == one.policy; };
        if (ranges::none_of(all, same)) all.push_back(std::move(one));
    }

    // A batch system takes a moment to notice that a job has ended. That matters only where jobs are short.
    [[nodiscard]] std::vector<ModelCandidate> withDelays() const {
        const double usual = std::round(1000 * delayGuessesOf(jobs_).afterAnEnd) / 1000,
                     share = usual / pastFiguresOf(jobs_, 0).recordedRun;
        std::vector<ModelCandidate> all;
        if (best_.delay == 0 && share > kLeastDelayShare && usual <= kLongestDelay)
            for (const double times : {0.5, 1.0, 1.5, 2.0}) all.push_back({best_.rules, best_.policy, times * usual});
        return all;
    }

    // The log has the time that each job really ran, also where it outlasted its estimate.
    [[nodiscard]] std::vector<Spec> policies() const {
        std::vector<Spec> all{best_.policy};
        if (options_.policy) all.push_back(*options_.policy);
        if (options_.keepsPolicy || options_.policy) return all;
        const auto overran = [this](const PastJob& job) {
            return base_->graph->estimate(job.task) > 0 && job.recorded.run() > base_->graph->estimate(job.task) + 1e-3;
        };
        Spec easy{"easy-count", {}};
        if (ranges::any_of(jobs_, overran)) easy.set("overrun", "allow");
        for (const bool byExpansion : {false, true})
            for (const bool reserves : {true, false}) {
                Spec& policy = all.emplace_back(easy);
                if (byExpansion) policy.set("order", "expansion");
                if (!reserves) policy.set("reserve", "false");
            }
        return all;
    }

    [[nodiscard]] Result<ScenarioPtr> scenarioOf(const ModelCandidate& candidate, Time until) const {
        ScenarioFile file = base_->file;
        file.batch = candidate.rules;
        file.scheduler = candidate.policy;
        file.schedulerHost.hear = candidate.delay;
        file.until = std::min(file.until, until);
        return resolveScenario(std::move(file), base_.get(), imports_);
    }

    [[nodiscard]] double errorOf(const ModelCandidate& candidate) const {
        const Result<ScenarioPtr> scenario = scenarioOf(candidate, Time::fromSeconds(kTrialOverLog * horizon_ + 1));
        const Result<RunPtr> run = scenario ? simulatePast(*scenario, progress_, false) : Result<RunPtr>(scenario.error());
        if (!run || ((*run)->outcome != Outcome::finished && (*run)->outcome != Outcome::timeUp)) return kNoModelError;
        std::vector<PastJob> jobs(jobs_.begin(), jobs_.end());
        takeSimulatedTimes(**run, jobs);
        return errorOfWaits(jobs);
    }

    Status moveToBestOf(std::vector<ModelCandidate>& candidates) {
        if (candidates.empty()) return Done{};
        runs_ += candidates.size();
        progress_.begin(candidates.size());
        std::atomic<std::size_t> next{0};
        const auto work = [&] {
            for (std::size_t i = next++; i < candidates.size() && !progress_.cancelled(); i = next++) {
                candidates[i].error = errorOf(candidates[i]);
                progress_.add(1);
            }
        };
        if (Status ran = runOnThreads(options_.threads, candidates.size(), work); !ran) return ran;
        for (const ModelCandidate& candidate : candidates)
            if (candidate.error < best_.error * (1 - kLeastGainOfModel)) best_ = candidate;
        return progress_.cancelled() ? Status(failure("cancelled")) : Status(Done{});
    }

    ScenarioPtr base_;
    std::span<const PastJob> jobs_;
    const BatchModelOptions& options_;
    Progress& progress_;
    mutable ImportCache imports_;
    ModelCandidate best_;
    double horizon_ = 0;
    std::size_t runs_ = 0;
};

}  // namespace

bool fitsCluster(const RecordedUse& use, double clusterCores, double recordedSpan) {
    constexpr double kMaxUseOverCluster = 1.25, kMaxShareAbove = 0.001;
    return static_cast<double>(use.peakCores) <= kMaxUseOverCluster * clusterCores ||
           use.secondsAbove <= kMaxShareAbove * recordedSpan;
}

bool isLogOfWaits(const Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    if (scenario.system != nullptr || scenario.recorded == nullptr || !hasOneSource(scenario.file)) return false;
    if (!isBatchPolicy(scenario.file.scheduler) || !statesReleases(graph) || 2 * graph.edgeCount() >= graph.taskCount())
        return false;
    const std::vector<PastJob> jobs = recordedJobs(scenario);
    return jobs.size() >= kFewestJobsToLearn &&
           ranges::any_of(jobs, [](const PastJob& job) { return job.recorded.wait() > 1e-3; });
}

Result<BatchModel> learnBatchModel(const ScenarioPtr& scenario, const BatchModelOptions& options, Progress& progress) {
    std::vector<PastJob> jobs = recordedJobs(*scenario);
    const auto cut = std::clamp<std::size_t>(static_cast<std::size_t>(options.share * static_cast<double>(jobs.size())), 3,
                                             options.share < 1 ? jobs.size() - 3 : jobs.size());
    const std::span<PastJob> first = std::span(jobs).first(cut), rest = std::span(jobs).subspan(cut);
    const RecordedLoad load(first, *scenario->graph, scenario->platform->totalCores());
    BatchModelLearner learner(scenario, first, options, progress);
    if (const Status learnt = learner.learn(load); !learnt) return learnt.error();
    const Result<ScenarioPtr> best = learner.scenario();
    const Result<RunPtr> run = best ? simulatePast(*best, progress, false) : Result<RunPtr>(best.error());
    if (!run) return run.error();
    takeSimulatedTimes(**run, jobs);
    const double tolerance = startTolerance(jobs);
    const PastFigures learnt = pastFiguresOf(first, tolerance);
    if (!rest.empty()) addResidualWaits(first, load.residualWaits((*best)->file.batch), *scenario->graph, rest);
    return BatchModel{learner.settings(), *best, learnt, pastFiguresOf(rest, tolerance), learner.runs() + 1, *run};
}

}  // namespace loom
