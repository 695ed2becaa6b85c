// What broke in a run, how it recovered, and where its time went.
#include <optional>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/results/faults/availability.h"
#include "core/results/measures/measures.h"
#include "core/results/sections/run_sections.h"
#include "core/results/trace/metrics/core_time.h"
#include "core/results/trace/metrics/recovery_times.h"
#include "core/scenario/failures/failures_file.h"
#include "core/systems/system.h"

namespace loom {

namespace {

const char* suspicionCauseKey(SuspicionCause cause) {
    return cause == SuspicionCause::returned ? "returned" : cause == SuspicionCause::declared ? "declared" : "silence";
}

void addDetection(ReportSection& section, const Scenario& scenario, const RecoveryTimes& times) {
    const double formula = firstAnswer(coreFeatures(), &CoreFeature::expectedDetectionTime, scenario).value_or(0);
    ReportTable table({{"", Text("detection")}, {"", Message()}, {"", Text("formula"), seconds}});
    table.add({Text("crashes noticed"), times.detections.size()});
    if (const auto returned = ranges::count(times.detections, SuspicionCause::returned, &NoticedCrash::cause); returned > 0)
        table.add({Text("  only when the node was back"), returned});
    const std::optional<double> mean = times.timeToDetect();
    table.add({Text("time to detect, mean"), mean ? seconds(*mean) : kNoFigure, formula});
    table.add({Text("false alarms"), times.falseAlarms.size()});
    section.table(std::move(table));
    const Platform& platform = *scenario.platform;
    ReportTable crashes({{"node"}, {"crashed"}, {"noticed"}, {"by"}}), falseAlarms({{"node"}, {"from"}, {"until"}});
    for (const NoticedCrash& each : times.detections)
        crashes.add({platform.node(each.node).name, each.crashed, each.noticed, suspicionCauseKey(each.cause)});
    for (const FalseAlarm& each : times.falseAlarms) falseAlarms.add({platform.node(each.node).name, each.from, each.until});
    section.data["detection"] =
        ReportValue::object({{"formula", formula}, {"crashes", crashes.data()}, {"falseAlarms", falseAlarms.data()}});
}

// Programs get the time at which each step was over, and people how long it took.
ReportTable failoverTable(const Platform& platform, const RecoveryTimes& times) {
    constexpr std::size_t kMaxPrintedFailovers = 8;
    ReportTable table({{"", Text("failover")},
                       {"from"},
                       {"to"},
                       {"died", Text("at", "gang"), seconds},
                       {"detected", Text("detection")},
                       {"elected", Text("election")},
                       {"loaded", Text("loading")},
                       {"resumed", Text("redirect")},
                       {"", Text("in all")}});
    table.maxPrintedRows = kMaxPrintedFailovers;
    const auto name = [&](NodeId node) { return node.valid() ? platform.node(node).name : std::string(); };
    const auto step = [](Time from, Time to) {
        return ReportCell(to, from.isNever() || to.isNever() ? kNoFigure : seconds((to - from).seconds()));
    };
    for (const FailoverTimes& each : times.failovers)
        table.add({Message("%1 to %2", {name(each.from), each.to.valid() ? Message::verbatim(name(each.to)) : Message("nobody")}),
                   name(each.from), name(each.to), each.died, step(each.died, each.detected), step(each.detected, each.elected),
                   step(each.elected, each.loaded), step(each.loaded, each.resumed), step(each.died, each.resumed)});
    return table;
}

}  // namespace

ReportSection failuresSection(const RunSectionInput& input) {
    ReportSection section(Text("Failures"));
    if (input.isForProgram()) {
        for (const MeasureDef& measure : failureMeasures())
            if (const std::optional<double> value = measure.read(input.measures)) section.data["failures"][measure.name] = *value;
        return section;
    }
    const Scenario& scenario = input.scenario();
    if (!hasNewerFailures(scenario.file.failures, *scenario.platform)) return section;
    Messages counts;
    for (const auto& [name, counted] : {std::pair("nodeFailures", Text("%1 %plural{failure of a node|failures of nodes}1")),
                                        {"diskFailures", Text("%1 %plural{failure of a disk|failures of disks}1")},
                                        {"pauses", Text("%1 %plural{pause|pauses}1")},
                                        {"corruptResults", Text("%1 corrupt %plural{result|results}1")}})
        if (const Result<MeasureValue> count = input.measures.value(name); count && count->value > 0)
            counts.push_back(Message(counted, {formatNumber(count->value)}));
    if (counts.empty()) return section;
    section.line(Message("what broke: %1", {joinMessages(counts, Text("%1, %2"))}));
    const Availability up = availabilityOf(scenario, *input.run().trace);
    if (up.failures == 0) return section;
    Message line("availability of a node %1 %, of all at once %2 %; MTBF %3",
                 {formatNumber(100 * up.node), formatNumber(100 * up.series), seconds(up.meanTimeBetweenFailures().value_or(0))});
    if (const std::optional<double> repair = up.meanTimeToRepair()) line += Message(", MTTR %1", {seconds(*repair)});
    section.line(line);
    return section;
}

ReportSection recoverySection(const RunSectionInput& input) {
    const Scenario& scenario = input.scenario();
    const RecoveryTimes times = recoveryTimes(input.run());
    ReportSection section(Text("Recovery"));
    if (scenario.file.detection.use && input.hasRecords()) addDetection(section, scenario, times);
    if (!times.failovers.empty()) {
        const ReportTable failovers = failoverTable(*scenario.platform, times);
        section.table(failovers);
        section.data["failovers"] = failovers.data();
    }
    if (times.groupSaves + times.rollbacks > 0)
        section.paragraph(Message("coordinated checkpoints: %1, rollbacks: %2", {times.groupSaves, times.rollbacks}));
    return section;
}

ReportSection timeSplitSection(const RunSectionInput& input) {
    ReportSection section(Text("Where the time went"));
    const Metrics& metrics = input.measures.metrics();
    ReportTable path({{"", Text("on the critical chain")}, {"", Text("time"), seconds}, {"", Text("share"), percentOf}});
    for (const PathPart part : kPathParts) {
        const double time = input.measures.pathSplit()[part].seconds();
        path.add({Message("%select{computing|moving|waiting|recovering|wasted}1", {static_cast<int>(part)}), time,
                  time / metrics.makespan});
        section.data["criticalPathSplit"][wordOf(part)] = time;
    }
    // Core-seconds; they add up to cores x makespan.
    const CoreTime time = coreTimeOf(input.run());
    const double useful = time.work + time.programs, idle = time.inputs + time.waiting + time.finished;
    section.data["capacitySplit"] =
        ReportValue::object({{"useful", useful}, {"wasted", time.lost}, {"idle", idle}, {"down", time.down}});
    if (metrics.makespan <= 0) return section;
    path.usualTime = metrics.makespan;
    section.table(std::move(path));
    // Tasks that only communicated would be reported as idle.
    if (const SystemPlan* plan = input.scenario().system.get();
        plan != nullptr && !plan->graphShowsJob && metrics.busySeconds == 0)
        return section;
    const auto share = [&](double part) {
        return percentOf(part / (metrics.makespan * input.scenario().platform->totalCores()));
    };
    section.line(Message("time of all cores: %1 useful, %2 wasted, %3 idle, %4 down",
                         {share(useful), share(time.lost), share(idle), share(time.down)}));
    return section;
}

}  // namespace loom
