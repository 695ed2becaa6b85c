#include "sim/analysis/remedy/remedies.h"

#include <algorithm>
#include <array>
#include <limits>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/model/platform/computing_nodes.h"
#include "core/results/trace/metrics/core_time.h"
#include "core/systems/system.h"
#include "sim/analysis/remedy/run_symptoms.h"
#include "sim/extension/sim_feature.h"
#include "sim/session/measured_run.h"

namespace loom {

namespace {

// Rounds, so that the sentence and the setting name the same value.
double inTwoDigits(double value) {
    const Result<double> rounded = parseQuantity(formatNumber(value, 2), Dimension::number);
    return rounded ? *rounded : value;
}

std::string roundedDuration(double seconds) { return formatStatedDuration(inTwoDigits(seconds)); }

class RemedyCandidates {
public:
    explicit RemedyCandidates(const Run& run) : scenario_(*run.scenario), file_(scenario_.file), variation_(file_), seen_(run) {}

    // Those that cost nothing to own come first.
    std::vector<Remedy> all() && {
        if (file_.system) {
            addOfSystem();
            callEach(simFeatures(), &SimFeature::addFreeRemedies, scenario_, remedies_);
            return std::move(remedies_);
        }
        addRetries();
        addDetection();
        callEach(simFeatures(), &SimFeature::addFreeRemedies, scenario_, remedies_);
        addSavePoints();
        addCopies();
        callEach(simFeatures(), &SimFeature::addCostlyRemedies, scenario_, seen_, remedies_);
        return std::move(remedies_);
    }

private:
    void add(Message what, std::vector<Setting> settings) { remedies_.push_back({std::move(what), std::move(settings)}); }

    void addOfSystem() {
        const auto isSet = [this](const Setting& setting) {
            const Result<std::string> value = variation_.valueAt(setting.path);
            return value && *value == setting.value;
        };
        for (const SystemRemedy& remedy : scenario_.system->system->remedies) {
            std::vector<Setting> settings;
            settings.reserve(remedy.parameters.size());
            for (const auto& [name, value] : remedy.parameters) settings.push_back({std::string("system.") + name, value});
            if (!ranges::all_of(settings, isSet)) add(remedy.what, std::move(settings));
        }
    }

    void addRetries() {
        const auto seen = [this](Reason reason) { return seen_.has(reason); };
        if (ranges::none_of(std::array{Reason::taskError, Reason::attemptsUsedUp, Reason::timedOut, Reason::corrupted}, seen))
            return;
        const std::string attempts = std::to_string(std::min(file_.retry.maxAttempts * 3, 1000U));
        add({Text("Allow a task %1 attempts"), {attempts}}, {{"retry.attempts", attempts}});
        const std::string wait = roundedDuration(std::max({4 * file_.retry.backoff, seen_.longestAttempt, 0.001}));
        add({Text("Back off from %1, with full jitter"), {wait}}, {{"retry.backoff", wait}, {"retry.jitter", "full"}});
        if (!seen_.has(Reason::timedOut)) return;
        if (file_.retry.abandonedRuns) add({Text("Stop an attempt that has timed out"), {}}, {{"retry.abandoned", "stop"}});
        if (!file_.retry.budget)
            add({Text("Limit retries to a tenth of the first attempts"), {}}, {{"retry.budget.share", "0.1"}});
        const std::string timeout = roundedDuration(4 * file_.retry.timeout),
                          queue = std::to_string(scenario_.platform->totalCores());
        add({Text("Wait %1 before a timeout"), {timeout}}, {{"retry.timeout", timeout}});
        if (!file_.shedding.queue) add({Text("Shed load beyond a queue of %1"), {queue}}, {{"shedding.queue", queue}});
    }

    // Every beat is simulated, so a long run or a large cluster gets a longer interval than `least` seconds.
    void addHeartbeat(double least, int missedBeats) {
        constexpr double kMaxBeats = 100'000;
        const double affordable = seen_.length * static_cast<double>(computingNodeCount(*scenario_.platform)) / kMaxBeats;
        const double interval = inTwoDigits(std::max(least, affordable)), timeout = missedBeats * interval;
        add({Text("Suspect a node after %1 of silence"), {formatQuantity(timeout, Dimension::time)}},
            {{"detection", "heartbeat[interval=" + formatNumber(interval) + "s,timeout=" + formatNumber(timeout) + "s]"}});
    }

    void addDetection() {
        if (!file_.lineage) add({Text("Recompute lost results from their lineage"), {}}, {{"lineage", "true"}});
        if (file_.detection.use) {
            addHeartbeat(0.5, 4);
            if (seen_.has(Reason::suspected)) addHeartbeat(3, 20);
        }
        if (seen_.has(RecordKind::schedulerDown) && file_.schedulerHost.standby.kind != Standby::Kind::hot)
            add({Text("Keep a hot standby for the scheduler"), {}},
                {{"scheduler.takeover", "null"}, {"scheduler.standby", "hot"}});
    }

    void addSavePoints() {
        if (!seen_.has(RecordKind::computeFailed) || seen_.longestAttempt < 0.001) return;
        if (file_.savePoints.save.isOn()) {
            add({Text("Checkpoint at Daly's interval"), {}}, {{"savePoints.every", "daly"}});
            return;
        }
        const std::string every = roundedDuration(seen_.longestAttempt / 10), cost = roundedDuration(seen_.longestAttempt / 500);
        add({Text("Checkpoint every %1, if that takes %2"), {every, cost}},
            {{"savePoints.every", every}, {"savePoints.cost", cost}});
    }

    void addCopies() {
        const std::size_t nodes = computingNodeCount(*scenario_.platform);
        if (seen_.has(RecordKind::resultCorrupted) || seen_.has(RecordKind::transferCorrupted)) {
            if (!file_.checksums) add({Text("Verify checksums, if that takes 2 % longer"), {}}, {{"checksums.share", "0.02"}});
            if (nodes >= 3 && file_.copies.agree < 2)
                add({Text("Run three replicas of every task, of which two must agree"), {}},
                    {{"copies", R"({"count": 3, "agree": 2})"}});
        }
        if (nodes < 2) return;
        if (file_.secondAttempts.after == 0)
            add({Text("Start a speculative attempt after %1 times the expected time"), {"1.5"}},
                {{"secondAttempts.after", "1.5"}});
        if (file_.copies.count == 1) add({Text("Run two replicas of every task"), {}}, {{"copies", "2"}});
    }

    const Scenario& scenario_;
    const ScenarioFile& file_;
    ScenarioVariation variation_;
    RunSymptoms seen_;
    std::vector<Remedy> remedies_;
};

// The remedies that suit the run's symptoms, not yet simulated. `actual` must have the records of its tasks.
std::vector<Remedy> candidateRemedies(const Run& actual) { return RemedyCandidates(actual).all(); }

constexpr double kNoticeableDelay = 1.05;  // of the undisturbed makespan
constexpr double kEqualCost = 1.01;        // of the least

// A result that was lost after its task had finished counts as both busy and wasted in the metrics, and only once here.
double coreSecondsOf(const MeasuredRun& measured) {
    const Metrics& metrics = measured.measures.metrics();
    if (metrics.wastedSeconds == 0) return metrics.busySeconds;
    const CoreTime time = coreTimeOf(*measured.run);
    return std::clamp(time.work + time.lost + time.programs, metrics.busySeconds, metrics.busySeconds + metrics.wastedSeconds);
}

RunHarm harmOf(const MeasuredRun& measured) {
    const auto valueOr = [&](std::string_view name, double otherwise) {
        const Result<MeasureValue> found = measured.measures.value(name);
        return found ? found->value : otherwise;
    };
    const Metrics& metrics = measured.measures.metrics();
    return {.complete = measured.run->complete(),
            .lostData = valueOr("lostBlocks", 0),
            .wrongResults = valueOr("wrongResults", 0),
            .unfinished = static_cast<double>(measured.measures.fates().tasks - metrics.committed),
            .makespan = metrics.makespan,
            .cost = valueOr("cost", coreSecondsOf(measured))};
}

class RemedyTrials {
public:
    RemedyTrials(const ScenarioPtr& scenario, const Progress& progress)
        : scenario_(scenario), variation_(scenario->file), progress_(progress) {}

    Result<MeasuredRun> runWith(std::span<const Setting> settings) const {
        Result<ScenarioFile> file = variation_.with(settings);
        if (!file) return file.error();
        const Result<ScenarioPtr> scenario = resolveScenario(std::move(*file), *scenario_);
        if (!scenario) return scenario.error();
        RunControl control;
        control.progress.isPartOf(progress_);
        return simulateMeasured(*scenario, control, RecordDetail::full, Baseline::skipped);
    }

private:
    ScenarioPtr scenario_;
    ScenarioVariation variation_;
    const Progress& progress_;
};

// The deadline of the scenario's plan in seconds; 0 if it has none.
double plannedDeadline(const ScenarioFile& file) {
    const auto stated = file.plan.find("deadline");
    if (stated == file.plan.end()) return 0;
    const Result<double> seconds = parseQuantity(stated->second, Dimension::time);
    return seconds ? *seconds : 0;
}

void rankRemedies(std::vector<Remedy>& remedies) {
    double least = std::numeric_limits<double>::infinity();
    for (const Remedy& remedy : remedies)
        if (remedy.saves) least = std::min(least, remedy.run.cost);
    stableSort(remedies, {}, [&](const Remedy& remedy) {
        const double figure = remedy.saves ? std::max(remedy.run.cost, kEqualCost * least) : remedy.run.makespan;
        return std::tuple(!remedy.saves, !remedy.run.isSound(), remedy.run.unfinished, figure);
    });
}

}  // namespace

Result<RemedySearch> findRemedies(const ScenarioPtr& scenario, const Progress& progress) {
    const RemedyTrials trials(scenario, progress);
    const Result<MeasuredRun> actual = trials.runWith({});
    if (!actual) return actual.error();
    const Result<MeasuredRun> calm = trials.runWith(std::vector<Setting>{{"failures", "null"}});
    if (!calm) return calm.error();
    RemedySearch search{harmOf(*actual), harmOf(*calm), actual->measures.value("cost").ok()};

    const double deadline = plannedDeadline(scenario->file);
    const bool binds = deadline > 0 && search.undisturbed.makespan <= deadline && search.actual.makespan > deadline;
    search.needed = !search.actual.isSound() || binds || search.actual.makespan > kNoticeableDelay * search.undisturbed.makespan;
    if (!search.needed) return search;
    const double halfway = (search.actual.makespan + search.undisturbed.makespan) / 2;
    for (Remedy& remedy : candidateRemedies(*actual->run)) {
        const Result<MeasuredRun> run = trials.runWith(remedy.settings);
        if (progress.cancelled()) return failure("cancelled");
        if (!run) continue;  // the remedy conflicts with another part of the scenario
        remedy.run = harmOf(*run);
        const bool quick = binds ? remedy.run.makespan <= deadline : !search.actual.isSound() || remedy.run.makespan <= halfway;
        remedy.saves = remedy.run.isSound() && quick;
        search.remedies.push_back(std::move(remedy));
    }
    rankRemedies(search.remedies);
    return search;
}

}  // namespace loom
