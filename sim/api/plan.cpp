#include "core/include/clusterloom/plan.h"
#include "core/api/access.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>

#include "core/io/report/write_data.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/input_kind.h"
#include "sim/api/json_table.h"
#include "sim/api/watched_threads.h"
#include "sim/features/crowd/plan/labelling_study.h"
#include "sim/features/planning/packing/pod_study.h"
#include "sim/features/planning/question/plan_request.h"
#include "sim/features/planning/words/cluster_report.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/features/serving/plan/sizing_study.h"
#include "sim/features/training/plan/training_study.h"

namespace clusterloom {

namespace {

// The flags that the planners' messages name, apart from those for training and serving.
constexpr std::string_view kPlanFlags[]{"--goal",     "--deadline", "--vary",     "--minimise",  "--price",     "--share",
                                        "--accuracy", "--runs",     "--check",    "--fit",       "--fit-share", "--begins",
                                        "--prices",   "--power",    "--platform", "--scheduler", "--system",    "--also"};

const loom::TrainingPlanOption* trainingOptionCalled(std::string_view flag) {
    for (const loom::TrainingPlanOption& option : loom::kTrainingPlanOptions)
        if (flag == option.name || (option.alias != nullptr && flag == option.alias)) return &option;
    return nullptr;
}

bool isPlanFlag(std::string_view flag) {
    return std::ranges::count(kPlanFlags, flag) > 0 ||
           std::ranges::count(loom::kPurchaseOptions, flag.substr(2), &loom::PurchaseOptionDef::key) > 0 ||
           trainingOptionCalled(flag) != nullptr ||
           std::ranges::count(loom::kServingPlanOptions, flag, &loom::ServingPlanOption::name) > 0;
}

std::string argumentOfFlag(std::string_view flag) {
    std::string name(flag == "--goal" ? "goals" : flag.substr(2));
    std::ranges::replace(name, '-', '_');
    return name;
}

std::string spellPlanOption(std::string_view flag) {
    return isPlanFlag(flag) ? "`" + argumentOfFlag(flag) + "`" : std::string(flag);
}

// Removes the quotes of a JSON string.
std::string typedValueOf(const std::string& value) {
    if (!value.starts_with('"')) return value;
    const nlohmann::json text = nlohmann::json::parse(value, nullptr, false);
    return text.is_string() ? text.get<std::string>() : value;
}

// The changes as the options that make them.
loom::PlanInput planInputOf(std::string name, const ScenarioHistory& history) {
    loom::PlanInput input{.name = std::move(name), .namesPlatform = history.named.platform};
    loom::Overrides& overrides = input.overrides;
    const std::map<std::string, std::string*> words{{"platform", &overrides.platform},
                                                    {"scheduler", &overrides.scheduler},
                                                    {"system", &overrides.system},
                                                    {"network", &overrides.network},
                                                    {"compute", &overrides.compute}};
    for (const loom::Setting& change : history.changes) {
        const std::string value = typedValueOf(change.value);
        if (value == input.name && (change.path == "name" || change.path == "workload")) continue;
        if (change.path == "seed")
            overrides.seed = history.file.seed;
        else if (words.contains(change.path) && !value.starts_with('{') && value != "...")
            *words.at(change.path) = value;
        else
            overrides.settings.push_back(change.path + "=" + value);
    }
    return input;
}

Result<loom::PlanKeys> trainingKeysOf(const PlanOptions& options, loom::PlanKeys& flags) {
    loom::PlanKeys keys;
    for (const auto& [name, value] : options.training) {
        std::string flag = "--" + name;
        std::ranges::replace(flag, '_', '-');
        const loom::TrainingPlanOption* option = trainingOptionCalled(flag);
        if (option == nullptr) return Error{{}, name, "is not a training option"};
        if (value.empty()) continue;
        if (keys.contains(option->key)) return Error{{}, name, "is given twice, also as " + spellPlanOption(flags[option->key])};
        keys[option->key] = value;
        flags[option->key] = flag;
    }
    if (!options.budget.empty()) keys["budget"] = options.budget;
    return keys;
}

// An Error for what the command line would refuse before it plans.
Result<loom::PlanRequest> planRequestOf(const PlanOptions& options, const ScenarioHistory& history) {
    if (options.runs > loom::kMaxRunsOfCell) return Error{{}, "runs", "at most " + std::to_string(loom::kMaxRunsOfCell)};
    if (!options.fit && (!options.fitShare.empty() || !options.fitFixed.empty()))
        return Error{{}, options.fitShare.empty() ? "fit_fixed" : "fit_share", "needs `fit`"};
    for (const std::string& goal : options.goals)
        if (loom::splitAtSemicolons(goal).empty()) return Error{{}, "goals", "one is empty"};
    loom::PlanKeys flags;
    Result<loom::PlanKeys> training = trainingKeysOf(options, flags);
    if (!training) return training.error();
    loom::PlanKeys serving;
    for (const auto& [name, value] : options.serving) {
        const auto* option = std::ranges::find(loom::kServingPlanOptions, name,
                                               [](const loom::ServingPlanOption& each) { return argumentOfFlag(each.name); });
        if (option == std::end(loom::kServingPlanOptions)) return Error{{}, name, "is not a serving option"};
        if (!value.empty()) serving[option->key] = value;
    }
    loom::PlanKeys purchase;
    for (const auto& [name, value] : options.purchase) {
        if (std::ranges::count(loom::kPurchaseOptions, name, &loom::PurchaseOptionDef::key) == 0)
            return Error{{}, name, "is not an option of a purchase"};
        if (!value.empty()) purchase[name] = value;
    }
    return loom::PlanRequest{.input = planInputOf(options.input.empty() ? history.source : options.input, history),
                             .goals = options.goals,
                             .vary = options.vary,
                             .fitFixed = options.fitFixed,
                             .also = options.also,
                             .accuracy = options.accuracy,
                             .deadline = options.deadline,
                             .share = options.share,
                             .minimise = options.minimise,
                             .price = options.price,
                             .fitShare = options.fitShare,
                             .training = std::move(*training),
                             .trainingFlags = std::move(flags),
                             .serving = std::move(serving),
                             .purchase = std::move(purchase),
                             .runs = options.runs,
                             .jobs = options.threads,
                             .check = options.check,
                             .fit = options.fit,
                             .brief = !options.assumptions};
}

// In this locale, "give --fit-share" becomes "give `fit_share`".
loom::Locale planLocale() { return {.spellOption = spellPlanOption}; }

std::string renderForLibrary(const loom::Message& message) { return message.render(planLocale()); }

// Converts an error for the library, which names an option as the place instead of as the file.
Error withoutPlanFlags(const loom::Error& error) {
    if (error.file.starts_with("--") && isPlanFlag(error.file))
        return {{}, argumentOfFlag(error.file), renderForLibrary(error.cause)};
    return {error.file, error.place, renderForLibrary(error.cause)};
}

using UnitsOfCells = std::map<std::string, std::string>;

class LibraryPlanHost final : public loom::PlanHost {
public:
    LibraryPlanHost(WatchedWork& watched, unsigned threads) : watched_(watched), farm_({.threads = threads}) {}

    [[nodiscard]] loom::Progress& progress() override { return watched_.progress; }
    void doStep(const char* label, loom::Progress&, const loom::Function<void()>& work) override {
        watched_.progress.begin(0);
        watched_.step = label;
        work();
    }
    [[nodiscard]] loom::Result<loom::RunFarm*> openFarm(const loom::Scenario&, std::span<const loom::Axis>) override {
        return &farm_;
    }
    void warn(const loom::Message& text) override {
        std::string warning = renderForLibrary(text);
        if (!warning.empty() && std::ranges::count(warnings, warning) == 0) warnings.push_back(std::move(warning));
    }

    std::vector<std::string> warnings;

private:
    WatchedWork& watched_;
    loom::RunFarm farm_;
};

// `said` begins with the sentence, and its other lines are the notes. `cells` is the key of the table in `data`.
PlanAnswer answerOfReport(const loom::Report& said, loom::ReportValue data, const char* cells, UnitsOfCells units) {
    PlanAnswer answer{.json = loom::writeJson(data, false, planLocale())};
    answer.cells = tableOfRows(
        data[cells], [&](const std::string& name) { return units[name]; }, planLocale());
    for (const loom::ReportSection& section : said)
        for (const loom::ReportBlock& block : section.blocks)
            if (!block.text.empty())
                (answer.sentence.empty() ? answer.sentence : answer.notes.emplace_back()) = renderForLibrary(block.text);
    return answer;
}

UnitsOfCells unitsOfCells(const loom::PlanQuestion& question) {
    UnitsOfCells units{
        {"time", "s"}, {"time95", "s"}, {loom::kPlanCost, question.currency.empty() ? "node-hours" : question.currency}};
    const auto unitOf = [&](const loom::PlanMeasure& measure) {
        return measure.isCost() ? units[loom::kPlanCost] : loom::unitSymbol(measure.unit, *question.subject->scenario);
    };
    for (const loom::PlanGoal& goal : question.goals) units[goal.measure.name] = unitOf(goal.measure);
    if (question.objective) units["objective"] = unitOf(*question.objective);
    return units;
}

// Adds what comes from the race of the cells. `cell` is the answer's, for which the search has `chosen` these values.
Result<PlanAnswer> withWinningCell(PlanAnswer answer, const loom::PlanResult& race, const std::optional<loom::PlanCheck>& check,
                                   const loom::PlanOutcome& cell, const loom::PlanPoint& chosen) {
    loom::Result<loom::ScenarioFile> file =
        loom::scenarioOfRun(*race.question.subject, cell.point, cell.fixed ? 0 : cell.usualRun);
    if (!file) return withoutPlanFlags(file.error());
    answer.met = race.answer().enough;
    if (check) answer.notes.push_back(renderForLibrary(loom::checkSentence(race, *check)));
    for (const loom::Setting& setting : chosen) answer.settings[setting.path] = setting.value;
    answer.scenario = ScenarioAccess::made(std::move(*file));
    return answer;
}

Result<PlanAnswer> answerForCluster(const loom::PlanRequest& request, const loom::PlanInput& input,
                                    const loom::ScenarioPtr& scenario, loom::PlanHost& host) {
    loom::ClusterStudy study{.input = input};
    const loom::Status status = loom::studyCluster(request, scenario, host, study, [] {});
    if (!status) return withoutPlanFlags(status.error());
    if (!study.result || host.progress().cancelled()) return stoppedError();
    const loom::PlanResult& result = *study.result;
    PlanAnswer answer = answerOfReport(loom::reportOfStage(study, loom::PlanStage::answered), loom::dataOfStudy(study), "cells",
                                       unitsOfCells(result.question));
    Result<PlanAnswer> won =
        withWinningCell(std::move(answer), result, study.check, result.answer(), result.chosenFor(result.chosen));
    if (won) won->met = loom::meetsGoals(study);
    return won;
}

Result<PlanAnswer> answerForPeople(const loom::PlanRequest& request, const loom::ScenarioPtr& scenario, loom::PlanHost& host) {
    loom::LabellingStudy study;
    const loom::Status status = loom::studyLabelling(request, scenario, host, study, [] {});
    if (!status) return withoutPlanFlags(status.error());
    const loom::PlanOutcome& way = study.plan.answer().outcome;
    PlanAnswer answer = answerOfReport(loom::reportOfStage(study, loom::PlanStage::answered), loom::dataOfStudy(study), "cells",
                                       unitsOfCells(study.plan.question()));
    return withWinningCell(std::move(answer), study.plan.race, study.check, way, way.point);
}

Result<PlanAnswer> answerForTraining(const loom::PlanRequest& request, loom::ScenarioFile file, loom::PlanHost& host) {
    if (const loom::Status suited = loom::checkSuitsTraining(request); !suited) return withoutPlanFlags(suited.error());
    const loom::Result<loom::TrainingPlan> made = host.step("planning", [&] { return loom::studyTraining(request, file, host); });
    if (!made) return withoutPlanFlags(made.error());
    loom::Report report = loom::trainingPlanReport(*made, loom::commandOfTraining(request.input, *made), request.brief);
    if (request.check) {
        const loom::Result<loom::TrainingCheck> simulated = loom::checkTrainingPlan(*made, host);
        if (!simulated) return withoutPlanFlags(simulated.error());
        report.push_back(loom::trainingCheckSection(*made, *simulated));
    }
    UnitsOfCells units{{"cost", made->question.currency}, {"energy", "J"}, {"memory", "B"}};
    for (const char* name : {"time", "stepSeconds", "mtbf", "saveInterval"}) units[name] = "s";
    for (const char* name : {"modelRate", "hardwareRate"}) units[name] = "flop/s";
    PlanAnswer answer = answerOfReport({report.front()}, loom::dataOf(report), "frontier", std::move(units));
    loom::ScenarioFile sized = loom::scenarioOfTraining(made->question, made->answer);
    answer.met = made->meetsGoals();
    answer.settings = {{"workload", std::get<loom::Spec>(sized.workload).text()},
                       {"platform", std::get<loom::Spec>(sized.platform).text()},
                       {"system", sized.system.value_or(loom::Spec{}).text()}};
    answer.scenario = ScenarioAccess::made(std::move(sized));
    return answer;
}

Result<PlanAnswer> answerForServing(const loom::PlanRequest& request, loom::ScenarioFile file, loom::PlanHost& host) {
    if (const loom::Status applied = loom::applyServingOptions(request, file); !applied) return withoutPlanFlags(applied.error());
    const loom::Result<loom::SizingStudy> study = loom::studySizing(request, file, host);
    if (host.progress().cancelled()) return stoppedError();
    if (!study) return withoutPlanFlags(study.error());
    const loom::Sizing& sizing = study->sizing;
    loom::Result<loom::ScenarioFile> chosen = loom::scenarioOfSizing(sizing.question, sizing.answer());
    if (!chosen) return withoutPlanFlags(chosen.error());
    UnitsOfCells units = unitsOfCells(sizing.question.plan);
    units["costPerHour"] = sizing.question.market.currency;
    PlanAnswer answer = answerOfReport({study->report.front()}, loom::dataOf(study->report), "cells", std::move(units));
    answer.met = sizing.meetsGoals();
    for (const loom::Setting& setting : sizing.answer().outcome.point) answer.settings[setting.path] = setting.value;
    answer.scenario = ScenarioAccess::made(std::move(*chosen));
    return answer;
}

PlanAnswer answerForPods(const loom::PodStudy& study, const Scenario& scenario) {
    PlanAnswer answer = answerOfReport({study.report.front(), study.report.back()}, loom::dataOf(study.report), "cells", {});
    answer.met = study.met;
    answer.settings[loom::kClusterNodes] = std::to_string(study.nodes);
    answer.scenario = scenario;
    return answer;
}

// As on the command line, what was changed of the cluster holds for the one that is assumed.
void takeAssumptionsOfLog(Scenario& scenario, const ScenarioHistory& history, const loom::Overrides& given,
                          const loom::Overrides& assumed) {
    if (assumed.system != given.system) scenario.setPaths({{"system", assumed.system}});
    if (assumed.scheduler != given.scheduler) scenario.setScheduler(assumed.scheduler);
    if (assumed.platform == given.platform) return;
    scenario.setPlatform(assumed.platform);
    for (const loom::Setting& change : history.changes)
        if (change.path.starts_with("cluster.")) scenario.setPaths({{change.path, change.value}});
}

Result<PlanAnswer> answerForScenario(const Scenario& given, const PlanOptions& options, loom::PlanHost& host) {
    const Result<ScenarioHistory> history = ScenarioAccess::history(given);
    if (!history) return history.error();
    Result<loom::PlanRequest> request = planRequestOf(options, *history);
    if (!request) return request.error();
    if (const std::vector<loom::Setting> load = loom::takeRateOfRequest(*request, history->file); !load.empty()) {
        Scenario loaded = given;
        for (const loom::Setting& each : load) loaded.setPaths({{each.path, each.value}});
        PlanOptions rest = options;
        rest.serving.erase("rate");
        return answerForScenario(loaded, rest, host);
    }
    if (loom::asksForSizing(*request, history->file)) return answerForServing(*request, history->file, host);
    if (loom::asksAboutTraining(history->file)) return answerForTraining(*request, history->file, host);
    const loom::Result<loom::PodStudy> pods =
        host.step("planning", [&] { return loom::studyPods(*request, history->file, host.progress()); });
    if (!pods) return withoutPlanFlags(pods.error());
    if (host.progress().cancelled()) return stoppedError();
    for (const loom::Message& warning : pods->warnings) host.warn(warning);
    if (!pods->report.empty()) return answerForPods(*pods, given);
    loom::PlanInput input = request->input;
    Scenario scenario = given;
    if (loom::isWorkloadAlone(history->file, input.name)) {
        host.warn(host.step("replaying the past",
                            [&] { return loom::assumeSurroundingsOfLog(input, request->vary, host.progress()); }));
        takeAssumptionsOfLog(scenario, *history, request->input.overrides, input.overrides);
    }
    if (history->file.name.empty() && !input.name.empty())
        scenario.set("name", loom::writeJson(std::filesystem::path(input.name).stem().string()));
    const Result<loom::ScenarioPtr> stated = ScenarioAccess::resolved(scenario);
    if (!stated) return stated.error();
    const loom::ScenarioInput opened{.path = input.name, .label = {}, .file = history->file, .named = history->named};
    const loom::Result<loom::ScenarioPtr> resolved = loom::underSchedulerOfPlan(*stated, opened, input.overrides);
    if (!resolved) return errorOf(resolved.error());
    for (const loom::Message& warning : (*resolved)->warnings) {
        if (warning.tag() == loom::MessageTag::unusedSetting)
            request->unusedSettings.push_back(warning);
        else if (!loom::tellsOfNarrowNodes(warning))
            host.warn(warning);
    }
    return loom::asksPeople((*resolved)->file) ? answerForPeople(*request, *resolved, host)
                                               : answerForCluster(*request, input, *resolved, host);
}

}  // namespace

Result<PlanAnswer> plan(const Scenario& scenario, const PlanOptions& options) {
    return watchThreads(options.watcher, [&](WatchedWork& watched) {
        LibraryPlanHost host(watched, options.threads);
        Result<PlanAnswer> answer = answerForScenario(scenario, options, host);
        if (answer) answer->warnings = std::move(host.warnings);
        return answer;
    });
}

}  // namespace clusterloom
