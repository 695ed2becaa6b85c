#include "app/features/systems/cli/system_report.h"

#include <utility>
#include <vector>

#include "app/cli/common/output.h"
#include "app/cli/runs/steps_report.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/formats/system_series.h"
#include "core/io/report/write_data.h"
#include "core/results/sections/run_sections.h"
#include "core/results/trace/metrics/stage_waits.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_reasons.h"
#include "core/systems/system_text.h"

namespace loom::cli {

namespace {

constexpr std::size_t kCurveSteps = 100;
constexpr std::size_t kFirstDecisions = 30, kLastDecisions = 10;  // a longer list is cut in the middle

// The system's time series, averaged over equal steps. A row is named by the middle of its step.
ReportTable curvesOfSystem(const Run& run) {
    const SystemPlan& plan = *run.scenario->system;
    const SystemSeries series = systemSeries(plan, *run.trace, kCurveSteps, run.scenario.get());
    ReportTable table = namedTable({"curves"}, {"time"});
    std::vector<const std::vector<double>*> curves;
    const auto add = [&](const TitledKey& words, const std::vector<double>& values) {
        if (values.empty()) return;
        table.columns.push_back(quantityColumn(words));
        curves.push_back(&values);
    };
    for (std::size_t i = 0; i < kFlowPurposes; ++i) add(flowPurposeText(static_cast<FlowPurpose>(i)), series.rates[i]);
    for (std::size_t i = 0; i < kAttemptPhases; ++i) add(attemptPhaseText(static_cast<AttemptPhase>(i)), series.attempts[i]);
    for (std::size_t i = 0; i < series.gauges.size(); ++i) add(plan.system->words.gauges[i].words, series.gauges[i]);
    for (std::size_t step = 0; step < series.steps; ++step) {
        table.addNamed(formatNumber((static_cast<double>(step) + 0.5) * series.step));
        for (const std::vector<double>* curve : curves) table.extendRow({(*curve)[step]});
    }
    return table;
}

// One row per attempt of the task, with its time in each phase.
ReportTable systemAttemptTable(const Run& run, TaskId task) {
    Timeline timeline(*run.scenario->graph, *run.scenario->platform, *run.trace, TransferBars::no);
    timeline.update();
    const StageWaits waits(*run.scenario->graph, *run.trace, timeline.bars());
    ReportTable table({{"node", Text("node")},
                       {"begin", Text("begin"), seconds},
                       {"end", Text("end"), seconds},
                       {"outcome", Text("outcome")},
                       {"phases", Text("phases")}});
    for (const Bar& bar : timeline.bars()) {
        if (!isAttempt(bar) || bar.task != task) continue;
        ReportValue phases = ReportValue::object();
        for (const auto& [phase, time] : waits.timeByPhase(bar, bar.begin)) phases[attemptPhaseText(phase).name] = time;
        std::vector<std::string> shown;
        phases.forEach([&](std::string_view phase, const ReportValue& time) {
            shown.push_back(std::string(phase) + " " + seconds(time.number()));
        });
        table.add({run.scenario->platform->node(bar.node).name, bar.begin, bar.end, outcomeOf(bar.kind),
                   ReportCell(phases, joinTexts(shown, ", "))});
    }
    return table;
}

}  // namespace

std::optional<Status> printSystemTable(const Run& run, const std::string& name, bool json) {
    if (run.scenario->system == nullptr) return std::nullopt;
    std::vector<ReportTable> tables = systemTablesOf(run);
    if (tables.empty()) return Error{"--table", {}, Message("needs --record full or tasks")};
    tables.push_back(curvesOfSystem(run));
    const auto found = ranges::find_if(tables, [&](const ReportTable& each) { return sameParameter(name, each.name); });
    const auto nameOf = [](const ReportTable& table) { return documentedName(table.name); };
    if (found == tables.end())
        return Error{"--table", {}, Message("this run has no table '%1'; it has %2", {name, joinTexts(tables, ", ", nameOf)})};
    const ReportTable& table = *found;
    if (json) {
        printData(ReportValue::object({{name, table.data()}}));
        return Done{};
    }
    printRaw(writeTableCsv(table));
    return Done{};
}

Report explainUnderSystem(const Run& run, TaskId task) {
    const Scenario& scenario = *run.scenario;
    if (scenario.system == nullptr) return {};
    const std::string system = scenario.file.system.value_or(Spec()).text();
    const std::vector<std::size_t> records = rulesAbout(*scenario.system, *run.trace, task);
    const std::size_t skipped =
        records.size() > kFirstDecisions + kLastDecisions + 1 ? records.size() - kFirstDecisions - kLastDecisions : 0;
    ReportTable decisions({{"at", Text("at")}, {"why", Text("why")}});
    Messages lines;
    for (std::size_t i = 0; i < records.size(); ++i) {
        decisions.add({(*run.trace)[records[i]].time, ruleSentence(*scenario.system, *run.trace, records[i])});
        if (i < kFirstDecisions || i >= kFirstDecisions + skipped)
            lines.push_back(systemDecisionLine(run, records[i]));
        else if (i == kFirstDecisions)
            lines.push_back(Message("            (%1 more; --json has all)", {skipped}));
    }
    const ReportTable attempts = systemAttemptTable(run, task);
    if (attempts.size() == 0) lines.emplace_back(Text("It never began."));
    ReportSection section;
    section.line(Message("%1 under %2", {scenario.graph->name(task), system}));
    section.paragraphOfLines(lines);
    section.table(attempts);
    section.data = ReportValue::object({{"task", scenario.graph->name(task)},
                                        {"system", system},
                                        {"attempts", attempts.data()},
                                        {"decisions", decisions.data()}});
    return {section};
}

RealRunReport reportOfRequestAnswers(const SameJob& job, std::initializer_list<const char*> metrics, ReportSection section) {
    const Run& real = *job.real.run;
    const SystemPlan& plan = *real.scenario->system;
    const std::vector<ExpectedFigure> laws = plan.laws();
    ReportTable table(
        {{"", Text("metric")}, {"formula", Text("formula")}, {"simulation", Text("simulation")}, {"real", Text("real run")}});
    for (const char* name : metrics) {
        const auto cell = [&](std::optional<double> value) {
            return value ? ReportCell(*value, systemFigureText(plan, {name, *value})) : ReportCell();
        };
        const ExpectedFigure* law = findExpected(laws, name);
        table.add({systemFigureTitle(*plan.system, name), law != nullptr ? cell(law->figure.value) : ReportCell(),
                   cell(figureValue(job.simulated->systemFigures, name)), cell(figureValue(real.systemFigures, name))});
        section.data["threeAnswers"][name] = table.data(table.size() - 1);
    }
    section.table(std::move(table));
    if (!job.real.results.answers.empty()) section.paragraph(Message("Result of the real run: %1.", {job.real.results.summary}));
    for (const ExpectedFigure& law : laws) section.line(law.note);
    section.lines(job.notes);
    section.data.merge(ReportValue::object({{"summary", job.real.results.summary}, {"notes", job.notes}}));
    ReportValue data = section.data;
    data.merge(answerStepsSection(job.answers, {}).data);
    data["real"] = job.real.measuredMakespan;
    return RealRunReport{{section}, data};
}

}  // namespace loom::cli
