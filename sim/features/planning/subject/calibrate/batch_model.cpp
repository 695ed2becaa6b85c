#include "sim/features/planning/subject/calibrate/batch_model.h"

#include <algorithm>
#include <atomic>
#include <cmath>
#include <limits>
#include <span>
#include <utility>
#include <vector>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/features/jobs/schedule/batch_file.h"
#include "core/model/graph/graph_builder.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/planning/subject/calibrate/log_limits.h"
#include "sim/features/planning/subject/calibrate/past_guesses.h"
#include "sim/features/planning/subject/calibrate/past_jobs.h"
#include "sim/features/planning/subject/calibrate/recorded_load.h"
#include "sim/parallel/threads.h"

namespace loom {
namespace {

constexpr std::size_t kFewestJobsToLearn = 20;
constexpr double kLeastGainOfModel = 0.02;  // of the error; a simpler model is kept unless another gains more
constexpr double kShortWait = 600;          // s; differences below it count little
constexpr std::size_t kMaxTrialJobs = 15'000;
constexpr double kLeastDelayShare = 0.01;  // of the mean run time, and of the mean wait
constexpr double kLongestDelay = 120;      // s; twice Slurm's default sched_interval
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

// Some jobs of a log as a scenario of their own, on which models are tried.
struct TrialLog {
    ScenarioPtr scenario;
    std::vector<PastJob> jobs;  // those that count, with the task numbers of that scenario
    bool isOfLongLog = false;
};

// Of the `known` first jobs, the stretch with the most waiting counts. The jobs that were there when it began, and those that
// came soon after it, compete with them.
Result<TrialLog> trialLogOf(const Scenario& whole, std::span<const PastJob> jobs, std::size_t known) {
    const std::size_t count = std::min(known, kMaxTrialJobs);
    std::size_t first = 0;
    double gain = 0, most = 0;
    for (std::size_t i = count; i < known; ++i) {
        gain += jobs[i].recorded.wait() - jobs[i - count].recorded.wait();
        if (gain > most) first = i + 1 - count;
        most = std::max(most, gain);
    }
    TrialLog trial;
    trial.isOfLongLog = jobs.size() > 4 * kMaxTrialJobs;
    GraphBuilder builder;
    for (std::size_t i = 0; i < std::min(jobs.size(), first + count + count / 4); ++i) {
        if (i < first && jobs[i].recorded.finish <= jobs[first].recorded.ready) continue;
        TaskAttributes job = attributesOf(*whole.graph, jobs[i].task);
        job.release = i < first ? std::min(jobs[i].recorded.start, jobs[first].recorded.ready) : jobs[i].recorded.ready;
        const TaskId task = builder.addTask(job);
        if (i >= first && i < first + count) trial.jobs.emplace_back(jobs[i]).task = task;
    }
    Result<TaskGraph> graph = builder.build();
    if (!graph) return graph.error();
    const auto scenario = withGraph(whole, std::move(*graph));
    scenario->recorded = nullptr;
    scenario->file.anonymise = false;  // or other rules would have the log read again
    trial.scenario = scenario;
    return trial;
}

class BatchModelLearner {
public:
    BatchModelLearner(const TrialLog& trial, const BatchModelOptions& options, Progress& progress)
        : base_(trial.scenario),
          jobs_(trial.jobs),
          isOfLongLog_(trial.isOfLongLog),
          options_(options),
          progress_(progress),
          best_{base_->file.batch, base_->file.scheduler, base_->file.schedulerHost.hear} {}

    // The limits that were `found` stay. Each policy is tried without and with the usable share, and last the delay.
    Status learn(const BatchRules& found) {
        BatchRules limits = found;
        limits.usable = best_.rules.usable;
        std::vector<ModelCandidate> candidates;
        for (const BatchRules& rules : {limits, found})
            for (const Spec& policy : policies()) add(candidates, {rules, policy, best_.delay});
        if (Status tried = moveToBestOf(candidates); !tried) return tried;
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

    // Runs the whole log under the model. Reservations for rare jobs as wide as the cluster can pile up a backlog that the trial
    // lacked. So if the `known` jobs wait far too long, a policy without reservations is tried too.
    Result<RunPtr> runWhole(const Scenario& whole, std::span<PastJob> known) {
        constexpr double kFarTooLong = 2;
        Result<RunPtr> run = runOf(best_, whole);
        if (!run || known.size() == jobs_.size() || options_.keepsPolicy || best_.policy.find("reserve") != nullptr) return run;
        takeSimulatedTimes(**run, known);
        if (const PastFigures all = pastFiguresOf(known, 0); all.simulatedWait <= kFarTooLong * all.recordedWait) return run;
        const double error = errorOfWaits(known);
        ModelCandidate other = best_;
        other.policy = {"easy-count", {{"overrun", "allow"}, {"order", "expansion"}, {"reserve", "false"}}};
        Result<RunPtr> second = runOf(other, whole);
        if (!second) return second;
        takeSimulatedTimes(**second, known);
        if (errorOfWaits(known) >= error) return run;
        best_ = std::move(other);
        return second;
    }
    [[nodiscard]] std::size_t runs() const { return runs_; }

private:
    static void add(std::vector<ModelCandidate>& all, ModelCandidate one) {
        const auto same = [&](const ModelCandidate& each) { return each.rules == one.rules && each.policy == one.policy; };
        if (ranges::none_of(all, same)) all.push_back(std::move(one));
    }

    // A batch system takes a moment to notice that a job has ended. That matters only where jobs and waits are short.
    [[nodiscard]] std::vector<ModelCandidate> withDelays() const {
        const PastFigures means = pastFiguresOf(jobs_, 0);
        const double usual = std::round(1000 * delayGuessesOf(jobs_).afterAnEnd) / 1000,
                     share = usual / std::max(means.recordedRun, means.recordedWait);
        std::vector<ModelCandidate> all;
        if (best_.delay == 0 && share > kLeastDelayShare && usual <= kLongestDelay)
            for (const double times : {0.5, 1.0, 1.5, 2.0}) all.push_back({best_.rules, best_.policy, times * usual});
        return all;
    }

    // The log has the time that each job really ran, also where it outlasted its estimate.
    [[nodiscard]] std::vector<Spec> policies() const {
        std::vector<Spec> all{best_.policy};
        if (options_.keepsPolicy) return all;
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
        if (base_->graph->userCount() > 1) {
            easy.name = "multifactor";
            easy.set("fairshare", "tree");
            if (isOfLongLog_) easy.set("period", "1h");  // sorting the queue every 5 min would take half of each run
            all.push_back(std::move(easy));
        }
        return all;
    }

    [[nodiscard]] Result<ScenarioPtr> scenarioOf(const ModelCandidate& candidate, const Scenario& like) const {
        ScenarioFile file = like.file;
        file.batch = candidate.rules;
        file.scheduler = candidate.policy;
        file.schedulerHost.hear = candidate.delay;
        return resolveScenario(std::move(file), &like, imports_);
    }

    Result<RunPtr> runOf(const ModelCandidate& candidate, const Scenario& whole) {
        const Result<ScenarioPtr> scenario = scenarioOf(candidate, whole);
        if (!scenario) return scenario.error();
        if (options_.run != nullptr && options_.run->scenario->file == (*scenario)->file) return options_.run;
        ++runs_;
        return simulatePast(*scenario, progress_, false);
    }

    [[nodiscard]] double errorOf(const ModelCandidate& candidate) const {
        const Result<ScenarioPtr> scenario = scenarioOf(candidate, *base_);
        if (!scenario || (*scenario)->graph->taskCount() != base_->graph->taskCount()) return kNoModelError;
        const Result<RunPtr> run = simulatePast(*scenario, progress_, false);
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
    bool isOfLongLog_;
    const BatchModelOptions& options_;
    Progress& progress_;
    mutable ImportCache imports_;
    ModelCandidate best_;
    std::size_t runs_ = 0;
};

}  // namespace

bool fitsCluster(std::span<const PastJob> jobs, const Scenario& scenario) {
    constexpr double kMaxUseOverCluster = 1.25, kMaxShareAbove = 0.001;
    if (const std::optional<Spec>& stated = scenario.report.cluster)
        if (const Result<Platform> own = resolvePlatform(*stated, {}, 1);
            own && own->totalCores() <= scenario.platform->totalCores())
            return true;
    const RecordedCoreUse use = recordedUseOf(jobs, scenario.platform->totalSlots());
    return static_cast<double>(use.peakCores) <= kMaxUseOverCluster * static_cast<double>(scenario.platform->totalSlots()) ||
           use.secondsAbove <= kMaxShareAbove * (jobs.back().recorded.finish - startOfWindow(jobs));
}

bool hasRecordedWaits(const Scenario& scenario) {
    if (scenario.system != nullptr || scenario.recorded == nullptr || !hasOneSource(scenario.file)) return false;
    if (scenario.report.isOfOneRun()) return false;  // its tasks waited for each other, and no queue is learnt from that
    return ranges::any_of(recordedJobs(scenario),
                          [&](const PastJob& job) { return scenario.recorded->cancelledJobs > 0 || job.recorded.wait() > 1e-3; });
}

bool isLogOfWaits(const Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    return isBatchPolicy(scenario.file.scheduler) && statesReleases(graph) && 2 * graph.edgeCount() < graph.taskCount() &&
           hasRecordedWaits(scenario) && scenario.recorded->timedTasks() >= kFewestJobsToLearn;
}

Result<BatchModel> learnBatchModel(const ScenarioPtr& scenario, const BatchModelOptions& options, Progress& progress) {
    std::vector<PastJob> jobs = recordedJobs(*scenario);
    const auto cut = std::clamp<std::size_t>(static_cast<std::size_t>(options.share * static_cast<double>(jobs.size())), 3,
                                             options.share < 1 ? jobs.size() - 3 : jobs.size());
    const std::span<PastJob> first = std::span(jobs).first(cut), rest = std::span(jobs).subspan(cut);
    const RecordedLoad load(first, *scenario);
    const Result<TrialLog> trial = trialLogOf(*scenario, jobs, cut);
    if (!trial) return trial.error();
    BatchModelLearner learner(*trial, options, progress);
    if (const Status learnt = learner.learn(limitsOfLoad(load)); !learnt) return learnt.error();
    const Result<RunPtr> run = learner.runWhole(*scenario, first);
    if (!run) return run.error();
    takeSimulatedTimes(**run, jobs);
    const double tolerance = startTolerance(jobs);
    BatchModel model{learner.settings(),
                     (*run)->scenario,
                     pastFiguresOf(first, tolerance),
                     pastFiguresOf(rest, tolerance),
                     learner.runs(),
                     *run};
    if (rest.empty()) return model;
    model.forecast = forecastWaits(first, load.residualWaits(model.scenario->file.batch), *scenario->graph, rest);
    model.unseen.simulatedWait = model.forecast.mean.value;
    model.unseen.simulatedP95Wait = model.forecast.p95.value;
    return model;
}

}  // namespace loom
