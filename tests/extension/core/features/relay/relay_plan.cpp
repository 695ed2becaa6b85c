#include "tests/extension/core/features/relay/relay_plan.h"

#include "core/model/graph/task_graph.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

class NoRelayRules final : public RuleFold {
    void read(std::size_t /*index*/, const Record& /*record*/) override {}
};

Result<std::shared_ptr<SystemPlan>> planRelay(const SystemInput& input) {
    const Result<std::shared_ptr<const TaskGraph>> graph = taskGraphOfJob(input.job);
    if (!graph) return graph.error();
    const auto plan = std::make_shared<RelayPlan>();
    plan->graph = *graph;
    plan->lap = Time::fromSeconds(input.params.number("lap"));
    return std::shared_ptr<SystemPlan>(plan);
}

}  // namespace

std::vector<Figure> RelayPlan::figures(const SystemTotals& /*totals*/) const {
    return {{"handovers", static_cast<double>(graph->taskCount()) - 1}};
}

std::vector<ReportTable> RelayPlan::tables(const SystemTotals& /*totals*/) const {
    ReportTable table = namedTable({"laps", Text("Laps of the relay")}, {"lap", Text("lap")});
    table.addColumns({quantityColumn({"time", Text("time")}, Dimension::time)});
    table.addNamed("each", {lap.seconds()});
    return {table};
}

std::unique_ptr<RuleFold> RelayPlan::rules() const { return std::make_unique<NoRelayRules>(); }

System relaySystem() {
    return {.entry = {"relay",
                      "One task at a time, on one node after the other",
                      "",
                      {{"lap", ParamType::quantity, "1s", "The time of every task.", 0, 1e6, {}, Dimension::time}}},
            .words = {.stage = Text("stage"),
                      .rules = {{Text("It is the turn of %node.")}},
                      .figures = {{"handovers", Text("handovers of the baton")}}},
            .plan = planRelay,
            .remedies = {{Text("Run shorter laps"), {{"lap", "1s"}}}}};
}

}  // namespace loom
