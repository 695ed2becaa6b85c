#include "sim/features/planning/subject/bounds.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "core/base/ranges.h"
#include "core/model/laws/queueing.h"
#include "core/results/faults/outages.h"
#include "core/results/measures/task_statistic.h"
#include "core/results/trace/metrics/bounds.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "core/workloads/generator.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

// Jobs that arrive for less than so many of their run times are a batch, which may queue as long as the goals allow.
constexpr double kRunTimesOfLastingLoad = 10;

// The share of the cores that take work in the long run.
double availableShareOf(const Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    double share = 1;
    if (!file.failures.crashes.empty()) {
        Scenario crashing = scenario;
        crashing.file.failures = {};
        crashing.file.failures.domains = file.failures.domains;
        for (const NodeCrash& crash : file.failures.crashes)
            if (crash.repair.isNever()) crashing.file.failures.crashes.push_back(crash);
        std::vector<bool> isLost(scenario.platform->nodeCount());
        for (const Outage& outage : outagesOf(crashing, Time::fromSeconds(kSecondsInMonth), isLost.size()).outages)
            for (const NodeId node : outage.nodes) isLost[node.index()] = outage.kind == Outage::Kind::crash;
        for (std::size_t n = 0; n < isLost.size(); ++n)
            share -= isLost[n] ? 1.0 * scenario.platform->node(NodeId(n)).cores / scenario.platform->totalCores() : 0;
    }
    if (const std::optional<Spec>& rule = file.autoscaling.rule; rule && rule->find("max") != nullptr && !rule->find("nodes"))
        share = std::min(share, settingNumber(*rule->find("max")) / serverCount(scenario));
    for (const RandomFailures& rule : file.failures.random)
        if (rule.nodes == "*" && rule.scope == FaultScope::node && rule.meanTimeToFailure > 0)
            share *= rule.meanTimeToFailure / (rule.meanTimeToFailure + rule.meanTimeToRepair);
    return std::max(1e-9, share * file.batch.usable);
}

// The sum of the cores' speeds, in flop/s.
double speedOfCores(const Platform& platform) {
    double sum = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) sum += platform.node(NodeId(n)).cores * platform.node(NodeId(n)).speed;
    return sum;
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
    if (subject.recordedStretch > 0) return period * subject.recordedStretch;
    double runTime = 0;
    const double speed = speedOfCores(*scenario.platform) / scenario.platform->totalCores();
    for (std::size_t task = 0; task < tasks; ++task) runTime += scenario.graph->work(TaskId(task)) / speed;
    runTime /= static_cast<double>(tasks);
    return period >= kRunTimesOfLastingLoad * runTime ? period + runTime : 0;
}

// The waits of jobs of one width that are served in order. In M/M/c, a job waits with Erlang's probability C, and then for an
// exponential time. Run times that vary less shorten that time by (1 + their squared coefficient of variation) / 2 (Allen and
// Cunneen). More variation is left out, so the result errs low.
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
        wait_ = std::min(1.0, squares / (runTime_ * runTime_) / 2) * runTime_ / (servers - offered);
    }

    // The statistic is one of waits or response times, and no maximum.
    [[nodiscard]] double valueOf(const TaskStatistic& statistic) const {
        const bool ofResponse = statistic.quantity == TaskQuantity::response;
        if (!statistic.share) return chance_ * wait_ + (ofResponse ? runTime_ : 0);
        const double ofWait = wait_ * std::log(std::max(1.0, chance_ / (1 - *statistic.share)));
        const auto shareWithin = [&](double limit) {
            double sum = 0;
            for (const auto& [time, weight] : runTimes_)
                sum += time > limit ? 0 : weight * (1 - chance_ * std::exp((time - limit) / wait_));
            return sum;
        };
        return ofResponse ? whereRisingMeets(shareWithin, *statistic.share, ofWait, ofWait + runTimes_.back().first)
                          : portable(ofWait);
    }

private:
    double runTime_, chance_ = 0, wait_ = 0;           // `wait_` is the mean of the jobs that wait
    std::vector<std::pair<double, double>> runTimes_;  // with their probabilities
};

// Whether SteadyQueue describes the run, and the run is short beside the time in which its queue settles (Morse 1955).
bool needsSteadyQueue(const Scenario& scenario, const ArrivalProcess& jobs, double speed, double load) {
    constexpr double kRelaxationTimesOfLongRun = 50;
    const TaskGraph& graph = *scenario.graph;
    const Spec& scheduler = scenario.file.scheduler;
    if (scheduler.name != "fifo" && (!isBatchPolicy(scheduler) || scheduler.find("order") != nullptr)) return false;
    for (std::size_t task = 0; task < graph.taskCount(); ++task)
        if (graph.cores(TaskId(task)) != graph.cores(TaskId(0)) || graph.terms(TaskId(task)).parts > 1) return false;
    const double idle = 1 - std::sqrt(load), relaxation = std::max(jobs.work / speed, jobs.gap * load / (idle * idle));
    return scenario.file.shedding == Shedding{} &&
           static_cast<double>(graph.taskCount()) * jobs.gap < kRelaxationTimesOfLongRun * relaxation;
}

}  // namespace

bool mayOverloadLink(const RunMeasures& measures, const PlanSubject& subject) {
    const Run& run = measures.run();
    const double seconds = run.scenario->system == nullptr ? longestLinkLoad(run) : 0;
    if (seconds == 0) return false;
    const double period = periodToKeepUp(measures, subject);
    return (period > 0 && seconds > period) ||
           (run.scenario->file.network.name == "unshared" && seconds > run.totals.lastCommit.seconds());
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
    if (!subject.isSteadyLoad || measures.run().totals.commits < scenario.graph->taskCount()) return bounds;
    const double period = periodToKeepUp(measures, subject);
    const std::vector<ArrivalProcess> arrivals = lastingArrivalsOf(scenario);
    for (const ArrivalProcess& jobs : arrivals) bounds.coreLoad += jobs.work * jobs.cores / jobs.gap;
    // Random arrivals need spare capacity, so a rounding error must not make a full load look like less. Even ones need none.
    bounds.coreLoad *= (1 + 1e-9) / speedOfCores(*scenario.platform);
    if (period > 0 && (arrivals.empty() || !hasOneSource(scenario.file)))
        bounds.coreLoad = std::max(bounds.coreLoad, (1 - 1e-6) * bounds.work / period);
    bounds.coreLoad /= availableShareOf(scenario);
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
    if (needsSteadyQueue(scenario, jobs, speed, bounds.coreLoad)) queue.emplace(jobs, speed, bounds.coreLoad);
    for (std::size_t i = 0; i < metrics.size(); ++i) {
        // A sample fills at its beginning and drains at its end.
        if (metrics[i] == "utilisation" && jobs.span == 0 && !scenario.file.autoscaling.rule)
            values[i] = jobs.work * jobs.cores / jobs.gap / speedOfCores(*scenario.platform);
        const std::optional<TaskStatistic> statistic = parseTaskStatistic(metrics[i]);
        if (!statistic || statistic->quantity > TaskQuantity::response || statistic->share >= 1.0 || statistic->share == 0.0)
            continue;
        // Without a stated span, the luck of the sample's run times is no part of the question (a control variate).
        if (statistic->quantity == TaskQuantity::response && jobs.span == 0) {
            std::vector<JobTime> unloaded(scenario.graph->taskCount());
            for (std::size_t task = 0; task < unloaded.size(); ++task)
                unloaded[task].response = scenario.graph->work(TaskId(task)) / speed;
            const double expected = (statistic->share ? jobs.workAt(*statistic->share) : jobs.work) / speed;
            values[i] = portable(std::max(0.0, values[i] + expected - statisticOf(unloaded, *statistic).value_or(expected)));
        }
        if (queue) values[i] = std::max(values[i], queue->valueOf(*statistic));
    }
    return values;
}

double nodesWithRoom(const Scenario& scenario, const ClusterMeasures& cluster, bool isMixed, const std::vector<bool>& ofTask) {
    const TaskGraph& graph = *scenario.graph;
    const std::vector<Time> times = fastestTimes(graph, *scenario.platform);
    std::vector<double> ends(graph.taskCount());
    std::vector<std::pair<double, double>> steps;  // a time, and the change of the busy nodes
    for (const TaskId task : graph.topologicalOrder()) {
        double start = graph.release(task);
        for (const TaskId earlier : graph.predecessors(task)) start = std::max(start, ends[earlier.index()]);
        ends[task.index()] = start + (times[task.index()].isNever() ? 0 : times[task.index()].seconds());
        if (!ofTask.empty() && !ofTask[task.index()]) continue;
        // The parts that fit on one node. Where that depends on the node or on its devices, one is sure to.
        double fitting = std::floor(cluster.cores / graph.exactCores(task));
        if (cluster.memory > 0 && graph.memory(task) > 0)
            fitting = std::min(fitting, std::floor(cluster.memory / graph.memory(task)));
        if (isMixed || graph.terms(task).wholeNodes || !graph.accelerator(task).empty()) fitting = 1;
        const double nodes = graph.terms(task).parts / std::max(1.0, fitting);
        steps.insert(steps.end(), {{start, nodes}, {ends[task.index()], -nodes}});
    }
    std::ranges::sort(steps);
    double busy = 0, most = 1;
    for (const auto& [time, change] : steps) most = std::max(most, busy += change);
    return std::ceil(most / scenario.file.batch.usable - 1e-6);
}

}  // namespace loom
