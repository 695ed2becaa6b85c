#include "sim/features/studies/sweep/tournament_run.h"

#include <cmath>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/features/schedulers/script_calls.h"
#include "core/features/studies/rank_metric.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/scenario.h"
#include "sim/features/studies/sweep/unused_settings.h"
#include "sim/parallel/threads.h"
#include "sim/session/measured_run.h"
#include "sim/session/open_scheduler.h"
#include "sim/session/session.h"

namespace loom {

namespace {

constexpr std::size_t kLongestFailure = 400;  // bytes; a script's error may be of any length

TournamentResult failedTournamentRun(const Message& why, const Tournament& tournament) {
    std::string failed = why.english();
    for (const TournamentInput& input : tournament.inputs)  // the file names no folder of this machine
        if (const std::size_t at = failed.find(input.path); at != std::string::npos)
            failed.replace(at, input.path.size(), std::filesystem::path(input.path).filename().string());
    std::erase(failed, '\0');
    return {true, 0, {}, Message::stored(failed.substr(0, kLongestFailure))};
}

// `last` is the thread's previous scenario, whose graph and platform are shared where they are the same.
TournamentResult simulateTournamentRun(const Tournament& tournament, std::size_t number, ScenarioPtr& last, RunControl& control) {
    Result<ScenarioFile> file = tournament.question.scenarioOf(tournament.question.cellOf(number));
    if (!file) return failedTournamentRun(file.error().message(), tournament);
    const Result<ScenarioPtr> scenario = last ? resolveScenario(std::move(*file), *last) : resolveScenario(std::move(*file));
    if (!scenario) return failedTournamentRun(scenario.error().message(), tournament);
    last = *scenario;
    const std::string& metric = tournament.question.rankBy;
    const Result<RunPtr> simulated = simulate(last, control, {}, RecordDetail::full, baselineFor({metric}));
    if (!simulated) return failedTournamentRun(simulated.error().message(), tournament);
    const Run& run = **simulated;
    if (!run.complete())
        return failedTournamentRun(run.failure.empty() ? Message("the run did not finish") : run.failure, tournament);
    const double makespan = run.totals.lastCommit.seconds();
    const RunMeasures measures(run);
    const Result<MeasureValue> value = metric == kMakespanMetric ? MeasureValue{makespan} : measures.value(metric);
    if (!value) return failedTournamentRun(value.error().cause, tournament);
    if (!std::isfinite(value->value)) return failedTournamentRun(Message("%1 is not finite", {metric}), tournament);
    const std::size_t unfinished =
        last->system ? 0 : measures.metrics().tasks - measures.metrics().committed + measures.counts().killed;
    return {true, makespan, fingerprint(*run.trace), {}, value->value, breaksConstraints(measures), unfinished};
}

// Computes the runs whose `done` is as given. One thread at a time calls `take`, in any order.
Status computeRuns(const Tournament& tournament, bool done, unsigned threads, Progress& progress,
                   const Function<void(std::size_t, TournamentResult)>& take) {
    std::vector<std::size_t> runs;
    for (std::size_t run = 0; run < tournament.results.size(); ++run)
        if (tournament.results[run].done == done) runs.push_back(run);
    progress.begin(runs.size());
    std::mutex taking;
    const auto simulator = [&]() -> RunSimulator {
        const auto control = std::make_shared<RunControl>();
        control->progress.isPartOf(progress);
        return [&, control, last = ScenarioPtr()](std::size_t i) mutable {
            TournamentResult result = simulateTournamentRun(tournament, runs[i], last, *control);
            if (progress.cancelled()) return false;  // the run may have been cut short
            const std::lock_guard lock(taking);
            take(runs[i], std::move(result));
            return true;
        };
    };
    return simulateOnThreads(threads, runs.size(), simulator, progress);
}

std::string outcomeText(const TournamentResult& result) {
    const std::string value = result.value == result.makespan ? "" : " and the value " + exactNumber(result.value);
    return result.finished() ? exactNumber(result.makespan) + " s" + value + " with fingerprint " + result.fingerprint
                             : "a failure";
}

// Up to release 1.9 the searches had only the start "basic", which files of that time therefore do not name. Returns the
// tournament with that start, in which only the runs of searches that have come out otherwise are done.
Tournament withBasicStarts(Tournament tournament, const std::vector<TournamentResult>& again) {
    const std::vector<Spec> named = tournament.question.schedulers;
    for (Spec& scheduler : tournament.question.schedulers) {
        Spec basic = scheduler;
        basic.set("start", "basic");
        if (scheduler.find("start") == nullptr && makeScheduler(basic)) scheduler = basic;
    }
    for (std::size_t run = 0; run < again.size(); ++run) {
        const std::size_t scheduler = tournament.question.cellOf(run).scheduler;
        TournamentResult& recorded = tournament.results[run];
        if (named[scheduler] == tournament.question.schedulers[scheduler] || recorded.fingerprint == again[run].fingerprint)
            recorded.done = false;
    }
    return tournament;
}

Status checkSchedulers(const TournamentQuestion& question) {
    for (const Spec& scheduler : question.schedulers)
        if (const auto opened = openScheduler(scheduler, {}, question.workflows.front().ownSchedulers.get()); !opened)
            return opened.error();
    return Done{};
}

}  // namespace

Status prepareTournament(Tournament& tournament, const std::string& version, const Progress& progress,
                         const Function<void(const Message&)>& warn) {
    if (tournament.runsDone() > 0) {
        if (tournament.version != version)
            return failureAt("version", "begun by version '%1'; this is '%2', which can only run it again",
                             {tournament.version, version});
        return checkInputs(tournament);
    }
    TournamentQuestion& question = tournament.question;
    if (Status settled = settleQuestion(question); !settled) return settled;
    Result<std::vector<TournamentInput>> inputs = hashInputs(question);
    if (!inputs) return inputs.error();
    if (Status opened = checkSchedulers(question); !opened) return opened;
    for (const Spec& scheduler : std::span(question.schedulers).subspan(1))  // the first is that of the scenarios below
        if (warn) std::ranges::for_each(warningsOfScheduler(scheduler, {}), warn);
    bool isMixed = false;
    const bool choosesMetric = question.rankBy.empty();
    for (std::size_t c = 0; c < question.cases() && !progress.cancelled(); ++c) {
        const auto build = [&](std::size_t scheduler) -> Result<ScenarioPtr> {
            Result<ScenarioFile> file = question.scenarioOf({c, scheduler});
            return file ? resolveScenario(std::move(*file)) : file.error();
        };
        Result<ScenarioPtr> scenario = build(0);
        // A case that only some schedulers refuse is a result about those.
        for (std::size_t s = 1; !scenario && s < question.schedulers.size() && !progress.cancelled(); ++s) scenario = build(s);
        if (!scenario) return failureAt(question.caseName(c), scenario.error().message());
        if (choosesMetric) {
            const std::string suited = defaultRankMetric(**scenario);
            if (c > 0 && suited != question.rankBy && warn && !std::exchange(isMixed, true)) warn(kMixedWork);
            question.rankBy = c == 0 || suited == question.rankBy ? suited : kMakespanMetric;
        }
        if (const Status known = checkMeasureName(**scenario, question.rankBy); !known)
            return failureAt("rankBy", known.error().cause);
        if (!warn) continue;
        if (const Message unused = unusedBudgetWarning(**scenario); !unused.empty())
            warn(Message("%1: %2", {question.caseName(c), unused}));
        if (const ScenarioFile& own = question.workflowOf(c); question.clusterOf(c).nodesFactor < 1)
            if (const Result<Platform> whole = resolvePlatform(own.platform, own.baseFolder, own.seed))
                if (const Message kept = keptNodesPhrase(*whole, (*scenario)->file); !kept.empty())
                    warn(Message("%1: the nodes differ, and this size keeps %2", {question.caseName(c), kept}));
        if (question.clusterOf(c).nodesFactor < 1 && !question.workflowOf(c).failures.crashes.empty() &&
            (*scenario)->file.failures.crashes != question.workflowOf(c).failures.crashes)
            warn(Message("%1: %2", {question.caseName(c), kFailuresOfOtherSize}));
        for (const Message& warning : withoutUsedSettings((*scenario)->warnings, question.schedulers.size(), build)) {
            // The setting may have an effect on another platform or network.
            const bool isOfCase = warning.tag() == MessageTag::unusedSetting && question.cases() > question.workflows.size();
            warn(Message("%1: %2", {isOfCase ? question.caseName(c) : question.workflowOf(c).name, warning}));
        }
    }
    question.rankBy = RankMetric(question.rankBy.empty() ? kMakespanMetric : question.rankBy).name;
    if (const Message assumed = question.metric().assumption; warn && !assumed.empty()) warn(assumed);
    tournament.inputs = std::move(*inputs);
    tournament.version = version;
    tournament.results.assign(question.runs(), {});
    return Done{};
}

Status runTournament(Tournament& tournament, unsigned threads, Progress& progress, const Function<Status(bool)>& checkpoint) {
    Status kept = checkpoint(true);
    if (!kept) return kept;
    const Status ran = computeRuns(tournament, false, threads, progress, [&](std::size_t run, TournamentResult result) {
        tournament.results[run] = std::move(result);
        if (kept) kept = checkpoint(false);
        if (!kept) progress.cancel();
    });
    if (kept) kept = checkpoint(true);
    if (!ran) return ran.error();
    return kept && !progress.cancelled() ? checkInputs(tournament) : kept;  // every run reads them anew
}

Result<std::vector<Error>> verifyTournament(const Tournament& tournament, unsigned threads, Progress& progress) {
    if (const Status inputs = checkInputs(tournament); !inputs) return inputs.error();
    if (const Status opened = checkSchedulers(tournament.question); !opened) return opened.error();
    std::vector<TournamentResult> again(tournament.results.size());
    Status ran = computeRuns(tournament, true, threads, progress,
                             [&](std::size_t run, TournamentResult result) { again[run] = std::move(result); });
    if (const Tournament basic = withBasicStarts(tournament, again); ran && basic.runsDone() > 0)
        ran = computeRuns(basic, true, threads, progress, [&](std::size_t run, TournamentResult result) {
            if (result.fingerprint == tournament.results[run].fingerprint) again[run] = std::move(result);
        });
    if (!ran) return ran.error();
    if (progress.cancelled()) return failure("cancelled before every run was repeated");
    const TournamentQuestion& question = tournament.question;
    std::vector<Error> differences;
    for (std::size_t run = 0; run < again.size(); ++run) {
        const std::string recorded = outcomeText(tournament.results[run]), computed = outcomeText(again[run]);
        if (recorded == computed) continue;
        Message difference("recorded %1, computed %2", {recorded, computed});
        if (!again[run].failure.empty()) difference = Message("%1: %2", {difference, again[run].failure});
        const TournamentCell cell = question.cellOf(run);
        differences.push_back(failureAt(question.caseName(cell.caseIndex) + ", " + question.schedulerName(cell.scheduler) +
                                            ", seed " + std::to_string(question.seed + cell.repetition),
                                        difference));
    }
    return differences;
}

}  // namespace loom
