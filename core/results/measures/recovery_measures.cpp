// The metrics of detection, failover and checkpoints.
#include <algorithm>
#include <cmath>

#include "core/results/measures/measures.h"
#include "core/results/prediction/save_outlook.h"
#include "core/results/trace/metrics/recovery_times.h"

namespace loom {

namespace {

std::optional<double> readTimeToDetect(const RunMeasures& of) { return recoveryTimes(of.run()).timeToDetect(); }

std::optional<double> readFalseAlarms(const RunMeasures& of) {
    if (of.run().detail == RecordDetail::none) return std::nullopt;
    return static_cast<double>(recoveryTimes(of.run()).falseAlarms.size());
}

std::optional<double> readRollbacks(const RunMeasures& of) {
    if (of.run().detail == RecordDetail::none) return std::nullopt;
    return static_cast<double>(recoveryTimes(of.run()).rollbacks);
}

template <auto from, auto to>
std::optional<double> readFailoverTime(const RunMeasures& of) {
    return recoveryTimes(of.run()).failoverTime(from, to);
}

template <auto member>
std::optional<double> readSaveOutlook(const RunMeasures& of) {
    const std::optional<SaveOutlook> outlook = saveOutlook(*of.run().scenario);
    return outlook ? std::optional((*outlook).*member) : std::nullopt;
}

std::optional<double> readExpectedMakespan(const RunMeasures& of) {
    const std::optional<SaveOutlook> outlook = saveOutlook(*of.run().scenario);
    const double expected = outlook ? outlook->expected(outlook->interval) : 0;
    return outlook && std::isfinite(expected) ? std::optional(expected) : std::nullopt;
}

std::optional<double> readEffectiveShare(const RunMeasures& of) {
    const Metrics& metrics = of.metrics();
    if (!of.run().complete() || !(metrics.makespan > 0)) return std::nullopt;
    const double share = std::max(metrics.criticalPathSeconds, metrics.areaBound) / metrics.makespan;
    // The bounds also count the tasks that were dropped.
    return metrics.committed < metrics.tasks && share > 1 ? std::nullopt : std::optional(share);
}

constexpr Text kNeedsFailover("the records of a standby that took over");
constexpr Text kNeedsSaveOutlook("checkpoints, and nodes that crash at random and come back or have spares");

constexpr MeasureDef kRecoveryMeasures[] = {
    {"timeToDetect", Text(), MeasureUnit::seconds, Better::less, "from a crash until the detector suspects the node, mean",
     readTimeToDetect, MeasureListing::ifAny, Text("the records of a crash that the key 'detection' noticed")},
    {"falseAlarms", Text(), MeasureUnit::count, Better::less, "times a live node was given up", readFalseAlarms,
     MeasureListing::ifAny, Text("the records of nodes")},
    {"failoverTime", Text(), MeasureUnit::seconds, Better::less, "from a scheduler's death until its standby works, mean",
     readFailoverTime<&FailoverTimes::died, &FailoverTimes::resumed>, MeasureListing::ifAny, kNeedsFailover},
    {"failoverDetection", Text(), MeasureUnit::seconds, Better::less, "of failoverTime: until the death is noticed",
     readFailoverTime<&FailoverTimes::died, &FailoverTimes::detected>, MeasureListing::ifAny, kNeedsFailover},
    {"failoverElection", Text(), MeasureUnit::seconds, Better::less,
     "of failoverTime: election or lease, and waiting for a live standby",
     readFailoverTime<&FailoverTimes::detected, &FailoverTimes::elected>, MeasureListing::ifAny, kNeedsFailover},
    {"failoverLoading", Text(), MeasureUnit::seconds, Better::less, "of failoverTime: starting and loading the state",
     readFailoverTime<&FailoverTimes::elected, &FailoverTimes::loaded>, MeasureListing::ifAny, kNeedsFailover},
    {"failoverRedirect", Text(), MeasureUnit::seconds, Better::less, "of failoverTime: until the nodes have found the standby",
     readFailoverTime<&FailoverTimes::loaded, &FailoverTimes::resumed>, MeasureListing::ifAny, kNeedsFailover},
    {"rollbacks", Text(), MeasureUnit::count, Better::less, "times a workload went back to its coordinated checkpoint",
     readRollbacks, MeasureListing::ifAny, Text("the records of tasks")},
    {"saveInterval", Text(), MeasureUnit::seconds, Better::neither, "computing between two checkpoints, of the longest task",
     readSaveOutlook<&SaveOutlook::interval>, MeasureListing::onRequest, kNeedsSaveOutlook, withNoRecords},
    {"bestSaveInterval", Text(), MeasureUnit::seconds, Better::neither, "the formula: the interval that loses least",
     readSaveOutlook<&SaveOutlook::best>, MeasureListing::onRequest, kNeedsSaveOutlook, withNoRecords},
    {"expectedMakespan", Text(), MeasureUnit::seconds, Better::less, "the formula: mean makespan with crashes and checkpoints",
     readExpectedMakespan, MeasureListing::onRequest, kNeedsSaveOutlook, withNoRecords},
    {"effectiveShare", Text(), MeasureUnit::share, Better::more,
     "max(criticalPath, areaBound) / makespan: the share of time spent on useful work", readEffectiveShare,
     MeasureListing::onRequest, Text("a run that finished"), withNoRecords},
};

}  // namespace

std::span<const MeasureDef> recoveryMeasures() { return kRecoveryMeasures; }

}  // namespace loom
