#include "sim/features/planning/subject/calibrate/past_fit.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/model/graph/job_cores.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/workload/import_cache.h"

#include "core/model/platform/computing_nodes.h"
#include "core/results/trace/metrics/job_times.h"
#include "sim/features/planning/subject/calibrate/batch_model.h"
#include "sim/features/planning/subject/calibrate/past_guesses.h"
#include "sim/features/planning/subject/calibrate/recorded_load.h"
#include "sim/parallel/threads.h"

namespace loom {
namespace {

constexpr std::size_t kFewestJobsToFit = 10;
constexpr int kRoundsOfFit = 4;
constexpr double kLeastGainOfFit = 0.02;  // a setting must reduce the error by this share
// Shares of the mean wait. A large log is searched on only if the first guesses come within the first. Settings that do not
// come within the second would only stand in for causes that they do not model.
constexpr double kHopefulErrorShare = 0.5, kAcceptedErrorShare = 0.25;
constexpr std::size_t kMaxJobsFittedBlindly = 500;
constexpr double kMaxJobsTimesNodes = 3e5;
constexpr double kNoFitError = std::numeric_limits<double>::infinity();
constexpr std::array kPoliciesToFit{"fcfs", "easy-count", "easy-machines", "conservative-count", "conservative-machines",
                                    "sjf",  "multifactor"};

// The numbers that are fitted.
struct FitKnob {
    enum Index : std::uint8_t { nodes, speed, start, tell, hear, perTask, count };
    const char* path;
    const char* unit;
    double perUnit;
};
constexpr std::array<FitKnob, FitKnob::count> kFitKnobs{{{kClusterNodes, "", 1},
                                                         {kClusterSpeed, " Gf", 1e9},
                                                         {"scheduler.start", " s", 1},
                                                         {"scheduler.tell", " s", 1},
                                                         {"scheduler.hear", " s", 1},
                                                         {"scheduler.perTask", " s", 1}}};

std::string fitValueText(std::size_t knob, double value) {
    const double inUnits = value / kFitKnobs[knob].perUnit;
    return formatNumber(inUnits < 1e-5 && knob != FitKnob::speed ? 0 : inUnits, 5) + kFitKnobs[knob].unit;
}

struct FitPoint {
    std::string policy;
    std::array<double, FitKnob::count> values{};

    [[nodiscard]] FitPoint with(std::size_t knob, double value) const {
        FitPoint changed = *this;
        changed.values[knob] = std::max(0.0, value);
        return changed;
    }
};

// A search by coordinates from the guesses of past_guesses.h. It knows the jobs of the first part and no others.
class PastFitter {
public:
    PastFitter(const ScenarioPtr& scenario, const ScenarioVariation& variation, ImportCache& imports,
               std::span<const PastJob> jobs, const PastFitOptions& options, Progress& progress)
        : base_(scenario),
          variation_(variation),
          imports_(imports),
          cluster_(variation.cluster(&imports)->measures),
          jobs_(jobs.begin(), jobs.end()),
          options_(options),
          progress_(progress) {
        const SchedulerHost& host = scenario->file.schedulerHost;
        given_ = {scenario->file.scheduler.text(),
                  {static_cast<double>(cluster_.nodes), cluster_.speed, host.start, host.tell, host.hear, host.perTask}};
        best_ = given_;
        for (const PastJob& job : jobs) horizon_ = std::max(horizon_, 2 * job.recorded.finish + 1);
    }

    Status search() {
        bestError_ = pastFiguresOf(jobs_, 0).error;
        errors_[""] = bestError_;
        guess_ = firstGuess();
        std::vector<FitPoint> starts;
        for (const FitPoint& sized : {guess_, guess_.with(FitKnob::nodes, given_.values[FitKnob::nodes])})
            for (const FitPoint& point : underEveryPolicy(sized)) starts.push_back(point);
        moveToBestOf(starts);
        if (ofWaits_ && jobs_.size() > kMaxJobsFittedBlindly && !explainsWaits(kHopefulErrorShare)) return outcome();
        for (int round = 0; round < kRoundsOfFit && goesOn(); ++round) {
            const double before = bestError_;
            moveToBestOf(withGuessedDelays());
            for (std::size_t knob = 0; knob < FitKnob::count; ++knob)
                for (int step = 0; step < 8 && goesOn(); ++step)
                    if (!moveToBestOf(plausible(neighbours(knob, round), knob))) break;
            moveToBestOf(underEveryPolicy(best_));
            if (round > 0 && bestError_ == before) break;
        }
        dropWhatGainsLittle();
        return outcome();
    }

    // Whether the error is at most this share of the mean wait. Of anything but a log of waits, nothing better is tried.
    [[nodiscard]] bool explainsWaits(double share) const {
        return !ofWaits_ || bestError_ <= share * pastFiguresOf(jobs_, 0).recordedWait;
    }

    [[nodiscard]] std::vector<FittedSetting> settings() const { return settingsOf(best_); }
    [[nodiscard]] Result<ScenarioPtr> scenario() const { return scenarioOf(best_, false); }
    [[nodiscard]] std::size_t runs() const { return errors_.size(); }

private:
    [[nodiscard]] Status outcome() const { return progress_.cancelled() ? Status(failure("cancelled")) : status_; }
    [[nodiscard]] bool isFree(const std::string& path) const { return ranges::count(options_.fixed, path, canonicalPath) == 0; }
    [[nodiscard]] bool goesOn() const { return bestError_ > 1e-5 && status_.ok() && !progress_.cancelled(); }

    [[nodiscard]] std::vector<FittedSetting> settingsOf(const FitPoint& point) const {
        std::vector<FittedSetting> settings;
        if (point.policy != given_.policy) settings.push_back({{"scheduler", point.policy}, given_.policy});
        for (std::size_t knob = 0; knob < FitKnob::count; ++knob) {
            FittedSetting one{{kFitKnobs[knob].path, fitValueText(knob, point.values[knob])},
                              fitValueText(knob, given_.values[knob])};
            if (one.setting.value != one.before && isFree(one.setting.path)) settings.push_back(std::move(one));
        }
        return settings;
    }
    [[nodiscard]] std::vector<Setting> plainSettingsOf(const FitPoint& point) const {
        std::vector<Setting> settings;
        for (FittedSetting& fitted : settingsOf(point)) settings.push_back(std::move(fitted.setting));
        return settings;
    }

    // A trial ends long after the jobs that count did in the log.
    [[nodiscard]] Result<ScenarioPtr> scenarioOf(const FitPoint& point, bool trial) const {
        Result<ScenarioFile> file = variation_.with(plainSettingsOf(point));
        if (!file) return file.error();
        if (trial) file->until = std::min(file->until, Time::fromSeconds(horizon_));
        return resolveScenario(std::move(*file), base_.get(), imports_);
    }

    [[nodiscard]] double errorOf(const FitPoint& point) const {
        const Result<ScenarioPtr> scenario = scenarioOf(point, true);
        const Result<RunPtr> run = scenario ? simulatePast(*scenario, progress_, false) : Result<RunPtr>(scenario.error());
        if (!run || ((*run)->outcome != Outcome::finished && (*run)->outcome != Outcome::timeUp)) return kNoFitError;
        std::vector<PastJob> jobs = jobs_;
        takeSimulatedTimes(**run, jobs);
        return pastFiguresOf(jobs, 0).error;
    }

    std::vector<double> errorsOf(const std::vector<FitPoint>& points) {
        std::vector<std::pair<const FitPoint*, double*>> open;
        for (const FitPoint& point : points)
            if (const auto [slot, isNew] = errors_.try_emplace(settingsText(plainSettingsOf(point)), kNoFitError); isNew)
                open.emplace_back(&point, &slot->second);
        std::atomic<std::size_t> next{0};
        const auto work = [&] {
            for (std::size_t i = next++; i < open.size() && !progress_.cancelled(); i = next++) {
                *open[i].second = errorOf(*open[i].first);
                progress_.add(1);
            }
        };
        if (!open.empty() && status_.ok()) status_ = runOnThreads(options_.threads, open.size(), work);
        std::vector<double> errors;
        errors.reserve(points.size());
        for (const FitPoint& point : points) errors.push_back(errors_.at(settingsText(plainSettingsOf(point))));
        return errors;
    }

    // Ties go to the first point.
    bool moveToBestOf(const std::vector<FitPoint>& points) {
        if (points.empty() || !goesOn()) return false;
        const std::vector<double> errors = errorsOf(points);
        const auto least = std::ranges::min_element(errors);
        if (!(*least < bestError_ * (1 - kLeastGainOfFit))) return false;
        best_ = points[static_cast<std::size_t>(least - errors.begin())];
        bestError_ = *least;
        return true;
    }

    // Nodes for the most cores that were in use at once. Jobs are cut to the cluster's size, which hides their width until it
    // grows.
    [[nodiscard]] double nodesForRecordedPeak() const {
        const double perNode = static_cast<double>(base_->platform->totalSlots()) / cluster_.nodes * cluster_.nodeStep;
        const auto nodesFor = [&](const std::vector<PastJob>& jobs) {
            return std::max(1.0, std::ceil(static_cast<double>(recordedUseOf(jobs, 0).peakCores) / perNode)) * cluster_.nodeStep;
        };
        std::vector<PastJob> jobs = jobs_;
        double nodes = nodesFor(jobs);
        for (double seen = cluster_.nodes / 2.0; nodes > seen && nodes >= cluster_.nodes && !progress_.cancelled();) {
            seen = nodes;
            const Result<ScenarioPtr> larger = scenarioOf(given_.with(FitKnob::nodes, 4 * nodes), true);
            if (!larger) break;
            const TaskGraph& graph = *(*larger)->graph;
            for (PastJob& job : jobs) job.cores = jobCores(graph, job.task);
            nodes = nodesFor(jobs);
        }
        return nodes;
    }

    [[nodiscard]] FitPoint firstGuess() const {
        const RunTimeLine line = runTimeLineOf(jobs_, given_.values[FitKnob::start]);
        return withDelays(given_, delays_.leastWait, delays_.afterAnEnd - delays_.leastWait)
            .with(FitKnob::nodes, isFree(kClusterNodes) ? nodesForRecordedPeak() : cluster_.nodes)
            .with(FitKnob::speed, cluster_.speed / line.stretch)
            .with(FitKnob::start, line.overhead);
    }

    static FitPoint withDelays(const FitPoint& point, double tell, double hear, double perTask = 0) {
        return point.with(FitKnob::tell, tell).with(FitKnob::hear, hear).with(FitKnob::perTask, perTask);
    }

    [[nodiscard]] std::vector<FitPoint> withGuessedDelays() const {
        const auto [least, usual, afterEnd, between] = delays_;
        return {withDelays(best_, 0, 0),
                withDelays(best_, least, 0),
                withDelays(best_, 0, least),
                withDelays(best_, 0, afterEnd),
                withDelays(best_, least, afterEnd - least),
                withDelays(best_, usual, afterEnd - usual),
                withDelays(best_, 0, 0, std::min(least, between)),
                withDelays(best_, least - between, afterEnd - least, between)};
    }

    [[nodiscard]] std::vector<FitPoint> underEveryPolicy(const FitPoint& point) const {
        std::vector<FitPoint> points{point};
        if (!isFree("scheduler") || !statesReleases(*base_->graph)) return points;
        const auto overran = [this](const PastJob& job) {
            const double estimate = base_->graph->estimate(job.task);
            return estimate > 0 && job.recorded.run() > estimate + 1e-3;
        };
        const std::string options = ranges::any_of(jobs_, overran) ? "[overrun=allow]" : "";
        for (const std::string policy : kPoliciesToFit) points.emplace_back(point).policy = policy + options;
        points.emplace_back(point).policy = "fifo";
        // The other policies take too long on a large log and cluster.
        if (ofWaits_ && static_cast<double>(jobs_.size()) * cluster_.nodes > kMaxJobsTimesNodes)
            ranges::erase_if(points, [&](const FitPoint& each) {
                return each.policy != point.policy && !each.policy.starts_with("easy") && !each.policy.starts_with("fcfs");
            });
        return points;
    }

    // Far fewer nodes than the log uses, or another speed than its run times show, would only stand in for some other cause.
    [[nodiscard]] std::vector<FitPoint> plausible(std::vector<FitPoint> points, std::size_t knob) const {
        ranges::erase_if(points, [&](const FitPoint& point) {
            if (knob == FitKnob::speed) return std::abs(point.values[knob] / guess_.values[knob] - 1) > 0.1;
            return knob == FitKnob::nodes && point.values[knob] < std::min(0.75 * guess_.values[knob], best_.values[knob]);
        });
        return points;
    }

    // Steps halve from round to round.
    [[nodiscard]] std::vector<FitPoint> neighbours(std::size_t knob, int round) const {
        const double value = best_.values[knob], share = 0.2 / (1 << round);
        if (knob != FitKnob::nodes) {
            const double step = knob == FitKnob::speed ? share / 4 : 2 * share;
            return {best_.with(knob, value * (1 - step)), best_.with(knob, value * (1 + step))};
        }
        const double one = cluster_.nodeStep, many = std::max(2.0, std::round(value * share / one)) * one;
        std::vector<FitPoint> points;
        for (const double nodes : {value - one, value + one, value - many, value + many})
            if (nodes >= one) points.push_back(best_.with(knob, nodes));
        return points;
    }

    void dropWhatGainsLittle() {
        const double allowed = bestError_ * (1 + kLeastGainOfFit) + 1e-6;
        for (std::size_t knob = 0; knob <= FitKnob::count; ++knob) {
            FitPoint plainer = best_;
            if (knob < FitKnob::count)
                plainer.values[knob] = given_.values[knob];
            else
                plainer.policy = given_.policy;
            if (errorsOf({plainer}).front() <= allowed) best_ = plainer;
        }
    }

    ScenarioPtr base_;
    bool ofWaits_ = isLogOfWaits(*base_);
    const ScenarioVariation& variation_;
    ImportCache& imports_;
    ClusterMeasures cluster_;
    std::vector<PastJob> jobs_;  // with the times of the scenario as it was given
    DelayGuesses delays_ = delayGuessesOf(jobs_);
    const PastFitOptions& options_;
    Progress& progress_;
    FitPoint given_, guess_, best_;
    double bestError_ = kNoFitError, horizon_ = 0;
    std::map<std::string, double> errors_;  // by the text of the settings
    Status status_ = Done{};
};

Result<PastFit> withBatchModel(PastFit fit, const ScenarioPtr& scenario, const PastFitOptions& options, Progress& progress) {
    const bool keepsPolicy = ranges::count(options.fixed, "scheduler") > 0;
    const Result<BatchModel> model =
        learnBatchModel(scenario, {keepsPolicy, options.share, options.threads, options.run}, progress);
    if (!model) return model.error();
    for (const Setting& setting : model->settings)
        fit.settings.push_back({setting, setting.path == "scheduler"        ? scenario->file.scheduler.text()
                                         : setting.path == "usable"         ? "1"
                                         : setting.path == "scheduler.hear" ? "0 s"
                                                                            : "none"});
    fit.fitted.after = model->learnt;
    fit.judged.after = model->unseen;
    fit.forecast = model->forecast;
    const auto offBy = [](const PastFigures& figures) {
        return std::abs(std::log((figures.simulatedWait + 1) / (figures.recordedWait + 1)));
    };
    fit.helps = offBy(fit.judged.after) < 0.95 * offBy(fit.judged.before);
    fit.ofBatchModel = true;
    fit.runs += model->runs;
    fit.scenario = model->scenario;
    return fit;
}

Status checkFitOptions(const PastFitOptions& options) {
    if (!(options.share > 0 && options.share < 1)) return failure("the share of the log to fit on must lie between 0 and 1");
    std::vector<std::string> paths{"scheduler"};
    for (const FitKnob& knob : kFitKnobs) paths.emplace_back(knob.path);
    for (const std::string& path : options.fixed)
        if (ranges::count(paths, canonicalPath(path)) == 0) return failure(unknownWord(Message("fitted setting"), path, paths));
    return Done{};
}

}  // namespace

Result<PastFit> fitPast(const ScenarioPtr& scenario, const PastFitOptions& options, Progress& progress) {
    if (const Status checked = checkFitOptions(options); !checked) return checked.error();
    std::vector<PastJob> jobs = recordedJobs(*scenario);
    if (jobs.size() < kFewestJobsToFit)
        return failure(
            "a fit needs the starts and ends of at least %1 jobs, some to fit on and others to judge by; the log has %2",
            {kFewestJobsToFit, jobs.size()});
    const ScenarioVariation variation(scenario->file);
    const std::shared_ptr<ImportCache> imports = options.imports ? options.imports : std::make_shared<ImportCache>();
    if (const Result<MeasuredCluster>& cluster = variation.cluster(imports.get()); !cluster) return cluster.error();
    const auto cut =
        std::clamp<std::size_t>(static_cast<std::size_t>(options.share * static_cast<double>(jobs.size())), 3, jobs.size() - 3);
    const std::span<PastJob> first = std::span(jobs).first(cut), rest = std::span(jobs).subspan(cut);
    const double tolerance = startTolerance(jobs);

    PastFit fit;
    const auto judge = [&](const ScenarioPtr& which, PastFigures PastFitPart::*when) -> Status {
        const Result<RunPtr> run = which == scenario && options.run ? options.run : simulatePast(which, progress, false);
        if (!run) return run.error();
        takeSimulatedTimes(**run, jobs);
        fit.fitted.*when = pastFiguresOf(first, tolerance);
        fit.judged.*when = pastFiguresOf(rest, tolerance);
        progress.add(1);
        return Done{};
    };
    progress.begin(0);  // the number of runs is not known beforehand
    if (const Status judged = judge(scenario, &PastFitPart::before); !judged) return judged.error();
    PastFitter fitter(scenario, variation, *imports, first, options, progress);
    if (const Status found = fitter.search(); !found) return found.error();
    fit.runs = fitter.runs() + 1;
    if (!fitter.explainsWaits(kAcceptedErrorShare) && fitsCluster(first, *scenario))
        return withBatchModel(std::move(fit), scenario, options, progress);
    const Result<ScenarioPtr> fitted = fitter.scenario();
    if (!fitted) return fitted.error();
    if (const Status judged = judge(*fitted, &PastFitPart::after); !judged) return judged.error();
    fit.settings = fitter.settings();
    fit.scenario = *fitted;
    if (isLogOfWaits(*scenario))
        fit.forecast =
            forecastWaits(first, RecordedLoad(first, **fitted).residualWaits(scenario->file.batch), *(*fitted)->graph, rest);
    fit.helps = !fit.settings.empty() && fit.judged.after.error < 0.95 * fit.judged.before.error;
    return fit;
}

std::vector<Setting> settingsForToday(const PastFit& fit, const Scenario& given) {
    const double share = static_cast<double>(computingNodeCount(*fit.scenario->platform)) /
                         static_cast<double>(computingNodeCount(*given.platform));
    const bool fewer = share < 1 && isLogOfWaits(*fit.scenario);
    std::vector<Setting> settings;
    settings.reserve(fit.settings.size());
    for (const FittedSetting& each : fit.settings)
        settings.push_back(fewer && each.setting.path == kClusterNodes
                               ? Setting{"usable", formatNumber(std::max(0.001, share * given.file.batch.usable), 12)}
                               : each.setting);
    return settings;
}

}  // namespace loom
