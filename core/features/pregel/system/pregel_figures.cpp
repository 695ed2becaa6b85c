// The metrics and tables of a run under Pregel. Counts are those of the program: what a recovery repeats counts once.
#include <algorithm>
#include <cmath>
#include <limits>
#include <string>

#include "core/base/ranges.h"
#include "core/features/pregel/system/pregel_plan.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kNoPregelCell = std::numeric_limits<double>::quiet_NaN();

// How many supersteps have ever been completed.
std::uint32_t pregelSuperstepsDone(const SystemTotals& totals) {
    const auto open = ranges::find_if(totals.stages, [](const StageTotals& stage) { return stage.commits == 0; });
    return static_cast<std::uint32_t>(open - totals.stages.begin());
}

bool hasPregelAnswer(const PregelPlan& plan, const SystemTotals& totals) {
    return plan.job->graph != nullptr && pregelSuperstepsDone(totals) == plan.supersteps();
}

void addPregelAnswer(const PregelPlan& plan, std::vector<Figure>& figures) {
    const std::vector<double>& values = plan.profile.values;
    const VertexAlgorithm algorithm = plan.job->algorithm;
    if (hasLabels(algorithm)) {
        std::vector<std::uint32_t> sizes(values.size());
        for (const double label : values) ++sizes[static_cast<std::size_t>(label)];
        figures.push_back({"groups", static_cast<double>(sizes.size()) - static_cast<double>(ranges::count(sizes, 0U))});
        figures.push_back({"largestGroup", static_cast<double>(*std::max_element(sizes.begin(), sizes.end()))});
        return;
    }
    double reached = 0;
    double greatest = std::numeric_limits<double>::lowest();
    for (const double value : values) {
        if (std::isinf(value)) continue;
        ++reached;
        greatest = std::max(greatest, value);
    }
    const bool searches = algorithm == VertexAlgorithm::bfs || algorithm == VertexAlgorithm::sssp;
    if (searches) figures.push_back({"reached", reached});
    figures.push_back({searches ? "farthest" : "greatestValue", greatest});
}

ReportTable pregelSuperstepTable(const PregelPlan& plan, const SystemTotals& totals) {
    ReportTable table = namedTable({"supersteps", Text("Supersteps")}, {"superstep", Text("superstep")});
    table.addColumns({quantityColumn({"active", Text("active")}), quantityColumn({"messages", Text("messages")}),
                      quantityColumn({"combinedMessages", Text("after combining")}),
                      quantityColumn({"remoteMessages", Text("between workers")}),
                      quantityColumn({"heaviestPartition", Text("heaviest partition")}),
                      quantityColumn({"imbalance", Text("imbalance")}),
                      quantityColumn({"longestWork", Text("longest work")}, Dimension::time),
                      quantityColumn({"meanWork", Text("mean work")}, Dimension::time)});
    const bool aggregates = plan.job->graph != nullptr;
    const bool ranks = aggregates && plan.job->algorithm == VertexAlgorithm::pagerank;
    if (aggregates) table.columns.push_back(quantityColumn({"changed", Text("changed")}));
    if (ranks) table.columns.push_back(quantityColumn({"dangling", Text("dangling rank")}));
    if (ranks) table.columns.push_back(quantityColumn({"residual", Text("residual")}));
    for (std::uint32_t number = 0, done = pregelSuperstepsDone(totals); number < done; ++number) {
        const SuperstepProfile& step = plan.profile.supersteps[number];
        const PregelBalance& balance = plan.balances[number];
        table.addNamed(std::to_string(number),
                       {step.active, step.made, step.sent, step.remote, static_cast<double>(balance.heaviestPartition),
                        balance.mean > 0 ? balance.longest / balance.mean : kNoPregelCell, balance.longest, balance.mean});
        if (aggregates) table.extendRow({step.aggregates.changed});
        if (ranks) table.extendRow({step.aggregates.dangling, number > 0 ? step.aggregates.residual : kNoPregelCell});
    }
    return table;
}

ReportTable pregelPartitionTable(const PregelPlan& plan, const SystemTotals& totals) {
    ReportTable table = namedTable({"partitions", Text("Partitions")}, {"partition", Text("partition")});
    table.addColumns({quantityColumn({"worker", Text("first worker")}), quantityColumn({"vertices", Text("vertices")}),
                      quantityColumn({"edges", Text("out-edges")}), quantityColumn({"messagesRead", Text("messages read")}),
                      quantityColumn({"messagesSent", Text("messages sent")}),
                      quantityColumn({"work", Text("work", "pregel")}, Dimension::time)});
    std::vector<PartitionLoad> sums(plan.partitions());
    for (std::uint32_t number = 0, done = pregelSuperstepsDone(totals); number < done; ++number)
        for (const PartitionLoad& load : plan.profile.supersteps[number].loads) {
            PartitionLoad& sum = sums[load.partition];
            sum.active += load.active;
            sum.read += load.read;
            sum.made += load.made;
            sum.sent += load.sent;
        }
    for (std::uint32_t partition = 0; partition < sums.size(); ++partition) {
        const PartitionSize& size = plan.profile.sizes[partition];
        table.addNamed(std::to_string(partition), {static_cast<double>(partition % plan.workers()), size.vertices, size.arcs,
                                                   sums[partition].read, sums[partition].sent, plan.secondsOf(sums[partition])});
    }
    return table;
}

// A cell is a number that is shown with 15 digits.
bool idsFitPregelCells(const VertexGraph& graph) {
    constexpr std::int64_t kLimit = 1'000'000'000'000'000;
    return !graph.numbers.empty() && graph.numbers.front() > -kLimit && graph.numbers.back() < kLimit;
}

ReportTable pregelVertexTable(const PregelPlan& plan) {
    const VertexGraph& graph = *plan.job->graph;
    ReportTable table = namedTable({"vertices", Text("Vertices")}, {"vertex", Text("vertex")});
    const bool byRow = hasLabels(plan.job->algorithm) && !idsFitPregelCells(graph);
    table.addColumns({quantityColumn({"value", byRow ? Text("row of its label") : Text("value", "pregel")}),
                      quantityColumn({"partition", Text("partition")})});
    table.reserveNamed(graph.size());
    for (std::uint32_t vertex = 0; vertex < graph.size(); ++vertex) {
        const double value = plan.profile.values[vertex];
        table.addNamed(graph.id(vertex), {byRow ? value + 1 : shownVertexValue(*plan.job, value),
                                          static_cast<double>(plan.profile.partitionOf[vertex])});
    }
    return table;
}

}  // namespace

std::vector<Figure> pregelFigures(const PregelPlan& plan, const SystemTotals& totals) {
    const std::uint32_t done = pregelSuperstepsDone(totals);
    SuperstepProfile sum;
    PregelBalance balance;
    for (std::uint32_t number = 0; number < done; ++number) {
        sum.made += plan.profile.supersteps[number].made;
        sum.sent += plan.profile.supersteps[number].sent;
        sum.remote += plan.profile.supersteps[number].remote;
        balance.longest += plan.balances[number].longest;
        balance.mean += plan.balances[number].mean;
    }
    std::vector<Figure> all{{"supersteps", static_cast<double>(done)},
                            {"vertices", plan.job->vertices},
                            {"edges", plan.job->edges},
                            {"workers", static_cast<double>(plan.workers())},
                            {"partitions", static_cast<double>(plan.partitions())},
                            {"messages", sum.made},
                            {"combinedMessages", sum.sent},
                            {"remoteMessages", sum.remote},
                            {"cutEdges", plan.profile.cutEdges},
                            {"imbalance", balance.mean > 0 ? balance.longest / balance.mean : 1}};
    if (hasPregelAnswer(plan, totals)) addPregelAnswer(plan, all);
    return all;
}

std::vector<ReportTable> pregelTables(const PregelPlan& plan, const SystemTotals& totals) {
    std::vector<ReportTable> all;
    all.push_back(pregelSuperstepTable(plan, totals));
    all.push_back(pregelPartitionTable(plan, totals));
    if (hasPregelAnswer(plan, totals)) all.push_back(pregelVertexTable(plan));
    return all;
}

}  // namespace loom
