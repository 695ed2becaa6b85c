#include "core/features/streams/streaming_plan.h"

#include <cmath>

#include "core/base/ranges.h"
#include "core/features/storage/storage.h"
#include "core/features/streams/stream_job.h"
#include "core/features/streams/stream_traffic.h"
#include "core/features/streams/streaming_figures.h"
#include "core/features/streams/streaming_laws.h"
#include "core/features/streams/streaming_rules.h"
#include "core/features/streams/streaming_sizing.h"
#include "core/io/archive/run_schema.h"
#include "core/io/report/report.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/platform/location.h"
#include "core/scenario/scenario.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

constexpr int kMaxStreamCheckpoints = 1'000'000, kMaxScalingWindows = 100'000;
constexpr std::uint32_t kLeastFluidBuffer = 100;  // events; below it, random blocking costs more than 1 % of the throughput
constexpr std::size_t kFewKeysPerSubtask = 20;    // below it, a subtask's number of keys varies by more than a fifth

// Sets job, initial and most.
Status chooseStreamParallelism(StreamingPlan& plan, StreamJob job, const Platform& platform) {
    const StreamingSettings& settings = plan.settings;
    const std::uint32_t cores = platform.totalCores();
    job.execution = settings.execution;
    for (const StreamOperator& op : job.operators) {
        const std::uint32_t useful = std::min({settings.maxParallelism, settings.mostSubtasksOf(op), cores});
        if (settings.keyGroups > 0U && op.parallelism > settings.mostSubtasksOf(op))
            return failure("streaming: the parallelism of '%1' is higher than the number of `keyGroups`", {op.name});
        plan.initial.push_back(op.parallelism.value_or(1));
        plan.most.push_back(settings.autoscales ? std::max(useful, plan.initial.back()) : op.parallelism.value_or(useful));
    }
    if (const std::uint32_t slots = subtaskCount(job.slotsFor(plan.initial)); slots > cores)
        return job.execution.sharesSlots
                   ? failure(
                         "streaming: the job's highest parallelism needs %1 slots with a core each, and the cluster has only %2",
                         {slots, cores})
                   : failure("streaming: the job has %1 subtasks, which need a core each, and the cluster has only %2",
                             {slots, cores});
    if (!settings.autoscales) plan.initial = plan.most = balanceParallelism(job, platform, plan.initial, plan.most, cores);
    for (std::size_t o = 0; o < plan.most.size(); ++o) job.operators[o].hashKeys(settings.keyGroupsFor(plan.most[o]));
    plan.job = std::make_shared<const StreamJob>(std::move(job));
    return Done{};
}

Status checkStreamLength(const StreamingPlan& plan, const StreamBottleneck& bottleneck) {
    const StreamingSettings& settings = plan.settings;
    const std::string& name = plan.job->operators[bottleneck.op].name;
    if (bottleneck.rate == 0) return failure("streaming: no route leads to some subtasks of '%1'", {name});
    if (settings.checkpointInterval > 0 && settings.checkpointPause >= settings.checkpointInterval)
        return failure("streaming: `checkpointPause` must be shorter than `checkpointInterval`");
    const double growth = static_cast<double>(plan.most[bottleneck.op]) / plan.initial[bottleneck.op];
    const double length = plan.job->duration * std::max(1.0, plan.job->meanRate / (bottleneck.rate * growth));
    if (length > kMaxJobSeconds) return failure("streaming: '%1' would need more than thirty years for its events", {name});
    if (settings.checkpointInterval > 0 && length > kMaxStreamCheckpoints * settings.checkpointInterval)
        return failure("streaming: a run of %1 would have more than %2 checkpoints; lengthen `checkpointInterval`",
                       {formatQuantity(length, Dimension::time), kMaxStreamCheckpoints});
    if (settings.autoscales && plan.job->duration > kMaxScalingWindows * settings.scaling.window)
        return failure("streaming: the duration may hold at most %1 of the autoscaler's `window`", {kMaxScalingWindows});
    return Done{};
}

// Finds the operators at which latency depends on the order of single events, which a fluid does not have.
class StreamLatencyCheck {
public:
    // A job that `stops`, for failures or checkpoints, has a backlog afterwards however light its load is.
    StreamLatencyCheck(const StreamJob& job, const std::vector<OperatorCapacity>& capacities, bool stops)
        : job_(job), capacities_(capacities), peaks_(job.peakRates()), loads_(peaks_.size()), fills_(peaks_.size()) {
        for (std::size_t o = 0; o < loads_.size(); ++o) {
            loads_[o] = peaks_[o] / capacities[o].networkLimit;
            for (std::size_t i = 0; i < capacities[o].rates.size(); ++i)
                loads_[o] = std::max(loads_[o], peaks_[o] * capacities[o].shares[i] / capacities[o].rates[i]);
            highest_ = std::max(highest_, loads_[o]);
        }
        for (std::size_t o = loads_.size(); o-- > 0;) {
            if (loads_[o] > 1 || (stops && loads_[o] == highest_)) fills_[o] = true;
            for (const std::uint32_t input : job.operators[o].upstream) fills_[input] = fills_[input] || fills_[o];
        }
    }

    // Events of several sources compete for a full buffer, and a sender misses turns while it works or waits elsewhere.
    [[nodiscard]] const StreamOperator* contendedMerge() const {
        const std::size_t several = loads_.size();
        std::vector<std::size_t> sources;
        for (std::size_t o = 0; o < loads_.size(); ++o) {
            const StreamOperator& op = job_.operators[o];
            std::size_t source = op.isSource() ? o : sources[op.upstream.front()];
            bool missesTurns = false;
            for (const std::uint32_t input : op.upstream) {
                const StreamOperator& sender = job_.operators[input];
                if (sources[input] != source) source = several;
                if (std::ranges::min(capacities_[input].rates) * std::min(1.0, sender.selectivity) < 2 * peaks_[o] / highest_)
                    missesTurns = true;
                for (const std::uint32_t next : sender.downstream) missesTurns = missesTurns || (next != o && fills_[next]);
            }
            if (fills_[o] && op.upstream.size() > 1 && source == several && missesTurns) return &op;
            sources.push_back(source);
        }
        return nullptr;
    }

    // The shares of a core hold while the loads keep their proportions, which sources with a backlog each need not do.
    [[nodiscard]] const StreamOperator* contendedCores() const {
        if (ranges::count_if(job_.operators, &StreamOperator::isSource) < 2) return nullptr;
        for (std::size_t o = loads_.size(); o-- > 0;)
            if (fills_[o] && std::ranges::min(capacities_[o].coreShares) < 1 - kError) return &job_.operators[o];
        return nullptr;
    }

    // Of n events at a bottleneck's subtask, about sqrt(n) are due to chance. Three times that must be small beside its backlog.
    [[nodiscard]] const StreamOperator* randomBacklog() const {
        for (std::size_t o = 0; o < loads_.size(); ++o) {
            if (!(job_.isExponential || hasRandomKeys(o)) || loads_[o] < kNearly * std::max(1.0, highest_)) continue;
            // Subtasks without keys are equally busy, so chance evens out among them.
            const double capacity = capacities_[o].rates.front() / (hasRandomKeys(o) ? 1 : capacities_[o].shares.front());
            for (std::size_t source = 0; source < loads_.size(); ++source) {
                double events = 0, backlog = 0, from = 0;
                for (const SourceRateStep& step : job_.operators[source].steps) {
                    const double load = step.rate > 0 ? loads_[o] * step.rate / peaks_[source] : 0;
                    if (load >= kNearly) {
                        const double served = capacity * (step.until - from);
                        events += load * served;
                        backlog += std::abs(load - 1) * served;
                    }
                    from = step.until;
                }
                if (3 * std::sqrt(events) > kError * backlog) return &job_.operators[o];
            }
        }
        return nullptr;
    }

    // Without a backlog, short waits count. The model computes them for one even sender; M/D/1 estimates what that may hide.
    [[nodiscard]] const StreamOperator* unevenArrivals() const {
        if (job_.isExponential || highest_ * kNearly > 1) return nullptr;
        std::vector<bool> sendsUnevenly;
        const StreamOperator* worst = nullptr;
        double total = 0, hidden = 0, longest = 0;
        for (std::size_t o = 0; o < loads_.size(); ++o) {
            const StreamOperator& op = job_.operators[o];
            const bool isUneven = op.upstream.size() > 1 || (!op.isSource() && sendsUnevenly[op.upstream.front()]);
            sendsUnevenly.push_back(isUneven || hasRandomKeys(o) ||
                                    (!op.isSource() && job_.operators[op.upstream.front()].selectivity > 1));
            const double service = op.meanRate * op.yield / capacities_[o].rates.front(), load = std::min(loads_[o], kNearly);
            const double wait = isUneven && !capacities_[o].isChained ? service * load / (2 * (1 - load)) : 0;
            total += service;
            total += op.meanRate * op.yield * streamExchangeTime(job_, capacities_, o);
            hidden += wait;
            if (wait > longest) worst = &op;
            longest = std::max(longest, wait);
        }
        return hidden > kError * total ? worst : nullptr;
    }

private:
    static constexpr double kError = 0.03;
    static constexpr double kNearly = 0.9;  // assumed: chance can make up the difference between loads in this ratio

    [[nodiscard]] bool hasRandomKeys(std::size_t op) const {
        return job_.operators[op].keys > 1U && capacities_[op].rates.size() > 1;
    }

    const StreamJob& job_;
    const std::vector<OperatorCapacity>& capacities_;
    std::vector<double> peaks_, loads_;  // a load is the peak rate over the capacity of the busiest subtask or link
    std::vector<bool> fills_;            // whether the operator's buffers may become full
    double highest_ = 0;
};

void warnOfStreamLatency(StreamingPlan& plan, bool hasFailures) {
    const bool pauses = shareBetweenCheckpoints(plan.settings) < 1;
    const StreamLatencyCheck check(*plan.job, plan.capacities, pauses || hasFailures);
    if (const StreamOperator* op = check.contendedMerge())
        plan.warnings.push_back(
            Message("streaming: latency and throughput may be more than 3 % off, because events of several sources compete for "
                    "the full buffers of '%1'",
                    {op->name}));
    if (const StreamOperator* op = check.contendedCores())
        plan.warnings.push_back(
            Message("streaming: throughput under a backlog may be more than 3 % off, because events of several sources "
                    "compete for the cores of '%1'",
                    {op->name}));
    if (const StreamOperator* op = check.randomBacklog())
        plan.warnings.push_back(Message(
            "streaming: latency may be more than 3 % off, because the backlog of '%1' is small enough to depend on chance",
            {op->name}));
    if (const StreamOperator* op = pauses ? nullptr : check.unevenArrivals())
        plan.warnings.push_back(
            Message("streaming: latency may be a few service times higher than simulated, because events reach '%1' unevenly",
                    {op->name}));
}

// Whether a chained operator cannot take `peak` events/s, and has inherited shares that are clearly uneven.
bool inheritsHarmfulSkew(const OperatorCapacity& capacity, double peak) {
    constexpr double kClearSkew = 1.2;
    const auto busiest = static_cast<std::size_t>(std::ranges::max_element(capacity.shares) - capacity.shares.begin());
    const double share = capacity.shares[busiest];
    return capacity.isChained && peak * share > capacity.rates[busiest] &&
           share * static_cast<double>(capacity.shares.size()) > kClearSkew;
}

// Warns of keys that have no effect, and of jobs for which the fluid model is known to be inexact.
void warnOfStreamOperators(const StreamJob& job, const std::vector<OperatorCapacity>& capacities, Messages& warnings) {
    const std::vector<double> peaks = job.peakRates();
    const bool hasSeveralSources = ranges::count_if(job.operators, &StreamOperator::isSource) > 1;
    for (std::size_t o = 0; o < peaks.size(); ++o) {
        const StreamOperator& op = job.operators[o];
        if (op.swing == 0 && op.period != kDefaultStreamPeriod)
            warnings.push_back(Message("streaming: the `period` of '%1' has no effect without a `swing`", {op.name})
                                   .tagged(MessageTag::unusedSetting));
        if (!op.changes.empty() && op.changes.back().at >= job.duration)
            warnings.push_back(Message("streaming: the `changes` of '%1' have no effect from the end of `duration` on", {op.name})
                                   .tagged(MessageTag::unusedSetting));
        if (hasSeveralSources && peaks[o] > capacities[o].networkLimit)
            warnings.push_back(
                Message("streaming: the network may limit '%1' more than in reality, because the model divides links "
                        "by the mean traffic of the sources",
                        {op.name}));
        if (const std::vector<double>& shares = capacities[o].shares;
            !op.groupShares.empty() && shares.size() > 1 && op.keys > 1U && op.keys < kFewKeysPerSubtask * shares.size())
            warnings.push_back(
                Message("streaming: '%1' has so few keys that their hashes decide its capacity; its busiest subtask gets %2 % of "
                        "the events, and other keys may give another share",
                        {op.name, formatNumber(100 * std::ranges::max(shares), 3)}));
        if (inheritsHarmfulSkew(capacities[o], peaks[o]))
            warnings.push_back(
                Message("streaming: '%1' is chained to its input, whose keys overload one of its subtasks; `rebalance` would "
                        "spread its events evenly",
                        {op.name}));
        if (job.isExponential && op.buffer < kLeastFluidBuffer)
            warnings.push_back(
                Message("streaming: random bursts would often fill the small buffer of '%1', so its real throughput is lower "
                        "than simulated",
                        {op.name}));
    }
}

// `state` is the B of state on the node that has most.
void warnOfStreamSettings(StreamingPlan& plan, const Params& params, double state) {
    const StreamingSettings& settings = plan.settings;
    const double checkpoint = settings.checkpointPause + state / settings.stateBandwidth;
    if (settings.checkpointInterval > 0 && checkpoint > settings.checkpointTimeout)
        plan.warnings.push_back(
            Message("streaming: a checkpoint needs %1 and expires after %2; spread the state over more nodes, or raise "
                    "`stateBandwidth` or `checkpointTimeout`",
                    {formatQuantity(checkpoint, Dimension::time), formatQuantity(settings.checkpointTimeout, Dimension::time)}));
    if (params.has("keyGroups") &&
        ranges::none_of(plan.job->operators, [](const StreamOperator& op) { return op.keys.has_value(); }))
        plan.warnings.push_back(
            Message("streaming: `keyGroups` has no effect, because no operator has `keys`").tagged(MessageTag::unusedSetting));
}

// Sets firstTasks.
Result<TaskGraph> buildStreamSlots(StreamingPlan& plan, const NodeInfo& slowest) {
    const StreamJob& job = *plan.job;
    const std::vector<std::uint32_t> slots = job.slotsFor(plan.most);
    // Some autoscalers of the cluster order nodes by the expected work.
    std::vector<double> work(slots.size());
    for (std::size_t o = 0; o < job.operators.size(); ++o)
        work[job.groupOf(o)] += job.operators[o].meanRate * job.duration * streamServiceTime(job, o, slowest) * slowest.speed;
    GraphBuilder builder;
    for (std::size_t group = 0; group < slots.size(); ++group) {
        const std::string name = job.execution.sharesSlots ? "slot" : job.operators[group].name;
        plan.firstTasks.push_back(builder.taskCount());
        TaskAttributes task;
        task.kind = name;
        task.work = work[group] / slots[group];
        // The threads of a shared slot may also use cores that it does not hold, and bounds of the makespan are made of the work.
        if (job.execution.sharesSlots) task.work = std::min(task.work, job.duration * slowest.speed);
        for (std::uint32_t slot = 0; slot < slots[group]; ++slot) {
            task.name = name + "." + std::to_string(slot);
            builder.addTask(task);
        }
    }
    return builder.build();
}

Result<std::shared_ptr<SystemPlan>> planStreaming(const SystemInput& input) {
    const auto plan = std::make_shared<StreamingPlan>();
    plan->settings = streamingSettings(input.params, input.setting.modelRevision, plan->warnings);
    if (const Status chosen = chooseStreamParallelism(*plan, **input.job.get<StreamJob>(), input.platform); !chosen)
        return chosen.error();
    std::vector<std::uint32_t> cores(input.platform.nodeCount());
    const NodeInfo* slowest = &input.platform.node(NodeId(0));
    for (std::size_t n = 0; n < cores.size(); ++n) {
        const NodeInfo& node = input.platform.node(NodeId(n));
        cores[n] = node.cores;
        if (slowest->cores == 0 || (node.cores > 0 && node.speed < slowest->speed)) slowest = &node;
    }
    const StreamJob& job = *plan->job;
    const StreamPlacement placement = placeStreamSlots(job.slotsFor(plan->initial), cores, false);
    plan->dependsOnNetwork = plan->dependsOnFailures = true;
    const StreamDeployment deployment(job, input.platform, input.setting.network, plan->initial, placement);
    plan->capacities = deployment.capacities([](LinkId) { return 1.0; });
    if (const Status fits = checkStreamLength(*plan, streamBottleneck(job, plan->capacities)); !fits) return fits.error();
    plan->formulas = streamingLaws(job, plan->settings, plan->capacities, deployment.largestState());
    warnOfStreamSettings(*plan, input.params, deployment.largestState());
    warnOfStreamOperators(job, plan->capacities, plan->warnings);
    std::vector<NodeId> nodes;
    for (const std::vector<NodeId>& slots : placement) nodes.insert(nodes.end(), slots.begin(), slots.end());
    const GangCrashes failures = input.setting.crashesOf ? input.setting.crashesOf(nodes) : GangCrashes{};
    const bool hasFailures = failures.rate > 0 || failures.hasMore;
    warnOfStreamLatency(*plan, hasFailures);
    plan->defaultGoal = defaultStreamGoal(*plan, *slowest, hasFailures);

    Result<TaskGraph> graph = buildStreamSlots(*plan, *slowest);
    if (!graph) return graph.error();
    plan->graph = std::make_shared<const TaskGraph>(std::move(*graph));
    plan->jobs = {"stream"};
    plan->keyFigures = {"throughput", "p99Latency", "maxLag"};
    return std::shared_ptr<SystemPlan>(plan);
}

// Events move as rates and subtasks never finish, so what acts on single transfers or on a task's result cannot apply.
Status checkContinuousRun(Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    if (!file.failures.taskErrors.empty())
        return failureAt("failures.taskErrors", "cannot be used with the system %1; %2",
                         {file.system->name, Text("a crash of a node restarts the job")});
    if (!file.billing.prices.empty())
        scenario.warnings.emplace_back(
            Text("the bill of a stream job covers its nodes and the traffic between them, but not its checkpoints"));
    const Platform& platform = *scenario.platform;
    for (std::size_t n = 1; n < platform.nodeCount(); ++n) {
        if (boundaryBetween(locationOf(platform.node(NodeId(0))), locationOf(platform.node(NodeId(n)))) == Boundary::none)
            continue;
        scenario.warnings.emplace_back(
            Text("the subtasks of a stream job are placed without regard to sites, and events reach its sources without delay or "
                 "cost"));
        break;
    }
    if (file.of<Storage>() != Storage())
        scenario.warnings.emplace_back(
            Text("a stream job does not use 'storage'; `stateBandwidth` sets the time of its checkpoints"));
    if (file.network != Spec{"max-min", {}})
        scenario.warnings.emplace_back(
            Text("a stream job takes latency and usable bandwidth from 'network', but shares links by its own rule"));
    return Done{};
}

}  // namespace

std::vector<Figure> StreamingPlan::figures(const SystemTotals& totals) const {
    return streamingFigures(*job, static_cast<const StreamHistory&>(*totals.own));
}

std::vector<ReportTable> StreamingPlan::tables(const SystemTotals& totals) const {
    return streamingTables(*job, static_cast<const StreamHistory&>(*totals.own));
}

std::unique_ptr<RuleFold> StreamingPlan::rules() const { return streamingRules(job); }

std::shared_ptr<RecordSink> StreamingPlan::tally() const { return std::make_shared<StreamHistory>(job->operators.size()); }

std::unique_ptr<RecordSink> StreamingPlan::traffic(const TrafficListener& listener) const {
    return makeStreamTraffic(*this, listener);
}

Message StreamingPlan::summary(std::span<const Figure> all, double /*makespan*/) const { return streamingSummary(all); }

Message StreamingPlan::overload(std::span<const Figure> all) const { return streamOverload(*this, all); }

std::string StreamingPlan::named(std::uint32_t op) const { return op < job->operators.size() ? job->operators[op].name : ""; }

System streamingSystem() {
    return {.entry = streamingEntry(),
            .words = streamingTexts(),
            .plan = planStreaming,
            .accepts = {&StreamJob::kForm},
            .family = "streams",
            .remedies = {{kShorterTimeout, {{"timeout", "10s"}}}},
            .variedParameter = "autoscaler",
            .variedValues = {"none", "ds2", "flink"},
            .runsContinuously = true,
            .savedFormat = kWithSlotSharing,
            .checkScenario = checkContinuousRun};
}

}  // namespace loom
