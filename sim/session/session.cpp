#include "sim/session/session.h"

#include <optional>
#include <utility>

#include "core/model/graph/graph_builder.h"
#include "core/extension/core_feature.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/schedule/own_schedulers.h"
#include "sim/extension/sim_feature.h"
#include "sim/loop/clocks.h"
#include "sim/session/can_begin.h"
#include "sim/session/logged_run.h"
#include "sim/session/measured_run.h"
#include "sim/session/scheduled_graphs.h"
#include "sim/world/virtual/sim_world.h"

namespace loom {

namespace {

// Hands a whole run's decisions to somebody who asks for no moments.
class PlainLog final : public RunLog {
public:
    explicit PlainLog(DecisionLog& log) : log_(&log) {}
    [[nodiscard]] bool wants(TaskId task) const override { return log_->wants(task); }
    void record(Decision decision) override { log_->record(std::move(decision)); }
    void moment(Time) override {}
    void recovered(Decision) override {}

private:
    DecisionLog* log_;
};

DiskModel disksOf(const Scenario& scenario) {
    DiskModel disks = scenario.file.disks;
    // Blocks and flows use the disks as saved states do.
    disks.savedStates = firstAnswer(simFeatures(), &SimFeature::usesDisks, scenario) || scenario.system != nullptr;
    for (const TaskTerms& terms : scenario.graph->distinctTerms()) disks.savedStates = disks.savedStates || terms.save.bytes > 0;
    disks.savedStates = disks.savedStates || (scenario.savePlan != nullptr && scenario.savePlan->movesStates());
    return disks;
}

// Only after a failure does a task that has committed run again.
bool mayFail(const Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (!platform.node(NodeId(n)).stateProfile.empty()) return true;
    return !scenario.file.failures.empty() || scenario.file.detection.use.has_value() || firstAnswer(simFeatures(), &SimFeature::movesNodes, scenario) ||
           scenario.system != nullptr || platform.edgeDevices() != nullptr;
}

Status checkAutoscaler(const Scenario& scenario, const ScheduledGraphs& graphs) {
    const std::optional<Spec>& rule = scenario.file.autoscaling.rule;
    if (!rule) return Done{};
    if (const std::string* expander = rule->find("expander"); expander != nullptr && *expander == "price" && scenario.tariff == nullptr)
        return failureAt("autoscaler", "the expander 'price' needs the key 'prices'");
    const Spec* planner = graphs.planner();
    if (planner == nullptr || scenario.graph->taskCount() == 0) return Done{};
    return failure(
        "scheduler '%1' plans before the run, for a cluster of one size; an autoscaler needs a scheduler that decides while the "
        "run goes on, such as fifo",
        {planner->text()});
}

// `own` may be null.
Result<RunPtr> simulateWith(Scheduler* own, const ScenarioPtr& scenario, RunControl& control, const RunStarted& started,
                            RecordDetail detail, RunLog* log, ResponseTally* responses = nullptr, const Run* baseline = nullptr) {
    const double begun = steadySeconds();
    const double cpuBegun = threadSeconds();
    const ScenarioFile& file = scenario->file;
    const Platform& platform = *scenario->platform;
    Result<ScheduledGraphs> graphs = ScheduledGraphs::open(*scenario, own, log, &control.progress);
    if (!graphs) return graphs.error();
    if (const Status possible = checkAutoscaler(*scenario, *graphs); !possible) return possible.error();
    if (const Status loads = checkEach(simFeatures(), &SimFeature::checkRun, *scenario); !loads) return loads.error();
    if (own == nullptr && log == nullptr)
        if (auto made = firstAnswer(simFeatures(), &SimFeature::simulateElsewhere, scenario, control.progress)) {
            if (*made && started && (**made)->outcome != Outcome::cancelled) started(**made);
            return std::move(*made);
        }
    const DiskModel disks = disksOf(*scenario);
    const FailurePlan failures = settledFailures(*scenario);
    Result<NetworkModel> network = makeNetworkModel(file.network, platform, SimWorld::capacitiesBeyondLinks(platform, disks, failures),
                                                    scenario->system != nullptr);
    if (!network) return network.error();
    Result<Plan> plan = graphs->plan();
    if (!plan) return plan.error();

    const auto run = std::make_shared<Run>();
    run->scenario = scenario;
    run->trace = std::make_shared<Trace>();
    run->detail = detail;
    run->keepsPictures = control.wantsPictures;
    if (baseline != nullptr) {
        run->baselineMakespan = baseline->totals.lastCommit.seconds();
        run->baselineCost = billOf(*baseline).value_or(Bill()).cost;
    }
    run->plan = std::move(plan->placements);
    run->search = std::move(plan->search);
    control.progress.begin(scenario->graph->taskCount());
    Conduct conduct(*run, graphs->graphs(run->plan));
    if (started) started(run);
    SimWorld world(platform, std::move(*network), failures, file.seed, Disks(platform, disks, file.network.name != "unshared"),
                   platform.sharesCores() ? std::make_unique<SharedCores>(platform, *scenario->graph) : nullptr, scenario->graph.get());
    conduct.play(world, control, responses);
    run->totals.busySeconds /= platform.slotsPerCore();
    if (const SharedCores* shared = world.sharedCores()) run->totals.busySeconds = shared->busySeconds();
    run->cpuSeconds = threadSeconds() - cpuBegun;
    run->wallSeconds = steadySeconds() - begun;
    return RunPtr(run);
}

// The complete run of the scenario's baseline, or null. A scheduler of the calling program is not asked for a
// second run, because it may learn from each.
RunPtr simulateBaseline(const Scenario& scenario, RunControl& control, Baseline wanted) {
    if (wanted == Baseline::skipped || (scenario.file.ownSchedulers && !scenario.file.ownSchedulers->makers.empty())) return nullptr;
    std::optional<ScenarioFile> file = firstAnswer(coreFeatures(), &CoreFeature::baselineOf, scenario);
    if (!file || control.pending()) return nullptr;
    const Result<ScenarioPtr> free = resolveScenario(std::move(*file), scenario);
    if (!free) return nullptr;
    const RecordDetail detail = scenario.tariff != nullptr ? detailForBill(**free) : RecordDetail::none;
    const Result<RunPtr> run = simulateWith(nullptr, *free, control, {}, detail, nullptr);
    return run && (*run)->complete() ? *run : nullptr;
}

}  // namespace

Status checkRunCanBegin(const Scenario& scenario) {
    const Result<ScheduledGraphs> graphs = ScheduledGraphs::open(scenario, nullptr, nullptr, nullptr);
    if (const Status loads = checkEach(simFeatures(), &SimFeature::checkRun, scenario); !loads) return loads;
    return graphs ? checkAutoscaler(scenario, *graphs) : graphs.error();
}

Result<RunPtr> simulateLogged(const ScenarioPtr& scenario, RunControl& control, const RunStarted& started, RecordDetail detail, RunLog* log) {
    return simulateWith(nullptr, scenario, control, started, detail, log);
}

Result<RunPtr> simulateUnder(Scheduler& scheduler, const ScenarioPtr& scenario, RunControl& control, const RunStarted& started,
                             RecordDetail detail, RunLog* log) {
    return simulateWith(&scheduler, scenario, control, started, detail, log);
}

Result<RunPtr> simulate(ScenarioPtr scenario, RunControl& control, const RunStarted& started, RecordDetail detail, Baseline wanted) {
    return simulateWith(nullptr, scenario, control, started, detail, nullptr, nullptr, simulateBaseline(*scenario, control, wanted).get());
}

Baseline baselineFor(const std::vector<std::string>& metrics) {
    for (const std::string& name : metrics)
        if (const MeasureDef* measure = findMeasure(name); measure != nullptr && measure->needsBaseline) return Baseline::simulated;
    return Baseline::skipped;
}

Result<MeasuredRun> simulateMeasured(const ScenarioPtr& scenario, RunControl& control, RecordDetail detail, Baseline wanted) {
    std::optional<ResponseTally> tally;
    if (detail == RecordDetail::none) tally.emplace(*scenario->graph, mayFail(*scenario));
    const RunPtr baseline = simulateBaseline(*scenario, control, wanted);
    const Result<RunPtr> run = simulateWith(nullptr, scenario, control, {}, detail, nullptr, tally ? &*tally : nullptr, baseline.get());
    if (!run) return run.error();
    return MeasuredRun{*run, RunMeasures(**run, tally && (*run)->detail == detail ? tally->finish() : std::nullopt)};
}

ScenarioPtr withoutAssumedDependencies(const Scenario& scenario) {
    if (!scenario.report.assumesDependencies() || scenario.system != nullptr || scenario.graph->dataCount() > 0) return nullptr;
    GraphBuilder builder;
    for (std::size_t task = 0; task < scenario.graph->taskCount(); ++task) builder.addTask(attributesOf(*scenario.graph, TaskId(task)));
    return withGraph(scenario, std::move(*builder.build()));
}

Result<double> makespanOf(const ScenarioPtr& scenario, RunControl& control) {
    const Result<RunPtr> run = simulateLogged(scenario, control, {}, RecordDetail::none, nullptr);
    if (!run) return run.error();
    if (!(*run)->complete()) return failure((*run)->failure);
    return (*run)->totals.lastCommit.seconds();
}

Result<Plan> planOnly(const Scenario& scenario, Progress* progress) {
    Result<ScheduledGraphs> graphs = ScheduledGraphs::open(scenario, nullptr, nullptr, progress);
    if (!graphs) return graphs.error();
    if (const Spec* online = graphs->online())
        return failure("scheduler '%1' decides while the run goes on and has no plan; use 'run'", {online->text()});
    const Progress unwatched;
    if (const auto made = firstAnswer(simFeatures(), &SimFeature::simulateElsewhere, std::make_shared<const Scenario>(scenario),
                                      progress != nullptr ? *progress : unwatched))
        return *made ? Result<Plan>(Plan{(**made)->plan, {}}) : made->error();
    return graphs->plan();
}

Status watchDecisions(ScenarioPtr scenario, RunControl& control, DecisionLog& log) {
    PlainLog plain(log);
    Result<ScheduledGraphs> graphs = ScheduledGraphs::open(*scenario, nullptr, &plain, &control.progress);
    if (!graphs) return graphs.error();
    if (graphs->online() == nullptr) {
        if (const Result<Plan> plan = graphs->plan(); !plan) return plan.error();
        return Done{};
    }
    const Result<RunPtr> run = simulateLogged(scenario, control, {}, RecordDetail::none, &plain);
    if (!run) return run.error();
    if ((*run)->outcome == Outcome::failed) return failure((*run)->failure);
    return Done{};
}

}  // namespace loom
