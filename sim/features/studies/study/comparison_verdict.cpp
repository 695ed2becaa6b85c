#include "sim/features/studies/study/comparison_verdict.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/base/units.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/features/studies/run_gap.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/studies/study/rivals.h"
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

    [[nodiscard]] RankedEntrant ranked() const {
        const std::vector<double> met = constraintsMetBySeed(*row);
        return {name, mean(rankedValues(*plan, *row)), met.empty() ? 1 : mean(met)};
    }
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
    // A user's scheduler may decide otherwise the second time.
    return run && (*run)->complete() && fingerprint(*(*run)->trace) == entrant.row->fingerprint ? *run : nullptr;
}

void addGapOf(const ComparedEntrant& worst, const ComparedEntrant& best, const Progress& progress, ReportSection& section) {
    if (!mayHaveParts(*best.plan->base, best.plan->rankBy)) return;
    const RunPtr worse = firstRunOf(worst, progress), better = worse ? firstRunOf(best, progress) : nullptr;
    if (!better) return;
    const RunGap gap = gapBetween(*worse, *better, best.plan->rankBy);
    const GapCause cause = causeOfGap(*worse, *better, best.plan->rankBy);
    const Message reason = reasonSentence(gap, cause, worst.name);
    if (reason.empty()) return;
    section.line(best.plan->repeat > 1 ? Message("%1 That is for the first seed.", {reason}) : reason);
    ReportTable parts({{"part"}, {"amount"}, {"task"}});
    for (const GapPart& part : gap.parts)
        parts.add({part.name, part.amount, std::string(part.task.valid() ? worse->scenario->graph->name(part.task) : "")});
    section.data["reason"] = ReportValue::object({{"sentence", reason},
                                                  {"better", best.name},
                                                  {"worse", worst.name},
                                                  {"metric", gap.metric.name},
                                                  {"difference", gap.total},
                                                  {"parts", parts.data()}});
    if (!cause.clause.empty())
        section.data["reason"]["cause"] =
            ReportValue::object({{"kind", wordOf(cause.kind)},
                                 {"node", cause.node.valid() ? worse->scenario->platform->node(cause.node).name : ""},
                                 {"task", std::string(cause.task.valid() ? worse->scenario->graph->name(cause.task) : "")},
                                 {"begin", cause.begin},
                                 {"end", cause.end}});
}

RankMetric metricOfRow(const ComparedEntrant& entrant, const std::string& name) {
    RankMetric metric(name, entrant.plan->base.get());
    if (const SweptMeasure* measure = sweptMeasure(*entrant.row, metric.name)) metric.unit = measure->unit;
    return metric;
}

// Of the means over the seeds. `where` is empty if there is only one case.
void addParetoFront(const std::vector<ComparedEntrant>& entrants, const std::string& where, ReportSection& section) {
    std::vector<const ComparedEntrant*> measured;
    std::vector<std::pair<double, double>> points;
    for (const ComparedEntrant& each : entrants) {
        const std::vector<double> values = rankedValues(*each.plan, *each.row);
        const SweptMeasure* other = sweptMeasure(*each.row, each.plan->paretoWith);
        if (other == nullptr || std::isnan(other->mean) || values.size() < each.plan->repeat || each.ranked().met == 0) continue;
        measured.push_back(&each);
        points.emplace_back(mean(values), other->mean);
    }
    if (points.empty()) return;
    const RankMetric first = metricOfRow(*measured[0], measured[0]->plan->rankBy),
                     second = metricOfRow(*measured[0], measured[0]->plan->paretoWith);
    const std::vector<std::size_t> front = paretoFront(first, second, points);
    section.line(Message("%select{%2: |}1%3 of %4 %plural{is|are}3 on the Pareto front of %5 and %6.",
                         {where.empty(), where, front.size(), points.size(), first.title, second.title}));
    ReportTable table({{"case"}, {"scheduler", Text("scheduler")}, {"first", first.title}, {"second", second.title}});
    for (const std::size_t each : front)
        table.add({where, measured[each]->name, ReportCell(points[each].first, first.text(points[each].first)),
                   ReportCell(points[each].second, second.text(points[each].second))});
    if (section.data["paretoFront"].kind() == ReportValue::Kind::null) section.data["paretoFront"] = ReportValue::list();
    for (std::size_t row = 0; row < table.size(); ++row) section.data["paretoFront"].add(table.data(row));
    section.table(std::move(table));
}

// A single run of a scheduler with a deadline says by how much it is late.
void addBrokenConstraints(const std::vector<ComparedEntrant>& entrants, ReportSection& section) {
    std::vector<RankedEntrant> others;
    for (const ComparedEntrant& each : entrants) {
        if (each.row->makespans.size() < each.plan->repeat) continue;
        const std::optional<double> due =
            each.plan->repeat > 1 ? std::nullopt : schedulerDeadline(*each.plan->base, each.row->scheduler);
        if (due && each.row->makespans.front() > *due)
            section.line(
                Message("%1 misses its deadline by %2.", {each.name, roughDuration(each.row->makespans.front() - *due)}));
        else
            others.push_back(each.ranked());
    }
    section.line(brokenConstraintsSentence(others));
}

void addClairvoyance(const std::vector<ComparedRound>& rounds, ReportSection& section) {
    std::vector<std::string> clairvoyant, others;
    section.data["clairvoyant"] = ReportValue::list();
    for (const Spec& scheduler : rounds.front().plan.schedulers) {
        const bool is =
            ranges::any_of(rounds, [&](const ComparedRound& round) { return isClairvoyant(*round.plan.base, scheduler); });
        (is ? clairvoyant : others).push_back(scheduler.text());
        if (is) section.data["clairvoyant"].add(scheduler.text());
    }
    section.line(clairvoyanceSentence(clairvoyant, others));
}

ReportSection verdictOnRanks(const Contest& contest) {
    ReportSection section;
    if (contest.cases().empty() || contest.contestants().size() < 2) return section;
    const std::vector<Standing> standings = contest.standings();
    if (ranges::all_of(standings, [](const Standing& each) { return each.met == 0; })) {
        section.line(Text("None keeps the deadline and the budget in any case, so none is best."));
        return section;
    }
    const Standing best = std::ranges::min(standings, &Standing::isAheadOf);
    Messages leaders;
    for (std::size_t each = 0; each < standings.size(); ++each)
        if (!best.isAheadOf(standings[each])) leaders.push_back(Message::verbatim(contest.contestants()[each]));
    const bool isOutranked =
        ranges::any_of(standings, [&](const Standing& each) { return each.met < best.met && each.meanRank <= best.meanRank; });
    const Message verdict(
        isOutranked
            ? Text("Of those that keep the deadline and the budget most often, %1 %plural{has|have}2 the best mean rank in %3.")
            : Text("%1 %plural{has|have}2 the best mean rank in %3."),
        {joinAsList(leaders), leaders.size(), contest.metric().title});
    section.line(verdict);
    section.data["sentence"] = verdict;
    return section;
}

// A system makes its own tasks, so only a scheduler's bound holds for its rivals. Other seeds may draw other work.
LeastMakespan leastMakespanAmong(const std::vector<ComparedEntrant>& ranked) {
    const ComparedEntrant& best = ranked.front();
    LeastMakespan least;
    for (const ComparedEntrant& each : ranked)
        if (!best.plan->base->system && !each.plan->base->system && each.row->least.seconds > least.seconds)
            least = each.row->least;
    return least.seconds > 0 && best.plan->repeat > 1 ? LeastMakespan{mean(best.row->lowerBounds)} : least;
}

// As the page Compare does, it sets the best against `own` if that loses, and otherwise against the worst.
ReportSection verdictAmong(std::vector<ComparedEntrant> ranked, const std::string& own, const Progress& progress,
                           const Message& caveat = {}) {
    const auto valueOf = [](const ComparedEntrant& each) { return mean(rankedValues(*each.plan, *each.row)); };
    ranges::erase_if(ranked,
                     [](const ComparedEntrant& each) { return rankedValues(*each.plan, *each.row).size() < each.plan->repeat; });
    ReportSection section;
    if (ranked.size() < 2) return section;
    const RankMetric metric = metricOfRow(ranked.front(), ranked.front().plan->rankBy);
    stableSort(ranked,
               [&](const ComparedEntrant& a, const ComparedEntrant& b) { return isAheadOf(metric, a.ranked(), b.ranked()); });
    const ComparedEntrant& best = ranked.front();
    const auto mine = ranges::find(ranked, own, &ComparedEntrant::name);
    // One that is ahead only by breaking a constraint must be named, or the best would seem to lead them all.
    const auto unfair =
        ranges::find_if(ranked, [&](const ComparedEntrant& each) { return metric.isBetter(valueOf(each), valueOf(best)); });
    const ComparedEntrant& worst = mine != ranked.end() && valueOf(*mine) != valueOf(best) && unfair == ranked.end() ? *mine
                                   : unfair != ranked.end()                                                          ? *unfair
                                                            : ranked.back();
    const bool allTie = valueOf(best) == valueOf(worst) && best.ranked().met == worst.ranked().met;
    const LeastMakespan least = leastMakespanAmong(ranked);
    Message verdict = allTie ? Message("All %1 are equal in %2: %3%4.", {ranked.size(), metric.title, metric.text(valueOf(best)),
                                                                         optimalityClause(metric, valueOf(best), least)})
                             : comparisonVerdict(metric, best.ranked(), worst.ranked(), least);
    const auto isTied = [&](const ComparedEntrant& each) { return !isAheadOf(metric, best.ranked(), each.ranked()); };
    if (const auto ties = ranges::count_if(ranked, isTied) - 1; ties > 0 && !allTie && best.ranked().met > 0)
        verdict =
            joinSentences({verdict, Message("%select{%2 ties|%3 others tie}1 for first.", {ties > 1, ranked[1].name, ties})});
    std::vector<RankedEntrant> errors;
    for (const ComparedEntrant& each : ranked)
        if (const SweptMeasure* rate = sweptMeasure(*each.row, kErrorRateMetric)) errors.push_back({each.name, rate->mean});
    verdict = joinSentences({caveat, unequalErrorsSentence(metric, errors), verdict});
    section.line(verdict);
    section.data["sentence"] = verdict;
    if (const SweptMeasure* wait = sweptMeasure(*best.row, "mean(wait)"); allTie && wait != nullptr && wait->mean == 0)
        section.line(
            Message("No job waits on this cluster%hint{; fewer --nodes or --assume demand=2 give the schedulers a queue}."));
    if (metric.isBetter(valueOf(best), valueOf(worst))) addGapOf(worst, best, progress, section);
    return section;
}

}  // namespace

Message ownParametersSentence(const ScenarioFile& file) {
    if (!file.system || file.system->arguments.empty() || leadingSystemOf(file) != nullptr) return {};
    return Message("Only %1 has the scenario's parameters.", {file.system->name});
}

ReportSection verdictSection(const SystemComparison& plan, const std::vector<SweepResult>& results, const Progress& progress) {
    std::vector<ComparedEntrant> entrants;
    for (std::size_t i = 0; i < results.size(); ++i)
        for (const SweepRow& row : results[i].rows) entrants.push_back({plan.entrants[i].name, &plan.sweeps[i], &row});
    if (ranges::any_of(results, &SweepResult::cancelled)) return {};
    ReportSection section = verdictAmong(entrants, {}, progress, plan.unequalFailures);
    section.line(plan.omittedFaults);
    Messages own;
    for (const SweepPlan& each : plan.sweeps)
        if (Message said = ownParametersSentence(each.base->file); !said.empty()) own.push_back(std::move(said));
    if (own.size() == 1 && plan.sweeps.size() > 1) section.line(own.front());
    addParetoFront(entrants, {}, section);
    return section;
}

ReportSection verdictSection(const std::vector<ComparedRound>& rounds, const Contest& contest, const Progress& progress) {
    std::vector<std::vector<ComparedEntrant>> cases;
    std::vector<std::string> names;
    for (const ComparedRound& round : rounds) {
        const std::size_t networks = std::max<std::size_t>(1, round.plan.networks.size());  // which vary fastest in the rows
        const std::vector<SweepRow>& rows = round.result.rows;
        for (std::size_t network = 0; network < std::min(networks, rows.size()); ++network) {
            names.push_back(round.input + " on " + round.plan.base->platform->description() + ", " +
                            rows[network].network.text());
            cases.emplace_back();
            for (std::size_t row = network; row < rows.size(); row += networks)
                cases.back().push_back({rows[row].scheduler.text(), &round.plan, &rows[row]});
        }
    }
    ReportSection section =
        cases.size() == 1 ? verdictAmong(cases.front(), rounds.front().own, progress) : verdictOnRanks(contest);
    if (cases.size() == 1) addBrokenConstraints(cases.front(), section);
    addClairvoyance(rounds, section);
    for (std::size_t each = 0; each < cases.size(); ++each)
        addParetoFront(cases[each], cases.size() > 1 ? names[each] : "", section);
    return section;
}

}  // namespace loom
