#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/extension/core_feature.h"
#include "core/features/programs/protocols/drawn/drawn_history.h"
#include "core/features/programs/protocols/membership/membership.h"
#include "core/features/programs/protocols/program_figures.h"
#include "core/features/programs/protocols/registry.h"
#include "core/features/programs/protocols/script/lua_program.h"
#include "core/features/programs/results/check_sections.h"
#include "core/features/programs/results/process_rules.h"
#include "core/features/programs/results/program_exports.h"
#include "core/features/programs/scenario/clock_faults.h"
#include "core/features/programs/scenario/detector.h"
#include "core/features/programs/scenario/populate.h"
#include "core/features/programs/scenario/program_fields.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/features/programs/scenario/search_settings.h"
#include "core/results/measures/service_needs.h"
#include "core/results/trace/run.h"
#include "core/scenario/key_group.h"
#include "core/scenario/resolve/resolve_steps.h"

namespace loom {

namespace {

std::optional<Result<ScenarioFile>> scenarioOfNodeProgram(const std::string& path, std::string_view text) {
    if (!looksLikeNodeProgram(text)) return {};
    return protocolScenario(ProgramSpec{{}, {path, {}}, {}, {}});
}

// A program stays what it was when its file, or a protocol that ships, changes.
std::optional<ScenarioFile> withProgramSources(const Scenario& scenario) {
    std::vector<ProgramSpec> programs = programsWithSources(scenario);
    if (programs == scenario.file.programs) return {};
    ScenarioFile file = scenario.file;
    file.programs = std::move(programs);
    return file;
}

void restoreProgramFigures(Run& run) {
    if (run.scenario->population == nullptr) return;
    ProgramFigures figures(*run.scenario->population, run.messages.get());
    for (std::size_t i = 0; i < run.trace->size(); ++i) figures.read(i, (*run.trace)[i]);
    run.figures = figures.at(run.trace->end());
}

void addProgramsScenarioKeys(Listing<KeyGroup<ScenarioFile>>& keys) {
    keys.add("secondAttempts", {{"programs", describePrograms, "additions"},
                                {"clocks", describeSettings<ClockFaults, describeClockFaults>},
                                {"search", describeSettings<SearchSettings, describeSearch>}});
    keys.add("real", {{"detection", describeDetection, "giveUp"}});
}

void addProgramsFileChecks(Listing<FileCheck>& checks) {
    checks.add("scheduler", {{"programs", settleProgramTexts}});
    checks.add("system", {{"detection", settleDetectorText}});
}

void addProgramsResolveSteps(Listing<ResolveStep>& steps) {
    steps.add("failures.messages", {{"programs", resolvePrograms, populate, RestoreStage::platform}});
}

ReportSection programsWithWarnings(const RunSectionInput& input) {
    ReportSection section = programsSection(input);
    if (const Messages clocks = clockFaultSentences(input.scenario().file); !clocks.empty()) section.paragraphOfLines(clocks);
    if (const Messages warnings = pictureWarnings(input.run()); !warnings.empty()) {
        section.paragraphOfLines(warnings);
        section.data["pictureWarnings"] = warnings;
    }
    return section;
}

void addProgramSections(Listing<RunSection>& sections) {
    sections.add(kAtFront, {{"programs", [](const RunSectionInput& in) { return in.scenario().population != nullptr; },
                             programsWithWarnings},
                            {"checks", [](const RunSectionInput& in) { return isAlwaysChecked(in.scenario()); },
                             [](const RunSectionInput& in) { return checksSection(in.run(), measuredChecks(in.measures)); }}});
}

// A variation may run another built-in program under the same name.
std::optional<std::vector<MeasureDef>> metricsOfProgram(const Scenario& scenario, const std::string& name) {
    const ProgramInstance* instance = scenario.population != nullptr ? scenario.population->find(name) : nullptr;
    if (instance == nullptr) return std::nullopt;
    const Program& own = *instance->program;
    std::vector<MeasureDef> metrics = own.words.figures;
    for (const Program& program :
         own.script != nullptr ? std::span<const Program>() : std::span<const Program>(programRegistry()))
        metrics.insert(metrics.end(), program.words.figures.begin(), program.words.figures.end());
    return metrics;
}

std::optional<double> typicalDetectionOf(const Scenario& scenario) {
    if (!scenario.file.detection.use || scenario.population == nullptr) return std::nullopt;
    return membership::typicalDetection(scenario.population->programs.back(), scenario.file.detection.hasty);
}

Message brokenProgramRuleIn(const RunMeasures& of) {
    const std::vector<ProgramCheck>& checks = measuredChecks(of);
    if (checks.empty() || checks.front().validity != Validity::invalid) return {};
    return Message("the program '%1' breaks the rule '%2'", {checks.front().program, checks.front().rule});
}

}  // namespace

CoreFeature programsCoreFeature() {
    CoreFeature feature;
    feature.scenarioOfScript = scenarioOfNodeProgram;
    feature.withEmbeddedFiles = withProgramSources;
    feature.completeLoadedRun = restoreProgramFigures;
    feature.addExporters = [](Listing<Exporter>& list) { list.add("openmetrics", {historyExporter()}); };
    feature.belowTimeline = processesSvg;
    feature.addScenarioKeys = addProgramsScenarioKeys;
    feature.runsWithoutTasks = [](const ScenarioFile& file) { return !file.programs.empty(); };
    feature.addFileChecks = addProgramsFileChecks;
    feature.addResolveSteps = addProgramsResolveSteps;
    feature.addCheckerRules = addProgramRules;
    feature.metricsOfPart = metricsOfProgram;
    feature.addSections = addProgramSections;
    feature.expectedDetectionTime = typicalDetectionOf;
    feature.addShortcomings = [](Listing<ShortcomingRule>& rules) {
        rules.add("residencyViolations", {{"", brokenProgramRuleIn}});
    };
    return feature;
}

}  // namespace loom
