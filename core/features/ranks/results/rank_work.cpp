#include "core/features/ranks/results/rank_work.h"

#include <algorithm>
#include <numeric>
#include <string>
#include <vector>

#include "core/systems/system_figures.h"

namespace loom {

namespace {

template <class SecondsIn>
double secondsOfWorkPhases(SecondsIn secondsIn) {
    double seconds = 0;
    for (std::size_t phase = 0; phase < kAttemptPhases; ++phase)
        if (isWork(static_cast<AttemptPhase>(phase))) seconds += secondsIn(phase);
    return seconds;
}

// Includes the bytes of reused steps, which have no records.
double bytesOfRanks(const std::vector<Figure>& figures) {
    double bytes = 0;
    for (const FlowPurpose purpose :
         {FlowPurpose::messages, FlowPurpose::collective, FlowPurpose::gradients, FlowPurpose::weights, FlowPurpose::activations})
        bytes += figureValue(figures, flowPurposeText(purpose).name + std::string("Bytes")).value_or(0);
    return bytes;
}

// Core-seconds. The work of a rank that has moved is spread over its nodes by the time that it was on each.
std::vector<double> rankWorkByNode(const Run& run, const SystemTotals& totals) {
    const TaskGraph& graph = *run.scenario->graph;
    struct Stay {
        TaskId rank;
        NodeId node;
        double seconds = 0;
    };
    std::vector<Stay> stays;
    std::vector<double> byNode(run.scenario->platform->nodeCount()), begun(graph.taskCount()), held(graph.taskCount());
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) {
        const Record& record = (*run.trace)[i];
        if (record.subject >= graph.taskCount() || record.a >= byNode.size()) continue;
        if (record.kind == RecordKind::computeBegin) begun[record.subject] = record.time.seconds();
        if (record.kind != RecordKind::computeEnd && record.kind != RecordKind::computeFailed &&
            record.kind != RecordKind::computeStopped)
            continue;
        stays.push_back({record.task(), record.node(), record.time.seconds() - begun[record.subject]});
        held[record.subject] += stays.back().seconds;
    }
    for (const Stay& stay : stays) {
        const double work = secondsOfWorkPhases([&](std::size_t phase) { return totals.rankSeconds[stay.rank.index()][phase]; });
        if (stay.seconds > 0) byNode[stay.node.index()] += work * graph.cores(stay.rank) * stay.seconds / held[stay.rank.index()];
    }
    return byNode;
}

}  // namespace

void countWorkOfRanks(const Run& run, Metrics& metrics) {
    const Scenario& scenario = *run.scenario;
    const std::vector<Figure>& figures = run.systemFigures;
    std::vector<double> byNode(scenario.platform->nodeCount());
    double work = 0;
    if (run.detail == RecordDetail::none) {
        work = scenario.graph->cores(TaskId(0U)) * secondsOfWorkPhases([&](std::size_t phase) {
                   return figureValue(figures, attemptPhaseText(static_cast<AttemptPhase>(phase)).name + std::string("Seconds"))
                       .value_or(0);
               });
    } else {
        const SystemTotals totals = systemTotals(*scenario.system, *run.trace);
        byNode = rankWorkByNode(run, totals);
        work = std::accumulate(byNode.begin(), byNode.end(), 0.0);
    }
    const double useful = figureValue(figures, "usefulTime").value_or(0),
                 undone = figureValue(figures, "repeatedTime").value_or(0);
    const double kept = undone > 0 ? useful / (useful + undone) : 1;
    if (metrics.busySeconds > 0) metrics.utilisationOfUp *= work * kept / metrics.busySeconds;
    metrics.busySeconds = work * kept;
    metrics.wastedSeconds = work - metrics.busySeconds;
    metrics.stoppedSeconds = 0;
    metrics.bytesMoved = std::max(metrics.bytesMoved, bytesOfRanks(figures));
    for (std::size_t node = 0; node < byNode.size(); ++node)
        if (const double capacity = scenario.platform->node(NodeId(node)).cores * metrics.makespan; capacity > 0)
            metrics.nodeUtilisation[node] = byNode[node] * kept / capacity;
}

}  // namespace loom
