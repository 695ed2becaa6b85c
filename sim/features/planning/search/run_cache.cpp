#include "sim/features/planning/search/run_cache.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "core/base/draw_count.h"
#include "core/base/join.h"
#include "core/base/packed_fields.h"
#include "core/base/ranges.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/results/trace/path_split.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/own_schedulers.h"
#include "core/systems/system.h"
#include "sim/features/planning/search/resolved_run.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/subject/waits/job_groups.h"
#include "sim/session/measured_run.h"

namespace loom {

namespace {

constexpr std::size_t kMaxCachedPoints = 2000;

struct TriedRun {
    RunSample sample{};
    std::uint32_t nodes = 0;
    bool tooSmall = false;
    Message failure{}, lack{};
    bool fixed = false;  // see PointRuns::fixed
    // Found at once where a second run would take long. They are not packed, so another process repeats the run for them.
    std::optional<ExaminedRun> examined{};
};

template <class Fields>
void listFields(Fields& fields, TriedRun& run) {
    fields(run.sample.makespan, run.sample.nodeSeconds, run.sample.values, run.sample.bounds, run.sample.steadyValues, run.nodes,
           run.tooSmall, run.failure, run.lack, run.fixed);
}

void enterRun(TriedRun tried, std::size_t run, PointRuns& pointRuns) {
    if (run == 0) pointRuns = {{}, tried.nodes, tried.fixed, tried.tooSmall, {}, tried.lack};
    pointRuns.nodes = std::max(pointRuns.nodes, tried.nodes);
    if (!tried.failure.empty()) pointRuns.failures[run] = std::move(tried.failure);
    if (tried.examined) pointRuns.examined[run] = std::move(*tried.examined);
    pointRuns.runs[run] = std::move(tried.sample);
}

std::size_t jobsOnGpus(const TaskGraph& graph) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < graph.taskCount(); ++i) count += graph.accelerator(TaskId(i)).empty() ? 0 : 1;
    return count;
}

// Why a job was cut down to fit, and would do a part of its work and look fast; empty where none was. GPUs that today's
// cluster lacks as well do not count.
Message cutDownIn(const Scenario& scenario, const PlanSubject& subject) {
    const auto warning = [](const Scenario& of, bool (*tells)(const Message&)) {
        const auto found = ranges::find_if(of.warnings, tells);
        if (found == of.warnings.end()) return Message();
        return found->arguments().empty() ? *found : found->arguments().front();  // the cause without its consequence
    };
    Message cores = warning(scenario, tellsOfMissingCores);
    if (!cores.empty()) return cores;
    Message gpus = warning(scenario, tellsOfMissingGpus);
    if (gpus.empty() || warning(*subject.scenario, tellsOfMissingGpus).empty()) return gpus;
    return jobsOnGpus(*scenario.graph) < jobsOnGpus(*subject.scenario->graph) ? gpus : Message();
}

bool hasNodeOfPartition(const Platform& platform, std::string_view partition) {
    for (std::size_t i = 0; i < platform.nodeCount(); ++i)
        if (const NodeInfo& node = platform.node(NodeId(i));
            node.group == partition || ranges::find(node.labels, partition) != node.labels.end())
            return true;
    return false;
}

// Costs in two currencies, or with and without prices, cannot be compared. Empty where the configuration's can.
Message otherCurrencyIn(const Scenario& scenario, const PlanSubject& subject) {
    const std::string currency = currencyOf(scenario);
    if (currency == subject.currency) return {};
    if (subject.currency.empty()) return Message("the scenario has no prices to vary; give it some with --prices");
    return Message(
        "%1, and the plan counts in %2",
        {currency.empty() ? Message("there are no prices") : Message("the prices are in %1", {currency}), subject.currency});
}

// Jobs that outlast their estimate on today's nodes: a policy that kills them does so whatever the configuration.
std::size_t overrunsToday(const TaskGraph& graph, const PlanSubject& subject) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        const double estimate = graph.estimate(TaskId(i));
        count += estimate > 0 && graph.work(TaskId(i)) / subject.cluster.speed > estimate * (1 + 1e-9) ? 1 : 0;
    }
    return std::max(count, subject.killedJobs);
}

bool rentsNodes(const Scenario& scenario) {
    return scenario.file.autoscaling.rule || (scenario.system != nullptr && !scenario.system->stays.empty());
}

void readMeasuresInto(TriedRun& tried, const RunMeasures& measures, const std::vector<std::string>& names) {
    GroupMeasures groups(measures.run());
    for (const std::string& name : names) {
        if (const std::optional<GroupMetric> metric = parseGroupMetric(name)) {
            tried.sample.values.push_back(groups.value(*metric).value_or(std::nan("")));
            continue;
        }
        const Result<MeasureValue> found = measures.value(name);
        tried.sample.values.push_back(found ? found->value : std::nan(""));
        if (!found) tried.lack = found.error().cause;
    }
    if (!rentsNodes(*measures.run().scenario)) return;
    if (const Result<MeasureValue> paid = measures.value("nodeSeconds")) tried.sample.nodeSeconds = paid->value;
}

// A job is split along its critical path, and arriving work into the mean wait and the rest.
ExaminedRun examinedRun(const PlanSubject& subject, const RunMeasures& measures) {
    ExaminedRun examined{shortcomingsOf(measures), {}, mostLoadedLink(measures.run()), overloadedLink(measures.run())};
    constexpr Text kPartsOfPath[kPathParts.size()]{Text("computing"), Text("moving data"), Text("waiting"),
                                                   Text("recovering from failures"), Text("lost work and checkpoints")};
    if (!subject.isSteadyLoad && recordsCriticalPath(measures.run()))
        for (const PathPart part : kPathParts)
            examined.timeParts.push_back({kPartsOfPath[static_cast<std::size_t>(part)], measures.pathSplit()[part].seconds()});
    if (!subject.isSteadyLoad || subject.scenario->system != nullptr) return examined;
    if (const Result<MeasureValue> wait = measures.value("meanWait"), all = measures.value("meanResponse"); wait && all)
        examined.timeParts = {{Text("computing"), all->value - wait->value}, {Text("waiting"), wait->value}};
    return examined;
}

// A link's load is only a floor, because tasks also wait for their turn on it. Null where sharing would take long to simulate.
RunPtr runOnSharedLinks(const Run& run, RecordDetail detail, Baseline baseline, RunControl& control) {
    constexpr std::uint64_t kMaxSharedTransfers = 5000;
    if (run.totals.transfers > kMaxSharedTransfers) return nullptr;
    auto shared = std::make_shared<Scenario>(*run.scenario);
    shared->file.network = Spec{"max-min", {}};
    const Result<RunPtr> again = simulate(shared, control, {}, detail, baseline);
    return again && (*again)->complete() ? *again : nullptr;
}

// Where shared links delay the run, its metrics are those of the run that shares them. The cost is scaled by the time instead.
void shareLinks(TriedRun& tried, const Run& run, const std::vector<std::string>& names, RunControl& control) {
    RunSample& sample = tried.sample;
    RecordDetail detail = RecordDetail::none;
    for (const std::string& name : names) detail = std::min(detail, detailToMeasure(*run.scenario, name));
    const RunPtr shared = runOnSharedLinks(run, detail, baselineFor(names), control);
    const double link = sample.bounds.link.seconds, time = std::max(link, shared ? shared->totals.lastCommit.seconds() : 0);
    if (link <= sample.makespan && time <= 1.01 * sample.makespan) return;
    sample.bounds.sharedTime = time;
    if (shared == nullptr) return;
    TriedRun other;
    readMeasuresInto(other, RunMeasures(*shared), names);
    for (std::size_t i = 0; i < names.size(); ++i)
        if (!PlanMeasure{names[i]}.isCost() && !std::isnan(other.sample.values[i])) sample.values[i] = other.sample.values[i];
}

// A run with failures cannot show a small delay by the links; see noticeableLinkTime(). So the job is tried without them, under
// one seed, which gives all runs of a point the same result unless they draw other tasks or nodes.
bool isDelayedByLinks(const Run& run, const PlanSubject& subject, RunControl& control, PreviousRun& previous) {
    constexpr double kLeastDelay = 0.05;  // of the makespan
    const Scenario& scenario = *run.scenario;
    if (subject.isSteadyLoad || scenario.system != nullptr || scenario.file.failures.empty() ||
        scenario.file.network.name != "unshared" || longestLinkLoad(run) <= kLeastDelay * run.totals.lastCommit.seconds())
        return false;
    auto& known = previous.sharing;
    if (known.point == previous.point && known.scenario && known.scenario->graph == scenario.graph &&
        known.scenario->platform == scenario.platform)
        return known.isDelayed;
    auto plain = std::make_shared<Scenario>(scenario);
    plain->file.failures = {};
    plain->file.seed = subject.file->seed;
    const Result<RunPtr> alone = simulate(plain, control, {}, RecordDetail::none, Baseline::skipped);
    const RunPtr shared = alone ? runOnSharedLinks(**alone, RecordDetail::none, Baseline::skipped, control) : nullptr;
    known = {previous.point, plain,
             shared && shared->totals.lastCommit.seconds() > (1 + kLeastDelay) * (*alone)->totals.lastCommit.seconds()};
    return known.isDelayed;
}

// Learning a log has simulated it on today's cluster already.
bool hasRunOf(const PlanSubject& subject, const ResolvedRun& resolved) {
    return subject.isRunFixed && resolved.followsFile && resolved.scenario->file == subject.run->scenario->file;
}

TriedRun tryRun(const PlanSubject& subject, const ResolvedRun& resolved, const std::vector<std::string>& names,
                RunControl& control, PreviousRun& previous) {
    const ScenarioPtr& scenario = resolved.scenario;
    if (Message cause = cutDownIn(*scenario, subject); !cause.empty()) return {.tooSmall = true, .failure = std::move(cause)};
    if (Message cause = (subject.isMixed ? lostPartitionOf(*scenario, *subject.scenario->platform) : Message()); !cause.empty())
        return {.tooSmall = true, .failure = std::move(cause)};
    if (Message cause = otherCurrencyIn(*scenario, subject); !cause.empty()) return {.failure = std::move(cause)};
    const bool scales = rentsNodes(*scenario);
    const bool mayKill = statesEstimates(*scenario->graph);
    RecordDetail detail = scales || mayKill ? RecordDetail::tasks : RecordDetail::none;
    for (const std::string& name : names) detail = std::min({detail, RecordDetail::tasks, detailToMeasure(*scenario, name)});
    if (subject.isCostly()) detail = std::min(detail, detailForShortcomings(*scenario));
    if (previous.loadsLinks) detail = RecordDetail::full;
    const Result<RunPtr> simulated = hasRunOf(subject, resolved) && subject.run->detail <= detail
                                         ? Result<RunPtr>(subject.run)
                                         : simulate(scenario, control, {}, detail, baselineFor(names));
    if (!simulated) return {.failure = simulated.error().message()};
    const Run& run = **simulated;
    TriedRun tried{.nodes = serverCount(*scenario)};
    if (!run.complete()) {
        tried.failure = run.failure.empty() ? Message("the run did not finish") : run.failure;
        return tried;
    }
    // A job that is killed frees its nodes early, which would make slow nodes look good.
    if (const std::size_t killed = mayKill ? jobCounts(run).killed : 0;
        killed > 0 && killed > overrunsToday(*scenario->graph, subject)) {
        tried.failure = Message("jobs that end in time today are killed at their estimate, %1 in all", {killed});
        return tried;
    }
    tried.sample.makespan = run.totals.lastCommit.seconds();
    tried.sample.nodeSeconds = tried.nodes * tried.sample.makespan;
    const RunMeasures measures(run);
    previous.loadsLinks = mayOverloadLink(measures, subject);
    if (previous.loadsLinks && detail != RecordDetail::full) return tryRun(subject, resolved, names, control, previous);
    readMeasuresInto(tried, measures, names);
    tried.sample.bounds = boundsOf(measures, subject);
    if (tried.sample.bounds.link.seconds > std::min(tried.sample.makespan, noticeableLinkTime(run, subject)) ||
        isDelayedByLinks(run, subject, control, previous))
        shareLinks(tried, run, names, control);
    tried.sample.steadyValues = steadyStateOf(*scenario, tried.sample.bounds, names, tried.sample.values);
    if ((subject.isLongLog() || subject.isCostly()) && run.detail <= detailForShortcomings(*scenario))
        tried.examined = examinedRun(subject, measures);
    return tried;
}

bool haveSameResult(const RunSample& a, const RunSample& b) {
    const auto same = [](double x, double y) { return std::abs(x - y) <= 1e-6 * std::abs(x); };
    return a.finished() && same(a.makespan, b.makespan) && same(a.nodeSeconds, b.nodeSeconds) &&
           std::ranges::equal(a.values, b.values, same);
}

}  // namespace

Message lostPartitionOf(const Scenario& scenario, const Platform& before) {
    if (scenario.platform->nodeCount() >= before.nodeCount()) return {};
    const auto isLost = [&](std::string_view label) {
        return !hasNodeOfPartition(*scenario.platform, label) && hasNodeOfPartition(before, label);
    };
    for (std::uint32_t queue = 1; queue <= scenario.graph->queueCount(); ++queue)
        if (const std::string_view name = scenario.graph->queueName(queue); isLost(name))
            return Message("the partition '%1' has jobs but no node", {name});
    for (std::uint32_t type = 1; type <= scenario.graph->tagCount(JobTag::gpuType); ++type) {
        const std::string_view name = scenario.graph->tagName(JobTag::gpuType, type);
        if (isLost(std::string(kGpuTypeLabel).append(name))) return Message("the GPU type '%1' has jobs but no node", {name});
    }
    return {};
}

bool drawsOnlyPlacements(const Scenario& scenario) {
    return scenario.system != nullptr && scenario.population == nullptr && scenario.recordedMakespan &&
           isAsRecorded(scenario.file);
}

void RunCache::openFor(const PlanQuestion& question) {
    std::set<std::string> wanted;
    for (const PlanGoal& goal : question.goals) wanted.insert(goal.measure.name);
    if (question.objective) wanted.insert(question.objective->name);
    for (const PlanMeasure& measure : question.observed) wanted.insert(measure.name);
    wanted.insert({question.timeMeasure().name, kPlanCost, question.costMeasure().name});
    wanted.erase(kPlanEnd);
    if (!question.byPrices)
        for (const char* cost : {kPlanCost, kPlanMonthlyCost}) wanted.erase(cost);
    if (std::ranges::includes(measures_, wanted) && points_.size() <= kMaxCachedPoints) return;
    measures_.assign(wanted.begin(), wanted.end());
    points_.clear();
}

bool RunCache::lacks(std::span<const RunRequest> requests) const {
    return ranges::any_of(requests, [&](const RunRequest& request) {
        const auto found = points_.find(settingsText(request.point));
        if (found == points_.end()) return true;
        return !found->second.fixed && !found->second.runs.contains(request.first + request.count - 1);
    });
}

// The first run of a point comes before the others, because it tells whether there are any others.
Status RunCache::fill(const PlanSubject& subject, std::span<const RunRequest> requests, Progress& progress) {
    for (const bool firstRuns : {true, false}) {
        std::vector<Missing> missing;
        std::set<std::pair<const PointRuns*, std::size_t>> listed;
        for (const RunRequest& request : requests) {
            PointRuns& pointRuns = points_[settingsText(request.point)];
            const std::size_t first = firstRuns ? 0 : request.first, end = firstRuns ? 1 : first + request.count;
            for (std::size_t run = first; run < end && !pointRuns.fixed; ++run)
                if (!pointRuns.runs.contains(run) && listed.emplace(&pointRuns, run).second)
                    missing.push_back({&request.point, &pointRuns, run});
        }
        if (Status status = simulateAll(subject, missing, progress); !status || progress.cancelled()) return status;
    }
    return Done{};
}

Status RunCache::simulateAll(const PlanSubject& subject, std::span<const Missing> missing, Progress& progress) {
    if (missing.empty()) return Done{};
    std::vector<std::optional<TriedRun>> tried(missing.size());
    const auto simulator = [&]() -> RunSimulator {
        const auto control = std::make_shared<RunControl>();
        control->progress.isPartOf(progress);
        control->wantedMetrics = &measures_;
        return [&, control, previous = PreviousRun()](std::size_t index) mutable {
            const std::uint64_t drawsBefore = drawsOfThisThread();
            const Result<ResolvedRun> resolved = resolvedRun(subject, *missing[index].point, missing[index].run, previous);
            TriedRun one = resolved ? tryRun(subject, *resolved, measures_, *control, previous)
                                    : TriedRun{.failure = resolved.error().message()};
            // A program's own scheduler may have random numbers that no stream counts.
            one.fixed = drawsOfThisThread() == drawsBefore &&
                        (!resolved || ranges::none_of(schedulersInUse(resolved->scenario->file), namesOwnScheduler));
            if (!one.fixed && missing[index].run == 0 && resolved && drawsOnlyPlacements(*resolved->scenario)) {
                const Result<ResolvedRun> next = resolvedRun(subject, *missing[index].point, 1, previous);
                one.fixed = next && haveSameResult(one.sample, tryRun(subject, *next, measures_, *control, previous).sample);
            }
            if (progress.cancelled()) return false;  // it may have been cut short
            tried[index] = std::move(one);
            return true;
        };
    };
    const std::string measured = measures_.empty() ? "" : "; measures " + joinTexts(measures_, ", ");
    const auto name = [&](std::size_t index) {
        return RunName{settingsText(*missing[index].point) + measured, missing[index].run};
    };
    const auto pack = [&](std::size_t index) {
        return PackedRun{packFields(*tried[index]), tried[index]->sample.makespan, tried[index]->failure};
    };
    const auto unpack = [&](std::size_t index, std::string_view bytes) {
        TriedRun one;
        if (!unpackFields(bytes, one) || one.sample.steadyValues.size() != one.sample.values.size() ||
            (one.sample.finished() && one.sample.values.size() != measures_.size()))
            return false;
        tried[index] = std::move(one);
        return true;
    };
    Status status = (given_ != nullptr ? *given_ : own_).run({missing.size(), simulator, name, pack, unpack, true}, progress);
    for (std::size_t index = 0; index < missing.size(); ++index) {
        if (!tried[index]) continue;
        enterRun(std::move(*tried[index]), missing[index].run, *missing[index].pointRuns);
        ++simulated_;
    }
    return status;
}

ExaminedRun RunCache::examine(const PlanSubject& subject, const PlanPoint& point, std::size_t run, const Progress& progress) {
    PointRuns& known = points_.at(settingsText(point));
    if (!known.at(run).finished()) return {};
    if (known.examined.contains(run)) return known.examined.at(run);
    PreviousRun previous;
    RunControl control;
    control.progress.isPartOf(progress);
    const Result<ResolvedRun> resolved = resolvedRun(subject, point, run, previous);
    const Result<RunPtr> again =
        resolved ? simulate(resolved->scenario, control, {}, detailForShortcomings(*resolved->scenario), Baseline::skipped)
                 : resolved.error();
    if (progress.cancelled()) return {};
    if (!again) return {{{.clause = Message("the run could not be examined: %1", {again.error().message()})}}};
    return known.examined[run] = examinedRun(subject, RunMeasures(**again));
}

const PointRuns& RunCache::pointRuns(const PlanPoint& point) const { return points_.at(settingsText(point)); }

std::size_t RunCache::indexOf(const PlanMeasure& measure) const {
    return static_cast<std::size_t>(ranges::find(measures_, measure.name) - measures_.begin());
}

// Nodes are paid while they wait for a link.
double RunCache::value(const RunSample& sample, const PlanMeasure& measure, const PlanQuestion& question) const {
    const double value = simulatedValue(sample, measure, question), link = sample.bounds.sharedTime;
    if (std::isnan(value)) return value;
    if (measure.isEnd()) return std::max(value, link);
    if (measure.name == kPlanCost && link > sample.makespan) return value * link / sample.makespan;
    if (measure.isCost() || !question.countsMonths()) return value;
    return measure.complement ? 1 - sample.steadyValues[indexOf(measure)] : sample.steadyValues[indexOf(measure)];
}

double RunCache::simulatedValue(const RunSample& sample, const PlanMeasure& measure, const PlanQuestion& question) const {
    if (!sample.finished()) return std::nan("");
    if (measure.isEnd()) return sample.makespan;
    if (measure.isCost() && !question.byPrices)
        return sample.nodeSeconds / 3600 * question.price * (measure.isMonthlyCost() ? kSecondsInMonth / sample.makespan : 1);
    const double value = sample.values[indexOf(measure)];
    if (measure.isCost()) return value * question.price;
    return measure.complement ? 1 - value : value;
}

}  // namespace loom
