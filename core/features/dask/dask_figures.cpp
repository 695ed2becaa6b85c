// The metrics and tables of a run under `dask`: what its dashboard shows.
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "core/features/dask/dask_messages.h"
#include "core/features/dask/dask_plan.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

// Where tasks name nodes, and there are at most so many kinds, a table says where they ran.
constexpr std::size_t kMaxDaskKindsListed = 12;

double daskValue(const std::vector<double>& byGauge, DaskGauge gauge) { return byGauge[static_cast<std::size_t>(gauge)]; }

double daskSum(const SystemTotals& totals, DaskGauge gauge) {
    double sum = 0;
    for (const NodeTotals& node : totals.nodes) sum += daskValue(node.last, gauge);
    return sum;
}

ReportTable daskWorkerTable(const DaskPlan& plan, const SystemTotals& totals) {
    ReportTable table = namedTable({"workers", Text("Workers")}, {"worker", Text("worker")});
    table.addColumns({quantityColumn({"tasks", Text("tasks done")}),
                      quantityColumn({"peakMemory", Text("peak memory")}, Dimension::bytes),
                      quantityColumn({"peakManaged", Text("peak managed")}, Dimension::bytes),
                      quantityColumn({"peakSpilled", Text("peak on disk")}, Dimension::bytes),
                      quantityColumn({"fetched", Text("fetched")}, Dimension::bytes),
                      quantityColumn({"paused", Text("paused")}, Dimension::time)});
    for (std::size_t n = 0; n < totals.nodes.size(); ++n) {
        if (!plan.platform->computes(NodeId(n))) continue;
        const NodeTotals& node = totals.nodes[n];
        double tasks = 0;
        for (const auto& [kind, count] : node.commits) tasks += static_cast<double>(count);
        table.addNamed(plan.platform->node(NodeId(n)).name,
                       {tasks, daskValue(node.peaks, DaskGauge::process), daskValue(node.peaks, DaskGauge::managed),
                        daskValue(node.peaks, DaskGauge::spilled), daskValue(node.last, DaskGauge::fetched),
                        daskValue(node.last, DaskGauge::pausedTime)});
    }
    return table;
}

ReportTable daskKindTable(const DaskPlan& plan, const SystemTotals& totals) {
    ReportTable table = namedTable({"placement", Text("Where the tasks ran")}, {"workerAndGroup", Text("worker: group")});
    table.addColumns({quantityColumn({"tasks", Text("tasks done")})});
    for (std::size_t n = 0; n < totals.nodes.size(); ++n)
        for (const auto& [kind, count] : totals.nodes[n].commits) {
            table.addNamed(plan.platform->node(NodeId(n)).name + ": " + std::string(plan.graph->kindName(kind)),
                           {static_cast<double>(count)});
        }
    return table;
}

ReportTable daskStealTable(const SystemTotals& totals) {
    ReportTable table = namedTable({"steals", Text("Steals by level")}, {"level", Text("level")});
    table.addColumns({quantityColumn({"tasks", Text("tasks stolen")})});
    for (int level = 0; level < kDaskStealLevels; ++level) {
        const double count = totals.timesApplied(daskStolenAt(level), daskStolenAt(level));
        if (count == 0) continue;
        table.addNamed(std::to_string(level), {count});
    }
    return table;
}

}  // namespace

std::vector<Figure> daskFigures(const DaskPlan& plan, const SystemTotals& totals) {
    const double transfer = daskSum(totals, DaskGauge::fetchTime), compute = totals.all.seconds(AttemptPhase::computing);
    std::vector<Figure> out{
        {"transferBytes", daskSum(totals, DaskGauge::fetched)},
        {"transferSeconds", transfer},
        {"transferShare", transfer > 0 ? transfer / (transfer + compute) : 0},
        {"pausedSeconds", daskSum(totals, DaskGauge::pausedTime)},
        {"schedulerSeconds", totals.timesApplied(DaskRule::onlyHolder, DaskRule::slot) * plan.settings.perTask.seconds()}};
    if (plan.queues()) out.push_back({"slots", plan.slots()});
    return out;
}

std::vector<ReportTable> daskTables(const DaskPlan& plan, const SystemTotals& totals) {
    std::vector<ReportTable> out{daskWorkerTable(plan, totals)};
    if (ReportTable steals = daskStealTable(totals); steals.size() > 0) out.push_back(std::move(steals));
    if (!plan.asked->distinctTerms().empty() && plan.graph->kindCount() <= kMaxDaskKindsListed)
        out.push_back(daskKindTable(plan, totals));
    return out;
}

}  // namespace loom
