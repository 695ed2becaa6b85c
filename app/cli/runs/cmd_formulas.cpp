// The command `formulas`.
#include <cmath>
#include <utility>

#include "app/cli/commands.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/laws/catalog.h"
#include "core/results/measures/measures.h"
#include "core/results/prediction/prediction_report.h"
#include "core/results/sections/run_sections.h"
#include "app/features/lessons/course/play/lesson_laws.h"

namespace loom::cli {

namespace {

// What the scenario breaks, each sentence once, and the titles of the laws that assume otherwise.
std::vector<std::pair<std::string, std::string>> lawsByViolation(const std::vector<LawValue>& laws) {
    std::vector<std::pair<std::string, std::string>> out;
    for (const LawValue& law : laws)
        for (const Message& sentence : law.violated) {
            const auto known = ranges::find_if(out, [&](const auto& row) { return row.first == sentence; });
            if (known == out.end()) out.emplace_back(sentence, law.title);
            else known->second += "; " + law.title.english();
        }
    return out;
}

Result<double> numberOfLaw(const std::string& word) {
    for (const Dimension dimension : {Dimension::number, Dimension::time, Dimension::bytes, Dimension::bandwidth})
        if (Result<double> number = parseQuantity(word, dimension)) return number;
    return parseQuantity(word, Dimension::number);
}

// A share close to all keeps its nines.
std::string lawFigureText(double value, const std::string& unit) {
    const bool share = unit == "%";
    return formatNumber(value * (share ? 100 : 1), share && value > 0.9999 ? 15 : 7) + (unit.empty() ? "" : " " + unit);
}

// `laws erlang-b 25 30`. The numbers may be times, sizes and bandwidths with units.
int lawOfNumbers(const std::string& id, const std::vector<std::string>& words, bool json) {
    std::vector<double> numbers;
    for (const std::string& word : words) {
        const Result<double> number = numberOfLaw(word);
        if (!number) return reportError(number.error());
        numbers.push_back(*number);
    }
    const Result<LessonMeasure> result = computeLaw(id, numbers);
    if (!result) return reportError(result.error());
    if (std::isnan(result->value)) return reportError(failure("the formula %1 has no value for these numbers", {id}));
    const LawInfo& law = *findLaw(id);
    const std::string gives = findLessonLaw(id)->gives;
    const std::vector<LawFigure> figures = figuresBesideLaw(*findLessonLaw(id), numbers);
    const bool share = result->unit == "%";
    ReportSection section;
    section.data[id] = ReportValue::object({{"title", law.title},
                                            {"gives", gives},
                                            {"value", result->value},
                                            {"unit", share || result->unit.empty() ? "-" : result->unit},
                                            {"assumptions", law.assumptions},
                                            {"source", law.source}});
    ReportTable table({{"", Text("name")}, {"", Text("gives")}, {"", Text("value")}, {"", Text("assumptions")}});
    table.add({law.title, gives, lawFigureText(result->value, result->unit), law.assumptions});
    for (const LawFigure& each : figures) {
        table.add({"", each.name, lawFigureText(each.value, each.unit)});
        section.data[id]["figures"][each.name] = each.value;
    }
    section.table(std::move(table));
    printReport({section}, json);
    return kDone;
}

// Those that hold, then those whose assumptions the scenario breaks.
ReportSection lawsOfTasksSection(const Scenario& scenario) {
    const std::vector<LawValue> values = scenarioLaws(scenario);
    ReportSection section;
    if (scenario.system != nullptr) section.line(Text("For its tasks alone, without the system's overheads and flows:"));
    for (const bool holds : {true, false}) {
        ReportTable table({{"", holds ? Text("holds here") : Text("would hold in a simpler scenario")},
                           {"", Text("value")},
                           {"", Text("formula")},
                           {"", Text("assumptions")}});
        for (const LawValue& law : values)
            if (law.violated.empty() == holds) table.add({law.title, lawValueText(law), law.formula, law.assumptions});
        section.table(std::move(table));
    }
    const std::vector<std::pair<std::string, std::string>> violations = lawsByViolation(values);
    if (!violations.empty()) section.paragraph(Text("Assumptions that this scenario breaks:"));
    for (const auto& [what, titles] : violations) section.details({Message::verbatim(what), Message("    %1", {titles})});
    return section;
}

int laws(const RunOptions& options) {
    if (!options.numbers.empty()) return lawOfNumbers(options.input, options.numbers, options.json);
    const Result<ScenarioPtr> loaded = loadScenario(options.input, options.overrides);
    // A law without its numbers says which it takes.
    if (!loaded && !isFile(options.input) && findLessonLaw(options.input) != nullptr)
        return lawOfNumbers(options.input, {}, false);
    if (!loaded) return reportError(loaded.error());
    const Scenario& scenario = **loaded;
    Report report(1);
    if (options.json) report.front().data = scenarioLawsSection(scenario).data["laws"];
    if (scenario.system != nullptr) report.push_back(systemLawsSection(scenario));
    // The tasks of ranks and of people have neither work nor edges.
    if (!options.json && (scenario.system == nullptr || (!scenario.system->ofRanks && !hasKeyMeasures(scenario)))) {
        if (scenario.population != nullptr) report.push_back(programLawsSection(scenario));
        if (scenario.population == nullptr || scenario.graph->taskCount() > 0) report.push_back(lawsOfTasksSection(scenario));
    }
    printReport(report, options.json);
    return kDone;
}

}  // namespace

CommandAction declareFormulas(CLI::App& command) {
    static RunOptions options;
    addInput(command, options.input);
    command.add_option("NUMBERS", options.numbers,
                       "arguments of the formula that INPUT names: erlang-b 25 30, erlang-b-traffic 10 1%, mmc 7.2 1 8");
    addOverrides(command, options.overrides);
    addJson(command, options.json);
    return [](const CLI::App&) { return laws(options); };
}

}  // namespace loom::cli
