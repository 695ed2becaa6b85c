// `clusterloom plan`: the least cluster, or the cheapest, that meets some goals.
#include <unistd.h>
#include <filesystem>
#include <string>

#include <chrono>
#include <cstdio>
#include <utility>

#include "app/cli/commands.h"
#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "app/cli/common/launched.h"
#include "app/cli/common/output.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/studies/cli/command_farm.h"
#include "app/features/studies/cli/sweep_report.h"
#include "app/cli/usage.h"
#include "app/common/version.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/planning/cluster/cluster_study.h"
#include "sim/features/planning/kept_answer.h"
#include "sim/features/crowd/plan/labelling_messages.h"
#include "sim/features/crowd/plan/labelling_study.h"
#include "sim/features/planning/plan_request.h"
#include "sim/features/planning/sentence.h"
#include "sim/features/serving/plan/serving_goal.h"
#include "sim/features/serving/plan/sizing_messages.h"
#include "sim/features/serving/plan/sizing_study.h"
#include "sim/features/training/plan/training_messages.h"
#include "sim/features/training/plan/training_question.h"
#include "sim/features/training/plan/training_study.h"

namespace loom::cli {

namespace {

struct PlanCommandOptions : PlanRequest {
    std::string keepAs, write;
    bool keep = false, all = false, json = false, csv = false;
    FarmOptions farm;

    [[nodiscard]] bool printsText() const { return !json && !csv; }
};

// A terminal shows how far a step is, and Ctrl+C cancels it. Keeps a reference to the options.
class CommandPlanHost final : public PlanHost {
public:
    explicit CommandPlanHost(const PlanCommandOptions& options) : options_(options), farm_(options.farm, options.input.name) {}

    [[nodiscard]] Progress& progress() override { return progress_; }
    void doStep(const char* label, Progress& counted, const Function<void()>& work) override;
    [[nodiscard]] Result<RunFarm*> openFarm(const Scenario& scenario, std::span<const Axis> axes) override;
    void warn(const Message& text) override;
    void reportKept() const { farm_.reportKept(); }
    // Prints a part of the report as soon as it is known, unless the output is for programs.
    void show(const Report& part);
    // Prints the data of the whole report where the output is for programs. `rows` is the key of the list that --csv prints.
    void showData(ReportValue data, const char* rows) const;

private:
    const PlanCommandOptions& options_;
    Progress progress_;
    CommandFarm farm_;
    bool hasShown_ = false;
};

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

void CommandPlanHost::show(const Report& part) {
    if (!options_.printsText() || ranges::all_of(part, [](const ReportSection& each) { return each.blocks.empty(); })) return;
    if (std::exchange(hasShown_, true)) std::puts("");
    printText(part);
}

void CommandPlanHost::showData(ReportValue data, const char* rows) const {
    if (options_.json) printData(data);
    if (options_.csv) printCsv(data[rows]);
}

// Whether a scenario can be written to `path`, which may be empty.
Status checkPlanOutput(const std::string& path, const PlanCommandOptions& options, const ScenarioFile& file) {
    if (path.empty()) return Done{};
    if (Status output = checkOutput(path, true); !output) return output;
    std::vector<NamedFile> read = filesRead(options.input.name, file);
    if (options.serving.contains("benchmark")) read.push_back(inputRead(options.serving.at("benchmark")));
    return checkReplacesNone(path, read);
}

// Whether --keep or --keep-as can be done; asked before the work.
Status checkKeeping(const PlanCommandOptions& options, const ScenarioFile& file) {
    if (!options.keepAs.empty()) return checkPlanOutput(options.keepAs, options, file);
    if (!options.keep) return Done{};
    std::error_code failed;
    if (!std::filesystem::is_regular_file(options.input.name, failed) || isWorkloadAlone(file, options.input.name) ||
        std::filesystem::path(options.input.name).extension() != ".json")
        return failure("--keep: the input is not a scenario file; --keep-as FILE writes one");
    if (!options.input.optionWords().empty() || options.input.overrides.seed || options.fit || !options.serving.empty())
        return failure("--keep: the options change the scenario; --keep-as FILE writes it with the answer");
    return Done{};
}

// Saves the scenario for --keep or --keep-as. `file.plan` holds question and answer.
Status keepPlan(const PlanCommandOptions& options, ScenarioFile file) {
    if ((!options.keep && options.keepAs.empty()) || !isFirstRank()) return Done{};
    file.plan["version"] = programVersion();
    const std::string path = options.keepAs.empty() ? options.input.name : options.keepAs;
    Status saved = saveScenarioFile(file, path);
    if (saved && options.printsText()) std::printf("\nQuestion and answer are kept in %s.\n", oneLine(path).c_str());
    return saved;
}

// On a terminal, every new answer is said while the search goes on.
class InterimAnswers {
public:
    static bool areShown() { return ::isatty(STDERR_FILENO) != 0 && isFirstRank(); }
    static void print(const Message& answer) { std::fprintf(stderr, "\r\033[K%s\n", oneLine(answer.english()).c_str()); }

    void say(const PlanResult& better, const Function<Message()>& sentence) {
        if (better.settled || !areShown() || Clock::now() < next_) return;
        if (const std::string cell = settingsText(better.answer().point); std::exchange(said_, cell) != cell)
            print(joinSentences({sentence(), Message("This answer is preliminary.")}));
        next_ = Clock::now() + std::chrono::seconds(1);
    }

private:
    using Clock = std::chrono::steady_clock;

    Clock::time_point next_ = Clock::now() + std::chrono::milliseconds(200);
    std::string said_;
};

int runLabellingPlan(const PlanCommandOptions& options, const ScenarioPtr& scenario) {
    CommandPlanHost host(options);
    LabellingStudy study;
    InterimAnswers interim;
    const Status status = studyLabelling(options, scenario, host, study, [&](PlanStage stage) {
        if (stage == PlanStage::improved) interim.say(study.plan.race, [&] { return LabellingMessages(study.plan).sentence(); });
        if (options.printsText()) host.show(reportOfStage(study, stage, options.all));
    });
    const LabellingPlan& plan = study.plan;
    const bool interrupted = host.progress().cancelled();
    if (!plan.ways.empty()) host.reportKept();
    if (!status) return reportError(status.error(), interrupted ? kRunFailed : kBadInput);
    if (!options.printsText()) host.showData(dataOfStudy(study), "cells");
    if (interrupted) return reportError(failure("interrupted; this is the answer so far"), kRunFailed);
    ScenarioFile kept = scenario->file;
    kept.plan = study.keys;
    kept.plan["answer"] = LabellingMessages(plan).sentence().english();
    kept.plan["seeds"] = seedsOfAnswer(plan.race);
    if (const Status written = keepPlan(options, std::move(kept)); !written) return reportError(written.error(), kRunFailed);
    return plan.meetsGoals() && (!study.check || study.check->holds) ? kDone : kRunFailed;
}

// Unlike loadScenario() it does not resolve the file, whose cluster may be too small.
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

// `given` is the input before the options change it. Gives the exit status.
int runTrainingPlan(const PlanCommandOptions& options, const ScenarioFile& given) {
    if (const Status suited = checkSuitsTraining(options); !suited) return reportError(suited.error());
    for (const std::string& text : options.goals)
        if (const Result<PlanGoal> goal = parseServingGoal(text, true); goal && !goal->measure.isEnd())
            return reportError(failure("--goal: this is a goal for serving, which needs --rate or --requests"));
    warnOfUnused("--shard --results", "training is planned from formulas, so this is the whole answer");
    warnOfUnused("--assume --compute", "a training job has no imported tasks, and each rank has its GPU to itself");
    if (!options.check) warnOfUnused("--seed --network", "training is planned from formulas; --check simulates it");
    Result<ScenarioFile> file = withOverrides(given, options.input.overrides);
    if (!file) return reportError(file.error());
    if (const Status keeping = checkKeeping(options, *file); !keeping) return reportError(keeping.error());
    if (options.printsText()) printUnderstoodFailures(options.input.overrides, *file);
    CommandPlanHost host(options);
    const Result<TrainingPlan> plan = studyTraining(options, *file, host);
    if (!plan) return reportError(plan.error());

    Report report = trainingPlanReport(*plan, commandOfTraining(options.input, *plan), options.brief);
    host.show(report);
    bool holds = true;
    if (options.check) {
        const Result<TrainingCheck> check = checkTrainingPlan(*plan, host);
        if (!check) return reportError(check.error(), kRunFailed);
        holds = check->holds;
        host.show({report.emplace_back(trainingCheckSection(*plan, *check))});
    }
    host.showData(dataOf(report), "frontier");
    file->plan["answer"] = trainingSentence(*plan).english();
    if (const Status kept = keepPlan(options, std::move(*file)); !kept) return reportError(kept.error(), kRunFailed);
    return plan->meetsGoals() && holds ? kDone : kRunFailed;
}

int runServingPlan(const PlanCommandOptions& options, ScenarioFile given) {
    if (const Status applied = applyServingOptions(options, given); !applied) return reportError(applied.error());
    warnOfUnused("--assume --compute", "requests are not imported tasks, and each replica has its GPUs to itself");
    warnOfUnused("--no-assumptions", "the range of a model server's plan is part of its answer");
    if (options.write.empty()) warnOfUnused("--power", "the plan counts only the prices of GPUs");
    if (!options.price.empty()) warnOfUnused("--prices", "--price replaces it");
    Result<ScenarioFile> file = withOverrides(given, options.input.overrides);
    if (!file) return reportError(file.error());
    if (const Status keeping = checkKeeping(options, *file); !keeping) return reportError(keeping.error());
    if (const Status free = checkPlanOutput(options.write, options, *file); !free) return reportError(free.error());
    if (options.printsText()) printUnderstoodFailures(options.input.overrides, *file);
    CommandPlanHost host(options);
    const Result<SizingStudy> study = studySizing(options, *file, host);
    if (!study) return reportError(study.error(), host.progress().cancelled() ? kRunFailed : kBadInput);
    host.reportKept();
    host.show(study->report);
    host.showData(dataOf(study->report), "cells");
    if (host.progress().cancelled()) return reportError(failure("interrupted; this is the answer so far"), kRunFailed);
    const Sizing& sizing = study->sizing;
    if (ranges::all_of(sizing.options, [](const SizingOption& option) { return option.leastReplicas <= 1; }))
        warnOfUnused("--network", "only prefill replicas send data over the simulated network");
    if (!options.write.empty() && isFirstRank()) {
        const Result<ScenarioFile> chosen = sizing.meetsGoals() ? scenarioOfSizing(sizing.question, sizing.answer())
                                                                : failure("--write: no configuration meets the goals");
        if (const Status saved = chosen ? saveScenarioFile(*chosen, options.write) : chosen.error(); !saved)
            return reportError(saved.error(), kRunFailed);
        if (options.printsText()) std::printf("\nThe chosen configuration is in %s.\n", oneLine(options.write).c_str());
    }
    file->plan["answer"] = sizingSentence(sizing).english();
    if (const Status kept = keepPlan(options, std::move(*file)); !kept) return reportError(kept.error(), kRunFailed);
    return sizing.meetsGoals() && study->holds ? kDone : kRunFailed;
}

Status keepClusterPlan(const PlanCommandOptions& options, const PlanKeys& keys, const PlanResult& result) {
    ScenarioFile file = *result.question.subject->file;
    file.plan = keys;
    file.plan["nights"] = std::to_string(result.question.maxRuns);
    file.plan["answer"] = planSentence(result).english();
    file.plan["result"] = resultToKeep(result, result.chosen);
    file.plan["seeds"] = seedsOfAnswer(result);
    return keepPlan(options, std::move(file));
}

// `input` has what is assumed of a log.
int runClusterPlan(const PlanCommandOptions& options, const PlanInput& input, const ScenarioPtr& scenario) {
    const ScenarioFile& file = scenario->file;
    if (options.goals.empty() && options.minimise.empty() && file.plan.empty() && file.billing.prices.empty())
        warnOfUnused("--power", "the question has no goal on energy, and no price of electricity");
    if (!options.also.empty() && (options.keep || !options.keepAs.empty()))
        reportWarning(Message("the logs of --also are not kept; give them again to get the same answer"));
    CommandPlanHost host(options);
    ClusterStudy study{.input = input};
    InterimAnswers interim;
    PlanRequest request = static_cast<const PlanRequest&>(options);
    request.previews = InterimAnswers::areShown();
    const Status status = studyCluster(request, scenario, host, study, [&](PlanStage stage) {
        if (stage == PlanStage::previewed) InterimAnswers::print(study.preliminary);
        if (stage == PlanStage::improved && study.result)
            interim.say(*study.result, [&result = *study.result] { return planSentence(result); });
        if (options.printsText()) host.show(reportOfStage(study, stage, options.all));
    });
    const bool interrupted = host.progress().cancelled();
    host.reportKept();
    if (!status && !interrupted) return reportError(status.error());
    if (!study.result) return reportError(failure("interrupted before the first configuration was simulated"), kRunFailed);
    if (!options.printsText()) host.showData(dataOfStudy(study), "cells");
    if (interrupted) return reportError(failure("interrupted; this is the answer so far"), kRunFailed);
    if (const Status kept = keepClusterPlan(options, study.keys, *study.result); !kept)
        return reportError(kept.error(), kRunFailed);
    return study.result->promises() && (!study.check || study.check->holds) ? kDone : kRunFailed;
}

int runPlanCommand(const PlanCommandOptions& options) {
    if (options.json && options.csv) return reportError(failure("give either --json or --csv"));
    if (const Result<ScenarioFile> file = scenarioOfWord(options.input.name)) {
        if (asksAboutServing(*file) || !options.serving.empty()) return runServingPlan(options, *file);
        if (!options.write.empty()) return reportError(failure("--write: is for serving a model; see --keep-as"));
        if (asksAboutTraining(*file)) return runTrainingPlan(options, *file);
    }
    PlanInput input = options.input;
    if (const Message warning = assumeSurroundingsOfLog(input, options.vary, Progress()); !warning.empty())
        reportWarning(warning);
    input.overrides.variesCores = true;
    const Result<ScenarioPtr> scenario = loadScenario(input.name, input.overrides);
    if (!scenario) return reportError(scenario.error());
    if (const Status keeping = checkKeeping(options, (*scenario)->file); !keeping) return reportError(keeping.error());
    if (options.printsText()) printUnderstoodFailures(input.overrides, (*scenario)->file);
    return asksPeople((*scenario)->file) ? runLabellingPlan(options, *scenario) : runClusterPlan(options, input, *scenario);
}

}  // namespace

CommandAction declarePlan(CLI::App& command) {
    static PlanCommandOptions options;
    command.add_option("INPUT", options.input.name, "scenario, job log, workload file or generator")
        ->required()
        ->transform(inputFile());
    addList(command, "--goal", options.goals,
            "'p95(wait) < 10 min', 'end before 06:00', 'cost <= 50 EUR'; any metric; repeatable");
    addText(command, "--deadline", options.deadline,
            "by when it must end: 8h, 60d, 9:00, 'tomorrow 9:00', 'Fri 17:00'; counted from --begins");
    addText(command, "--accuracy", options.accuracy,
            "for a crowd: the share of the items that must get the right label (default: 95 %)");
    addText(command, "--share", options.share, "share of the runs that must meet all goals (default: 95 %)");
    addText(command, "--minimise,--minimize", options.minimise, "cost (default), nodes, any other metric, or a varied path");
    addList(command, "--vary", options.vary,
            "PATH=a..b or PATH=a,b,c as in sweep; several make a grid (default: the number of nodes)");
    addText(
        command, "--price", options.price,
        "hourly price of a node or GPU, such as '0.48 EUR', if the scenario has no prices; for serving also 'h100=2.5, l4=0.8'");
    addOverrides(command, options.input.overrides);
    command
        .add_option("--runs,--repeat", options.runs,
                    "maximum runs per configuration (default: 1000; for a crowd 100, for serving 3)")
        ->transform(wholeNumber(1, kMaxRunsOfCell));
    command.add_flag("--check", options.check, "run the answer under 1000 fresh seeds and compare; training is simulated once");
    CLI::Option* fit = command.add_flag(
        "--fit", options.fit,
        "fit speed, overheads and policy on the first part of a log, judge them on the rest, and plan with them");
    addText(command, "--fit-share", options.fitShare, "share of the jobs used for the fit (default: 50 %)")->needs(fit);
    addList(command, "--fit-fixed", options.fitFixed, "a path that the fit leaves as it is, such as cluster.nodes; repeatable")
        ->needs(fit);
    addList(command, "--also", options.also, "a further Spark log of the same job, on another number of executors; repeatable");
    command.add_flag("--keep", options.keep, "write question and answer into the scenario");
    command.add_option("--keep-as", options.keepAs, "write the scenario with question and answer to this file")
        ->transform(outputFile());
    command.add_flag("--no-assumptions", options.brief, "skip the sensitivity analysis, which may take longer than the answer");
    command.add_flag("--all", options.all, "print every configuration of a large grid");
    addJobs(command, options.jobs);
    addFarmOptions(command, options.farm);
    addJson(command, options.json);
    command.add_flag("--csv", options.csv, "print the configurations as CSV");
    for (const TrainingPlanOption& option : kTrainingPlanOptions) {
        const auto take = [key = option.key](const std::string& value) { options.training[key] = value; };
        const std::string names = option.name + (option.alias != nullptr ? std::string(",") + option.alias : "");
        command.add_option_function<std::string>(names, take, option.help)
            ->check(notEmpty())
            ->group(option.key == std::string_view("budget") ? command.get_option("--deadline")->get_group()
                                                             : "Training a transformer");
    }
    for (const ServingPlanOption& option : kServingPlanOptions) {
        const auto take = [key = option.key](const std::string& value) { options.serving[key] = value; };
        command.add_option_function<std::string>(option.name, take, option.help)->check(notEmpty())->group("Serving a model");
    }
    command.add_option("--write", options.write, "write the chosen configuration to this scenario file")
        ->transform(outputFile())
        ->group("Serving a model");
    command.footer(
        "Without --goal it answers the question saved in the scenario, or else a default one. A recorded log is replayed first.\n"
        "Ctrl+C stops and prints the answer so far. Exit status: 0 the goals can be met; 1 they cannot, or it was interrupted.");
    return [](const CLI::App&) {
        options.cellsOnly = options.csv;
        return runPlanCommand(options);
    };
}

}  // namespace loom::cli
