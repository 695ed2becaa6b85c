#include "app/features/planning/cli/plan_command.h"

#include <cstdio>
#include <filesystem>
#include <utility>

#include "app/cli/common/input.h"
#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/common/version.h"
#include "app/features/studies/cli/sweep_report.h"
#include "core/base/file.h"
#include "core/base/os/child_process.h"
#include "core/base/os/fresh_folder.h"
#include "core/base/os/process.h"
#include "core/base/os/terminal.h"
#include "core/base/ranges.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"

namespace loom::cli {

void CommandPlanHost::doStep(const char* label, Progress& counted, const Function<void()>& work) {
    std::fflush(stdout);
    watching(counted, label, work);
}

Result<RunFarm*> CommandPlanHost::openFarm(const Scenario& scenario, std::span<const Axis> axes) {
    if (const Status opened = farm_.open(options_.jobs, {.scenario = scenario, .axes = axes, .ofPlan = true}); !opened)
        return opened.error();
    return &farm_.farm();
}

void CommandPlanHost::warn(const Message& text) { reportWarning(text); }

void CommandPlanHost::show(const PlanSummary& summary, const ScenarioFile& file, const Report& whole, const Report& asked) const {
    if (!options_.printsText()) return;
    Report report{summarySection(summary), understoodFailuresSection(options_.input.overrides, file)};
    for (const ReportSection& section : options_.verbose ? whole : asked) report.push_back(section);
    printText(report);
    if (!options_.verbose) std::puts("--verbose prints the evidence, the assumptions and the commands.");
}

void CommandPlanHost::showData(ReportValue data, const char* rows) const {
    if (options_.json) printData(data);
    if (options_.csv) printCsv(data[rows]);
}

Status checkPlanOutput(const std::string& path, const PlanCommandOptions& options, const ScenarioFile& file) {
    if (path.empty()) return Done{};
    if (Status output = checkOutput(path, true); !output) return output;
    std::vector<NamedFile> read = filesRead(options.input.name, file);
    if (options.serving.contains("benchmark")) read.push_back(inputRead(options.serving.at("benchmark")));
    return checkReplacesNone(path, read);
}

Status checkKeeping(const PlanCommandOptions& options, const ScenarioFile& file) {
    if (Status report = checkPlanOutput(options.report, options, file); !report) return report;
    if (!options.keepAs.empty()) return checkPlanOutput(options.keepAs, options, file);
    if (!options.keep) return Done{};
    std::error_code failed;
    if (!std::filesystem::is_regular_file(options.input.name, failed) || isWorkloadAlone(file, options.input.name) ||
        std::filesystem::path(options.input.name).extension() != ".json")
        return failure("--keep: the input is not a scenario file; --keep-as FILE writes one");
    if (!options.input.optionWords().empty() || options.input.overrides.seed || options.fit ||
        (!options.also.empty() && !file.system) || !options.serving.empty())
        return failure("--keep: the options change the scenario; --keep-as FILE writes it with the answer");
    return Done{};
}

namespace {

// The command line has no Qt, so the window's program draws the report, from a scenario that asks the same question.
Status writeReport(const PlanCommandOptions& options, ScenarioFile file, const char* figure, bool isPurchase) {
    FreshFolder folder;
    if (Status made = folder.create(); !made) return made;
    const std::string answer = file.plan["answer"];
    for (const char* key : kKeptAnswerKeys) file.plan.erase(key);
    if (isPurchase) file.plan.insert({{"answer", answer}, {"version", kVersionOfReport}});
    const std::string scenario = folder.path() + "/plan.json", drawn = folder.path() + "/report.pdf";
    if (Status saved = saveScenarioFile(withRelativePaths(std::move(file)), scenario); !saved) return saved;
    const std::string program = (std::filesystem::path(runningProgramPath()).parent_path() / "clusterloom-gui").string();
    ChildProcess window(
        {program, scenario, "--figure", figure, "--out", drawn, "--lang", options.language.empty() ? "en" : options.language});
    std::string output, errors;
    for (; window.exitReason().empty(); window.exchange(output, errors)) window.wait();
    const Result<std::string> pdf = readWholeFile(drawn, SIZE_MAX / 2);
    const std::size_t said = errors.rfind("error: ");
    if (!pdf)
        return Error{
            "--report",
            {},
            Message("clusterloom-gui did not draw it: %1",
                    {said == std::string::npos ? window.exitReason() : Message::verbatim(oneLine(errors.substr(said + 7)))})};
    if (Status written = writeFileAtomically(options.report, *pdf); !written) return written;
    if (options.printsText()) std::printf("The report is written to %s.\n", oneLine(options.report).c_str());
    std::fflush(stdout);
    return Done{};
}

}  // namespace

Status keepPlan(const PlanCommandOptions& options, ScenarioFile file, const char* report, bool isPurchase) {
    if (Status written = options.report.empty() || !isFirstRank() ? Done{} : writeReport(options, file, report, isPurchase);
        !written)
        return written;
    if ((!options.keep && options.keepAs.empty()) || !isFirstRank()) return Done{};
    file.plan["version"] = programVersion();
    const std::string path = options.keepAs.empty() ? options.input.name : options.keepAs;
    Status saved = saveScenarioFile(withRelativePaths(std::move(file)), path);
    if (saved && options.printsText()) std::printf("\nQuestion and answer are kept in %s.\n", oneLine(path).c_str());
    return saved;
}

Result<ScenarioFile> withOverrides(const ScenarioFile& given, const Overrides& overrides) {
    ScenarioFile file = given;
    if (!overrides.system.empty()) {
        const Result<Spec> system = parseOption("--system", overrides.system);
        if (!system) return system.error();
        useSystem(file, *system);
        followWorkload(file, given);
    }
    if (!overrides.platform.empty()) {
        const Result<PlatformSource> platform = platformSource(overrides.platform);
        if (!platform) return failure("--platform: %1", {platform.error().cause});
        usePlatform(file, *platform);
    }
    if (!overrides.network.empty()) {
        const Result<Spec> network = parseOption("--network", overrides.network);
        if (!network) return network.error();
        useNetwork(file, *network);
    }
    file.seed = overrides.seed.value_or(file.seed);
    if (const Status set = applySettings(overrides, file); !set) return set.error();
    return file;
}

bool InterimAnswers::areShown() { return isTerminal(stderr) && isFirstRank(); }

void InterimAnswers::print(const Message& answer) {
    if (!answer.empty()) std::fprintf(stderr, "\r\033[K%s\n", oneLine(capitalised(answer)).c_str());
}

void InterimAnswers::say(const PlanResult& better, const Function<PlanSummary()>& summary) {
    if (better.settled || !areShown() || Clock::now() < next_) return;
    if (const std::string cell = settingsText(better.answer().point); std::exchange(said_, cell) != cell) print(summary().answer);
    next_ = Clock::now() + std::chrono::seconds(1);
}

}  // namespace loom::cli
