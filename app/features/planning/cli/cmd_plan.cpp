// `clusterloom plan`: the least cluster, or the cheapest, that meets some goals.
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/cli_feature.h"
#include "app/cli/command_help.h"
#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/scenario_options.h"
#include "app/cli/usage.h"
#include "app/features/planning/cli/commands.h"
#include "app/features/planning/cli/plan_command.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/files/runfile/load_scenario.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "sim/features/planning/packing/pod_study.h"
#include "sim/features/planning/search/purchase_question.h"
#include "sim/features/planning/verdict/kept_answer.h"
#include "sim/features/planning/words/cluster_report.h"
#include "sim/features/planning/words/plan_data.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/features/studies/sweep/unused_settings.h"

namespace loom::cli {

namespace {

constexpr auto commandPlanners = typedHooks<CommandPlanner, cliFeatures>;

Status keepClusterPlan(const PlanCommandOptions& options, const ClusterStudy& study, const PlanResult& result) {
    ScenarioFile file = *result.question.subject->file;
    file.plan = study.keys;
    if (!result.isCutShort && !study.purchase) file.plan["nights"] = std::to_string(result.question.maxRuns);
    if (const PlanSubject& subject = *result.question.subject;
        study.purchase && study.purchase->terms.today > 0 && (!hasClusterToday(subject) || subject.file->plan.contains("today")))
        file.plan["today"] = study.purchase->terms.keepsToday ? "keep" : "replace";
    file.plan["answer"] = sentenceOf(study).english();
    file.plan["result"] = resultToKeep(result, result.chosen);
    file.plan["seeds"] = seedsOfAnswer(result);
    return keepPlan(options, std::move(file), "plan-report", study.purchase.has_value());
}

// `input` has what is assumed of a log.
int runClusterPlan(const PlanCommandOptions& options, const PlanInput& input, const ScenarioPtr& scenario) {
    const ScenarioFile& file = scenario->file;
    if (options.goals.empty() && options.minimise.empty() && file.plan.empty() && file.billing.prices.empty())
        warnOfUnused("--power", "the question has no goal on energy, and no price of electricity");
    if (!options.also.empty() && !scenario->report.isOfOneRun() && (options.keep || !options.keepAs.empty()))
        reportWarning(Message("the logs of --also are not kept; give them again to get the same answer"));
    CommandPlanHost host(options);
    ClusterStudy study{.input = input};
    InterimAnswers interim;
    const Status status = studyCluster(options, scenario, host, study, [&] {
        if (!study.result) return InterimAnswers::print(preliminarySentence(study));
        interim.say(*study.result, [&] { return summaryOf(study); });
    });
    const bool interrupted = host.progress().cancelled();
    host.reportKept();
    if (!status && !interrupted) return reportError(status.error());
    if (!study.result) return reportError(failure("interrupted before the first configuration was simulated"), kRunFailed);
    if (study.result->settled && study.result->steady() && !drawsOnlyPlacements(*scenario))
        warnOfUnused("--share --seed", "nothing in this scenario is random");
    if (options.printsText()) {
        Report asked = reportOfStage(study, PlanStage::fitted);
        asked.push_back(planCheckSection(*study.result, study.check));
        host.show(summaryOf(study), file, reportOfStudy(study, options.all), asked);
    } else {
        host.showData(dataOfStudy(study), "cells");
    }
    if (interrupted) return reportError(failure("interrupted; this is the answer so far"), kRunFailed);
    if (const Status kept = keepClusterPlan(options, study, *study.result); !kept) return reportError(kept.error(), kRunFailed);
    if (const Status written = options.shards.empty() ? Done{} : writeShards(study.shards, options.shards); !written)
        return reportError(written.error(), kRunFailed);
    if (!options.shards.empty() && !study.shards.empty() && options.printsText())
        std::printf("The lists are written to %s.\n", oneLine(options.shards).c_str());
    return meetsGoals(study) && (!study.check || study.check->holds) ? kDone : kRunFailed;
}

std::optional<int> runPodPlan(PlanCommandOptions options, const ScenarioFile& given) {
    if (!namesPodList(given)) return std::nullopt;
    // As settings, these would make a plain platform of the nodes, without their labels and taints.
    ranges::erase_if(options.input.overrides.settings, [&](const std::string& word) {
        const std::string path = word.substr(0, word.find('='));
        const bool isOfSize = path == kClusterCores || path == kClusterMemory;
        if (isOfSize) options.vary.push_back(word);
        return isOfSize;
    });
    Result<ScenarioFile> file = withOverrides(given, options.input.overrides);
    if (!file) return reportError(file.error());
    if (const Status assumed = applyAssumptions(options.input.overrides.assume, *file, kCommandLine); !assumed)
        return reportError(assumed.error());
    if (const Status keeping = checkKeeping(options, *file); !keeping) return reportError(keeping.error());
    CommandPlanHost host(options);
    Result<PodStudy> study = host.step("planning", [&] { return studyPods(options, *file, host.progress()); });
    if (!study) return reportError(study.error());
    for (const Message& warning : study->warnings) host.warn(warning);
    if (study->report.empty()) return std::nullopt;
    warnOfUnused("--scheduler --network --compute --seed --begins --shard --results", "pods are packed, and no run is simulated");
    noteKeptAnswer(given.plan, study->summary);
    host.show(study->summary, *file, study->report);
    host.showData(dataOf(study->report), "cells");
    if (host.progress().cancelled()) return reportError(failure("interrupted; this is the answer so far"), kRunFailed);
    file->plan = study->keys;
    if (const Status kept = keepPlan(options, std::move(*file)); !kept) return reportError(kept.error(), kRunFailed);
    return study->met ? kDone : kRunFailed;
}

int runPlanCommand(PlanCommandOptions& options) {
    if (options.json && options.csv) return reportError(failure("give either --json or --csv"));
    if (!options.report.empty() && !lowerCase(options.report).ends_with(".pdf"))
        return reportError(Error{"--report", {}, Message("the file's name must end in .pdf")});
    const HeldWarnings held;
    const ScenarioInput opened = openInput(options.input.name);
    if (const Result<ScenarioFile>& file = opened.file; file && options.shards.empty()) {
        takeRateOfRequest(options, *file);
        const std::span<const CommandPlanner> planners = commandPlanners();
        // The last feature is asked first, because it may take over the work of one that it builds on.
        for (auto planner = planners.rbegin(); planner != planners.rend(); ++planner) {
            if (planner->planFile == nullptr) continue;
            if (const std::optional<int> status = planner->planFile(options, *file)) return *status;
        }
        if (const std::optional<int> status = runPodPlan(options, *file)) return *status;
    }
    PlanInput input = options.input;
    input.overrides.imports = opened.imports;
    input.namesPlatform = opened.named.platform;
    if (const Message warning = assumeSurroundingsOfLog(input, options.vary, Progress()); !warning.empty())
        reportWarning(warning);
    input.overrides.variesCores = input.overrides.keepsFastestNodes = true;
    const auto load = [&] {
        return loadScenario(input.name, input.overrides, holdingUnusedSettings(kCommandLine, options.unusedSettings));
    };
    Result<ScenarioPtr> scenario = load();
    if (!scenario && assumeLeastSize(input, opened)) {
        reportWarning(Message("%1; the plan starts from the least size that can run the job", {scenario.error().message()}));
        scenario = load();
    }
    if (scenario) scenario = underSchedulerOfPlan(*scenario, opened, input.overrides);
    if (!scenario) return reportError(scenario.error());
    // The answer's commands are those of `run`, which would keep the first nodes.
    if (Overrides& given = input.overrides; (given.sets(kClusterNodes) || given.sets(kClusterWorkers)) &&
                                            !given.sets(kClusterAdd) && !given.sets("platform") &&
                                            std::holds_alternative<InlinePlatform>((*scenario)->file.platform))
        given.settings.insert(given.settings.begin(), std::string(kClusterAdd) + "=" + kSlowestNodes);
    if (!options.shards.empty() && !hasTests(**scenario))
        return reportError(Error{"--shards", {}, Message("the workload is no report of tests")});
    // With a number of workers and no goal, the lists are for that number.
    if (!options.shards.empty() && options.goals.empty() && options.deadline.empty() && options.vary.empty() &&
        (*scenario)->file.plan.empty() && (input.overrides.sets(kClusterNodes) || input.overrides.sets(kClusterWorkers)))
        options.vary = {"nodes=" + std::to_string((*scenario)->platform->nodeCount())};
    if (const Status keeping = checkKeeping(options, (*scenario)->file); !keeping) return reportError(keeping.error());
    const std::optional<int> status = firstAnswer(commandPlanners(), &CommandPlanner::planScenario, options, *scenario);
    return status ? *status : runClusterPlan(options, input, *scenario);
}

void addPurchaseOptions(CLI::App& command, PlanCommandOptions& options) {
    for (const PurchaseOptionDef& option : kPurchaseOptions) {
        const auto take = [&options, key = option.key](const std::vector<std::string>& values) {
            options.purchase[key] = joinTexts(values, "; ");
        };
        command.add_option_function<std::vector<std::string>>(std::string("--") + option.key, take, option.help)
            ->expected(1, option.key == std::string_view("pods") ? -1 : 1)
            ->allow_extra_args(false)
            ->check(notEmpty());
    }
}

void addFitOptions(CLI::App& command, PlanCommandOptions& options) {
    CLI::Option* fit = command.add_flag(
        "--fit", options.fit,
        "fit speed, overheads and policy on the first part of a log, judge them on the rest, and plan with them");
    addText(command, "--fit-share", options.fitShare, "share of the jobs used for the fit (default: 50 %)")->needs(fit);
    addList(command, "--fit-fixed", options.fitFixed, "a path that the fit leaves as it is, such as cluster.nodes; repeatable")
        ->needs(fit);
}

void addTrainingOptions(CLI::App& command, PlanCommandOptions& options) {
    for (const TrainingPlanOption& option : kTrainingPlanOptions) {
        const auto take = [&options, key = option.key](const std::string& value) { options.training[key] = value; };
        const std::string names = option.name + (option.alias != nullptr ? std::string(",") + option.alias : "");
        command.add_option_function<std::string>(names, take, option.help)
            ->check(notEmpty())
            ->group(option.key == std::string_view("budget") ? command.get_option("--deadline")->get_group()
                                                             : "Training a transformer");
    }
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
    addText(command, "--minimise,--minimize", options.minimise,
            "cost (default; monthlyCost for a steady load), nodes, any other metric, or a varied path");
    addList(command, "--vary", options.vary,
            "PATH=a..b or PATH=a,b,c as in sweep; several make a grid (default: the number of nodes)");
    addText(
        command, "--price", options.price,
        "hourly price of a node or GPU, such as '0.48 EUR', if the scenario has no prices; for serving also 'h100=2.5, l4=0.8'");
    addPurchaseOptions(command, options);
    addOverrides(command, options.input.overrides);
    command
        .add_option("--runs,--repeat", options.runs,
                    "maximum runs per configuration (default: 1000, or what is affordable; for a crowd 100, for serving 3)")
        ->transform(wholeNumber(1, kMaxRunsOfCell));
    command.add_flag("--check", options.check, "run the answer under 1000 fresh seeds and compare; training is simulated once");
    addFitOptions(command, options);
    addList(command, "--also", options.also,
            "a further recorded run or Spark log of the same job, on another number of workers; repeatable");
    command.add_flag("--keep", options.keep, "write question and answer into the scenario");
    command.add_option("--keep-as", options.keepAs, "write the scenario with question and answer to this file")
        ->transform(outputFile());
    command
        .add_option("--report", options.report, "write the decision on one page of A4, and the evidence behind it, to this PDF")
        ->transform(outputFile());
    command.add_option("--lang,--language", options.language, "language of the report: en or zh_CN")->needs("--report");
    addText(command, "--shards", options.shards, "for tests: write the list of each shard into this folder")->type_name("FOLDER");
    command.add_flag("--no-assumptions", options.brief,
                     "with --verbose or --json: skip the sensitivity analysis, which may take longer than the answer");
    command.add_flag("--verbose", options.verbose,
                     "also print the evidence, all tables, the sensitivity analysis and the commands");
    command.add_flag("--all", options.all, "as --verbose, with every configuration of a large grid");
    addJobs(command, options.jobs);
    addFarmOptions(command, options.farm);
    addJson(command, options.json);
    command.add_flag("--csv", options.csv, "print the configurations as CSV");
    addTrainingOptions(command, options);
    callEach(commandPlanners(), &CommandPlanner::addOptions, command, options);
    groupOptions(command, "Purchases and pods", {"--growth", "--horizon", "--today", "--pods"});
    groupOptions(command, "Logs and recorded runs", {"--fit", "--fit-share", "--fit-fixed", "--also"});
    groupOptions(
        command, "Output",
        {"--keep", "--keep-as", "--report", "--lang", "--shards", "--no-assumptions", "--verbose", "--all", "--json", "--csv"});
    groupOptions(command, "Threads and several computers", {"--jobs", "--shard", "--results"});
    command.footer(
        "Without --goal it answers the question saved in the scenario, or else a default one. A recorded log is replayed first.\n"
        "Ctrl+C stops and prints the answer so far. Exit status: 0 the goals can be met; 1 they cannot, or it was interrupted.");
    return [](const CLI::App&) {
        options.cellsOnly = options.csv;
        options.verbose = options.verbose || options.all;
        options.summaryOnly = options.printsText() && !options.verbose;
        options.charts = options.printsText();
        options.previews = InterimAnswers::areShown();
        return runPlanCommand(options);
    };
}

}  // namespace loom::cli
