// The command `formulas`.
#include <utility>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "core/base/ranges.h"
#include "core/results/measures/measures.h"
#include "core/results/prediction/prediction_report.h"
#include "core/results/sections/run_sections.h"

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
    if (const std::optional<int> status = firstAnswer(cliFeatures(), &CliFeature::takeOverFormulas, options)) return *status;
    const Result<ScenarioPtr> loaded = loadScenario(options.input, options.overrides);
    if (!loaded) return reportError(loaded.error());
    const Scenario& scenario = **loaded;
    Report report(1);
    if (options.json) report.front().data = scenarioLawsSection(scenario).data["laws"];
    if (scenario.system != nullptr) report.push_back(systemLawsSection(scenario));
    // The tasks of ranks and of people have neither work nor edges.
    if (!options.json && (scenario.system == nullptr || (scenario.system->graphShowsJob && !hasKeyMeasures(scenario)))) {
        callEach(cliFeatures(), &CliFeature::addFormulaSections, scenario, report);
        if (scenario.population == nullptr || scenario.graph->taskCount() > 0) report.push_back(lawsOfTasksSection(scenario));
    }
    printReport(report, options.json);
    return kDone;
}

}  // namespace

CommandAction declareFormulas(CLI::App& command) {
    static RunOptions options;
    addInput(command, options.input);
    callEach(cliFeatures(), &CliFeature::addFormulasOptions, command);
    addOverrides(command, options.overrides);
    addJson(command, options.json);
    return [](const CLI::App&) { return laws(options); };
}

}  // namespace loom::cli
