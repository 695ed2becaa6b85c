#include "app/features/lessons/cli/law_of_numbers.h"

#include <cmath>
#include <utility>

#include "app/cli/common/output.h"
#include "app/features/lessons/course/play/lesson_laws.h"
#include "core/base/units.h"
#include "core/model/laws/catalog.h"

namespace loom::cli {

namespace {

std::vector<std::string> givenLawNumbers;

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

}  // namespace

void addLawNumbers(CLI::App& command) {
    command.add_option("NUMBERS", givenLawNumbers,
                       "arguments of the formula that INPUT names: erlang-b 25 30, erlang-b-traffic 10 1%, mmc 7.2 1 8");
}

std::optional<int> printNamedLaw(const RunOptions& options) {
    if (!givenLawNumbers.empty()) return lawOfNumbers(options.input, givenLawNumbers, options.json);
    // A law without its numbers says which it takes, unless a generator or a protocol has the same name.
    if (!isFile(options.input) && findLessonLaw(options.input) != nullptr && !loadScenario(options.input, options.overrides))
        return lawOfNumbers(options.input, {}, false);
    return {};
}

}  // namespace loom::cli
