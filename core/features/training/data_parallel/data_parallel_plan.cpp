#include "core/features/training/data_parallel/data_parallel_plan.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "core/base/portable.h"
#include "core/base/rng.h"
#include "core/base/unused_params.h"
#include "core/features/ranks/gang/gang_servers.h"
#include "core/features/training/data_parallel/data_parallel_messages.h"
#include "core/features/training/data_parallel/synchronous_law.h"
#include "core/features/training/learning/learner.h"
#include "core/features/training/model/timed_model.h"
#include "core/features/training/model/training_job.h"
#include "core/features/training/model/transformer.h"
#include "core/io/report/report.h"
#include "core/model/laws/training.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

constexpr double kFlowsSimulatedAtFirst = 10'000, kMaxSimulatedFlows = 2e7;
constexpr double kMaxLearningProducts = 1e11;  // samples times weights: about two minutes
constexpr double kMaxStragglerDraws = 3e8;
constexpr double kMaxPulledWeights = 1e8;  // the limit on the weights that all workers hold

std::vector<double> lastingWorkerFactors(const DataParallelPlan& plan) {
    const WorkerStragglers& stragglers = plan.settings.stragglers;
    std::vector<double> factors(plan.workers(), 1.0);
    RandomStream random(plan.seed, Purpose::rankNoise, 0);
    for (std::uint32_t rank = 0; rank < factors.size(); ++rank) {
        if (stragglers.spread > 0) factors[rank] = portable(random.logNormal(0, stragglers.spread));
        if (factors.size() - rank <= stragglers.slowWorkers) factors[rank] *= stragglers.slowFactor;
    }
    return factors;
}

Status checkDataWorkers(const DataParallelPlan& plan) {
    const DataParallelSettings& settings = plan.settings;
    const std::string workers = std::to_string(plan.workers());
    if (settings.backups() >= plan.workers())
        return settings.refusal(Message("`backups` must be fewer than the %1 workers", {workers}));
    if (settings.leastWorkers > plan.workers())
        return settings.refusal(Message("`minWorkers` is more than the %1 workers", {workers}));
    if (settings.stragglers.slowWorkers > plan.workers())
        return settings.refusal(Message("`slowWorkers` is more than the %1 workers", {workers}));
    if (plan.job->batch && *plan.job->batch < plan.gradientsOfStep())
        return settings.refusal(Message(
            "a batch of %1 leaves some of the %2 workers without a sample; raise the workload's `batch`, or take fewer `workers`",
            {*plan.job->batch, workers}));
    return Done{};
}

Status checkLearningEffort(const DataParallelPlan& plan) {
    const auto batch = static_cast<double>(plan.batch()), steps = static_cast<double>(plan.steps);
    if (plan.batch() > kMaxSamplesOfUpdate)
        return plan.settings.refusal(Message(
            "a model that really learns takes at most %1 samples a step; lower the workload's `batch`", {kMaxSamplesOfUpdate}));
    const auto weights = static_cast<double>(learnerWeights(*plan.job->learning));
    if (!plan.settings.isSynchronous() && weights * plan.workers() > kMaxPulledWeights)
        return plan.settings.refusal(
            Message("the workers' replicas of the model that really learns take too much memory; lower its `width`"));
    if (steps * batch * weights > kMaxLearningProducts)
        return plan.settings.refusal(
            Message("really learning from %1 samples would take too long; lower the workload's `steps`, `batch` or `width`",
                    {formatNumber(steps * batch)}));
    return Done{};
}

// Sets simulatedSteps, and refuses a run that would take too much simulated or real time.
Status boundDataParallelRun(DataParallelPlan& plan, const Platform& platform) {
    const DataParallelSettings& settings = plan.settings;
    const SynchronousLaw law(plan, platform);
    const auto steps = static_cast<double>(plan.steps);
    const auto exchanges = static_cast<double>(law.program().exchanges.size());
    const double flows = exchanges * (settings.servers ? plan.layout.waveFlows() + plan.workers() : 16.0 * plan.workers());
    plan.simulatedSteps = settings.simulatedSteps.value_or(static_cast<std::uint64_t>(1 + kFlowsSimulatedAtFirst / flows));
    const double simulated = settings.isSynchronous() ? std::min(steps, static_cast<double>(plan.simulatedSteps)) : steps;
    if (simulated > 1 && simulated * flows > kMaxSimulatedFlows)
        return settings.refusal(
            Message("%1 steps of %2 flows each are too many to simulate; %select{only synchronous steps repeat, so take fewer "
                    "`steps` or `shards`, or buckets=single|lower `simulate`}3",
                    {formatNumber(simulated), formatNumber(flows), settings.isSynchronous()}));
    if (settings.stragglers.chance > 0 && steps * std::max(plan.workers(), 64U) > kMaxStragglerDraws)
        return settings.refusal(
            Message("`stragglerChance` is drawn for every worker and step, and these are too many; take fewer `steps`"));
    if (!(steps * law.expectedSeconds() <= kMaxJobSeconds))
        return settings.refusal(
            Message("the job would take more than thirty years, or some of its nodes have no route to each other"));
    if (law.program().merged)
        plan.warnings.push_back(Message(
            "neighbouring buckets of the %1 travel as one, with the latencies of all; a little more communication is exposed",
            {law.program().buckets}));
    return plan.job->learning ? checkLearningEffort(plan) : Done{};
}

std::vector<GangRank> dataParallelRanks(const DataParallelPlan& plan) {
    // Bounds of the makespan are made of the work, so no worker may be faster than it says.
    const double factor = std::min(1.0, *std::min_element(plan.lastingFactors.begin(), plan.lastingFactors.end()));
    const double flopOfSample = (plan.costs.forward + plan.costs.backward) * factor * plan.costs.speed;
    const std::uint32_t sharing = plan.gradientsOfStep();
    std::vector<GangRank> ranks;
    for (std::uint32_t rank = 0; rank < plan.layout.rankNodes.size(); ++rank) {
        const NodeId node = plan.layout.rankNodes[rank];
        if (rank >= plan.workers()) {
            ranks.push_back({"server" + std::to_string(rank - plan.workers()), "servers", node});
            continue;
        }
        const auto samples =
            static_cast<double>(plan.samplesOf(plan.settings.isSynchronous() ? rank : plan.workers() - 1, sharing));
        ranks.push_back(
            {"worker" + std::to_string(rank), "workers", node, 1, static_cast<double>(plan.steps) * samples * flopOfSample});
    }
    return ranks;
}

// Sets layout and costs.
Status spreadDataParallelJob(DataParallelPlan& plan, const SystemInput& input) {
    const Result<GangSettings> gang = gangSettings(plan.settings.system, input.params, kDataParallelGang, {});
    if (!gang) return gang.error();
    const std::vector<NodeId> usable = GangServers(input.platform).working(gang->spares);
    if (usable.empty()) return plan.settings.refusal(Message("`spares` leaves no server to the workers"));
    const std::uint32_t most = std::min(plan.job->batch.value_or(kMaxDataParallelWorkers), kMaxDataParallelWorkers);
    Result<ShardLayout> layout = layOutShards(plan.settings, input.platform, usable, most + plan.settings.backups());
    if (!layout) return layout.error();
    plan.layout = std::move(*layout);
    if (Status checked = checkDataWorkers(plan); !checked) return checked;
    const Result<ReplicaCosts> costs = replicaCostsOf(*plan.job, plan.settings, input, plan.gradientsOfStep(), plan);
    if (!costs) return costs.error();
    plan.costs = *costs;
    return Done{};
}

void warnOfUnusedWorkerParams(const Params& params, const DataParallelSettings& settings, Messages& warnings) {
    if (settings.stragglers.slowWorkers == 0) warnOfUnusedParams(params, {"slowFactor"}, "slowWorkers", warnings);
    if (settings.stragglers.chance == 0) warnOfUnusedParams(params, {"stragglerFactor"}, "stragglerChance", warnings);
    if (settings.servers && settings.servers->consistency != Consistency::staleSync)
        warnOfUnusedParams(params, {"slack"}, "consistency=stale", warnings);
    if (settings.isSynchronous() && params.isGiven("damping"))
        warnings.push_back(
            Message("`%1` has no effect with %2=%3", {"damping", "consistency", "sync"}).tagged(MessageTag::unusedSetting));
}

void warnOfUnusedBucketParams(const Params& params, DataParallelPlan& plan) {
    const Bucketing bucketing = plan.settings.bucketing;
    const bool gathersLayers = plan.costs.zero == 3 && bucketing == Bucketing::size;
    if (bucketing != Bucketing::layer && !gathersLayers) warnOfUnusedLayers(*plan.job, plan);
    if (bucketing != Bucketing::size || gathersLayers)
        warnOfUnusedParams(params, {"bucket", "firstBucket"}, gathersLayers ? "zero=0|1|2" : "buckets=size", plan.warnings);
}

Result<std::shared_ptr<SystemPlan>> planDataParallel(const Result<DataParallelSettings>& settings, const SystemInput& input) {
    if (!settings) return settings.error();
    const JobForm<TrainingJob>::Made job = input.job.get<TrainingJob>();
    if (!job) return job.error();
    auto plan = std::make_shared<DataParallelPlan>();
    plan->job = *job;
    plan->settings = *settings;
    plan->settings.modelRevision = input.setting.modelRevision;
    plan->network = input.setting.network;
    plan->seed = input.seed;
    if (const Status spread = spreadDataParallelJob(*plan, input); !spread) return spread.error();
    // Assumed: a checkpoint is written at 1 GB/s from each server.
    const double saveSeconds = plan->costs.savedBytes / 1e9 / GangServers(input.platform).countOf(plan->layout.rankNodes);
    const Result<GangSettings> gang =
        gangSettings(settings->system, input.params, kDataParallelGang, {plan->costs.savedBytes, saveSeconds});
    if (!gang) return gang.error();
    plan->gang = *gang;
    plan->steps = (*job)->steps ? *(*job)->steps : stepsOfTraining(**job, static_cast<std::uint32_t>(plan->batch()));
    plan->gang.outlivesRanks = !settings->isSynchronous() || settings->backups() > 0;
    plan->minRanks = settings->leastWorkers < plan->workers() ? settings->leastWorkers : 0;
    plan->lastingFactors = lastingWorkerFactors(*plan);
    if (const Status bounded = boundDataParallelRun(*plan, input.platform); !bounded) return bounded.error();
    if (const Status added = plan->addRanks(settings->system, dataParallelRanks(*plan), input); !added) return added.error();
    warnOfUnusedWorkerParams(input.params, *settings, plan->warnings);
    warnOfUnusedBucketParams(input.params, *plan);
    return std::shared_ptr<SystemPlan>(std::move(plan));
}

bool areWorkersAlike(const DataParallelPlan& plan, const SynchronousLaw& law) {
    const auto [least, most] = std::minmax_element(law.loads().begin(), law.loads().end());
    return *least == *most && plan.settings.stragglers.chance == 0;
}

// The mean time in which all workers but the backups deliver a gradient each.
ExpectedFigure synchronousStepLaw(const DataParallelPlan& plan, const SynchronousLaw& law) {
    const Figure step{"stepSeconds", law.expectedSeconds()};
    Message note =
        law.programLaw().isExact() ? Message() : Message("the formulas of its collectives are not exact on this cluster");
    if (!plan.settings.servers)
        return {step, Message("t_f + max(t_b, e_last) + t_opt, e_j = max(e_j−1, ready_j) + T(bucket j)"), "Li et al., VLDB 2020",
                note};
    if (!areWorkersAlike(plan, law)) note = Text("all workers are assumed to push at the same time");
    return {step, Message("pull + t_f + max(t_b, end of the pushes) + t_opt / shards, each wave by its busiest link"),
            "Li et al., OSDI 2014", note};
}

ExpectedFigure asynchronousStepLaw(const DataParallelPlan& plan, const SynchronousLaw& law) {
    const WorkerStragglers& stragglers = plan.settings.stragglers;
    const MessageCost alone = law.waveAlone();
    double rate = 0, slowest = 0;
    for (const double load : law.loads()) {
        const double seconds = law.seconds(load * (1 + stragglers.chance * (stragglers.factor - 1)), alone, alone);
        rate += 1 / seconds;
        slowest = std::max(slowest, seconds);
    }
    const bool free = plan.settings.servers->consistency == Consistency::async;
    const double servers =
        std::max(plan.costs.bytes * law.wave().beta, plan.costs.update / plan.layout.shards() * plan.workers());
    return {{"stepSeconds", std::max(free ? plan.workers() / rate : slowest, servers)},
            free ? Message("max(n / Σ 1/T_w, n P / (shards B))") : Message("max(T of the slowest, n P / (shards B))"),
            "Ho et al., NIPS 2013",
            free ? Message("no two workers are assumed to meet on a link")
                 : Message("in the long run, where no two workers meet on a link and the slack hides all stragglers by chance")};
}

// Metrics that follow from the makespan, which holds the goodput.
void addStepRates(const DataParallelPlan& plan, const ExpectedFigure& step, std::vector<ExpectedFigure>& all) {
    const double seconds = all.front().figure.value / static_cast<double>(plan.steps);
    if (!(seconds > 0)) return;
    const auto add = [&](const char* name, double value, const Text& formula) {
        all.push_back({{name, value}, formula, step.source, Message()});
    };
    const auto batch = static_cast<double>(plan.batch());
    add("samplesPerSecond", batch / seconds, Text("steps × batch / makespan"));
    add("gradientsPerSecond", plan.gradientsOfStep() / seconds, Text("steps × n / makespan"));
    add("scalingEfficiency", plan.aloneSeconds() / plan.workers() / seconds, Text("time of one worker alone / (n makespan)"));
}

void addStalenessLaws(const DataParallelPlan& plan, std::vector<ExpectedFigure>& all) {
    const bool free = !plan.settings.isSynchronous() && plan.settings.servers->consistency == Consistency::async;
    if (!free && !plan.settings.isSynchronous()) return;
    const double staleness = free ? plan.workers() - 1 : 0;
    if (free)
        all.push_back(
            {{"meanStaleness", staleness}, Message("n − 1"), "Mitliagkas et al., Allerton 2016", Message("in the long run")});
    if (plan.job->learning && plan.job->learning->model == Learning::Model::quadratic)
        all.push_back({{"stableRate", laws::staleDescentLimit(staleness)},
                       Message("2 sin(π / (2 (2τ + 1))) / λ"),
                       "Levin and May, 1976",
                       free ? Message("all gradients are assumed to be equally stale") : Message()});
}

}  // namespace

std::uint64_t DataParallelPlan::samplesOf(std::uint32_t place, std::uint32_t among) const {
    return shareOf({0, costs.batchFor(among)}, settings.backups() > 0 ? 0 : place, among).count;
}

double DataParallelPlan::straggling(std::uint32_t rank, std::uint64_t step) const {
    if (settings.stragglers.chance == 0) return 1;
    RandomStream random(seed, Purpose::rankNoise, 1 + step * kMaxDataParallelWorkers + rank);
    return random.uniform() < settings.stragglers.chance ? settings.stragglers.factor : 1;
}

StepProgram DataParallelPlan::programOf(const CollectiveGroup& group) const {
    if (!settings.servers) return ddpProgram(costs, settings, group);
    StepProgram program = teamProgram(costs, settings, group, layout.waveFlows() + 2.0 * workers());
    program.foldAbove /= static_cast<double>(layout.teams.size());
    return program;
}

std::vector<ExpectedFigure> DataParallelPlan::laws() const {
    const SynchronousLaw law(*this, *platform);
    // Workers that are alike stay in step without a barrier, unless they queue for their updates.
    const bool inStep = settings.isSynchronous() || (areWorkersAlike(*this, law) && costs.update == 0);
    const ExpectedFigure step = inStep ? synchronousStepLaw(*this, law) : asynchronousStepLaw(*this, law);
    std::vector<ExpectedFigure> all =
        gangLaws({{"makespan", static_cast<double>(steps) * step.figure.value}, Message("steps × step"), step.source, step.note});
    all.push_back(step);
    addStepRates(*this, step, all);
    if (!settings.servers) {
        const StepLaw::Times times = law.programLaw().times(law.decisive(law.loads()));
        all.push_back({{"exposedSeconds", times.end - times.computing},
                       Message("max(0, e_last − t_b)"),
                       step.source,
                       areWorkersAlike(*this, law)
                           ? step.note
                           : Message("of the slowest worker; faster ones also stand still in collectives that it hides")});
    }
    addStalenessLaws(*this, all);
    return all;
}

std::shared_ptr<RecordSink> DataParallelPlan::tally() const { return makeDataParallelTally(*this); }

std::unique_ptr<RuleFold> DataParallelPlan::rules() const { return makeDataParallelRules(*this); }

std::vector<Figure> DataParallelPlan::figures(const SystemTotals& totals) const { return dataParallelFigures(*this, totals); }

std::vector<ReportTable> DataParallelPlan::tables(const SystemTotals& totals) const { return dataParallelTables(*this, totals); }

System ddpSystem() {
    return {.entry = ddpEntry(),
            .words = dataParallelTexts(),
            .plan = [](const SystemInput& input) { return planDataParallel(ddpSettings(input.params), input); },
            .accepts = {&TrainingJob::kForm},
            .family = "training",
            .remedies = gangRemedies({{Text("Continue with the remaining workers"), {{"minWorkers", "1"}}}}),
            .readsGpuMemory = true};
}

System parameterServerSystem() {
    return {.entry = parameterServerEntry(),
            .words = dataParallelTexts(),
            .plan = [](const SystemInput& input) { return planDataParallel(parameterServerSettings(input.params), input); },
            .accepts = {&TrainingJob::kForm},
            .family = "training",
            .remedies = gangRemedies({{Text("Let no worker wait for another"), {{"consistency", "async"}}}}),
            .variedParameter = "consistency",
            .variedValues = {"sync", "async"},
            .readsGpuMemory = true};
}

}  // namespace loom
