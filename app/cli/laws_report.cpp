#include "app/cli/laws_report.h"

#include <algorithm>
#include <cstdio>
#include <utility>

#include <nlohmann/json.hpp>

#include "app/cli/commands.h"
#include "app/cli/output.h"
#include "core/base/units.h"
#include "core/laws/catalog.h"
#include "core/prediction/scenario_laws.h"
#include "course/play/lesson_laws.h"

namespace loom::cli {

namespace {

std::string valueText(const LawValue& law) {
    if (!law.value) return "-";
    if (law.unit == "s") return seconds(*law.value);
    return formatNumber(*law.value) + (law.unit == "-" ? "" : " " + law.unit);
}

// What the scenario breaks, each sentence once, and the titles of the laws that assume otherwise.
std::vector<std::pair<std::string, std::string>> lawsByViolation(const std::vector<LawValue>& laws) {
    std::vector<std::pair<std::string, std::string>> out;
    for (const LawValue& law : laws)
        for (const std::string& sentence : law.violated) {
            const auto known = std::find_if(out.begin(), out.end(), [&](const auto& row) { return row.first == sentence; });
            if (known == out.end()) out.emplace_back(sentence, law.title);
            else known->second += "; " + law.title;
        }
    return out;
}

// `laws erlang-b 25 30`. The numbers may be times with units.
int lawOfNumbers(const std::string& id, const std::vector<std::string>& words, bool json) {
    std::vector<double> numbers;
    for (const std::string& word : words) {
        const Result<double> number = parseQuantity(word, Dimension::number), time = parseQuantity(word, Dimension::time);
        if (!number && !time) return reportError(number.error());
        numbers.push_back(number ? *number : *time);
    }
    const Result<LessonMeasure> result = computeLaw(id, numbers);
    if (!result) return reportError(result.error());
    const LawInfo& law = *findLaw(id);
    const std::string gives = std::ranges::find_if(lessonLaws(), [&](const LessonLaw& each) { return id == each.id; })->gives;
    const bool share = result->unit == "%";
    if (json) {
        nlohmann::ordered_json all;
        all[id] = {{"title", law.title},
                   {"gives", gives},
                   {"value", result->value},
                   {"unit", share || result->unit.empty() ? "-" : result->unit},
                   {"assumptions", law.assumptions},
                   {"source", law.source}};
        printJson(all);
        return kDone;
    }
    const std::string value = formatNumber(result->value * (share ? 100 : 1), 7) + (result->unit.empty() ? "" : " " + result->unit);
    Table table({"law", "gives", "value", "assumptions"});
    table.add({std::string(law.title), gives, value, std::string(law.assumptions)});
    table.print();
    return kDone;
}

}  // namespace

nlohmann::ordered_json lawsJson(const Scenario& scenario) {
    nlohmann::ordered_json laws = nlohmann::ordered_json::object();
    for (const LawValue& law : scenarioLaws(scenario)) {
        nlohmann::ordered_json json;
        json["title"] = law.title;
        json["formula"] = law.formula;
        json["value"] = law.value ? nlohmann::ordered_json(*law.value) : nlohmann::ordered_json();
        json["unit"] = law.unit;
        json["inputs"] = nlohmann::ordered_json::object();
        for (const LawInput& input : law.inputs) json["inputs"][input.name] = {{"value", input.value}, {"unit", input.unit}};
        if (!law.note.empty()) json["note"] = law.note;
        json["assumptions"] = law.assumptions;
        json["violated"] = law.violated;
        json["source"] = law.source;
        laws[law.id] = std::move(json);
    }
    return laws;
}

void printFormulas(const Scenario& scenario, double makespan) {
    const FormulaMakespan formula = formulaMakespan(scenario);
    Table table({"answer", "makespan", "difference to the run"});
    table.add({"formula: serial total T = Σ(tᵢ+cᵢ)+r", seconds(formula.serialTotal), percentDifference(formula.serialTotal, makespan)});
    table.add({"formula: parallel form max(tᵢ+cᵢ)+r", seconds(formula.parallelForm), percentDifference(formula.parallelForm, makespan)});
    table.add({"formula: lower bound max(critical path, area)", seconds(formula.lowerBound), percentDifference(formula.lowerBound, makespan)});
    table.add({"simulation", seconds(makespan), ""});
    table.print();
}

int laws(const RunOptions& options) {
    if (!options.numbers.empty()) return lawOfNumbers(options.input, options.numbers, options.json);
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    if (options.json) {
        printJson(lawsJson(**scenario));
        return kDone;
    }
    Table holding({"holds here", "value", "formula", "assumptions"});
    Table broken({"would hold in a simpler scenario", "value", "formula", "assumptions"});
    const std::vector<LawValue> values = scenarioLaws(**scenario);
    for (const LawValue& law : values) (law.violated.empty() ? holding : broken).add({law.title, valueText(law), law.formula, law.assumptions});
    holding.print();
    if (values.empty() || values.back().violated.empty()) return kDone;
    std::printf("\n");
    broken.print();
    std::printf("\nWhat is not so here:\n");
    for (const auto& [what, laws] : lawsByViolation(values)) std::printf("  %s\n      %s\n", what.c_str(), laws.c_str());
    return kDone;
}

}  // namespace loom::cli
