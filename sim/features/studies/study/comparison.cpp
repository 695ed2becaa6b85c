#include "sim/features/studies/study/comparison.h"

#include <algorithm>
#include <utility>

#include "core/files/runfile/load_scenario.h"
#include "core/io/report/write_data.h"
#include "core/results/sections/run_sections.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/features/studies/study/sweep_table.h"
#include "sim/features/studies/sweep/unused_settings.h"

namespace loom {

namespace {

// `alone`: it is the only input.
Result<SweepPlan> planRound(ScenarioInput input, const GridRequest& request, bool alone, const Caller& caller) {
    const std::vector<std::string> usual = splitList(kComparedSchedulers);
    const std::vector<std::string>& words = request.schedulers.empty() ? usual : request.schedulers;
    Result<std::vector<Spec>> schedulers = schedulerList(words, caller);
    if (!schedulers) return schedulers.error();
    if (!request.overrides.sets("platform")) input.followJobLog(request.overrides);
    Messages unused;
    const Result<ScenarioPtr> scenario =
        resolveInput(input, request.overrides, *schedulers, holdingUnusedSettings(caller, unused));
    if (!scenario) return scenario.error();
    if (hasNoTasks((*scenario)->file) && schedulers->size() > 1)
        caller.warn(Message("%1: without tasks, all schedulers give the same run; sweep a parameter instead", {input.label}));
    // Most default schedulers are static, and cannot follow an autoscaler.
    if (words == usual && alone && (*scenario)->file.autoscaling.rule)
        schedulers = schedulerList({"fifo", "fcfs", "easy-count", "conservative-count", "sjf"}, caller);
    if (request.schedulers.empty() && alone) {
        std::vector<std::string> more;
        callEach(simFeatures(), &SimFeature::addComparedSchedulers, **scenario, more);
        const Spec& own = (*scenario)->file.scheduler;
        for (const std::string& name : more) schedulers->push_back(name == own.name ? own : Spec{name, {}});
    }
    Result<std::vector<Spec>> networks = networkList(request.networks, caller);
    if (!networks) return networks.error();
    SweepPlan plan{*scenario, {}, std::move(*schedulers), std::move(*networks), request.repeat, request.measures};
    warnOfSettingsUnusedThroughout(std::move(unused), plan, caller);
    return plan;
}

// Adds one case for each network and each seed that changes something, unless a scheduler failed there. The network varies
// fastest in the rows.
void addCases(const ComparedRound& round, const std::string& name, std::vector<ContestCase>& cases) {
    const std::size_t networks = std::max<std::size_t>(1, round.plan.networks.size());
    const std::size_t schedulers = round.plan.schedulers.size();
    if (round.result.rows.size() != networks * schedulers) return;
    for (std::size_t n = 0; n < networks; ++n) {
        std::vector<ContestCase> bySeed;
        for (std::uint32_t seed = 0; seed < round.plan.repeat; ++seed) {
            ContestCase one{
                name + ", " + round.result.rows[n].network.text() + ", seed " + std::to_string(round.plan.base->file.seed + seed),
                0,
                {}};
            for (std::size_t s = 0; s < schedulers; ++s) {
                const SweepRow& row = round.result.rows[s * networks + n];
                if (seed >= row.makespans.size() || row.makespans[seed] <= 0) break;
                one.makespans.push_back(row.makespans[seed]);
                one.lowerBound = row.lowerBounds[seed];
            }
            if (one.makespans.size() == schedulers) bySeed.push_back(std::move(one));
        }
        for (ContestCase& one : independentCases(std::move(bySeed))) cases.push_back(std::move(one));
    }
}

}  // namespace

Result<ComparisonPlan> planComparison(const std::vector<ScenarioInput>& inputs, const ComparisonRequest& request,
                                      const Caller& caller) {
    ComparisonPlan plan;
    GridRequest grid = request.grid;
    for (const ScenarioInput& input : inputs)
        for (const std::string& platform : request.platforms.empty() ? std::vector<std::string>(1) : request.platforms) {
            grid.overrides.platform = platform;
            Result<SweepPlan> round = planRound(input, grid, inputs.size() == 1, caller);
            if (!round) return round.error();
            plan.sweeps.push_back(std::move(*round));
            plan.inputs.push_back(input.label);
        }
    return plan;
}

std::vector<ComparedRound> roundsOf(const ComparisonPlan& plan, const std::vector<SweepResult>& results) {
    std::vector<ComparedRound> rounds;
    for (std::size_t i = 0; i < results.size(); ++i) {
        rounds.push_back({plan.inputs[i], plan.sweeps[i], results[i]});
        if (results[i].cancelled) break;
    }
    return rounds;
}

Contest contestOf(const std::vector<ComparedRound>& rounds) {
    std::vector<std::string> contestants;
    for (const Spec& scheduler : rounds.front().plan.schedulers) contestants.push_back(scheduler.text());
    std::vector<ContestCase> cases;
    for (const ComparedRound& round : rounds)
        addCases(round, round.input + " on " + round.plan.base->platform->description(), cases);
    return {std::move(contestants), std::move(cases)};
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
