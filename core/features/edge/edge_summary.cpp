#include "core/features/edge/edge_summary.h"

#include <algorithm>

#include "core/model/cost/task_origins.h"

namespace loom {

namespace {

void summariseDevices(const Run& run, const std::vector<Reason>& gone, EdgeSummary& summary) {
    DeviceMeter meter(run);
    meter.foldAll(*run.trace);
    for (const EdgeDevice& device : run.scenario->platform->edgeDevices()->all()) {
        DeviceSummary row{device.node, meter.used(device.node)};
        const double capacity = device.power.wattHours * 3600, joules = row.used.total();
        row.gone = gone[device.node.index()];
        row.handovers = device.handoversUntil(meter.lastUp(device.node));
        if (capacity > 0) row.charge = row.gone == Reason::batteryEmpty ? 0 : std::max(0.0, 1 - joules / capacity);
        if (capacity > 0 && joules > 0) row.life = meter.lastUp(device.node).seconds() * capacity / joules;
        summary.devices.push_back(row);
    }
}

}  // namespace

std::vector<double> requestArrivals(const TaskGraph& graph) {
    std::vector<double> arrivals(graph.taskCount());
    for (const TaskId task : graph.topologicalOrder()) {
        double latest = graph.release(task);
        for (const TaskId parent : graph.predecessors(task)) latest = std::max(latest, arrivals[parent.index()]);
        arrivals[task.index()] = latest;
    }
    return arrivals;
}

bool isEdgeScenario(const Scenario& scenario) {
    return scenario.platform->edgeDevices() != nullptr || hasDeviceRequests(scenario);
}

bool hasDeviceRequests(const Scenario& scenario) {
    if (scenario.graph->distinctTerms().empty()) return false;
    const TaskOrigins origins(*scenario.graph, *scenario.platform);
    for (std::size_t t = 0; t < scenario.graph->taskCount(); ++t)
        if (origins.endsRequest(TaskId(t))) return true;
    return false;
}

EdgeSummary edgeSummaryOf(const Run& run) {
    const TaskGraph& graph = *run.scenario->graph;
    const Platform& platform = *run.scenario->platform;
    const RecordBounds bounds(graph, platform);
    std::vector<std::optional<Record>> commits(graph.taskCount());
    std::vector<Reason> gone(platform.nodeCount());
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) {
        const Record& record = (*run.trace)[i];
        if (!bounds.fit(record)) continue;
        if (record.kind == RecordKind::computeEnd) commits[record.subject] = record;
        if (record.kind != RecordKind::nodeDown) continue;
        const auto reason = static_cast<Reason>(record.a);
        if (reason == Reason::batteryEmpty || reason == Reason::deviceLeft) gone[record.subject] = reason;
    }
    EdgeSummary summary;
    const std::vector<double> arrivals = requestArrivals(graph);
    const TaskOrigins origins(graph, platform);
    for (std::size_t t = 0; t < commits.size(); ++t) {
        const TaskId task(t);
        if (origins.endsRequest(task)) ++summary.requests;
        if (!commits[t]) continue;
        if (origins.endsRequest(task))
            summary.requestTimes.push_back((commits[t]->time - Time::fromSeconds(arrivals[t])).seconds());
        if (origins.pin(task).valid() || !origins.isDevice(origins.origin(task))) continue;
        ++summary.tasksByTier[static_cast<std::size_t>(origins.tier(commits[t]->node()))];
        if (commits[t]->node() != origins.origin(task)) ++summary.offloaded;
    }
    std::sort(summary.requestTimes.begin(), summary.requestTimes.end());
    if (platform.edgeDevices() != nullptr && run.detail == RecordDetail::full) summariseDevices(run, gone, summary);
    return summary;
}

}  // namespace loom
