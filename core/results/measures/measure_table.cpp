// The table of metrics. JSON output has them in this order.
#include <cassert>
#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/model/graph/graph_measures.h"
#include "core/results/measures/measures.h"
#include "core/results/measures/task_statistic.h"
#include "core/results/prediction/scenario_laws.h"
#include "core/results/sites/site_traffic.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/metrics/device_usage.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/workload/shapes_in_use.h"

namespace loom {
namespace {

template <auto member>
std::optional<double> metric(const RunMeasures& of) {
    return static_cast<double>(of.metrics().*member);
}

// A run without records has such a metric only where `isKnown` says that its totals give the same value.
template <auto member, bool (*isKnown)(const Run&)>
std::optional<double> recordedMetric(const RunMeasures& of) {
    return of.run().detail != RecordDetail::none || isKnown(of.run()) ? metric<member>(of) : std::nullopt;
}

// Studies ask runs without records for little else, and the other metrics would take several passes over the tasks.
std::optional<double> makespanOf(const RunMeasures& of) {
    const Run& run = of.run();
    return run.detail == RecordDetail::none && run.scenario->system == nullptr ? run.totals.lastCommit.seconds()
                                                                               : of.metrics().makespan;
}

bool neverKnown(const Run&) { return false; }
bool losesNoWork(const Run& run) {
    return run.complete() && run.totals.attempts == run.totals.commits && run.totals.commits == run.scenario->graph->taskCount();
}
bool savesNoState(const Run& run) { return !CheckpointPlan::isNeeded(*run.scenario) && run.scenario->system == nullptr; }
bool hostsNoScheduler(const Run& run) { return !shapesInUse(*run.scenario).hostedScheduler; }
bool losesNoNode(const Run& run) { return !nodesMayGoDown(*run.scenario); }
// The totals count a task again each time it is repeated, which matters only in a run that did not finish.
bool countsCommitted(const Run& run) {
    return run.complete() ||
           (run.scenario->system == nullptr && losesNoNode(run) && run.scenario->file.failures.corruption.empty());
}
// The totals count attempts that commit. They lack work that a checkpoint kept, and the work of processes and schedulers.
bool countsBusyTime(const Run& run) {
    const ShapesInUse has = shapesInUse(*run.scenario);
    return !has.programCores && !has.hostedScheduler && (losesNoWork(run) || savesNoState(run));
}

template <auto member>
std::optional<double> responseTime(const RunMeasures& of) {
    return of.responses() ? std::optional((*of.responses()).*member) : std::nullopt;
}

template <auto member>
std::optional<double> answerCount(const RunMeasures& of) {
    return of.answers() ? std::optional(static_cast<double>((*of.answers()).*member)) : std::nullopt;
}

template <TaskQuantity quantity>
std::optional<double> meanOfJobs(const RunMeasures& of) {
    return statisticOf(of.jobs(), {quantity});
}

std::optional<double> readPlanned(const RunMeasures& of) { return plannedSeconds(of.run()); }
std::optional<double> readFormula(const RunMeasures& of) { return formulaMakespan(*of.run().scenario).serialTotal; }
std::optional<double> readNodes(const RunMeasures& of) { return serverCount(*of.run().scenario); }
std::optional<double> readCores(const RunMeasures& of) { return of.run().scenario->platform->totalCores(); }
std::optional<double> readLevels(const RunMeasures& of) {
    return static_cast<double>(levelShape(*of.run().scenario->graph).levels);
}

std::optional<double> readNodeFailures(const RunMeasures& of) {
    if (!keeps(of.run().detail, RecordKind::nodeDown)) return std::nullopt;
    const Trace& trace = *of.run().trace;
    double failures = 0;
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) failures += isNodeFailure(trace[i]) ? 1 : 0;
    return failures;
}

template <auto member>
std::optional<double> countOfJobs(const RunMeasures& of) {
    return of.run().detail == RecordDetail::none ? std::nullopt : std::optional(static_cast<double>(of.counts().*member));
}

std::optional<double> readMissedDeadlines(const RunMeasures& of) {
    if (!of.run().scenario->graph->hasDeadlines() || of.counts().withDeadline == 0) return std::nullopt;
    return static_cast<double>(of.counts().missed) / static_cast<double>(of.counts().withDeadline);
}

std::optional<double> readUtilisationOfUp(const RunMeasures& of) {
    return of.run().detail == RecordDetail::none ? std::nullopt : std::optional(of.metrics().utilisationOfUp);
}

std::optional<double> readGpuUtilisation(const RunMeasures& of) {
    const Scenario& scenario = *of.run().scenario;
    double devices = 0, busy = 0;
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n)
        for (const AcceleratorInfo& each : scenario.platform->node(NodeId(n)).accelerators)
            devices += each.kind == "gpu" ? each.count : 0;
    if (devices == 0 || of.run().detail == RecordDetail::none || of.metrics().makespan <= 0) return std::nullopt;
    if (const DeviceUsage* usage = of.devices()) return usage->byKind.at("gpu").held / usage->byKind.at("gpu").available;
    const std::vector<CommittedSpan> spans = committedSpans(of.run());
    const std::vector<double> held = heldShares(of.run());
    for (std::size_t t = 0; t < spans.size(); ++t)
        if (scenario.graph->accelerator(TaskId(t)) == "gpu" && !spans[t].finish.isNever())
            busy += scenario.graph->terms(TaskId(t)).parts * (held.empty() ? 1 : held[t]) *
                    (spans[t].finish - spans[t].start).seconds();
    return busy / devices / of.metrics().makespan;
}

template <PathPart part>
std::optional<double> onCriticalPath(const RunMeasures& of) {
    return recordsCriticalPath(of.run()) ? std::optional(of.pathSplit()[part].seconds()) : std::nullopt;
}

template <auto member>
std::optional<double> ofBill(const RunMeasures& of) {
    const Bill* bill = of.bill();
    return bill != nullptr ? std::optional<double>(bill->*member) : std::nullopt;
}

template <BillPart... parts>
std::optional<double> costOfParts(const RunMeasures& of) {
    return ofBill<&Bill::cost>(of) ? std::optional((of.bill()->costOf(parts) + ...)) : std::nullopt;
}

template <auto member>
std::optional<double> billedPerTask(const RunMeasures& of) {
    const std::optional<double> all = ofBill<member>(of);
    // The tasks of a service are its workers, so its requests count in their place.
    const double tasks = figureValue(of.run().systemFigures, "requests").value_or(static_cast<double>(of.metrics().committed));
    return all && tasks > 0 ? std::optional(*all / tasks) : std::nullopt;
}

template <auto member>
std::optional<double> ofPowerBill(const RunMeasures& of) {
    return ofBill<&Bill::energy>(of) ? ofBill<member>(of) : std::nullopt;
}

std::optional<double> readPaidTraffic(const RunMeasures& of) {
    return ofBill<&Bill::cost>(of) ? std::optional(of.bill()->quantityOf(BillPart::traffic)) : std::nullopt;
}

std::optional<double> readCrossSiteBytes(const RunMeasures& of) {
    if (of.run().detail != RecordDetail::full) return std::nullopt;
    double bytes = 0;
    if (hasSeveralSites(*of.run().scenario))
        for (const SiteRoute& route : siteRoutesOf(of.run(), SiteMap(*of.run().scenario->platform)))
            bytes += route.history.back().bytes;
    return bytes;
}

std::optional<double> readMeanPower(const RunMeasures& of) {
    const std::optional<double> energy = ofBill<&Bill::energy>(of);
    return energy && of.bill()->seconds > 0 ? std::optional(*energy / of.bill()->seconds) : energy;
}

RecordDetail detailForIdleTime(const Scenario& scenario) { return std::min(detailForBill(scenario), RecordDetail::tasks); }

constexpr Text kNeedsTask("a finished task");
constexpr Text kNeedsRecords("the records of a finished task");
constexpr Text kNeedsAllRecords("the records of tasks and transfers");
constexpr Text kNeedsLabels("a real run on images whose labels are known");
constexpr Text kNeedsNodeRecords("the records of nodes");
constexpr Text kNeedsPrices("prices (%hint{--prices, or }the key 'prices') and the records of what they charge for");
constexpr Text kNeedsPower("power data (%hint{--power, or }the key 'power') and the records of what draws power");

using Unit = MeasureUnit;
using Listed = MeasureListing;

constexpr MeasureDef aliased(std::string_view alias, MeasureDef metric) {
    metric.alias = alias;
    return metric;
}

constexpr MeasureDef kMeasures[] = {
    {"makespan", Text(), Unit::seconds, Better::less, "when the last task finished", makespanOf, Listed::heading, Text(),
     withNoRecords},
    {"tasks", Text(), Unit::count, Better::neither, "tasks in the workload", metric<&Metrics::tasks>, Listed::heading, Text(),
     withNoRecords},
    {"committed", Text(), Unit::count, Better::more, "tasks that finished and need not run again",
     recordedMetric<&Metrics::committed, countsCommitted>, Listed::always, kNeedsRecords},
    {"attempts", Text(), Unit::count, Better::less, "attempts begun", metric<&Metrics::attempts>},
    {"failedAttempts", Text(), Unit::count, Better::less, "attempts that failed", metric<&Metrics::failedAttempts>},
    {"stoppedAttempts", Text(), Unit::count, Better::less, "attempts stopped because another was first",
     recordedMetric<&Metrics::stoppedAttempts, losesNoWork>, Listed::unlessZero, kNeedsRecords},
    aliased("moved", {"bytesMoved", Text(), Unit::bytes, Better::less, "data that arrived at another node",
                      metric<&Metrics::bytesMoved>, Listed::always, Text(), withNoRecords}),
    {"transfers", Text(), Unit::count, Better::less, "transfers that arrived", metric<&Metrics::transfers>, Listed::always,
     Text(), withNoRecords},
    aliased("busy", {"busySeconds", Text(), Unit::coreSeconds, Better::less, "core time of work that finished",
                     recordedMetric<&Metrics::busySeconds, countsBusyTime>, Listed::always, kNeedsRecords}),
    aliased("wasted", {"wastedSeconds", Text(), Unit::coreSeconds, Better::less, "core time of work that was lost or stopped",
                       recordedMetric<&Metrics::wastedSeconds, losesNoWork>, Listed::always, kNeedsRecords}),
    {"stoppedSeconds", Text(), Unit::coreSeconds, Better::less, "core time of stopped attempts",
     recordedMetric<&Metrics::stoppedSeconds, losesNoWork>, Listed::unlessZero, kNeedsRecords},
    {"savePoints", Text("checkpoints", "metric"), Unit::count, Better::neither, "checkpoints completed",
     recordedMetric<&Metrics::savePoints, savesNoState>, Listed::unlessZero, kNeedsRecords},
    {"savedBytes", Text(), Unit::bytes, Better::less, "size of all checkpoints",
     recordedMetric<&Metrics::savedBytes, savesNoState>, Listed::unlessZero, kNeedsRecords},
    {"restores", Text(), Unit::count, Better::neither, "attempts that resumed from a checkpoint",
     recordedMetric<&Metrics::restores, losesNoWork>, Listed::unlessZero, kNeedsRecords},
    {"restoredSeconds", Text(), Unit::coreSeconds, Better::more, "core time that checkpoints preserved",
     recordedMetric<&Metrics::restoredSeconds, losesNoWork>, Listed::unlessZero, kNeedsRecords},
    {"schedulerFailures", Text(), Unit::count, Better::less, "times a scheduler went down with its node",
     recordedMetric<&Metrics::schedulerFailures, hostsNoScheduler>, Listed::unlessZero, kNeedsRecords},
    {"lostSchedulerMessages", Text(), Unit::count, Better::less, "orders and reports lost",
     recordedMetric<&Metrics::lostSchedulerMessages, hostsNoScheduler>, Listed::unlessZero, kNeedsRecords},
    {"downSeconds", Text(), Unit::nodeSeconds, Better::less, "time nodes were down within the makespan",
     recordedMetric<&Metrics::downSeconds, losesNoNode>, Listed::always, kNeedsRecords},
    {"utilisation", Text(), Unit::share, Better::more, "busySeconds / (cores x makespan)",
     recordedMetric<&Metrics::utilisation, countsBusyTime>, Listed::always, kNeedsRecords},
    {"throughput", Text(), Unit::perSecond, Better::more, "committed / makespan",
     recordedMetric<&Metrics::throughput, countsCommitted>, Listed::always, kNeedsRecords},
    {"meanReady", Text(), Unit::number, Better::less, "ready tasks without a node, mean over time",
     recordedMetric<&Metrics::meanReady, neverKnown>, Listed::always, kNeedsRecords},
    {"peakReady", Text(), Unit::count, Better::less, "ready tasks without a node, at most",
     recordedMetric<&Metrics::peakReady, neverKnown>, Listed::always, kNeedsRecords},
    {"serialSeconds", Text(), Unit::seconds, Better::neither, "all tasks on the best single node, or on one real worker",
     metric<&Metrics::serialSeconds>, Listed::always, Text(), withNoRecords},
    {"speedup", Text(), Unit::number, Better::more, "serialSeconds / makespan", metric<&Metrics::speedup>, Listed::always, Text(),
     withNoRecords},
    {"efficiency", Text(), Unit::share, Better::more, "speedup / cores", metric<&Metrics::efficiency>, Listed::always, Text(),
     withNoRecords},
    {"criticalPath", Text(), Unit::seconds, Better::less, "lower bound: the longest chain of tasks",
     metric<&Metrics::criticalPathSeconds>, Listed::always, Text(), withNoRecords},
    {"areaBound", Text(), Unit::seconds, Better::less, "lower bound: all work spread over all cores", metric<&Metrics::areaBound>,
     Listed::always, Text(), withNoRecords},
    {"slr", Text(), Unit::number, Better::less, "schedule length ratio: makespan / criticalPath", metric<&Metrics::slr>,
     Listed::always, Text(), withNoRecords},
    aliased("wait", {"meanWait", Text(), Unit::seconds, Better::less,
                     "release to the last start, after failures or preemptions; mean over finished tasks",
                     meanOfJobs<TaskQuantity::wait>, Listed::forJobs, kNeedsRecords}),
    aliased("stay", {"meanResponse", Text(), Unit::seconds, Better::less, "release to finish, mean over finished tasks",
                     responseTime<&ResponseTimes::mean>, Listed::always, kNeedsTask, withNoRecords}),
    {"meanSlowdown", Text(), Unit::number, Better::less, "response / run time, mean", meanOfJobs<TaskQuantity::slowdown>,
     Listed::forJobs, kNeedsRecords},
    {"meanBoundedSlowdown", Text(), Unit::number, Better::less, "max(1, response / max(run time, 10 s)), mean",
     meanOfJobs<TaskQuantity::boundedSlowdown>, Listed::forJobs, kNeedsRecords},
    aliased("late", {"p99Response", Text(), Unit::seconds, Better::less, "release to finish, 99th percentile by nearest rank",
                     responseTime<&ResponseTimes::p99>, Listed::always, kNeedsTask, withNoRecords}),
    {"planned", Text(), Unit::seconds, Better::less, "the makespan that a static scheduler expected", readPlanned, Listed::always,
     Text("a simulation whose scheduler plans ahead, such as heft"), withNoRecords},
    {"missedDeadlines", Text(), Unit::share, Better::less, "of the jobs with a deadline, those that ended late or not at all",
     readMissedDeadlines, Listed::always, Text("the records of jobs that state a deadline")},
    {"killedJobs", Text(), Unit::count, Better::less, "jobs ended by their time limit", countOfJobs<&JobCounts::killed>,
     Listed::ifAny, kNeedsRecords},
    {"preemptions", Text(), Unit::count, Better::less, "attempts that lost their cores to another job",
     countOfJobs<&JobCounts::preemptions>, Listed::ifAny, kNeedsRecords},
    {"gpuUtilisation", Text(), Unit::share, Better::more, "GPU time of work that finished / (GPUs x makespan)",
     readGpuUtilisation, Listed::ifAny, Text("GPUs, and the records of attempts")},
    {"utilisationOfUp", Text(), Unit::share, Better::more, "busySeconds / core time of the nodes while they were up",
     readUtilisationOfUp, Listed::forBills, kNeedsNodeRecords, detailForIdleTime},
    {"cost", Text(), Unit::money, Better::less, "the whole bill", ofBill<&Bill::cost>, Listed::forBills, kNeedsPrices,
     detailForBill},
    {"nodeCost", Text(), Unit::money, Better::less, "of the bill: time of nodes", costOfParts<BillPart::nodes>, Listed::forBills,
     kNeedsPrices, detailForBill},
    {"startCost", Text(), Unit::money, Better::less, "of the bill: starts of nodes", costOfParts<BillPart::starts>,
     Listed::forBills, kNeedsPrices, detailForBill},
    {"trafficCost", Text(), Unit::money, Better::less, "of the bill: data that left a region", costOfParts<BillPart::traffic>,
     Listed::forBills, kNeedsPrices, detailForBill},
    {"storageCost", Text(), Unit::money, Better::less, "of the bill: stored data and requests",
     costOfParts<BillPart::storage, BillPart::requests>, Listed::forBills, kNeedsPrices, detailForBill},
    {"electricityCost", Text(), Unit::money, Better::less, "of the bill: electricity", costOfParts<BillPart::electricity>,
     Listed::forBills, kNeedsPrices, detailForBill},
    {"idleCost", Text(), Unit::money, Better::less, "of nodeCost: cores and devices that did not compute",
     ofBill<&Bill::idleCost>, Listed::forBills, kNeedsPrices, detailForIdleTime},
    {"costPerTask", Text(), Unit::money, Better::less, "cost / committed", billedPerTask<&Bill::cost>, Listed::forBills,
     kNeedsPrices, detailForBill},
    aliased("egress", {"paidTraffic", Text(), Unit::bytes, Better::less, "data that a price of traffic applied to",
                       readPaidTraffic, Listed::forBills, kNeedsPrices, detailForBill}),
    {"nodeSeconds", Text(), Unit::nodeSeconds, Better::less, "time of nodes that is paid, with minimum and step",
     ofBill<&Bill::nodeSeconds>, Listed::forBills, kNeedsNodeRecords, detailForBill},
    {"meanNodes", Text(), Unit::number, Better::less, "nodes that are up, mean over time", ofBill<&Bill::meanNodes>,
     Listed::forBills, kNeedsNodeRecords, detailForBill},
    {"peakNodes", Text(), Unit::count, Better::less, "nodes that are up, at most", ofBill<&Bill::peakNodes>, Listed::forBills,
     kNeedsNodeRecords, detailForBill},
    {"energy", Text(), Unit::joules, Better::less, "drawn from the grid, PUE included", ofBill<&Bill::energy>, Listed::forBills,
     kNeedsPower, detailForBill},
    {"equipmentEnergy", Text(), Unit::joules, Better::less, "energy without PUE", ofPowerBill<&Bill::equipmentEnergy>,
     Listed::forBills, kNeedsPower, detailForBill},
    {"energyPerTask", Text(), Unit::joules, Better::less, "energy / committed", billedPerTask<&Bill::energy>, Listed::forBills,
     kNeedsPower, detailForBill},
    {"meanPower", Text(), Unit::watts, Better::less, "energy / length of the run", readMeanPower, Listed::forBills, kNeedsPower,
     detailForBill},
    {"peakPower", Text(), Unit::watts, Better::less, "drawn from the grid, at most", ofPowerBill<&Bill::peakPower>,
     Listed::forBills, kNeedsPower, detailForBill},
    {"carbon", Text(), Unit::grams, Better::less, "CO2e of the energy, by the hour it was drawn", ofBill<&Bill::carbon>,
     Listed::forBills, Text("power data with the key 'carbon' and the records of what draws power"), detailForBill},
    {"right", Text(), Unit::count, Better::more, "right answers of a real run", answerCount<&AnswerCounts::right>,
     Listed::heading, kNeedsLabels},
    {"wrong", Text(), Unit::count, Better::less, "wrong answers of a real run", answerCount<&AnswerCounts::wrong>,
     Listed::heading, kNeedsLabels},
    aliased("formula", {"serialTotal", Text(), Unit::seconds, Better::less,
                        "the formula: one worker computes and transfers everything", readFormula, Listed::onRequest}),
    {"pathComputing", Text(), Unit::seconds, Better::less, "of the makespan, on the critical path: work that was kept",
     onCriticalPath<PathPart::computing>, Listed::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathMoving", Text(), Unit::seconds, Better::less, "of the makespan, on the critical path: inputs in transit",
     onCriticalPath<PathPart::moving>, Listed::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathWaiting", Text(), Unit::seconds, Better::less,
     "of the makespan, on the critical path: waits for a release, a core or a decision", onCriticalPath<PathPart::waiting>,
     Listed::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathRecovering", Text(), Unit::seconds, Better::less,
     "of the makespan, on the critical path: from a loss to the next attempt", onCriticalPath<PathPart::recovering>,
     Listed::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathWasted", Text(), Unit::seconds, Better::less,
     "of the makespan, on the critical path: lost work, and writing checkpoints", onCriticalPath<PathPart::wasted>,
     Listed::onRequest, kNeedsAllRecords, withAllRecords},
    {"crossSiteBytes", Text(), Unit::bytes, Better::less, "data that arrived in another zone, region or tier", readCrossSiteBytes,
     Listed::onRequest, kNeedsAllRecords, withAllRecords},
    {"nodes", Text(), Unit::count, Better::less, "nodes that compute, without edge devices", readNodes, Listed::onRequest, Text(),
     withNoRecords},
    {"cores", Text(), Unit::count, Better::less, "cores of all nodes", readCores, Listed::onRequest},
    aliased("depth", {"levels", Text(), Unit::count, Better::neither, "tasks on the longest chain of dependencies", readLevels,
                      Listed::onRequest}),
    aliased("failures",
            {"nodeFailures", Text(), Unit::count, Better::less, "times a node went down, other than by the autoscaler",
             readNodeFailures, Listed::onRequest, kNeedsNodeRecords}),
};

}  // namespace

std::span<const MeasureDef> measureTable() {
    static const std::vector<MeasureDef> table = [] {
        std::vector<MeasureDef> rows;
        for (const std::span<const MeasureDef> part : {std::span<const MeasureDef>(kMeasures), jobMeasures(), failureMeasures(),
                                                       attemptMeasures(), recoveryMeasures(), deviceMeasures()})
            rows.insert(rows.end(), part.begin(), part.end());
        rows = collectItems(coreFeatures(), &CoreFeature::addMetrics, std::move(rows),
                            [](const MeasureDef& row) { return row.name; });
        for ([[maybe_unused]] const MeasureDef& row : rows) {
            assert(row.read != nullptr);
            assert(ranges::count_if(rows, [&](const MeasureDef& other) { return other.isCalled(row.name); }) == 1);
        }
        return rows;
    }();
    return table;
}

}  // namespace loom
