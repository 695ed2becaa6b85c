// What the player draws on the rows of nodes.
#include <algorithm>
#include <utility>

#include "core/base/units.h"
#include "core/features/formats/export/player/player_data.h"
#include "core/results/trace/timeline.h"
#include "core/systems/system_flows.h"
#include "core/systems/system_messages.h"

namespace loom {

namespace {

Timeline barsUpTo(const Run& run, std::size_t records, TransferBars transfers, const Progress& progress) {
    constexpr std::size_t kSlice = 100'000;
    Timeline timeline(*run.scenario->graph, *run.scenario->platform, *run.trace, transfers);
    while (timeline.position() < records && !progress.cancelled())
        timeline.update(std::min(kSlice, records - timeline.position()));
    return timeline;
}

void addBars(PlayerData& data) {
    const TaskGraph& graph = *data.run.scenario->graph;
    std::vector<SystemFlow> flows;
    if (data.run.scenario->system != nullptr)
        flows = flowsBetweenNodes(*data.run.trace, data.records, data.run.scenario->platform->nodeCount());
    std::size_t moved = flows.size();
    for (std::size_t i = 0; i < data.records; ++i)
        if ((*data.run.trace)[i].kind == RecordKind::transferBegin) ++moved;
    const bool few = moved <= data.limits.transfers;
    if (!few) data.leaveOut(0, moved, Text("The %2 single transfers are left out."));
    const Timeline timeline = barsUpTo(data.run, data.records, few ? TransferBars::yes : TransferBars::no, data.progress);
    PlayerList bars, transfers;
    if (!few) flows.clear();
    // The player looks transfers up by their start time.
    auto flow = flows.begin();
    const auto addFlowsUpTo = [&](Time time) {
        for (; flow != flows.end() && flow->begin <= time; ++flow)
            transfers.addRow(flow->begin, flow->end, flow->from, flow->to, std::string_view(flowPurposeText(flow->purpose).name),
                             formatQuantity(flow->bytes, Dimension::bytes));
    };
    for (const Bar& bar : timeline.bars()) {
        if (data.progress.cancelled()) return;
        if (bar.kind == BarKind::transfer) {
            addFlowsUpTo(bar.begin);
            const TaskId producer = graph.producer(bar.data);
            const std::string_view name =
                graph.dataName(bar.data).empty() && producer.valid() ? graph.name(producer) : graph.dataName(bar.data);
            transfers.addRow(bar.begin, bar.end, bar.from, bar.node, name,
                             formatQuantity(graph.dataBytes(bar.data), Dimension::bytes));
        } else if (bar.kind != BarKind::held || bar.end > bar.begin) {
            bars.addRow(static_cast<int>(bar.kind), bar.begin, bar.end, bar.node, bar.lane, bar.lanes,
                        bar.kind == BarKind::work ? bar.process.value : bar.task.value, bar.isPart ? 1 : 0);
        }
    }
    addFlowsUpTo(Time::never());
    data.set("bars", bars);
    data.set("transfers", transfers);
}

// When each node computed in the run without crashes.
void addBefore(PlayerData& data, const Run& before) {
    const Timeline timeline = barsUpTo(before, before.trace->size(), TransferBars::no, data.progress);
    std::vector<std::vector<std::pair<Time, Time>>> byNode(before.scenario->platform->nodeCount());
    for (const Bar& bar : timeline.bars()) {
        if (!isComputing(bar)) continue;
        auto& spans = byNode[bar.node.index()];
        if (!spans.empty() && bar.begin <= spans.back().second)
            spans.back().second = std::max(spans.back().second, bar.end);
        else
            spans.emplace_back(bar.begin, bar.end);
    }
    PlayerList busy;
    for (std::size_t node = 0; node < byNode.size(); ++node)
        for (const auto& [begin, end] : byNode[node]) busy.addRow(node, begin, end);
    data.set("before", PlayerList().add(before.totals.lastCommit, busy));
}

// What a record that is marked on the axis is about; empty for the others.
std::string markedName(const Scenario& scenario, const Record& record) {
    switch (record.kind) {
        case RecordKind::nodeDown:
        case RecordKind::nodeSpeed:
            return scenario.platform->node(record.node()).name;
        case RecordKind::linkDown:
        case RecordKind::linkUp:
            return scenario.platform->link(record.link()).name;
        case RecordKind::workAdded: {
            const Addition* piece = scenario.graph->additionOf(record.task());
            return piece != nullptr ? piece->name : std::string();
        }
        case RecordKind::partitionBegin:
        case RecordKind::partitionEnd: {
            if (record.subject >= scenario.file.failures.partitions.size()) return {};
            std::string sides;
            for (const auto& group : scenario.file.failures.partitions[record.subject].groups)
                sides += (sides.empty() ? "" : " | ") + listedNames(group);
            return sides;
        }
        default:
            return {};
    }
}

void addMarks(PlayerData& data) {
    const Scenario& scenario = *data.run.scenario;
    const RecordBounds bounds(*scenario.graph, *scenario.platform);
    std::vector<Time> committed(scenario.graph->taskCount(), Time::never());
    std::map<std::uint32_t, std::pair<Time, Time>> cuts;
    PlayerList marks, lostResults, partitions;
    std::size_t marked = 0;
    for (std::size_t i = 0; i < data.records; ++i) {
        const Record& record = (*data.run.trace)[i];
        if (!bounds.fit(record)) continue;
        if (record.kind == RecordKind::computeEnd) committed[record.subject] = record.time;
        if (record.kind == RecordKind::taskRetry && !committed[record.subject].isNever())
            lostResults.addRow(record.subject, std::exchange(committed[record.subject], Time::never()), record.time);
        if (record.kind == RecordKind::partitionBegin) cuts[record.subject] = {record.time, Time::never()};
        if (record.kind == RecordKind::partitionEnd) cuts[record.subject].second = record.time;
        const std::string name = markedName(scenario, record);
        const double percent = record.kind == RecordKind::nodeSpeed ? record.a / 1e4 : 0;
        if (!name.empty() && ++marked <= data.limits.marks) marks.addRow(record.time, recordWord(record.kind), name, percent);
    }
    for (const auto& [number, span] : cuts) partitions.addRow(span.first, span.second);
    data.leaveOut(marks.size(), marked, Text("The first %1 of %2 failures and changes are marked."));
    data.set("marks", marks);
    data.set("lostResults", lostResults);
    data.set("partitions", partitions);
}

}  // namespace

void addSchedule(PlayerData& data, const RunBackground& background) {
    const Platform& platform = *data.run.scenario->platform;
    PlayerList nodes;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        nodes.addRow(platform.node(NodeId(n)).name, platform.node(NodeId(n)).group, platform.lanes(NodeId(n)));
    data.set("nodes", nodes);
    addBars(data);
    addMarks(data);
    if (background.withoutCrashes && data.records == data.run.trace->size()) addBefore(data, *background.withoutCrashes);
}

}  // namespace loom
