// The tables that only the HTML report has room for.
#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/features/formats/export/report_parts.h"
#include "core/scenario/task_workload.h"
#include "core/results/trace/critical_chain.h"
#include "core/results/trace/metrics/link_use.h"
#include "core/results/trace/replay.h"

namespace loom {

namespace {

constexpr std::size_t kMaxDetailRows = 64;  // of all tables but that of the attempts
constexpr std::size_t kMaxNames = 60;  // characters

Text causePhrase(ChainCause cause) {
    switch (cause) {
        case ChainCause::start:
            return Text("the start");
        case ChainCause::input:
            return Text("an input");
        case ChainCause::core:
            return Text("a core");
        case ChainCause::added:
            return Text("its addition");
        case ChainCause::retry:
            return Text("a loss");
    }
    return Text("the start");
}

Text endPhrase(const Bar& bar) {
    if (bar.loss != LossCause::own)
        return bar.loss == LossCause::group ? Text("stopped: its group failed") : Text("stopped: scheduler lost");
    switch (bar.kind) {
        case BarKind::compute:
            return Text("committed", "report");
        case BarKind::lost:
            return Text("lost");
        case BarKind::stopped:
            return Text("stopped");
        default:
            return Text("open");
    }
}

// Of an attempt on several nodes all their names, as far as there is room.
std::string nodesOf(const ReportView& view, std::size_t first) {
    std::string names = view.platform.node(view.bars[first].node).name;
    std::size_t more = 0;
    for (std::size_t i = first + 1; i < view.bars.size() && view.bars[i].isPart; ++i) {
        if (view.bars[i].node == view.bars[i - 1].node) continue;
        if (names.size() < kMaxNames) names += ", " + view.platform.node(view.bars[i].node).name;
        else ++more;
    }
    return more > 0 ? names + " +" + std::to_string(more) : names;
}

ReportSection nodeDetails(const ReportView& view) {
    Replay replay(view.graph, view.platform, *view.run.trace);
    replay.seekRecord(view.run.trace->size());
    ReportTable table({{"", Text("Node")},
                       {"", Text("Tasks done")},
                       {"", Text("Computing"), percentOf},
                       {"", Text("Received"), bytesText},
                       {"", Text("Sent"), bytesText},
                       {"", Text("Crashes")}});
    table.maxPrintedRows = kMaxDetailRows;
    for (std::size_t n = 0; n < view.platform.nodeCount(); ++n)
        if (const NodeStatus& node = replay.nodes()[n]; view.platform.computes(NodeId(n)))
            table.add({view.platform.node(NodeId(n)).name, node.done, view.metrics.nodeUtilisation[n], node.bytesIn,
                       node.bytesOut, node.crashes});
    ReportSection section(Text("Nodes", "report"));
    section.table(std::move(table));
    return section;
}

ReportSection schedulerHostDetails(const ReportView& view) {
    const Scenario& scenario = *view.run.scenario;
    ReportTable table({{"", Text("Scheduler")},
                       {"", Text("Node")},
                       {"", Text("Begin"), seconds},
                       {"", Text("End"), seconds},
                       {"", Text("Commands lost")},
                       {"", Text("Reports lost")}});
    table.maxPrintedRows = kMaxDetailRows;
    for (const auto& [workload, history] : view.timeline.schedulers()) {
        Message name = Message::verbatim(schedulerOf(scenario.file, workload).text());
        if (!scenario.members.empty()) name = Message("%1: %2", {workloadName(scenario, workload), name});
        const auto lostFrom = [&lost = history.lostMessages](Time time) {
            return ranges::lower_bound(lost, time, {}, &Record::time);
        };
        for (const SchedulerSpan& span : history.spans) {
            const auto count = [&](RecordKind kind) {
                return std::ranges::count(lostFrom(span.begin), lostFrom(std::max(span.begin, span.end)), kind, &Record::kind);
            };
            table.add({name, span.up ? Message::verbatim(view.platform.node(span.node).name) : Message("scheduler down"),
                       span.begin, std::min(span.end, view.run.trace->end()), count(RecordKind::orderLost),
                       count(RecordKind::reportLost)});
        }
    }
    ReportSection section(Text("Where the scheduler ran"));
    section.table(std::move(table));
    return section;
}

ReportSection criticalChainDetails(const ReportView& view) {
    std::vector<ChainStep> steps = criticalChain(view.run);
    const std::size_t rows = steps.size();
    ReportTable table({{"", Text("Task")},
                       {"", Text("Node")},
                       {"", Text("Begin"), seconds},
                       {"", Text("End"), seconds},
                       {"", Text("Duration"), seconds},
                       {"", Text("Waited for")},
                       {"", Text("Gap before it"), seconds}},
                      rows, [&view, chain = std::move(steps)](std::size_t row) -> ReportRow {
                          const ChainStep& step = chain[row];
                          return {view.graph.name(step.task),
                                  view.platform.node(step.node).name,
                                  step.begin,
                                  step.end,
                                  step.end - step.begin,
                                  causePhrase(step.cause),
                                  step.gap};
                      });
    table.maxPrintedRows = kMaxDetailRows;
    table.keepsLastRows = true;
    table.caption = Text("What the last task waited for, back to the start: each attempt began when the one above it let it.");
    ReportSection section(Text("Critical path of the run"));
    section.table(std::move(table));
    return section;
}

ReportSection linkDetails(const ReportView& view) {
    const std::vector<LinkUse> uses = linkUse(view.run);
    std::vector<std::size_t> used;
    for (std::size_t l = 0; l < uses.size(); ++l)
        if (uses[l].peak > 0) used.push_back(l);
    stableSort(used, [&](std::size_t a, std::size_t b) { return uses[a].busySeconds > uses[b].busySeconds; });
    ReportTable table({{"", Text("Link")},
                       {"", Text("Bandwidth"), [](double rate) { return formatQuantity(rate, Dimension::bandwidth); }},
                       {"", Text("Transfers")},
                       {"", Text("Bytes moved"), bytesText},
                       {"", Text("Busy"), percentOf},
                       {"", Text("Peak concurrency")}});
    table.maxPrintedRows = kMaxDetailRows;
    for (const std::size_t l : used) {
        const LinkInfo& link = view.platform.link(LinkId(l));
        table.add({link.name, link.bandwidth, uses[l].transfers, uses[l].bytes,
                   view.end() > 0 ? uses[l].busySeconds / view.end() : 0, uses[l].peak});
    }
    ReportSection section(Text("Use of the links"));
    section.line(used.empty() ? Text("Nothing crossed a link.") : Text("The busiest links first."));
    section.table(std::move(table));
    return section;
}

ReportSection attemptDetails(const ReportView& view) {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < view.bars.size(); ++i)
        if (isAttempt(view.bars[i])) found.push_back(i);
    const std::size_t rows = found.size();
    ReportTable table({{"", Text("Task")},
                       {"", Text("No.")},
                       {"", Text("Node")},
                       {"", Text("Lane")},
                       {"", Text("Begin"), seconds},
                       {"", Text("End"), seconds},
                       {"", Text("Duration"), seconds},
                       {"", Text("Ended")}},
                      rows, [&view, attempts = std::move(found)](std::size_t row) -> ReportRow {
                          const Bar& bar = view.bars[attempts[row]];
                          return {view.graph.name(bar.task),
                                  bar.attempt,
                                  nodesOf(view, attempts[row]),
                                  bar.lane,
                                  bar.begin,
                                  bar.end,
                                  bar.end - bar.begin,
                                  endText(view, attempts[row])};
                      });
    table.isFolded = true;
    ReportSection section(Text("Attempts", "report"));
    section.table(std::move(table));
    return section;
}

}  // namespace

std::string endText(const ReportView& view, std::size_t bar) {
    std::string text = view.say(endPhrase(view.bars[bar]));
    if (view.bars[bar].isCopy) text = view.say(Message("%1 (%2)", {text, view.say(Text("speculative attempt"))}));
    const auto saved = view.timeline.restores().find(static_cast<std::uint32_t>(bar));
    if (saved == view.timeline.restores().end()) return text;
    return view.say(Message("%1 (%2)", {text, view.say(Message("goes on from %1", {view.percent(saved->second.done / 1e6)}))}));
}

Report detailSections(const ReportView& view) {
    return {nodeDetails(view), schedulerHostDetails(view), criticalChainDetails(view), linkDetails(view), attemptDetails(view)};
}

}  // namespace loom
