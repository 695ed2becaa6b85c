#include "sim/features/studies/sweep/tournament_description.h"

#include <algorithm>
#include <cassert>
#include <charconv>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/studies/tournament_file.h"
#include "core/io/report/write_data.h"

namespace loom {

TournamentDescription::TournamentDescription(const Tournament& tournament)
    : TournamentDescription({std::shared_ptr<void>(), &tournament},  // owns nothing
                            std::make_shared<const TournamentRanking>(rankTournament(tournament)), {}) {}

TournamentDescription::TournamentDescription(std::shared_ptr<const Tournament> tournament,
                                             std::shared_ptr<const TournamentRanking> ranking, TournamentNames names)
    : tournament_(std::move(tournament)), ranking_(std::move(ranking)), names_(std::move(names)) {
    assert(ranking_->cases.size() == tournament_->question.cases());
}

std::string TournamentDescription::schedulerName(std::size_t scheduler) const {
    return names_.ofScheduler ? names_.ofScheduler(scheduler) : tournament_->question.schedulerName(scheduler);
}

std::string TournamentDescription::caseName(std::size_t caseIndex) const {
    return names_.ofCase ? names_.ofCase(caseIndex) : tournament_->question.caseName(caseIndex);
}

Message TournamentDescription::verdict(const Ranking& of) const {
    if (of.trials == 0) return of.lostTrials > 0 ? Text("No scheduler finished a run.") : Text("No seed is complete yet.");
    const std::vector<std::size_t> contenders = of.contenders();
    if (contenders.empty()) return Text("No winner: every scheduler failed in some run.");
    const std::string first = schedulerName(of.order[0]);
    const SchedulerRank& second = of.ranks[of.order[1]];
    if (of.ranks[of.order[0]].broken == of.trials) return Text("No winner: none keeps the deadline and the budget in any run.");
    if (!second.ranked() && second.failures == 0)
        return Message("%1 wins, because the others miss the deadline or the budget more often.", {first});
    if (!second.ranked()) return Message("Only %1 finished every run that counts.", {first});
    const RankMetric& metric = ranking_->metric;
    if (of.winner() && !metric.isMakespan() && (of.trials > of.seeds || of.seedsMatter))
        return Message("%1 is best on average in %2, and %3 is next.", {first, metric.title, schedulerName(of.order[1])});
    if (of.winner() && !metric.isMakespan())
        return comparisonVerdict(metric, {first, of.ranks[of.order[0]].value}, {schedulerName(of.order[1]), second.value}, {});
    if (of.winner())
        return Message(of.trials > of.seeds ? Text("%1 is best on average: the next, %2, takes %3 longer.")
                                            : Text("%1 is best here: the next, %2, takes %3 longer."),
                       {first, schedulerName(of.order[1]), excessPercent(second.ratio)});
    if (of.seeds < kLeastRankedSeeds) return Message("No winner: that takes at least %1 seeds.", {kLeastRankedSeeds});
    Messages names;
    names.reserve(contenders.size());
    for (const std::size_t s : contenders) names.push_back(Message::verbatim(schedulerName(s)));
    const Message who = names.size() > names_.maxListed ? Message("%1 schedulers", {names.size()}) : joinAsList(names);
    const bool equal = ranges::all_of(contenders, [&](std::size_t s) { return of.ranks[s].ratioHigh == 1; });
    return equal
               ? Message("No single winner: %1 are %select{equal in %3|equally fast}2.", {who, metric.isMakespan(), metric.title})
               : Message("No clear winner: %1 seeds do not tell %2 apart.", {of.seeds, who});
}

Message TournamentDescription::reversal() const {
    const std::optional<Reversal>& found = ranking_->reversal;
    if (!found) return {};
    return Message("The order is reversed with %1: there %2 %select{is %3 behind|takes %3 longer than}5 %4.",
                   {caseName(found->caseIndex), schedulerName(ranking_->overall.order[0]), excessPercent(found->ratio),
                    schedulerName(found->scheduler), ranking_->metric.isMakespan()});
}

// Tells of the case and seed in which the numbers of unfinished tasks differ most.
Message TournamentDescription::unequalWork() const {
    const TournamentQuestion& question = tournament_->question;
    Message said;
    std::uint64_t widest = 0;
    for (std::size_t trial = 0; trial < question.cases() * question.seeds; ++trial) {
        const std::size_t caseIndex = trial / question.seeds, repetition = trial % question.seeds;
        std::vector<std::pair<std::uint64_t, std::size_t>> counts;  // each with its scheduler
        for (std::size_t s = 0; s < question.schedulers.size(); ++s)
            if (const TournamentResult& result = tournament_->results[question.runOf({caseIndex, s, repetition})];
                result.finished())
                counts.emplace_back(result.unfinished, s);
        if (counts.empty()) continue;
        const auto [fewest, most] = std::ranges::minmax(counts);
        if (most.first - fewest.first <= widest) continue;
        widest = most.first - fewest.first;
        const RankedEntrant ends[]{{schedulerName(fewest.second), static_cast<double>(fewest.first)},
                                   {schedulerName(most.second), static_cast<double>(most.first)}};
        if (const Message sentence = unequalWorkSentence(ranking_->metric, ends); !sentence.empty())
            said = Message("%1 That is for %2 and seed %3.",
                           {sentence, caseName(caseIndex), std::to_string(question.seed + repetition)});
    }
    return said;
}

Message TournamentDescription::lostTrials() const {
    const std::size_t lost = ranking_->overall.lostTrials;
    return lost == 0 ? Message() : Message("Pairs of case and seed that nobody finished, left out: %1.", {lost});
}

Message TournamentDescription::seedNote() const {
    const std::size_t schedulers = ranking_->overall.ranks.size(), cases = ranking_->cases.size();
    if (const auto steady = ranges::count(ranking_->overall.ranks, true, &SchedulerRank::steady); steady > 1)
        return Message("the seeds change nothing for %1 of %2 schedulers", {steady, schedulers});
    const SteadyCases& steady = ranking_->steady;
    if (steady.cases == 0) return {};
    if (steady.schedulers == schedulers) return Message("the seeds change nothing in %1 of %2 cases", {steady.cases, cases});
    return Message("the seeds change nothing in %1 of %2 cases for %3 of %4 schedulers",
                   {steady.cases, cases, steady.schedulers, schedulers});
}

// Names whichever are fewer: those below the scheduler that it beats, or those that it does not.
Message TournamentDescription::aheadOf(const Ranking& of, std::size_t scheduler) const {
    const std::vector<std::size_t> beaten = of.beatenBy(scheduler);
    if (beaten.empty()) return Text("none");
    std::vector<std::size_t> level(ranges::find(of.order, scheduler) + 1, of.order.end());
    ranges::erase_if(level, [&](std::size_t s) { return !of.ranks[s].ranked() || of.beats(scheduler, s); });
    if (level.empty()) return Text("all below");
    const bool namesBeaten = beaten.size() <= level.size();
    Messages names;
    for (const std::size_t s : namesBeaten ? beaten : level) names.push_back(Message::verbatim(schedulerName(s)));
    const Message list = joinMessages(names, Text("%1, %2", "list"));
    return namesBeaten ? list : Message("all below but %1", {list});
}

ReportTable TournamentDescription::rankTable(const Ranking& of) const {
    const RankMetric& metric = ranking_->metric;
    ReportTable table({{"", Text("rank", "tournament")},
                       {"scheduler", Text("scheduler")},
                       {"bestRank"},
                       {"worstRank"},
                       {"makespan", {}, nullptr, "s"},
                       {"ratio", Text("behind"), [](double ratio) { return percentDifference(ratio, 1); }},
                       {"ratioLow"},
                       {"ratioHigh"},
                       {"", Text("95 % interval")},
                       {"fastest", metric.isMakespan() ? Text("fastest") : Text("best in")},
                       {"failures", Text("failed")},
                       {"", Text("significantly ahead of")},
                       {"failure"}});
    if (!metric.isMakespan()) table.columns.push_back({"value", Message("%1, geometric mean", {metric.title})});
    const bool hasBroken = ranges::any_of(ranking_->overall.ranks, [](const SchedulerRank& each) { return each.broken > 0; });
    if (hasBroken) table.columns.push_back({"constraintsMet", Text("deadline and budget met")});
    const auto add = [&](ReportRow row, const SchedulerRank& rank) {
        const std::size_t met = of.trials - rank.failures - rank.broken;
        if (hasBroken) {
            row.resize(table.columns.size() - 1, ReportCell::absent());
            row.emplace_back(met, Message("%1 of %2", {met, of.trials}));
        }
        table.add(std::move(row));
    };
    const ReportCell none;
    for (const std::size_t s : of.order) {
        const SchedulerRank& rank = of.ranks[s];
        const ReportCell name(tournament_->question.schedulerName(s), schedulerName(s));
        if (!rank.ranked()) {
            add({none, name, none, none, none, none, none, none, none, none, rank.failures, ReportCell::absent(),
                 rank.failures > 0 ? "did not finish every run" : "misses the deadline or the budget more often than the first"},
                rank);
            continue;
        }
        const std::string worst = rank.bestRank == rank.worstRank ? "" : "-" + std::to_string(rank.worstRank);
        const Message interval("%1 to %2", {percentDifference(rank.ratioLow, 1), percentDifference(rank.ratioHigh, 1)});
        ReportRow row(
            {std::to_string(rank.bestRank) + worst, name, rank.bestRank, rank.worstRank, rank.makespan,
             rank.ratio > 1 && of.ranks[of.order[0]].value == 0 ? ReportCell(rank.ratio, kNoFigure) : ReportCell(rank.ratio),
             of.seeds > 1 ? rank.ratioLow : none, of.seeds > 1 ? rank.ratioHigh : none,
             rank.ratioLow == rank.ratioHigh ? none : interval,
             ReportCell(rank.fastest, Message("%1 of %2", {rank.fastest, of.trials})), rank.failures, aheadOf(of, s)});
        if (!metric.isMakespan()) row.insert(row.end(), {ReportCell::absent(), ReportCell(rank.value, metric.text(rank.value))});
        add(std::move(row), rank);
    }
    return table;
}

ReportValue TournamentDescription::caseRows() const {
    const TournamentQuestion& question = tournament_->question;
    ReportValue rows = ReportValue::list();
    for (std::size_t c = 0; c < question.cases(); ++c)
        appendTableRows(
            rankTable(ranking_->cases[c]),
            ReportValue::object({{"workflow", question.workflowOf(c).name}, {"cluster", clusterName(question.clusterOf(c))}}),
            rows);
    return rows;
}

ReportTable TournamentDescription::runTable() const {
    const auto row = [self = *this](std::size_t run) -> ReportRow {
        const TournamentQuestion& question = self.tournament_->question;
        const TournamentCell at = question.cellOf(run);
        const TournamentResult& result = self.tournament_->results[run];
        const std::uint64_t seed = question.seed + at.repetition;
        ReportRow cells{question.workflowOf(at.caseIndex).name,
                        clusterName(question.clusterOf(at.caseIndex)),
                        self.caseName(at.caseIndex),
                        ReportCell(question.schedulerName(at.scheduler), self.schedulerName(at.scheduler)),
                        seed,
                        std::to_string(seed),  // a window would copy the number as a double, which rounds large seeds
                        result.finished() ? ReportCell(result.makespan) : ReportCell(),
                        result.fingerprint,
                        result.failure};
        if (const RankMetric& metric = self.ranking_->metric; !metric.isMakespan())
            cells.push_back(result.finished() ? ReportCell(result.value, metric.text(result.value)) : ReportCell());
        return cells;
    };
    ReportTable table{{{"workflow"},
                       {"cluster"},
                       {"", Text("case")},
                       {"scheduler", Text("scheduler")},
                       {"seed"},
                       {"", Text("seed")},
                       {"makespan", Text("makespan"), seconds, "s"},
                       {"fingerprint", Text("fingerprint")},
                       {"failure", Text("failure", "why a run failed")}},
                      tournament_->results.size(),
                      row};
    if (!ranking_->metric.isMakespan()) table.columns.push_back({"value", ranking_->metric.title});
    return table;
}

ReportValue TournamentDescription::runRows() const {
    std::vector<std::size_t> done;
    for (std::size_t run = 0; run < tournament_->results.size(); ++run)
        if (tournament_->results[run].done) done.push_back(run);
    return ReportValue::listOnDemand(done.size(), [done, table = runTable()](std::size_t i) { return table.data(done[i]); });
}

// JSON was released with the keys in another order than CSV has them, and without those that have no value.
ReportValue TournamentDescription::rankingData(const Ranking& of) const {
    const TournamentQuestion& question = tournament_->question;
    const ReportTable table = rankTable(of);
    ReportValue ranks = ReportValue::list();
    for (std::size_t place = 0; place < table.size(); ++place) {
        ReportValue all = table.data(place), row;
        for (const char* key :
             {"scheduler", "failures", "bestRank", "worstRank", "makespan", "ratio", "fastest", "ratioLow", "ratioHigh", "value"})
            if (all[key].kind() != ReportValue::Kind::null) row[key] = all[key];
        row["aheadOf"] = ReportValue::list();
        for (const std::size_t beaten : of.beatenBy(of.order[place])) row["aheadOf"].add(question.schedulerName(beaten));
        ranks.add(std::move(row));
    }
    const std::optional<std::size_t> winner = of.winner();
    return ReportValue::object({{"winner", winner ? ReportValue(question.schedulerName(*winner)) : ReportValue()},
                                {"seeds", of.seeds},
                                {"trials", of.trials},
                                {"lostTrials", of.lostTrials},
                                {"ranks", ranks}});
}

ReportValue TournamentDescription::data() const {
    const TournamentQuestion& question = tournament_->question;
    ReportValue all = ReportValue::object({{"name", question.name},
                                           {"version", tournament_->version},
                                           {"digest", tournamentDigest(*tournament_)},
                                           {"citation", tournamentCitation(*tournament_)},
                                           {"runs", question.runs()},
                                           {"runsDone", tournament_->runsDone()}});
    all.merge(rankingData(ranking_->overall));
    all["cases"] = ReportValue::listOnDemand(question.cases(), [self = *this](std::size_t c) {
        ReportValue row = ReportValue::object({{"case", self.tournament_->question.caseName(c)}});
        row.merge(self.rankingData(self.ranking_->cases[c]));
        return row;
    });
    all["rankBy"] = question.rankBy;
    all["reversal"] = nullptr;
    if (const std::optional<Reversal>& found = ranking_->reversal)
        all["reversal"] = ReportValue::object({{"case", question.caseName(found->caseIndex)},
                                               {"scheduler", question.schedulerName(found->scheduler)},
                                               {"ratio", found->ratio}});
    return all;
}

Message excessPercent(double ratio, int digits) {
    const double percent = std::abs(ratio - 1) * 100;
    int decimals = 0;
    if (percent > 0 && std::isfinite(percent))
        decimals = std::clamp(digits - 1 - static_cast<int>(std::floor(std::log10(percent))), percent < 1000 ? 1 : 0, 6 + digits);
    char text[400];  // the largest double has 309 digits before the point
    const auto written = std::to_chars(text, std::end(text), percent, std::chars_format::fixed, decimals);
    return Message("%1 %", {std::string(text, written.ptr)});
}

Messages tournamentMethod() {
    return {Text("Every two schedulers are compared by a paired t-test over the seeds, on the mean logarithm of their results, "
                 "with Holm's correction at 5 %. The ranks hold for the chosen cases, each with equal weight. If a result is 0 "
                 "or less, "
                 "all are first raised until the least is a hundredth of their range."),
            Text("A rank interval holds the places that the tests leave open. Two schedulers whose intervals overlap differ only "
                 "if one is significantly ahead of the other.")};
}

}  // namespace loom
