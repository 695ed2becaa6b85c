// The table of measures. JSON output has them in this order.
#include "core/graph/graph_measures.h"
#include "core/measures/measures.h"
#include "core/measures/task_statistic.h"
#include "core/platform/computing_nodes.h"
#include "core/prediction/scenario_laws.h"

namespace loom {
namespace {

template <auto member>
std::optional<double> metric(const RunMeasures& of) {
    return static_cast<double>(of.metrics().*member);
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
std::optional<double> readNodes(const RunMeasures& of) { return computingNodeCount(*of.run().scenario->platform); }
std::optional<double> readCores(const RunMeasures& of) { return of.run().scenario->platform->totalCores(); }
std::optional<double> readLevels(const RunMeasures& of) {
    return static_cast<double>(levelShape(*of.run().scenario->graph).levels);
}

std::optional<double> readNodeFailures(const RunMeasures& of) {
    if (!keeps(of.run().detail, RecordKind::nodeDown)) return std::nullopt;
    const Trace& trace = *of.run().trace;
    double failures = 0;
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) failures += trace[i].kind == RecordKind::nodeDown ? 1 : 0;
    return failures;
}

constexpr const char* kNeedsTask = "a finished task";
constexpr const char* kNeedsRecords = "the records of a finished task";
constexpr const char* kNeedsLabels = "a real run on images whose labels are known";

using Unit = MeasureUnit;
using Listing = MeasureListing;

constexpr MeasureDef kMeasures[] = {
    {"makespan", "", Unit::seconds, "when the last task finished", metric<&Metrics::makespan>, Listing::heading},
    {"tasks", "", Unit::count, "tasks in the workload", metric<&Metrics::tasks>, Listing::heading},
    {"committed", "", Unit::count, "tasks that finished and need not run again", metric<&Metrics::committed>},
    {"attempts", "", Unit::count, "attempts begun", metric<&Metrics::attempts>},
    {"failedAttempts", "", Unit::count, "attempts that failed", metric<&Metrics::failedAttempts>},
    {"stoppedAttempts", "", Unit::count, "attempts stopped because another was first", metric<&Metrics::stoppedAttempts>,
     Listing::unlessZero},
    {"bytesMoved", "moved", Unit::bytes, "data that arrived at another node", metric<&Metrics::bytesMoved>},
    {"transfers", "", Unit::count, "transfers that arrived", metric<&Metrics::transfers>},
    {"busySeconds", "busy", Unit::coreSeconds, "core time of work that finished", metric<&Metrics::busySeconds>},
    {"wastedSeconds", "wasted", Unit::coreSeconds, "core time of work that was lost or stopped", metric<&Metrics::wastedSeconds>},
    {"stoppedSeconds", "", Unit::coreSeconds, "core time of stopped attempts", metric<&Metrics::stoppedSeconds>,
     Listing::unlessZero},
    {"savePoints", "", Unit::count, "states saved completely", metric<&Metrics::savePoints>, Listing::unlessZero},
    {"savedBytes", "", Unit::bytes, "size of all saved states", metric<&Metrics::savedBytes>, Listing::unlessZero},
    {"restores", "", Unit::count, "attempts that went on from a saved state", metric<&Metrics::restores>, Listing::unlessZero},
    {"restoredSeconds", "", Unit::coreSeconds, "core time that saved states kept", metric<&Metrics::restoredSeconds>,
     Listing::unlessZero},
    {"schedulerFailures", "", Unit::count, "times a scheduler went down with its node", metric<&Metrics::schedulerFailures>,
     Listing::unlessZero},
    {"lostSchedulerMessages", "", Unit::count, "orders and reports lost", metric<&Metrics::lostSchedulerMessages>,
     Listing::unlessZero},
    {"downSeconds", "", Unit::nodeSeconds, "time nodes were down within the makespan", metric<&Metrics::downSeconds>},
    {"utilisation", "", Unit::share, "busySeconds / (cores x makespan)", metric<&Metrics::utilisation>},
    {"throughput", "", Unit::perSecond, "committed / makespan", metric<&Metrics::throughput>},
    {"meanReady", "", Unit::number, "ready tasks without a node, mean over time", metric<&Metrics::meanReady>},
    {"peakReady", "", Unit::count, "ready tasks without a node, at most", metric<&Metrics::peakReady>},
    {"serialSeconds", "", Unit::seconds, "all tasks on the best single node, or on one real worker",
     metric<&Metrics::serialSeconds>},
    {"speedup", "", Unit::number, "serialSeconds / makespan", metric<&Metrics::speedup>},
    {"efficiency", "", Unit::share, "speedup / cores", metric<&Metrics::efficiency>},
    {"criticalPath", "", Unit::seconds, "lower bound: the longest chain of tasks", metric<&Metrics::criticalPathSeconds>},
    {"areaBound", "", Unit::seconds, "lower bound: all work spread over all cores", metric<&Metrics::areaBound>},
    {"slr", "", Unit::number, "schedule length ratio: makespan / criticalPath", metric<&Metrics::slr>},
    {"meanWait", "wait", Unit::seconds, "release to start, mean over finished tasks", meanOfJobs<TaskQuantity::wait>,
     Listing::forJobs, kNeedsRecords},
    {"meanResponse", "stay", Unit::seconds, "release to finish, mean over finished tasks", responseTime<&ResponseTimes::mean>,
     Listing::always, kNeedsTask},
    {"meanSlowdown", "", Unit::number, "response / run time, mean", meanOfJobs<TaskQuantity::slowdown>, Listing::forJobs,
     kNeedsRecords},
    {"meanBoundedSlowdown", "", Unit::number, "max(1, response / max(run time, 10 s)), mean",
     meanOfJobs<TaskQuantity::boundedSlowdown>, Listing::forJobs, kNeedsRecords},
    {"p99Response", "late", Unit::seconds, "release to finish, 99th percentile by nearest rank",
     responseTime<&ResponseTimes::p99>, Listing::always, kNeedsTask},
    {"planned", "", Unit::seconds, "the makespan that a static scheduler expected", readPlanned, Listing::always,
     "a simulation whose scheduler plans ahead, such as heft"},
    {"right", "", Unit::count, "right answers of a real run", answerCount<&AnswerCounts::right>, Listing::heading, kNeedsLabels},
    {"wrong", "", Unit::count, "wrong answers of a real run", answerCount<&AnswerCounts::wrong>, Listing::heading, kNeedsLabels},
    {"serialTotal", "formula", Unit::seconds, "the formula: one worker computes and transfers everything", readFormula,
     Listing::onRequest},
    {"nodes", "", Unit::count, "nodes that compute", readNodes, Listing::onRequest},
    {"cores", "", Unit::count, "cores of all nodes", readCores, Listing::onRequest},
    {"levels", "depth", Unit::count, "tasks on the longest chain of dependencies", readLevels, Listing::onRequest},
    {"nodeFailures", "failures", Unit::count, "times a node went down", readNodeFailures, Listing::onRequest,
     "the records of nodes"},
};

}  // namespace

std::span<const MeasureDef> measureTable() { return kMeasures; }

const char* unitSymbol(MeasureUnit unit) {
    switch (unit) {
        case Unit::seconds:
            return "s";
        case Unit::coreSeconds:
            return "core s";
        case Unit::nodeSeconds:
            return "node s";
        case Unit::bytes:
            return "B";
        case Unit::perSecond:
            return "1/s";
        default:
            return "";
    }
}

}  // namespace loom
