// What is said of a run under any system: its metrics beside their formulas, its tables, and why it decided as it did.
#include <algorithm>
#include <string>
#include <utility>

#include "core/base/join.h"
#include "core/results/measures/measures.h"
#include "core/results/sections/run_sections.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_reasons.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr std::size_t kMaxSystemRowsOnTerminal = 16, kMaxSystemRowsOnPage = 60, kMaxSystemRowsInJson = 100'000;
constexpr std::size_t kMaxListedRequestEvents = 200;

ReportValue systemLawsData(const SystemPlan& plan) {
    ReportValue all = ReportValue::object();
    for (const ExpectedFigure& law : plan.laws()) {
        const MeasureDef metric = systemMetric(plan, law.figure);
        all[law.figure.name] = ReportValue::object({{"value", ReportValue::wholeIfExact(law.figure.value)},
                                                    {"unit", metric.unit == MeasureUnit::money ? plan.currency : metric.symbol()},
                                                    {"formula", law.formula},
                                                    {"source", law.source}});
        if (!law.note.empty()) all[law.figure.name]["note"] = law.note;
    }
    return all;
}

ReportValue systemRunData(const RunSectionInput& input) {
    const Run& run = input.run();
    const SystemPlan& plan = *run.scenario->system;
    ReportValue data = ReportValue::object({{"use", run.scenario->file.system.value_or(Spec()).text()}});
    for (const Figure& each : run.systemFigures) data["figures"][each.name] = ReportValue::wholeIfExact(each.value);
    data["laws"] = systemLawsData(plan);
    if (hasKeyMeasures(*run.scenario)) data["summary"] = plan.summary(run.systemFigures, input.measures.metrics().makespan);
    for (const ReportTable& table : systemTablesOf(run)) {
        const std::string& name = table.name;
        const std::size_t rows = table.size();
        if (table.isFolded) {
            data["tablesOnRequest"].add(name);
            continue;
        }
        data["tables"][name] =
            ReportValue::listOnDemand(std::min(rows, kMaxSystemRowsInJson), [table](std::size_t row) { return table.data(row); });
        if (rows > kMaxSystemRowsInJson) data["rowsLeftOut"][name] = rows - kMaxSystemRowsInJson;
    }
    return data;
}

}  // namespace

std::vector<ReportTable> systemTablesOf(const Run& run) {
    const SystemPlan* plan = run.scenario->system.get();
    if (plan == nullptr || run.detail == RecordDetail::none) return {};
    return systemTables(*plan, systemTotals(*plan, *run.trace));
}

Message systemDecisionLine(const Run& run, std::size_t record) {
    constexpr std::size_t kTimeWidth = 10;
    const Message why = ruleSentence(*run.scenario->system, *run.trace, record);
    if (why.empty()) return {};
    const std::string time = seconds((*run.trace)[record].time.seconds());
    return Message("%1%2  %3", {std::string(kTimeWidth - std::min(kTimeWidth, time.size()), ' '), time, why});
}

ReportSection systemSection(const RunSectionInput& input) {
    ReportSection section(Text("The answers side by side"));
    if (input.isForProgram()) {
        section.data["system"] = systemRunData(input);
        return section;
    }
    const Run& run = input.run();
    const SystemPlan& plan = *run.scenario->system;
    const bool isReal = run.world == WorldKind::real;
    const double makespan = input.measures.metrics().makespan;
    if (!input.isBrief) section.line(plan.summary(run.systemFigures, makespan));
    const SystemFigureTable figures = systemFigureTable(plan, makespan, run.systemFigures, isReal);
    section.table(figures.table);
    section.lines(figures.notes);
    std::vector<std::string> onRequest;
    for (const ReportTable& table : systemTablesOf(run)) {
        if (table.isFolded && !input.isForPage())
            onRequest.emplace_back(table.name);
        else if (!table.isTrivial)
            showSystemTable(section, table, input.isForPage() ? kMaxSystemRowsOnPage : kMaxSystemRowsOnTerminal, isReal);
    }
    if (!onRequest.empty()) section.paragraph(Message("more as CSV, with 'run --table NAME': %1", {joinTexts(onRequest, ", ")}));
    Messages decisions;
    // Replicas without phases show their work by following each request, in records that name neither a task nor a node.
    const bool followsRequests = !plan.replicas.empty() && !plan.system->hasPhases;
    std::size_t requestEvents = 0;
    for (std::size_t i = 0; input.listsAll && i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        const bool isOfRequest =
            followsRequests && record.kind == RecordKind::ruleApplied && !record.task().valid() && !record.node().valid();
        if (isOfRequest && ++requestEvents > kMaxListedRequestEvents) continue;
        if (Message line = systemDecisionLine(run, i); !line.empty()) decisions.push_back(std::move(line));
    }
    if (requestEvents > kMaxListedRequestEvents)
        decisions.push_back(Message("(of the %1 events of single requests, only the first %2 are listed)",
                                    {requestEvents, kMaxListedRequestEvents}));
    section.paragraphOfLines(decisions);
    return section;
}

ReportSection systemLawsSection(const Scenario& scenario) {
    const SystemPlan& plan = *scenario.system;
    const std::vector<ExpectedFigure> laws = applicableLaws(plan);
    ReportTable table({{"", Message::verbatim(scenario.file.system.value_or(Spec()).text())},
                       {"", Text("value")},
                       {"", Text("formula")},
                       {"", Text("source")}});
    Messages notes;
    for (const ExpectedFigure& law : laws) {
        const Message title = systemFigureTitle(*plan.system, law.figure.name);
        table.add({title, systemFigureText(plan, law.figure), law.formula, law.source});
        if (!law.note.empty()) notes.push_back(Message("%1: %2", {title, law.note}));
    }
    ReportSection section;
    if (laws.empty()) section.line(Text("No formula is known for this job under its system."));
    section.table(std::move(table));
    section.lines(notes);
    section.data["system"] = systemLawsData(plan);
    return section;
}

}  // namespace loom
