// `run --network all`: one scenario under every network model, and what the simpler ones get wrong.
#include <utility>

#include "app/cli/commands.h"
#include "app/cli/common/output.h"
#include "app/features/studies/cli/study_options.h"
#include "app/features/studies/cli/sweep_report.h"
#include "app/cli/common/watched.h"
#include "core/base/ranges.h"
#include "core/base/os/process.h"
#include "core/results/sections/run_sections.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/study/sweep_table.h"

namespace loom::cli {

namespace {

const char* const kReference = "max-min";  // exact shares of the links, without the cost of a protocol

ReportSection networksSection(const SweepPlan& plan, const SweepResult& result) {
    const auto reference =
        ranges::find_if(result.rows, [](const SweepRow& row) { return row.network.text() == kReference; });
    const double base = reference == result.rows.end() || reference->makespans.empty() ? 0 : reference->makespans[0];
    ReportTable table({{"", Text("network")},
                       {"", Text("makespan"), seconds},
                       {"", Message("vs %1", {kReference})},
                       {"", Text("utilisation"), percentOf},
                       {"", Text("moved"), bytesText},
                       {"", Text("records")},
                       {"", Text("simulated in"), seconds}});
    const ReportTable swept = sweepTable(plan, result, {.times = true});
    ReportValue rows = ReportValue::list();
    for (std::size_t i = 0; i < result.rows.size(); ++i) {
        const SweepRow& row = result.rows[i];
        const double makespan = row.makespans.empty() ? SweepRow::kNone : row.makespans[0];
        table.add({row.network.text(), row.makespans.empty() ? ReportCell("failed") : makespan, percentDifference(makespan, base),
                   row.metrics.utilisation, row.metrics.bytesMoved, row.records, row.cpuSeconds});
        ReportValue data = swept.data(i);
        if (base > 0 && !row.makespans.empty()) data["difference"] = (makespan - base) / base;
        rows.add(std::move(data));
    }
    const Scenario& scenario = *plan.base;
    const ScenarioFile& file = scenario.file;
    ReportSection section;
    section.line(Message("%1: %2 on %3, every network model, seed %4",
                         {file.name, schedulersText(file), scenario.platform->description(), file.seed}));
    section.table(std::move(table));
    section.data = ReportValue::object({{"scenario", file.name},
                                        {"scheduler", schedulersText(file)},
                                        {"seed", file.seed},
                                        {"tasks", scenario.graph->taskCount()},
                                        {"reference", kReference},
                                        {"rows", rows},
                                        {"peakMemory", peakMemoryBytes()}});
    return section;
}

}  // namespace

std::optional<int> runAllNetworks(const RunOptions& given) {
    if (given.overrides.network != "all") return {};
    RunOptions options = given;
    if (options.kept.any()) return reportError(failure("--trace, --save, --report and --player keep one run; name one network"));
    options.overrides.network.clear();
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    Result<std::vector<Spec>> networks = networkList({"all"}, kCommandLine);
    if (!networks) return reportError(networks.error());
    const SweepPlan plan{*scenario, {}, {}, std::move(*networks), 1};
    const Result<std::vector<SweepResult>> result = runSweeps({&plan, 1}, 0);
    if (!result) return reportError(result.error().in(options.input));
    ReportSection section = networksSection(plan, result->front());
    if (options.json) section.data["laws"] = scenarioLawsSection(**scenario).data["laws"];
    printReport({section}, options.json);
    return sweepStatus(result->front(), options.input);
}

}  // namespace loom::cli
