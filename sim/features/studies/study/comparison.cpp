#include "sim/features/studies/study/comparison.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/files/runfile/load_scenario.h"
#include "core/io/report/write_data.h"
#include "core/results/sections/run_sections.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/studies/study/rivals.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/study/sweep_rows.h"
#include "sim/features/studies/study/sweep_table.h"
#include "sim/features/studies/sweep/unused_settings.h"

namespace loom {

namespace {

// Without schedulers in the request, it takes those that suit the input.
Result<SweepPlan> planRound(const ScenarioInput& input, const GridRequest& request, const Caller& caller) {
    Result<std::vector<Spec>> schedulers =
        schedulerList(request.schedulers.empty() ? splitList(kComparedSchedulers) : request.schedulers, caller);
    if (!schedulers) return schedulers.error();
    Messages unused;
    const Result<ScenarioPtr> scenario =
        resolveInput(input, request.overrides, *schedulers, holdingUnusedSettings(caller, unused));
    if (!scenario) return scenario.error();
    if (request.schedulers.empty()) *schedulers = usualRivals(**scenario, kComparedSchedulers);
    if (hasNoTasks((*scenario)->file) && schedulers->size() > 1)
        caller.warn(Message("%1: without tasks, all schedulers give the same run; sweep a parameter instead", {input.label}));
    Result<std::vector<Spec>> networks = networkList(request.networks, caller);
    if (!networks) return networks.error();
    SweepPlan plan{*scenario, {}, std::move(*schedulers), std::move(*networks), request.repeat, request.measures};
    warnOfSettingsUnusedThroughout(std::move(unused), plan, caller);
    warnOfListedScripts(plan, caller);
    return plan;
}

// Adds one case for each network and each seed that changes something, unless a scheduler failed there. The network varies
// fastest in the rows.
void addCases(const ComparedRound& round, const std::string& name, std::vector<ContestCase>& cases) {
    const std::size_t networks = std::max<std::size_t>(1, round.plan.networks.size());
    const std::size_t schedulers = round.plan.schedulers.size();
    if (round.result.rows.size() != networks * schedulers) return;
    std::vector<bool> mayDraw;
    mayDraw.reserve(round.plan.schedulers.size());
    for (const Spec& scheduler : round.plan.schedulers) mayDraw.push_back(mayDrawNumbers(scheduler));
    std::vector<std::vector<double>> values, met;
    for (const SweepRow& row : round.result.rows) {
        values.push_back(rankedValues(round.plan, row));
        met.push_back(constraintsMetBySeed(row));
    }
    for (std::size_t n = 0; n < networks; ++n) {
        std::vector<ContestCase> bySeed;
        for (std::uint32_t seed = 0; seed < round.plan.repeat; ++seed) {
            ContestCase one{
                name + ", " + round.result.rows[n].network.text() + ", seed " + std::to_string(round.plan.base->file.seed + seed),
                0,
                {}};
            for (std::size_t s = 0; s < schedulers; ++s) {
                const SweepRow& row = round.result.rows[s * networks + n];
                if (seed >= values[s * networks + n].size() || row.makespans[seed] <= 0) break;
                one.makespans.push_back(row.makespans[seed]);
                if (round.plan.rankBy != kMakespanMetric) one.values.push_back(values[s * networks + n][seed]);
                one.lowerBound = row.lowerBounds[seed];
                if (met[s * networks + n].empty()) continue;
                one.isBroken.resize(schedulers);
                one.isBroken[s] = met[s * networks + n][seed] == 0;
            }
            if (one.makespans.size() == schedulers) bySeed.push_back(std::move(one));
        }
        for (ContestCase& one : independentCases(std::move(bySeed), mayDraw)) cases.push_back(std::move(one));
    }
}

}  // namespace

ComparisonRequest withSavedChoices(ComparisonRequest request, const std::vector<ScenarioInput>& inputs, const Caller& caller) {
    if (!request.grid.schedulers.empty() || !request.systems.empty()) return request;
    const bool hasOneCase = request.platforms.size() < 2 && request.grid.networks.empty();
    for (const std::string& text : savedRivals(inputs, hasOneCase, caller))
        text.starts_with(kSystemChoice) ? request.systems.push_back(text.substr(kSystemChoice.size()))
                                        : request.grid.schedulers.push_back(text);
    return request;
}

Status chooseRankMetric(std::vector<SweepPlan>& sweeps, const ComparisonRequest& request, const Caller& caller) {
    const Scenario& first = *sweeps.front().base;
    auto [name, second] = splitRankBy(request.rankBy.empty() ? first.file.of<ComparisonChoices>().rankBy : request.rankBy);
    if (name.empty()) name = first.work.metric;
    if (!first.file.of<ComparisonChoices>().manual.tasks.empty())
        caller.warn(Text("the schedule that was changed by hand is left out; the window's page Compare shows it"));
    if (request.rankBy.empty() &&
        ranges::any_of(sweeps, [&, own = name](const SweepPlan& each) { return defaultRankMetric(*each.base) != own; })) {
        name = kMakespanMetric;
        caller.warn(kMixedWork);
    }
    if (request.grid.overrides.sets("comparison.schedulers"))
        return caller.blame("set", Message("name the schedulers with %1", {caller.option("schedulers")}));
    for (SweepPlan& each : sweeps) {
        Status known = checkMeasureName(*each.base, name);
        if (known && !second.empty()) known = checkMeasureName(*each.base, second);
        if (!known)
            return request.rankBy.empty() ? failureAt("comparison.rankBy", known.error().cause)
                                          : caller.blame("rank-by", known.error().cause);
        each.rankBy = RankMetric(name).name;
        if (const Message unused = unusedBudgetWarning(*each.base); !unused.empty()) caller.warn(unused);
        if (second.empty()) continue;
        each.paretoWith = RankMetric(second).name;
        if (ranges::count(each.measures, each.paretoWith) == 0) each.measures.push_back(each.paretoWith);
    }
    for (const std::string& each : {name, second})
        if (const Message assumed = RankMetric(each, &first).assumption; !each.empty() && !assumed.empty()) caller.warn(assumed);
    return Done{};
}

Result<ComparisonPlan> planComparison(const std::vector<ScenarioInput>& inputs, const ComparisonRequest& request,
                                      const Caller& caller) {
    ComparisonPlan plan;
    GridRequest grid = request.grid;
    for (const ScenarioInput& input : inputs)
        for (const std::string& platform : request.platforms.empty() ? std::vector<std::string>(1) : request.platforms) {
            grid.overrides.platform = platform;
            ScenarioInput alone = input, given = input;
            alone.followJobLog(grid.overrides);
            given.imports = alone.imports;
            Result<SweepPlan> round = planRound(given, grid, caller);
            if (!round) return round.error();
            if (alone.letsStudyChoose(grid.overrides)) scheduleAsTasksCome(*alone.file);
            plan.own = alone.file->scheduler.text();
            if (grid.schedulers.empty())
                for (const Spec& scheduler : round->schedulers) grid.schedulers.push_back(scheduler.text());
            plan.sweeps.push_back(std::move(*round));
            plan.inputs.push_back(input.label);
        }
    if (const Status chosen = chooseRankMetric(plan.sweeps, request, caller); !chosen) return chosen.error();
    return plan;
}

std::vector<ComparedRound> roundsOf(const ComparisonPlan& plan, const std::vector<SweepResult>& results) {
    std::vector<ComparedRound> rounds;
    for (std::size_t i = 0; i < results.size(); ++i) {
        rounds.push_back({plan.inputs[i], plan.sweeps[i], results[i], plan.own});
        if (results[i].cancelled) break;
    }
    return rounds;
}

double unfinishedTasksOf(const SweepRow& row) {
    const SweptMeasure* killed = sweptMeasure(row, "killedJobs");
    const double dropped = static_cast<double>(row.metrics.tasks) - static_cast<double>(row.metrics.committed);
    return dropped + (killed != nullptr ? killed->values.front() : 0);
}

void warnOfUnequalWork(const std::vector<ComparedRound>& rounds, const Caller& caller) {
    for (const ComparedRound& round : rounds) {
        std::vector<RankedEntrant> unfinished;
        for (const SweepRow& row : round.result.rows) {
            if (!row.makespans.empty()) unfinished.push_back({row.schedulers, unfinishedTasksOf(row)});
            if (const std::size_t ranked = rankedValues(round.plan, row).size();
                ranked < row.makespans.size() && rounds.size() > 1)
                caller.warn(Message(
                    "%1: under %2, %3 has no finite value in run %4, so the ranking leaves out this input from that run on",
                    {round.input, row.schedulers, round.plan.rankBy, ranked + 1}));
        }
        if (const Message said = unequalWorkSentence(RankMetric(round.plan.rankBy), unfinished); !said.empty())
            caller.warn(Message("%1: %2",
                                {round.input, round.plan.repeat > 1 ? Message("%1 That is for the first seed.", {said}) : said}));
    }
}

Contest contestOf(const std::vector<ComparedRound>& rounds) {
    std::vector<std::string> contestants;
    for (const Spec& scheduler : rounds.front().plan.schedulers) contestants.push_back(scheduler.text());
    std::vector<ContestCase> cases;
    for (const ComparedRound& round : rounds)
        addCases(round, round.input + " on " + round.plan.base->platform->description(), cases);
    return {std::move(contestants), std::move(cases), RankMetric(rounds.front().plan.rankBy, rounds.front().plan.base.get())};
}

std::vector<SweptCase> sweptCases(const std::vector<ComparedRound>& rounds) {
    std::vector<SweptCase> cases;
    cases.reserve(rounds.size());
    for (const ComparedRound& round : rounds)
        cases.push_back({rounds.size() > 1 ? round.input + " on " + round.plan.base->platform->description() : "", &round.plan,
                         &round.result});
    return cases;
}

ReportSection comparisonSection(const std::vector<ComparedRound>& rounds, bool times) {
    const ComparedRound& first = rounds.front();
    const ScenarioFile& file = first.plan.base->file;
    ReportSection section;
    ReportValue& data = section.data;
    data = ReportValue::object({{"scenario", file.name}, {"seed", file.seed}, {"information", informationData(file)}});
    if (rounds.size() == 1) {
        const ReportSection swept = sweepSection(first.plan, first.result, {times});
        section.blocks = swept.blocks;
        data.merge(swept.data);
        return section;
    }
    std::size_t points = 0;
    ReportValue rows = ReportValue::list();
    for (const ComparedRound& round : rounds) {
        points += round.result.points;
        appendTableRows(sweepTable(round.plan, round.result, {times}),
                        ReportValue::object({{"input", round.input}, {"platform", round.plan.base->platform->description()}}),
                        rows);
    }
    data["points"] = points;
    data["rows"] = std::move(rows);
    return section;
}

}  // namespace loom
