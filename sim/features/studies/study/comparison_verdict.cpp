#include "sim/features/studies/study/comparison_verdict.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/features/studies/run_gap.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/studies/study/sweep_rows.h"
#include "sim/features/studies/sweep/grid.h"
#include "sim/session/session.h"

namespace loom {

namespace {

// A scheduler or system with its result on the one case of a comparison.
struct ComparedEntrant {
    std::string name;
    const SweepPlan* plan;
    const SweepRow* row;
};

RunPtr firstRunOf(const ComparedEntrant& entrant, const Progress& progress) {
    constexpr std::size_t kMostRecords = 2'000'000;
    const Result<SweepGrid> grid = SweepGrid::of(*entrant.plan, progress);
    if (!grid || entrant.row->records > kMostRecords) return nullptr;
    Result<ScenarioFile> file = grid->file(*entrant.row, 0);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file), *entrant.plan->base) : file.error();
    RunControl control;
    control.progress.isPartOf(progress);
    const Result<RunPtr> run =
        scenario ? simulate(*scenario, control, {}, RecordDetail::full, Baseline::skipped) : scenario.error();
    return run && (*run)->complete() ? *run : nullptr;
}

void addGapOf(const ComparedEntrant& worst, const ComparedEntrant& best, const Progress& progress, ReportSection& section) {
    if (hasKeyMeasures(*best.plan->base) || best.plan->base->file.ownSchedulers) return;
    const RunPtr worse = firstRunOf(worst, progress), better = worse ? firstRunOf(best, progress) : nullptr;
    if (!better) return;
    const RunGap gap = gapBetween(*worse, *better, best.plan->rankBy);
    const Message reason = gapSentence(gap, worst.name);
    if (reason.empty()) return;
    section.line(best.plan->repeat > 1 ? Message("Under the first seed, %1", {reason}) : reason);
    ReportTable parts({{"part"}, {"amount"}, {"task"}});
    for (const GapPart& part : gap.parts)
        parts.add({part.name, part.amount, std::string(part.task.valid() ? worse->scenario->graph->name(part.task) : "")});
    section.data["reason"] = ReportValue::object({{"sentence", reason},
                                                  {"better", best.name},
                                                  {"worse", worst.name},
                                                  {"metric", gap.metric.name},
                                                  {"difference", gap.total},
                                                  {"parts", parts.data()}});
}

ReportSection verdictAmong(std::vector<ComparedEntrant> ranked, const Progress& progress) {
    const auto valueOf = [](const ComparedEntrant& each) { return mean(rankedValues(*each.plan, *each.row)); };
    ranges::erase_if(ranked,
                     [](const ComparedEntrant& each) { return rankedValues(*each.plan, *each.row).size() < each.plan->repeat; });
    ReportSection section;
    if (ranked.size() < 2) return section;
    RankMetric metric(ranked.front().plan->rankBy, ranked.front().plan->base.get());
    if (const SweptMeasure* measure = sweptMeasure(*ranked.front().row, metric.name)) metric.unit = measure->unit;
    stableSort(ranked,
               [&](const ComparedEntrant& a, const ComparedEntrant& b) { return metric.isBetter(valueOf(a), valueOf(b)); });
    const ComparedEntrant &best = ranked.front(), &worst = ranked.back();
    const bool allTie = valueOf(best) == valueOf(worst);
    Message verdict =
        allTie ? Message("All %1 are equal in %2: %3.", {ranked.size(), metric.title, metric.text(valueOf(best))})
               : comparisonVerdict(metric, {best.name, valueOf(best)}, {worst.name, valueOf(worst)}, mean(best.row->lowerBounds));
    if (const auto ties = ranges::count(ranked, valueOf(best), valueOf) - 1; ties > 0 && !allTie)
        verdict =
            joinSentences({verdict, Message("%select{%2 ties|%3 others tie}1 for first.", {ties > 1, ranked[1].name, ties})});
    section.line(verdict);
    section.data["sentence"] = verdict;
    if (!allTie) addGapOf(worst, best, progress, section);
    return section;
}

}  // namespace

Message ownParametersSentence(const ScenarioFile& file) {
    if (!file.system || file.system->arguments.empty() || leadingSystemOf(file) != nullptr) return {};
    return Message("Only %1 has the scenario's parameters, with any faults among them.", {file.system->name});
}

ReportSection verdictSection(const SystemComparison& plan, const std::vector<SweepResult>& results, const Progress& progress) {
    std::vector<ComparedEntrant> entrants;
    for (std::size_t i = 0; i < results.size(); ++i)
        for (const SweepRow& row : results[i].rows) entrants.push_back({plan.entrants[i].name, &plan.sweeps[i], &row});
    if (ranges::any_of(results, &SweepResult::cancelled)) return {};
    ReportSection section = verdictAmong(std::move(entrants), progress);
    Messages own;
    for (const SweepPlan& each : plan.sweeps)
        if (Message said = ownParametersSentence(each.base->file); !said.empty()) own.push_back(std::move(said));
    if (own.size() == 1 && plan.sweeps.size() > 1) section.line(own.front());
    return section;
}

ReportSection verdictSection(const std::vector<ComparedRound>& rounds, const Contest& contest, const Progress& progress) {
    if (const ComparedRound& first = rounds.front(); rounds.size() == 1 && first.plan.networks.size() < 2) {
        std::vector<ComparedEntrant> entrants;
        entrants.reserve(first.result.rows.size());
        for (const SweepRow& row : first.result.rows) entrants.push_back({row.scheduler.text(), &first.plan, &row});
        return verdictAmong(std::move(entrants), progress);
    }
    ReportSection section;
    if (contest.cases().empty() || contest.contestants().size() < 2) return section;
    const std::vector<Standing> standings = contest.standings();
    const double least = std::ranges::min(standings, {}, &Standing::meanRank).meanRank;
    Messages leaders;
    for (std::size_t each = 0; each < standings.size(); ++each)
        if (standings[each].meanRank < least + 1e-9) leaders.push_back(Message::verbatim(contest.contestants()[each]));
    const Message verdict("%1 %plural{has|have}2 the best mean rank in %3.",
                          {joinAsList(leaders), leaders.size(), contest.metric().title});
    section.line(verdict);
    section.data["sentence"] = verdict;
    return section;
}

}  // namespace loom
