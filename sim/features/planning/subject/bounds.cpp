#include "sim/features/planning/subject/bounds.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>

#include "core/base/ranges.h"
#include "core/model/graph/job_cores.h"
#include "core/model/graph/peak_demand.h"
#include "core/model/laws/queueing.h"
#include "core/results/faults/outages.h"
#include "core/results/measures/task_statistic.h"
#include "core/results/trace/metrics/bounds.h"
#include "core/scenario/json_paths.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "core/workloads/generator.h"
#include "core/workloads/registry.h"
#include "sim/features/planning/subject/resource_bound.h"

namespace loom {

namespace {

// Jobs that arrive for less than so many of their run times are a batch, which may queue as long as the goals allow.
constexpr double kRunTimesOfLastingLoad = 10;

// The cores of each task, if all have the same and none spans nodes; else 0.
std::uint32_t commonWidthOf(const TaskGraph& graph) {
    for (std::size_t task = 0; task < graph.taskCount(); ++task)
        if (graph.cores(TaskId(task)) != graph.cores(TaskId(0)) || graph.terms(TaskId(task)).parts > 1) return 0;
    return graph.cores(TaskId(0));
}

// The share of the cores that take work in the long run, if it comes in tasks of that width; 0 stands for any.
double availableShareOf(const Scenario& scenario, std::uint32_t width) {
    const ScenarioFile& file = scenario.file;
    double share = 1;
    if (width > 1 && !scenario.platform->sharesCores())
        for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n)
            share -= 1.0 * (scenario.platform->node(NodeId(n)).cores % width) / scenario.platform->totalCores();
    if (!file.failures.crashes.empty()) {
        std::vector<NodeCrash> lasting = file.failures.crashes;
        ranges::erase_if(lasting, [](const NodeCrash& crash) { return !crash.repair.isNever(); });
        std::vector<bool> isLost(scenario.platform->nodeCount());
        for (const Outage& outage : outagesOf(scenario, std::move(lasting), Time::fromSeconds(kSecondsInMonth)).outages)
            for (const NodeId node : outage.nodes) isLost[node.index()] = outage.kind == Outage::Kind::crash;
        for (std::size_t n = 0; n < isLost.size(); ++n)
            share -= isLost[n] ? 1.0 * scenario.platform->node(NodeId(n)).cores / scenario.platform->totalCores() : 0;
    }
    if (const std::optional<Spec>& rule = file.autoscaling.rule; rule && rule->find("max") != nullptr && !rule->find("nodes"))
        share = std::min(share, settingNumber(*rule->find("max")) / serverCount(scenario));
    for (const RandomFailures& rule : file.failures.random)
        if (rule.nodes == "*" && rule.scope == FaultScope::node && rule.meanTimeToFailure > 0)
            share *= rule.meanTimeToRepair > 0 ? rule.meanTimeToFailure / (rule.meanTimeToFailure + rule.meanTimeToRepair)
                                               : portableExp(-kSecondsInMonth / rule.meanTimeToFailure);  // left after a month
    return std::max(1e-9, share * file.batch.usable);
}

// The sum of the cores' speeds, in flop/s.
double speedOfCores(const Platform& platform) {
    double sum = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) sum += platform.node(NodeId(n)).cores * platform.node(NodeId(n)).speed;
    return sum;
}

// How many times longer stragglers and slow nodes have made the tasks than they take on the slowest cores.
double slowdownIn(const Run& run) {
    const Scenario& scenario = *run.scenario;
    if (scenario.file.failures == FailurePlan{} || scenario.graph->dataCount() > 0) return 1;
    double slowest = HUGE_VAL, work = 0;
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n)
        if (scenario.platform->computes(NodeId(n))) slowest = std::min(slowest, scenario.platform->node(NodeId(n)).speed);
    for (std::size_t task = 0; task < scenario.graph->taskCount(); ++task)
        work += scenario.graph->work(TaskId(task)) * exactJobCores(*scenario.graph, TaskId(task));
    const double factor = run.totals.busySeconds * slowest / work;
    return factor > 1.001 && std::isfinite(factor) ? factor : 1;
}

// The generators' jobs that go on arriving. None where a speed-up of only some jobs hides their means.
std::vector<ArrivalProcess> lastingArrivalsOf(const Scenario& scenario) {
    double faster = 1;
    for (const Speedup& speedup : scenario.file.taskChanges.speedups) {
        if (speedup.tasks != "*") return {};
        faster *= speedup.factor;
    }
    const double speed = speedOfCores(*scenario.platform) / scenario.platform->totalCores();
    std::vector<ArrivalProcess> all;
    forEachWorkloadSource(scenario.file, [&](const WorkloadSource& source, const std::string&) {
        const auto* generator = std::get_if<Spec>(&source);
        std::optional<ArrivalProcess> jobs = generator != nullptr ? arrivalsOfGenerator(*generator) : std::nullopt;
        if (!jobs) return;
        jobs->work /= faster;
        jobs->workAt = [faster, at = jobs->workAt](double share) { return at(share) / faster; };
        if (jobs->span == 0 || (hasOneSource(scenario.file) && jobs->span >= kRunTimesOfLastingLoad * jobs->work / speed))
            all.push_back(*jobs);
    });
    return all;
}

// The time in s within which the cluster must do the run's work to keep up; 0 if it need not keep up.
double periodToKeepUp(const RunMeasures& measures, const PlanSubject& subject) {
    const Run& run = measures.run();
    const Scenario& scenario = *run.scenario;
    const std::size_t tasks = scenario.graph->taskCount();
    // A cluster that drops or kills work does not have to do all of it.
    if (!subject.isSteadyLoad || scenario.system != nullptr || run.totals.commits < tasks || subject.killedJobs > 0) return 0;
    const double period = loadPeriodOf(measures).value_or(0);
    if (scenario.work.kind == WorkKind::requests) return period;
    const double recorded = period * subject.recordedStretch;
    if (recorded > 0 && scenario.platform->totalCores() >= subject.scenario->platform->totalCores()) return recorded;
    if (!hasOneSource(scenario.file)) return 0;  // a batch beside a steady load comes once
    double runTime = 0;
    for (const Time time : fastestTimes(*scenario.graph, *scenario.platform))
        runTime += time.seconds() / static_cast<double>(tasks);
    return period >= kRunTimesOfLastingLoad * runTime ? std::min(period + runTime, recorded > 0 ? recorded : HUGE_VAL) : recorded;
}

// The waits of jobs of one width that are served in order. In M/M/c, a job waits with Erlang's probability C, and then for an
// exponential time. Other run times change that time by (1 + their squared coefficient of variation) / 2 (Allen and
// Cunneen). That is exact for one server and in heavy traffic, and elsewhere too high above 1, so there it counts with the weight
// C.
class SteadyQueue {
public:
    SteadyQueue(const ArrivalProcess& jobs, double speed, double load) : runTime_(jobs.work / speed) {
        constexpr int kHalf = 300;
        constexpr double kStep = 0.04;  // on the logit scale, which is finest in the tails
        double squares = 0;
        for (int i = -kHalf; i < kHalf; ++i) {
            const double share = 1 / (1 + std::exp(-(i + 0.5) * kStep));
            const auto& [time, weight] = runTimes_.emplace_back(jobs.workAt(share) / speed, share * (1 - share) * kStep);
            squares += weight * time * time;
        }
        const double offered = runTime_ / jobs.gap, servers = std::max(std::ceil(offered / load), std::floor(offered) + 1);
        chance_ = laws::erlangC(offered, static_cast<int>(servers));
        variability_ = squares / (runTime_ * runTime_) / 2;
        if (isExponential()) variability_ = 1;
        wait_ = std::min(variability_, 1 + (variability_ - 1) * (servers == 1 ? 1 : chance_)) * runTime_ / (servers - offered);
    }

    [[nodiscard]] double variability() const { return variability_; }
    // The mean square and the median are those of exponential times.
    [[nodiscard]] bool isExponential() const {
        return std::abs(variability_ - 1) < 1e-3 &&
               std::abs(runTimes_[runTimes_.size() / 2].first / runTime_ - std::log(2)) < 0.02;
    }

    // The statistic is one of waits or response times. A maximum is that of a month's busy periods.
    [[nodiscard]] double valueOf(TaskStatistic statistic) const {
        if (statistic.share >= 1.0) statistic.share = 1 - 1 / std::clamp(kSecondsInMonth / (runTime_ + wait_), 2.0, 1e4);
        const bool ofResponse = statistic.quantity == TaskQuantity::response;
        if (!statistic.share) return chance_ * wait_ + (ofResponse ? runTime_ : 0);
        const double ofWait = wait_ * std::log(std::max(1.0, chance_ / (1 - *statistic.share)));
        const auto shareWithin = [&](double limit) {
            double sum = 0;
            for (std::size_t i = 0; i < runTimes_.size(); ++i) {
                // Each run time stands for those up to half the way to its neighbours.
                const auto& [time, weight] = runTimes_[i];
                const double low = (runTimes_[i - (i > 0 ? 1 : 0)].first + time) / 2,
                             high = (runTimes_[std::min(i + 1, runTimes_.size() - 1)].first + time) / 2;
                const double part = limit >= high ? 1 : limit <= low ? 0 : (limit - low) / (high - low);
                sum += part * weight * (1 - chance_ * std::exp(std::min(0.0, time - limit) / wait_));
            }
            return sum;
        };
        return ofResponse ? whereRisingMeets(shareWithin, *statistic.share, ofWait, ofWait + runTimes_.back().first)
                          : portable(ofWait);
    }

private:
    double runTime_, variability_ = 1, chance_ = 0, wait_ = 0;  // `wait_` is the mean of the jobs that wait
    std::vector<std::pair<double, double>> runTimes_;           // with their probabilities
};

// Whether jobs wait at least as long as in SteadyQueue.
bool isServedInOrder(const Scenario& scenario, const ArrivalProcess& jobs) {
    const Spec& scheduler = scenario.file.scheduler;
    return (scheduler.name == "fifo" || (isBatchPolicy(scheduler) && scheduler.find("order") == nullptr)) &&
           jobs.burstiness >= 1 && commonWidthOf(*scenario.graph) > 0 && scenario.file.shedding == Shedding{};
}

// Whether nothing but a lack of cores delays the endless Poisson arrivals, and all cores are alike.
bool isPlainQueue(const Scenario& scenario, const ArrivalProcess& jobs) {
    const ScenarioFile& file = scenario.file;
    ScenarioFile plain;
    const auto basics = [](auto& of) {
        return std::tie(of.name, of.description, of.question, of.translations, of.seed, of.scheduler, of.workload, of.platform,
                        of.begins, of.billing.prices, of.plan, of.baseFolder);
    };
    basics(plain) = basics(file);
    plain.taskChanges.speedups = file.taskChanges.speedups;  // `jobs` has their effect
    const NodeInfo& first = scenario.platform->node(NodeId(0));
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n)
        if (const NodeInfo& node = scenario.platform->node(NodeId(n)); node.speed != first.speed || node.memory != first.memory)
            return false;
    const TaskGraph& graph = *scenario.graph;
    return plain == file && jobs.span == 0 && jobs.burstiness == 1 && jobs.cycle == 0 && graph.dataCount() == 0 &&
           graph.memory(TaskId(0)) == 0 && graph.accelerator(TaskId(0)).empty() && !graph.terms(TaskId(0)).wholeNodes;
}

// Whether the run is short beside the time in which its queue settles (Morse 1955).
bool endsBeforeItSettles(const Scenario& scenario, const ArrivalProcess& jobs, double speed, double load, double variability) {
    constexpr double kRelaxationTimesOfLongRun = 50;
    const double idle = 1 - std::sqrt(load), relaxation = std::max(jobs.work / speed, jobs.gap * load / (idle * idle));
    return static_cast<double>(scenario.graph->taskCount()) * jobs.gap <
           kRelaxationTimesOfLongRun * relaxation * std::max(1.0, variability);
}

}  // namespace

double noticeableLinkTime(const Run& run, const PlanSubject& subject) {
    if (run.scenario->file.network.name != "unshared") return HUGE_VAL;
    const double makespan = run.totals.lastCommit.seconds();
    if (subject.isSteadyLoad) return makespan;
    // A small delay moves tasks into and out of failures, so its effect on a run with failures is mostly noise.
    return run.scenario->file.failures.empty() ? makespan / 50
                                               : std::min(makespan, std::max(subject.longestChain, makespan / 10));
}

bool mayOverloadLink(const RunMeasures& measures, const PlanSubject& subject) {
    const Run& run = measures.run();
    const double seconds = run.scenario->system == nullptr ? longestLinkLoad(run) : 0;
    if (seconds == 0) return false;
    const double period = periodToKeepUp(measures, subject);
    return (period > 0 && seconds > period) || seconds > noticeableLinkTime(run, subject);
}

RunBounds boundsOf(const RunMeasures& measures, const PlanSubject& subject) {
    const Scenario& scenario = *measures.run().scenario;
    RunBounds bounds;
    if (scenario.system != nullptr) {
        if (subject.isSteadyLoad) bounds.systemOverload = scenario.system->overload(measures.run().systemFigures);
        return bounds;
    }
    if (const Time area = areaTime(*scenario.graph, *scenario.platform); !area.isNever()) bounds.work = area.seconds();
    if (mayOverloadLink(measures, subject)) bounds.link = mostLoadedLink(measures.run());
    if (!subject.isSteadyLoad) bounds.work = std::max(bounds.work, resourceBound(*scenario.graph, *scenario.platform).seconds);
    if (!subject.isSteadyLoad || measures.run().totals.commits < scenario.graph->taskCount()) return bounds;
    const double period = periodToKeepUp(measures, subject);
    const std::vector<ArrivalProcess> arrivals = lastingArrivalsOf(scenario);
    for (const ArrivalProcess& jobs : arrivals) {
        // Random arrivals need spare capacity, so a rounding error must not make a full load look like less. Even ones need none.
        const double rounding = jobs.burstiness > 0 ? 1 + 1e-9 : 1 - 1e-9;
        // A sample that ends before the busiest hours cannot show how long they make jobs wait.
        const double peak = jobs.span == 0 && measures.run().totals.lastCommit.seconds() < 0.9 * jobs.cycle ? jobs.peak : 1;
        bounds.coreLoad += rounding * peak * jobs.work * jobs.cores / jobs.gap / speedOfCores(*scenario.platform);
    }
    if (period > 0 && (arrivals.empty() || !hasOneSource(scenario.file)))
        bounds.coreLoad = std::max(bounds.coreLoad, (1 - 1e-6) * bounds.work / period);
    double share = availableShareOf(scenario, commonWidthOf(*scenario.graph));
    // Cores also stay idle where a node runs out of memory or devices first. Those may be the cores that are not usable anyway.
    const ResourceBound scarce =
        bounds.coreLoad > 0 && hasOneSource(scenario.file) ? resourceBound(*scenario.graph, *scenario.platform) : ResourceBound{};
    if (bounds.work > 0 && scarce.seconds > (1 + 1e-6) * bounds.work) {
        const double filled = bounds.work / scarce.seconds * availableShareOf(scenario, 0) / scenario.file.batch.usable;
        if (filled < (1 - 1e-6) * share) bounds.resource = scarce.resource;
        share = std::min(share, filled);
    }
    bounds.coreLoad *= slowdownIn(measures.run()) / share;
    if (period > 0) bounds.linkLoad = bounds.link.seconds / period;
    return bounds;
}

std::vector<double> steadyStateOf(const Scenario& scenario, const RunBounds& bounds, std::span<const std::string> metrics,
                                  std::vector<double> values) {
    if (!(bounds.coreLoad > 0 && bounds.coreLoad < 1) || !hasOneSource(scenario.file)) return values;
    const std::vector<ArrivalProcess> arrivals = lastingArrivalsOf(scenario);
    if (arrivals.empty()) return values;
    const ArrivalProcess& jobs = arrivals.front();
    const double speed = speedOfCores(*scenario.platform) / scenario.platform->totalCores();
    std::optional<SteadyQueue> queue;
    if (isServedInOrder(scenario, jobs)) queue.emplace(jobs, speed, bounds.coreLoad);
    const bool isExact = queue && isErlangQueue(scenario);
    if (queue && !isExact && !endsBeforeItSettles(scenario, jobs, speed, bounds.coreLoad, queue->variability())) queue.reset();
    for (std::size_t i = 0; i < metrics.size(); ++i) {
        // A sample fills at its beginning and drains at its end.
        if (metrics[i] == "utilisation" && jobs.span == 0 && !scenario.file.autoscaling.rule)
            values[i] = jobs.work * jobs.cores / jobs.gap / speedOfCores(*scenario.platform);
        const std::optional<TaskStatistic> statistic = parseTaskStatistic(metrics[i]);
        if (!statistic || statistic->quantity > TaskQuantity::response || statistic->share == 0.0) continue;
        // Without a stated span, the luck of the sample's run times is no part of the question (a control variate).
        if (statistic->quantity == TaskQuantity::response && jobs.span == 0 && statistic->share != 1.0) {
            std::vector<JobTime> unloaded(scenario.graph->taskCount());
            for (std::size_t task = 0; task < unloaded.size(); ++task)
                unloaded[task].response = scenario.graph->work(TaskId(task)) / speed;
            const double expected = (statistic->share ? jobs.workAt(*statistic->share) : jobs.work) / speed;
            values[i] = portable(std::max(0.0, values[i] + expected - statisticOf(unloaded, *statistic).value_or(expected)));
        }
        if (queue && (jobs.span == 0 || statistic->share != 1.0))
            values[i] = std::max(isExact && statistic->share != 1.0 ? 0 : values[i], queue->valueOf(*statistic));
    }
    return values;
}

bool isErlangQueue(const Scenario& scenario) {
    const std::vector<ArrivalProcess> arrivals = lastingArrivalsOf(scenario);
    if (arrivals.empty() || !hasOneSource(scenario.file)) return false;
    const ArrivalProcess& jobs = arrivals.front();
    constexpr double kAnyLoad = 0.5;
    return isServedInOrder(scenario, jobs) && isPlainQueue(scenario, jobs) &&
           SteadyQueue(jobs, scenario.platform->node(NodeId(0)).speed, kAnyLoad).isExponential();
}

LongerSample longerSampleOf(const PlanSubject& subject, std::span<const PlanGoal> goals, bool isReclaimed) {
    constexpr double kLeastJobs = 10'000, kMostJobs = 200'000, kRunTimes = 50, kCycles = 2;
    const Scenario& scenario = *subject.scenario;
    const std::vector<ArrivalProcess> arrivals = lastingArrivalsOf(scenario);
    if (arrivals.empty() || scenario.system != nullptr) return {};
    const auto hasFormula = [](const PlanGoal& goal) {
        const std::optional<TaskStatistic> statistic = parseTaskStatistic(goal.measure.name);
        return statistic ? statistic->quantity <= TaskQuantity::response
                         : goal.measure.isCost() || goal.measure.name == "nodes" || goal.measure.name == "utilisation";
    };
    // A sample of only a few run times hardly waits, so the formula decides even where it is not exact. In a longer one, luck
    // would.
    const ArrivalProcess& first = arrivals.front();
    const bool isBrief = 2 * static_cast<double>(subject.tasks) * first.gap < kRunTimes * first.work / subject.cluster.speed;
    if (!isReclaimed && hasOneSource(scenario.file) && isServedInOrder(scenario, first) && (isBrief || isErlangQueue(scenario)) &&
        first.burstiness == 1 && first.cycle == 0 && scenario.file.failures == FailurePlan{} && !scenario.file.autoscaling.rule &&
        ranges::all_of(goals, hasFormula))
        return {};
    double rate = 0, span = 0;
    for (const ArrivalProcess& jobs : arrivals) {
        rate += 1 / jobs.gap;
        span = std::max({span, kCycles * jobs.cycle, kRunTimes * jobs.work / subject.cluster.speed});
    }
    // A purchase tries many mixes, each under several seeds.
    LongerSample sample{{}, std::clamp(span, (isReclaimed && isBrief ? 0 : kLeastJobs) / rate, kMostJobs / rate), 0};
    forEachWorkloadSource(scenario.file, [&](const WorkloadSource& source, const std::string& place) {
        const auto* generator = std::get_if<Spec>(&source);
        const std::optional<ArrivalProcess> jobs = generator != nullptr ? arrivalsOfGenerator(*generator) : std::nullopt;
        if (!jobs || jobs->span > 0 || generator->find("tasks") != nullptr) return;
        const double count = std::ceil(sample.span / jobs->gap / 100) * 100;
        sample.settings.push_back({canonicalPath(place + ".tasks"), settingText(count)});
        sample.jobs += count;
    });
    return sample;
}

double nodesWithRoom(const Scenario& scenario, const ClusterMeasures& cluster, bool isMixed, const std::vector<bool>& ofTask) {
    const TaskGraph& graph = *scenario.graph;
    const std::vector<Time> times = fastestTimes(graph, *scenario.platform);
    const auto seconds = [&](TaskId task) { return times[task.index()].isNever() ? 0 : times[task.index()].seconds(); };
    const auto nodes = [&](TaskId task) {
        if (!ofTask.empty() && !ofTask[task.index()]) return 0.0;
        // The parts that fit on one node. Where that depends on the node or on its devices, one is sure to.
        double fitting = std::floor(cluster.cores / graph.exactCores(task));
        if (cluster.memory > 0 && graph.memory(task) > 0)
            fitting = std::min(fitting, std::floor(cluster.memory / graph.memory(task)));
        if (isMixed || graph.terms(task).wholeNodes || !graph.accelerator(task).empty()) fitting = 1;
        return graph.terms(task).parts / std::max(1.0, fitting);
    };
    return std::ceil(std::max(1.0, peakDemand(graph, seconds, nodes)) / scenario.file.batch.usable - 1e-6);
}

}  // namespace loom
