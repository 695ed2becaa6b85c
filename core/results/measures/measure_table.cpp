// The table of metrics. JSON output has them in this order.
#include <utility>

#include "core/model/graph/graph_measures.h"
#include "core/features/alerts/results/alert_measures.h"
#include "core/results/measures/measures.h"
#include "core/results/measures/monthly_cost.h"
#include "core/features/privacy/privacy_measures.h"
#include "core/results/measures/task_statistic.h"
#include "core/results/prediction/scenario_laws.h"
#include "core/results/sites/site_traffic.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/metrics/device_usage.h"
#include "core/results/trace/scaling_history.h"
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

std::optional<double> readScaleSteps(const RunMeasures& of) {
    if (of.run().detail == RecordDetail::none) return std::nullopt;
    return of.run().scenario->file.autoscaling.rule ? static_cast<double>(scalingHistoryOf(*of.run().trace).steps.size()) : 0;
}

std::optional<double> readSpotReclaims(const RunMeasures& of) {
    if (of.run().detail == RecordDetail::none) return std::nullopt;
    return of.run().scenario->file.failures.spot.empty() ? 0 : static_cast<double>(scalingHistoryOf(*of.run().trace).reclaimed);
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
    for (std::size_t t = 0; t < spans.size(); ++t)
        if (scenario.graph->accelerator(TaskId(t)) == "gpu" && !spans[t].finish.isNever())
            busy += scenario.graph->terms(TaskId(t)).parts * (spans[t].finish - spans[t].start).seconds();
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

template <auto member, bool withPrompts>
std::optional<double> billedPerMillionTokens(const RunMeasures& of) {
    const auto tokens = [&](const char* name) { return figureValue(of.run().systemFigures, name).value_or(0); };
    const double millions = (tokens("outputTokens") + (withPrompts ? tokens("promptTokens") : 0)) / 1e6;
    const std::optional<double> all = millions > 0 ? ofBill<member>(of) : std::nullopt;
    return all ? std::optional(*all / millions) : std::nullopt;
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
using Listing = MeasureListing;

constexpr MeasureDef kMeasures[] = {
    {"makespan", "", Unit::seconds, "when the last task finished", metric<&Metrics::makespan>, Listing::heading, Text(),
     withNoRecords},
    {"tasks", "", Unit::count, "tasks in the workload", metric<&Metrics::tasks>, Listing::heading, Text(), withNoRecords},
    {"committed", "", Unit::count, "tasks that finished and need not run again",
     recordedMetric<&Metrics::committed, countsCommitted>, Listing::always, kNeedsRecords},
    {"attempts", "", Unit::count, "attempts begun", metric<&Metrics::attempts>},
    {"failedAttempts", "", Unit::count, "attempts that failed", metric<&Metrics::failedAttempts>},
    {"stoppedAttempts", "", Unit::count, "attempts stopped because another was first",
     recordedMetric<&Metrics::stoppedAttempts, losesNoWork>, Listing::unlessZero, kNeedsRecords},
    {"bytesMoved", "moved", Unit::bytes, "data that arrived at another node", metric<&Metrics::bytesMoved>, Listing::always,
     Text(), withNoRecords},
    {"transfers", "", Unit::count, "transfers that arrived", metric<&Metrics::transfers>, Listing::always, Text(), withNoRecords},
    {"busySeconds", "busy", Unit::coreSeconds, "core time of work that finished",
     recordedMetric<&Metrics::busySeconds, countsBusyTime>, Listing::always, kNeedsRecords},
    {"wastedSeconds", "wasted", Unit::coreSeconds, "core time of work that was lost or stopped",
     recordedMetric<&Metrics::wastedSeconds, losesNoWork>, Listing::always, kNeedsRecords},
    {"stoppedSeconds", "", Unit::coreSeconds, "core time of stopped attempts",
     recordedMetric<&Metrics::stoppedSeconds, losesNoWork>, Listing::unlessZero, kNeedsRecords},
    {"savePoints", "", Unit::count, "checkpoints completed", recordedMetric<&Metrics::savePoints, savesNoState>,
     Listing::unlessZero, kNeedsRecords},
    {"savedBytes", "", Unit::bytes, "size of all checkpoints", recordedMetric<&Metrics::savedBytes, savesNoState>,
     Listing::unlessZero, kNeedsRecords},
    {"restores", "", Unit::count, "attempts that resumed from a checkpoint", recordedMetric<&Metrics::restores, losesNoWork>,
     Listing::unlessZero, kNeedsRecords},
    {"restoredSeconds", "", Unit::coreSeconds, "core time that checkpoints preserved",
     recordedMetric<&Metrics::restoredSeconds, losesNoWork>, Listing::unlessZero, kNeedsRecords},
    {"schedulerFailures", "", Unit::count, "times a scheduler went down with its node",
     recordedMetric<&Metrics::schedulerFailures, hostsNoScheduler>, Listing::unlessZero, kNeedsRecords},
    {"lostSchedulerMessages", "", Unit::count, "orders and reports lost",
     recordedMetric<&Metrics::lostSchedulerMessages, hostsNoScheduler>, Listing::unlessZero, kNeedsRecords},
    {"downSeconds", "", Unit::nodeSeconds, "time nodes were down within the makespan",
     recordedMetric<&Metrics::downSeconds, losesNoNode>, Listing::always, kNeedsRecords},
    {"utilisation", "", Unit::share, "busySeconds / (cores x makespan)", recordedMetric<&Metrics::utilisation, countsBusyTime>,
     Listing::always, kNeedsRecords},
    {"throughput", "", Unit::perSecond, "committed / makespan", recordedMetric<&Metrics::throughput, countsCommitted>,
     Listing::always, kNeedsRecords},
    {"meanReady", "", Unit::number, "ready tasks without a node, mean over time", recordedMetric<&Metrics::meanReady, neverKnown>,
     Listing::always, kNeedsRecords},
    {"peakReady", "", Unit::count, "ready tasks without a node, at most", recordedMetric<&Metrics::peakReady, neverKnown>,
     Listing::always, kNeedsRecords},
    {"serialSeconds", "", Unit::seconds, "all tasks on the best single node, or on one real worker",
     metric<&Metrics::serialSeconds>, Listing::always, Text(), withNoRecords},
    {"speedup", "", Unit::number, "serialSeconds / makespan", metric<&Metrics::speedup>, Listing::always, Text(), withNoRecords},
    {"efficiency", "", Unit::share, "speedup / cores", metric<&Metrics::efficiency>, Listing::always, Text(), withNoRecords},
    {"criticalPath", "", Unit::seconds, "lower bound: the longest chain of tasks", metric<&Metrics::criticalPathSeconds>,
     Listing::always, Text(), withNoRecords},
    {"areaBound", "", Unit::seconds, "lower bound: all work spread over all cores", metric<&Metrics::areaBound>, Listing::always,
     Text(), withNoRecords},
    {"slr", "", Unit::number, "schedule length ratio: makespan / criticalPath", metric<&Metrics::slr>, Listing::always, Text(),
     withNoRecords},
    {"meanWait", "wait", Unit::seconds, "release to start, mean over finished tasks", meanOfJobs<TaskQuantity::wait>,
     Listing::forJobs, kNeedsRecords},
    {"meanResponse", "stay", Unit::seconds, "release to finish, mean over finished tasks", responseTime<&ResponseTimes::mean>,
     Listing::always, kNeedsTask, withNoRecords},
    {"meanSlowdown", "", Unit::number, "response / run time, mean", meanOfJobs<TaskQuantity::slowdown>, Listing::forJobs,
     kNeedsRecords},
    {"meanBoundedSlowdown", "", Unit::number, "max(1, response / max(run time, 10 s)), mean",
     meanOfJobs<TaskQuantity::boundedSlowdown>, Listing::forJobs, kNeedsRecords},
    {"p99Response", "late", Unit::seconds, "release to finish, 99th percentile by nearest rank",
     responseTime<&ResponseTimes::p99>, Listing::always, kNeedsTask, withNoRecords},
    {"planned", "", Unit::seconds, "the makespan that a static scheduler expected", readPlanned, Listing::always,
     Text("a simulation whose scheduler plans ahead, such as heft"), withNoRecords},
    {"missedDeadlines", "", Unit::share, "of the jobs with a deadline, those that ended late or not at all", readMissedDeadlines,
     Listing::always, Text("the records of jobs that state a deadline")},
    {"killedJobs", "", Unit::count, "jobs ended by their time limit", countOfJobs<&JobCounts::killed>, Listing::ifAny,
     kNeedsRecords},
    {"preemptions", "", Unit::count, "attempts that lost their cores to another job", countOfJobs<&JobCounts::preemptions>,
     Listing::ifAny, kNeedsRecords},
    {"scaleSteps", "", Unit::count, "steps of the autoscaler", readScaleSteps, Listing::ifAny, kNeedsNodeRecords},
    {"spotReclaims", "", Unit::count, "times a spot node was taken back", readSpotReclaims, Listing::ifAny, kNeedsNodeRecords},
    {"gpuUtilisation", "", Unit::share, "GPU time of work that finished / (GPUs x makespan)", readGpuUtilisation, Listing::ifAny,
     Text("GPUs, and the records of attempts")},
    {"utilisationOfUp", "", Unit::share, "busySeconds / core time of the nodes while they were up", readUtilisationOfUp,
     Listing::forBills, kNeedsNodeRecords, detailForIdleTime},
    {"cost", "", Unit::money, "the whole bill", ofBill<&Bill::cost>, Listing::forBills, kNeedsPrices, detailForBill},
    {"monthlyCost", "", Unit::money, "the bill for 730 hours of the same load", monthlyCostOf, Listing::onRequest,
     Text("prices and a steady load, such as requests, a stream or a job queue"), detailForMonthlyCost},
    {"nodeCost", "", Unit::money, "of the bill: time of nodes", costOfParts<BillPart::nodes>, Listing::forBills, kNeedsPrices,
     detailForBill},
    {"startCost", "", Unit::money, "of the bill: starts of nodes", costOfParts<BillPart::starts>, Listing::forBills, kNeedsPrices,
     detailForBill},
    {"trafficCost", "", Unit::money, "of the bill: data that left a region", costOfParts<BillPart::traffic>, Listing::forBills,
     kNeedsPrices, detailForBill},
    {"storageCost", "", Unit::money, "of the bill: stored data and requests", costOfParts<BillPart::storage, BillPart::requests>,
     Listing::forBills, kNeedsPrices, detailForBill},
    {"electricityCost", "", Unit::money, "of the bill: electricity", costOfParts<BillPart::electricity>, Listing::forBills,
     kNeedsPrices, detailForBill},
    {"idleCost", "", Unit::money, "of nodeCost: cores and devices that did not compute", ofBill<&Bill::idleCost>,
     Listing::forBills, kNeedsPrices, detailForIdleTime},
    {"costPerTask", "", Unit::money, "cost / committed", billedPerTask<&Bill::cost>, Listing::forBills, kNeedsPrices,
     detailForBill},
    {"costPerMillionTokens", "", Unit::money, "cost / millions of prompt and output tokens",
     billedPerMillionTokens<&Bill::cost, true>, Listing::forBills, Text("prices and a served language model"), detailForBill},
    {"costPerMillionOutputTokens", "", Unit::money, "cost / millions of output tokens",
     billedPerMillionTokens<&Bill::cost, false>, Listing::forBills, Text("prices and a served language model"), detailForBill},
    {"paidTraffic", "egress", Unit::bytes, "data that a price of traffic applied to", readPaidTraffic, Listing::forBills,
     kNeedsPrices, detailForBill},
    {"nodeSeconds", "", Unit::nodeSeconds, "time of nodes that is paid, with minimum and step", ofBill<&Bill::nodeSeconds>,
     Listing::forBills, kNeedsNodeRecords, detailForBill},
    {"meanNodes", "", Unit::number, "nodes that are up, mean over time", ofBill<&Bill::meanNodes>, Listing::forBills,
     kNeedsNodeRecords, detailForBill},
    {"peakNodes", "", Unit::count, "nodes that are up, at most", ofBill<&Bill::peakNodes>, Listing::forBills, kNeedsNodeRecords,
     detailForBill},
    {"energy", "", Unit::joules, "drawn from the grid, PUE included", ofBill<&Bill::energy>, Listing::forBills, kNeedsPower,
     detailForBill},
    {"equipmentEnergy", "", Unit::joules, "energy without PUE", ofPowerBill<&Bill::equipmentEnergy>, Listing::forBills,
     kNeedsPower, detailForBill},
    {"energyPerTask", "", Unit::joules, "energy / committed", billedPerTask<&Bill::energy>, Listing::forBills, kNeedsPower,
     detailForBill},
    {"energyPerMillionTokens", "", Unit::joules, "energy / millions of prompt and output tokens",
     billedPerMillionTokens<&Bill::energy, true>, Listing::forBills, Text("power data and a served language model"),
     detailForBill},
    {"energyPerMillionOutputTokens", "", Unit::joules, "energy / millions of output tokens",
     billedPerMillionTokens<&Bill::energy, false>, Listing::forBills, Text("power data and a served language model"),
     detailForBill},
    {"meanPower", "", Unit::watts, "energy / length of the run", readMeanPower, Listing::forBills, kNeedsPower, detailForBill},
    {"peakPower", "", Unit::watts, "drawn from the grid, at most", ofPowerBill<&Bill::peakPower>, Listing::forBills, kNeedsPower,
     detailForBill},
    {"carbon", "", Unit::grams, "CO2e of the energy, by the hour it was drawn", ofBill<&Bill::carbon>, Listing::forBills,
     Text("power data with the key 'carbon' and the records of what draws power"), detailForBill},
    {"right", "", Unit::count, "right answers of a real run", answerCount<&AnswerCounts::right>, Listing::heading, kNeedsLabels},
    {"wrong", "", Unit::count, "wrong answers of a real run", answerCount<&AnswerCounts::wrong>, Listing::heading, kNeedsLabels},
    {"serialTotal", "formula", Unit::seconds, "the formula: one worker computes and transfers everything", readFormula,
     Listing::onRequest},
    {"pathComputing", "", Unit::seconds, "of the makespan, on the critical path: work that was kept",
     onCriticalPath<PathPart::computing>, Listing::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathMoving", "", Unit::seconds, "of the makespan, on the critical path: inputs in transit",
     onCriticalPath<PathPart::moving>, Listing::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathWaiting", "", Unit::seconds, "of the makespan, on the critical path: waits for a release, a core or a decision",
     onCriticalPath<PathPart::waiting>, Listing::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathRecovering", "", Unit::seconds, "of the makespan, on the critical path: from a loss to the next attempt",
     onCriticalPath<PathPart::recovering>, Listing::onRequest, kNeedsAllRecords, withAllRecords},
    {"pathWasted", "", Unit::seconds, "of the makespan, on the critical path: lost work, and writing checkpoints",
     onCriticalPath<PathPart::wasted>, Listing::onRequest, kNeedsAllRecords, withAllRecords},
    {"crossSiteBytes", "", Unit::bytes, "data that arrived in another zone, region or tier", readCrossSiteBytes,
     Listing::onRequest, kNeedsAllRecords, withAllRecords},
    {"nodes", "", Unit::count, "nodes that compute, without edge devices", readNodes, Listing::onRequest, Text(), withNoRecords},
    {"cores", "", Unit::count, "cores of all nodes", readCores, Listing::onRequest},
    {"levels", "depth", Unit::count, "tasks on the longest chain of dependencies", readLevels, Listing::onRequest},
    {"nodeFailures", "failures", Unit::count, "times a node went down, other than by the autoscaler", readNodeFailures,
     Listing::onRequest, kNeedsNodeRecords},
};

}  // namespace

std::span<const MeasureDef> measureTable() {
    static const std::vector<MeasureDef> table = [] {
        const std::vector<MeasureDef> alerts = alertMeasures();
        std::vector<MeasureDef> rows;
        for (const std::span<const MeasureDef> part :
             {std::span<const MeasureDef>(kMeasures), failureMeasures(), attemptMeasures(), recoveryMeasures(), storageMeasures(),
              objectMeasures(), deviceMeasures(), edgeMeasures(), privacyMeasures(), std::span<const MeasureDef>(alerts)})
            rows.insert(rows.end(), part.begin(), part.end());
        return rows;
    }();
    return table;
}

const char* unitSymbol(MeasureUnit unit) {
    static constexpr std::pair<MeasureUnit, const char*> kSymbols[]{
        {Unit::seconds, "s"},     {Unit::coreSeconds, "core s"}, {Unit::nodeSeconds, "node s"}, {Unit::bytes, "B"},
        {Unit::perSecond, "1/s"}, {Unit::money, "money"},        {Unit::joules, "J"},           {Unit::watts, "W"},
        {Unit::grams, "g"}};
    for (const auto& [key, text] : kSymbols)
        if (key == unit) return text;
    return "";
}

}  // namespace loom
