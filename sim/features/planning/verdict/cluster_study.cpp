#include "sim/features/planning/verdict/cluster_study.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <span>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/files/runfile/load_scenario.h"
#include "core/import/importer.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/operations/money_amount.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "sim/features/planning/search/policy_changes.h"
#include "sim/features/planning/search/purchase_question.h"
#include "sim/features/planning/subject/calibrate/past_jobs.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/subject/subject.h"
#include "sim/features/planning/subject/waits/wait_causes.h"
#include "sim/features/planning/verdict/simulated_purchase.h"
#include "sim/session/overrides.h"
#include "sim/session/recorded_runs.h"
#include "sim/session/session.h"

namespace loom {

namespace {

// The other logs know nothing of what the plan asks about, such as more data. Only the settings of the model are kept.
Result<ScenarioPtr> firstLogOn(const std::string& path, const LoggedExecutors& cluster, const Spec& asked) {
    Spec system{asked.name, {}};
    for (const char* key : {"partitions", "contention"})
        if (const std::string* value = asked.find(key)) system.set(key, *value);
    Overrides overrides;
    overrides.system = system.text();
    overrides.settings = {
        std::string(kClusterNodes) + "=" + settingText(cluster.executors),
        std::string(kClusterCores) + "=" + settingText(std::ceil(static_cast<double>(cluster.cores) / cluster.executors))};
    std::vector<Spec> schedulers;
    return resolveInput({path, path, loadScenarioFile(path)}, overrides, schedulers, {.warn = [](const Message&) {}});
}

// Simulates the subject on the executors of each log, and keeps how far that is from the log. Errors name the file.
Status addFurtherLogs(PlanSubject& subject, std::span<const std::string> paths, Progress& progress) {
    if (paths.empty() || subject.scenario->report.isOfOneRun()) return Done{};
    const auto* own = std::get_if<FileReference>(&subject.file->workload);
    if (own == nullptr || !subject.file->system || subject.scenario->system == nullptr ||
        subject.scenario->system->errorFactor == 1)
        return Error{
            "--also", {}, Message("is for the record of a build or a pipeline, or for a Spark log under the system spark")};
    std::vector<std::string> all{(std::filesystem::path(subject.file->baseFolder) / own->path).string()};
    all.insert(all.end(), paths.begin(), paths.end());
    for (const std::string& path : all) {
        const Result<ImportedWorkload> log = importWorkload(path);
        if (!log) return log.error();
        const std::optional<LoggedExecutors>& logged = log->executors;
        const double recorded = log->recordedMakespan().value_or(0);
        if (!logged || !(recorded > 0))
            return Error{path, {}, Message("is not a Spark log of a whole application with its executors")};
        const LoggedExecutors& cluster = *logged;
        if (&path == all.data()) {
            subject.errorOfEnd.ratios.push_back({static_cast<double>(cluster.executors), 1});
            continue;
        }
        const Result<ScenarioPtr> scenario = firstLogOn(all.front(), cluster, *subject.file->system);
        const Result<RunPtr> run = scenario ? simulatePast(*scenario, progress, false) : Result<RunPtr>(scenario.error());
        if (!run) return run.error();
        const double predicted = (*run)->trace->end().seconds();
        if (!(*run)->complete() || !(predicted > 0))
            return Error{path, {}, Message("the first log does not run to its end on the executors of this one")};
        subject.errorOfEnd.ratios.push_back({static_cast<double>(cluster.executors), recorded / predicted, recorded});
    }
    return Done{};
}

// The scenario of the largest of several recorded runs, with the slowdown that they show. `input` then says how to get it.
Result<ScenarioPtr> withFurtherRuns(const ScenarioPtr& given, std::span<const std::string> paths, PlanInput& input,
                                    PlanHost& host) {
    if (paths.empty() || !given->report.isOfOneRun() || given->system != nullptr) return given;
    const Caller caller{true, [&](const Message& warning) { host.warn(warning); }};
    const bool isAlone = isWorkloadAlone(given->file, input.name);
    Result<JoinedRuns> joined = joinRuns({input.name, input.name, isAlone ? loadScenarioFile(input.name) : given->file}, paths,
                                         input.overrides, caller, host.progress());
    if (!joined) return joined.error();
    if (joined->contention.empty()) {
        host.warn(
            Message("--also is not used: the runs had about as many workers, or no task waited for one; 'clusterloom analyze' "
                    "compares them"));
        return given;
    }
    input.name = joined->input.path;
    input.overrides.settings.insert(input.overrides.settings.begin(), joined->contention);
    std::vector<Spec> none;
    const Overrides added{.settings = {joined->contention}};
    return resolveInput(std::move(joined->input), isAlone ? input.overrides : added, none, {true, [](const Message&) {}});
}

Status checkSuitsCluster(const PlanRequest& request, const Scenario& scenario) {
    if (!request.accuracy.empty())
        return Error{"--accuracy", {}, Message("is for items that people label, such as 'digits[items=1000]'")};
    if (Status suited = checkAsksNoTraining(request, "budget"); !suited) return suited;
    if (request.purchase.contains("pods")) return Error{"--pods", {}, Message("is for running pods and manifests of Kubernetes")};
    if (hasNoTasks(scenario.file)) return failure("has no tasks to plan for").in(request.input.name);
    if (request.fit && !hasPast(scenario))
        return Error{"--fit", {}, Message("the workload is not a log that says when its jobs ran")};
    return Done{};
}

bool variesBatchRule(const std::string& axis) {
    return axis.starts_with("users.") || axis.starts_with("accounts.") || axis.starts_with("qos.") || axis.starts_with("queues.");
}

class ClusterSteps {
public:
    ClusterSteps(const PlanRequest& request, PlanHost& host, ClusterStudy& study, const PlanListener& listener)
        : request_(request), host_(host), progress_(host.progress()), study_(study), listener_(listener) {}

    Status run(const ScenarioPtr& given) {
        if (study_.input.overrides.imports) imports_ = study_.input.overrides.imports;
        if (isBatchPolicy(given->file.scheduler)) study_.waits = waitSplitOf(given, *imports_);
        if (request_.previews) {
            study_.previewed = given;
            listener_();
        }
        Result<PlanSubject> plain = subjectOf(given);
        if (!plain) return plain.error();
        // A question that cannot be read is refused before the log is learnt, unless it may vary a learnt limit.
        Result<PlanQuestion> question = questionAbout(*plain, false);
        if (!question && !(study_.waits && ranges::any_of(request_.vary, variesBatchRule))) return question.error();
        preview(*plain);
        const Result<ScenarioPtr> scenario = replayAndFit(given, plain->run);
        if (!scenario) return scenario.error();
        if (*scenario != given) plain = subjectOf(*scenario);
        if (!plain) return plain.error();
        if (*scenario != given || isBatchPolicy(given->file.scheduler) || hasRecordedWaits(*given))
            question = questionAbout(*plain, true);
        if (!question) return question.error();
        const auto pointAt = [&](std::size_t cell) {
            if (!question->purchase) return question->pointWith(question->varied(cell));
            // A purchase uses the offers, and a growth that the workload assumes.
            return changedPoint(
                pointOfMix(*question, Mix(question->purchase->offers.size(), 1), 1),
                keyOfPurchase({}, given->file) != nullptr ? PlanPoint{{"workload.assume.months", "1"}} : PlanPoint());
        };
        warnOfSettingsUnusedInPlan(request_, *question->subject, question->cellCount(), pointAt, host_);
        const Result<RunFarm*> farm = host_.openFarm(*question->subject->scenario, question->axes);
        if (!farm) return farm.error();
        RunCache cache(**farm);
        if (question->purchase) return choosePurchase(*question, cache);
        const auto publish = [&](const PlanResult& better) {
            study_.result = better;
            listener_();
        };
        if (const Status found = host_.step("planning", [&] { return searchPlan(*question, cache, progress_, publish); }); !found)
            return found.error().in(request_.input.name);
        return study_.result ? qualify(*study_.result, cache) : Done{};
    }

private:
    Result<PlanSubject> subjectOf(const ScenarioPtr& scenario) {
        const std::shared_ptr<const ScenarioFile> file(scenario, &scenario->file);
        Result<PlanSubject> subject =
            host_.step("simulating", [&] { return planSubjectOf(file, progress_, imports_, scenario); });
        if (!subject) return subject.error().in(request_.input.name);
        subject->waits = study_.waits;
        subject->assumesCluster = subject->assumesCluster || study_.input.assumesSize;
        // A kept plan has written its platform in any case, and says by the key "today" whether that was stated.
        subject->statesCluster = !request_.input.overrides.platform.empty() || request_.input.overrides.sets(kClusterNodes) ||
                                 (!hasClusterToday(*subject) && study_.input.namesPlatform && !file->plan.contains("answer"));
        return subject;
    }

    Status choosePurchase(const PlanQuestion& question, RunCache& cache) {
        PlanResult result;
        Result<Purchase> purchase = host_.step("planning", [&] { return simulatePurchase(question, cache, progress_, result); });
        if (!purchase) return purchase.error().in(request_.input.name);
        study_.purchase = std::move(*purchase);
        PlanRunner runner(result.question, cache, progress_);
        if (request_.check) study_.check = host_.step("checking", [&] { return checkPlan(result, kCheckingRuns, runner); });
        const Status checked = runner.status();
        study_.result = std::move(result);
        return checked;
    }

    void preview(const PlanSubject& plain) {
        if (!request_.previews) return;
        const PlanKeys keys = keysOfRequest(request_, *plain.file);
        study_.preliminary = host_.step("planning", [&] { return preliminaryResultOf(plain, keys, request_.jobs, progress_); });
        if (study_.preliminary) listener_();
    }

    // The scenario's question asks for the least value of its slider, unless the request sets that or asks for something else.
    void settleStatedAxis(PlanSubject& subject) {
        if (subject.statedAxis && (request_.input.overrides.sets(subject.statedAxis->path) || !request_.vary.empty()))
            subject.statedAxis.reset();
        const bool namesObjective = !request_.minimise.empty() || subject.file->plan.contains("minimise");
        // Tests ask for the least number of shards.
        if ((subject.statedAxis || hasTests(*subject.scenario)) && request_.vary.empty() && !namesObjective)
            study_.keys.erase("minimise");
    }

    Result<PlanQuestion> questionAbout(const PlanSubject& plain, bool learns) {
        const bool keepsPolicy = !request_.input.overrides.scheduler.empty() || request_.input.overrides.sets("scheduler");
        const LogSubjectOptions options{keepsPolicy, request_.jobs};
        Result<PlanSubject> subject =
            learns ? host_.step("simulating", [&] { return calibratedSubjectOf(plain, options, progress_); }) : plain;
        if (!subject) return subject.error().in(request_.input.name);
        subject->waits = study_.waits;
        const Status further = addFurtherLogs(*subject, request_.also, progress_);
        if (!further) return further.error();
        if (learns && subject->record != nullptr && request_.input.overrides.sets("cluster"))
            host_.warn(Message("the log is taken to have run on the cluster as --set changes it; --vary asks about another one"));
        study_.fitted = changedPoint(study_.fitted, subject->learnt);
        study_.keys = keysOfRequest(request_, *plain.file);
        study_.keptGoals = request_.goals.empty();
        study_.usualGoal = !study_.keys.contains("goals") && !study_.keys.contains("deadline");
        settleStatedAxis(*subject);
        if (!learns && subject->priced && !request_.price.empty())
            host_.warn(Message("--price is not used: the scenario has prices"));
        const auto shared = std::make_shared<const PlanSubject>(std::move(*subject));
        Result<PlanQuestion> question = host_.step("planning", [&] { return planQuestionOf(study_.keys, shared, &progress_); });
        const bool isStated = study_.usualGoal && !statedGoal(*plain.file).empty();
        if (!question && isStated && question.error().place == "goals")
            return Error{request_.input.name, "question.goal", question.error().cause};
        if (!question) return errorOfQuestion(question.error(), request_);
        if (!learns && !question->purchase && !instanceTypesOf(*shared->scenario).empty() &&
            !(question->choosesKinds() && shared->isJobQueue))
            host_.warn(Message(
                "the offers are not compared; that needs a steady load without a deadline, an autoscaler, --vary or --minimise"));
        if (!learns && question->purchase && question->purchase->growth.share > 0 && request_.purchase.contains("growth"))
            if (std::string growth(trim(plainTyped(request_.purchase.at("growth")))); takePeriod(growth) == 0)
                host_.warn(Message("--growth names no period, so it is taken to be that of a year"));
        const auto isOfNetwork = [](const Axis& axis) { return axis.path.ends_with("bandwidth") || axis.path == "network"; };
        if (const Scenario& scenario = *shared->scenario;
            (!request_.input.overrides.network.empty() || ranges::any_of(question->axes, isOfNetwork)) &&
            scenario.graph->dataCount() == 0 && scenario.system == nullptr && !runsWithoutTasks(scenario.file) &&
            scenario.file.failures.empty())
            host_.warn(Message("the network has no effect, because no task moves data"));
        // A kept question names its objective, so that it is asked again in the same way.
        if (const auto word = study_.keys.find("minimise"); word != study_.keys.end() && word->second == kDefaultObjective)
            word->second = question->objective ? question->objective->name : kPlanCost;
        question->leastRuns = question->runsOfRow();
        return question;
    }

    // Compares a log with its run, fits it, and returns the scenario to plan with.
    Result<ScenarioPtr> replayAndFit(const ScenarioPtr& scenario, const RunPtr& run) {
        if (run == nullptr || (request_.cellsOnly && !request_.fit)) return scenario;
        study_.past = replayOfRun(run);
        if (!request_.fit) return scenario;
        PastFitOptions terms{.fixed = request_.fitFixed, .threads = request_.jobs, .run = run, .imports = imports_};
        if (!request_.input.overrides.scheduler.empty()) terms.fixed.emplace_back("scheduler");
        if (!request_.fitShare.empty()) {
            const Result<double> share = parseQuantity(request_.fitShare, Dimension::number);
            if (!share || *share <= 0 || *share >= 1)
                return Error{"--fit-share", {}, Message("expected a share between 0 and 1, such as 50 %")};
            terms.share = *share;
        }
        const Result<PastFit> fit = host_.step("fitting", [&] { return fitPast(scenario, terms, progress_); });
        if (!fit) return fit.error().in(request_.input.name);
        study_.fit = *fit;
        if (!fit->helps || fit->ofBatchModel) return scenario;
        study_.fitted = settingsForToday(*fit, *scenario);
        Result<ScenarioFile> file = ScenarioVariation(scenario->file).with(study_.fitted);
        return file ? resolveScenario(std::move(*file), scenario.get(), *imports_) : file.error();
    }

    Status describeRecordedRun(const PlanResult& result) {
        const PlanSubject& subject = *result.question.subject;
        if (!subject.scenario->report.replay || result.answer().nodes == 0) return Done{};
        const PlanOutcome& cell =
            result.answer().enough ? result.answer() : *std::ranges::max_element(result.outcomes, {}, &PlanOutcome::nodes);
        Result<ScenarioFile> file = scenarioOfRun(subject, cell.point, cell.fixed ? 0 : cell.usualRun);
        const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file), nullptr, *imports_) : file.error();
        if (!scenario) return scenario.error();
        RunControl control;
        control.progress.isPartOf(progress_);
        if (const ScenarioPtr independent = withoutAssumedDependencies(**scenario);
            independent && subject.scenario->report.isOfOneRun())
            if (const Result<double> time = makespanOf(independent, control)) {
                study_.independentTime = *time;
                study_.independentNodes = cell.nodes;
            }
        if (!hasTests(**scenario) || !cell.enough) return Done{};
        const Result<RunPtr> run = simulate(*scenario, control, {}, RecordDetail::tasks, Baseline::skipped);
        if (run) study_.shards = shardsOf(**run);
        return run ? Done{} : Status(run.error());
    }

    Status qualify(PlanResult& result, RunCache& cache) {
        if (Status tried = host_.step("planning", [&] { return findPolicyChanges(result, cache, progress_); }); !tried)
            return tried;
        PlanRunner runner(result.question, cache, progress_);
        if (result.settled && !result.answer().enough)
            study_.limit = host_.step("looking for the limit", [&] { return findPlanLimit(result, runner); });
        if (runner.stopped()) study_.limit.reset();
        if (Status replayed = describeRecordedRun(result); !replayed && !progress_.cancelled()) return replayed;
        if (request_.check && result.settled)
            study_.check = host_.step("checking", [&] { return checkPlan(result, kCheckingRuns, runner); });
        if (!runner.status() || !result.settled || request_.brief || request_.summaryOnly || request_.cellsOnly)
            return runner.status();
        Result<std::vector<PlanAssumption>> ranked =
            host_.step("weighing the assumptions", [&] { return rankAssumptions(result, cache, progress_); });
        if (!ranked) return ranked.error();
        study_.assumptions = std::move(*ranked);
        return Done{};
    }

    const PlanRequest& request_;
    PlanHost& host_;
    Progress& progress_;
    ClusterStudy& study_;
    const PlanListener& listener_;
    std::shared_ptr<ImportCache> imports_ = std::make_shared<ImportCache>();
};

}  // namespace

Status studyCluster(const PlanRequest& request, const ScenarioPtr& scenario, PlanHost& host, ClusterStudy& study,
                    const PlanListener& listener) {
    if (Status suited = checkSuitsCluster(request, *scenario); !suited) return suited;
    const Result<ScenarioPtr> joined = withFurtherRuns(scenario, request.also, study.input, host);
    return joined ? ClusterSteps(request, host, study, listener).run(*joined) : joined.error();
}

}  // namespace loom
