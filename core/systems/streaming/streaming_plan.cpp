#include "core/systems/streaming/streaming_plan.h"

#include <cmath>

#include "core/base/ranges.h"
#include "core/io/archive/run_schema.h"
#include "core/model/graph/graph_builder.h"
#include "core/systems/streaming/stream_traffic.h"
#include "core/systems/streaming/streaming_figures.h"
#include "core/systems/streaming/streaming_laws.h"
#include "core/systems/streaming/streaming_rules.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

constexpr int kMaxStreamCheckpoints = 1'000'000, kMaxScalingWindows = 100'000;
constexpr std::uint32_t kLeastFluidBuffer = 100;  // events; below it, random blocking costs more than 1 % of the throughput

Status chooseStreamParallelism(StreamingPlan& plan, const Platform& platform) {
    const std::uint32_t cores = platform.totalCores();
    for (const StreamOperator& op : plan.job->operators) {
        const std::uint32_t useful = std::min({plan.settings.maxParallelism, op.keys.value_or(cores), cores});
        plan.initial.push_back(op.parallelism.value_or(1));
        plan.most.push_back(plan.settings.autoscales ? std::max(useful, plan.initial.back()) : op.parallelism.value_or(useful));
    }
    if (subtaskCount(plan.initial) > cores)
        return failure("streaming: the job has %1 subtasks, which need a core each, and the cluster has only %2",
                       {subtaskCount(plan.initial), cores});
    if (!plan.settings.autoscales)
        plan.initial = plan.most = balanceParallelism(*plan.job, platform, plan.initial, plan.most, cores);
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

// By operator, the events/s that reach it if all sources peak together.
std::vector<double> peakStreamRates(const StreamJob& job) {
    std::vector<double> peaks(job.operators.size());
    for (std::size_t o = 0; o < peaks.size(); ++o)
        for (const SourceRateStep& step : job.operators[o].steps) peaks[o] = std::max(peaks[o], step.rate);
    job.propagate(peaks);
    return peaks;
}

// Finds the operators at which latency depends on the order of single events, which a fluid does not have.
class StreamLatencyCheck {
public:
    // A job that `stops`, for failures or checkpoints, has a backlog afterwards however light its load is.
    StreamLatencyCheck(const StreamJob& job, const std::vector<OperatorCapacity>& capacities, bool stops)
        : job_(job), capacities_(capacities), peaks_(peakStreamRates(job)), loads_(peaks_.size()), fills_(peaks_.size()) {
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
            const double wait = isUneven ? service * load / (2 * (1 - load)) : 0;
            total += service;
            for (const auto& [hop, share] : capacities_[o].hops) total += op.meanRate * op.yield * share * hop;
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

void warnOfStreamLatency(StreamingPlan& plan, const std::vector<OperatorCapacity>& capacities, const GangCrashes& failures) {
    const bool pauses = shareBetweenCheckpoints(plan.settings) < 1;
    const StreamLatencyCheck check(*plan.job, capacities, pauses || failures.rate > 0 || failures.hasMore);
    if (const StreamOperator* op = check.contendedMerge())
        plan.warnings.push_back(
            Message("streaming: latency and throughput may be more than 3 % off, because events of several sources compete for "
                    "the full buffers of '%1'",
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

// Warns of keys that have no effect, and of jobs for which the fluid model is known to be inexact.
void warnOfStreamOperators(const StreamJob& job, const std::vector<OperatorCapacity>& capacities, Messages& warnings) {
    const std::vector<double> peaks = peakStreamRates(job);
    const bool hasSeveralSources = ranges::count_if(job.operators, &StreamOperator::isSource) > 1;
    for (std::size_t o = 0; o < peaks.size(); ++o) {
        const StreamOperator& op = job.operators[o];
        if (op.swing == 0 && op.period != kDefaultStreamPeriod)
            warnings.push_back(Message("streaming: the `period` of '%1' has no effect without a `swing`", {op.name}));
        if (!op.changes.empty() && op.changes.back().at >= job.duration)
            warnings.push_back(
                Message("streaming: the `changes` of '%1' have no effect from the end of `duration` on", {op.name}));
        if (hasSeveralSources && peaks[o] > capacities[o].networkLimit)
            warnings.push_back(
                Message("streaming: the network may limit '%1' more than in reality, because the model divides links "
                        "by the mean traffic of the sources",
                        {op.name}));
        if (job.isExponential && op.buffer < kLeastFluidBuffer)
            warnings.push_back(
                Message("streaming: random bursts would often fill the small buffer of '%1', so its real throughput is lower "
                        "than simulated",
                        {op.name}));
    }
}

Result<std::shared_ptr<SystemPlan>> planStreaming(const SystemInput& input) {
    const auto plan = std::make_shared<StreamingPlan>();
    plan->job = *input.job.stream.get();
    plan->settings = streamingSettings(input.params, plan->warnings);
    if (const Status chosen = chooseStreamParallelism(*plan, input.platform); !chosen) return chosen.error();
    std::vector<std::uint32_t> cores(input.platform.nodeCount());
    double slowest = kUnlimitedRate;
    for (std::size_t n = 0; n < cores.size(); ++n) {
        cores[n] = input.platform.node(NodeId(n)).cores;
        if (cores[n] > 0) slowest = std::min(slowest, input.platform.node(NodeId(n)).speed);
    }
    const StreamJob& job = *plan->job;
    const StreamPlacement placement = placeSubtasks(plan->initial, cores, false);
    plan->dependsOnNetwork = plan->dependsOnFailures = true;
    const StreamDeployment deployment(job, input.platform, input.setting.network, placement);
    const std::vector<OperatorCapacity> capacities = deployment.capacities([](LinkId) { return 1.0; });
    if (const Status fits = checkStreamLength(*plan, streamBottleneck(job, capacities)); !fits) return fits.error();
    plan->formulas = streamingLaws(job, plan->settings, capacities, deployment.largestState());
    warnOfStreamOperators(job, capacities, plan->warnings);
    std::vector<NodeId> nodes;
    for (const std::vector<NodeId>& subtasks : placement) nodes.insert(nodes.end(), subtasks.begin(), subtasks.end());
    warnOfStreamLatency(*plan, capacities, input.setting.crashesOf ? input.setting.crashesOf(nodes) : GangCrashes{});

    GraphBuilder builder;
    for (std::size_t o = 0; o < job.operators.size(); ++o) {
        const StreamOperator& op = job.operators[o];
        plan->firstTasks.push_back(builder.taskCount());
        TaskAttributes task;
        task.kind = op.name;
        // Some autoscalers of the cluster order nodes by the expected work.
        task.work = op.meanRate * job.duration * op.serviceTime(slowest) * slowest / plan->most[o];
        for (std::uint32_t subtask = 0; subtask < plan->most[o]; ++subtask) {
            task.name = op.name + "." + std::to_string(subtask);
            builder.addTask(task);
        }
    }
    Result<TaskGraph> graph = builder.build();
    if (!graph) return graph.error();
    plan->graph = std::make_shared<const TaskGraph>(std::move(*graph));
    plan->jobs = {"stream"};
    plan->keyFigures = {"throughput", "p99Latency", "maxLag"};
    return std::shared_ptr<SystemPlan>(plan);
}

}  // namespace

std::vector<Figure> StreamingPlan::figures(const SystemTotals& totals) const {
    return streamingFigures(*job, static_cast<const StreamHistory&>(*totals.own));
}

std::vector<SystemTable> StreamingPlan::tables(const SystemTotals& totals) const {
    return streamingTables(*job, static_cast<const StreamHistory&>(*totals.own));
}

std::unique_ptr<RuleFold> StreamingPlan::rules() const { return streamingRules(job); }

std::shared_ptr<RecordSink> StreamingPlan::tally() const { return std::make_shared<StreamHistory>(job->operators.size()); }

std::unique_ptr<RecordSink> StreamingPlan::traffic(const TrafficListener& listener) const {
    return makeStreamTraffic(*this, listener);
}

Message StreamingPlan::summary(std::span<const Figure> all, double /*makespan*/) const { return streamingSummary(all); }

std::string StreamingPlan::named(std::uint32_t op) const { return op < job->operators.size() ? job->operators[op].name : ""; }

System streamingSystem() {
    return {.entry = streamingEntry(),
            .words = streamingTexts(),
            .plan = planStreaming,
            .accepts = {JobFormKind::stream},
            .family = SystemFamily::streams,
            .remedies = {{kShorterTimeout, {{"timeout", "10s"}}}},
            .variedParameter = "autoscaler",
            .variedValues = {"none", "ds2", "flink"},
            .runsContinuously = true,
            .savedFormat = kWithSites};
}

}  // namespace loom
