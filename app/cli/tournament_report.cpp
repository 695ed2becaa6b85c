#include "app/cli/tournament_report.h"

#include <algorithm>
#include <cstdio>
#include <set>

#include "app/cli/output.h"
#include "core/tournament/tournament_file.h"
#include "sim/sweep/ranking.h"

namespace loom::cli {

namespace {

std::string schedulerNames(const TournamentQuestion& question, const std::vector<std::size_t>& schedulers) {
    std::string names;
    for (const std::size_t s : schedulers) names += (names.empty() ? "" : ", ") + question.schedulerName(s);
    return names;
}

std::string verdictOf(const TournamentQuestion& question, const Ranking& ranking) {
    if (ranking.trials == 0) return ranking.lostTrials > 0 ? "no scheduler finished" : "no seed is complete";
    const std::vector<std::size_t> contenders = ranking.contenders();
    if (contenders.empty()) return "no winner: every scheduler failed a run";
    const std::string first = question.schedulerName(ranking.order[0]);
    const SchedulerRank& second = ranking.ranks[ranking.order[1]];
    if (!second.ranked()) return first + " alone finished every run";
    if (ranking.winner())
        return first + " wins; next is " + question.schedulerName(ranking.order[1]) + ", " + percentDifference(second.ratio, 1);
    if (ranking.seeds < kLeastRankedSeeds) return "no winner: fewer than " + std::to_string(kLeastRankedSeeds) + " seeds";
    return "no winner among " + schedulerNames(question, contenders);
}

// Names whichever are fewer: those below it that it beats, or those that it does not.
std::string aheadOfText(const TournamentQuestion& question, const Ranking& ranking, std::size_t scheduler) {
    const std::vector<std::size_t> beaten = ranking.beatenBy(scheduler);
    if (beaten.empty()) return "none";
    std::vector<std::size_t> level(std::ranges::find(ranking.order, scheduler) + 1, ranking.order.end());
    std::erase_if(level, [&](std::size_t s) { return !ranking.ranks[s].ranked() || ranking.beats(scheduler, s); });
    if (level.empty()) return "all below";
    return beaten.size() <= level.size() ? schedulerNames(question, beaten) : "all below but " + schedulerNames(question, level);
}

void printRankTable(const TournamentQuestion& question, const Ranking& ranking) {
    Table table({"rank", "scheduler", "behind", "95 % interval", "fastest", "failed", "significantly ahead of"});
    for (const std::size_t s : ranking.order) {
        const SchedulerRank& rank = ranking.ranks[s];
        if (!rank.ranked()) {
            table.add({kNoFigure, question.schedulerName(s), kNoFigure, kNoFigure, kNoFigure, std::to_string(rank.failures)});
            continue;
        }
        table.add({std::to_string(rank.bestRank) + (rank.bestRank == rank.worstRank ? "" : "-" + std::to_string(rank.worstRank)),
                   question.schedulerName(s), percentDifference(rank.ratio, 1),
                   rank.ratioLow == rank.ratioHigh
                       ? kNoFigure
                       : percentDifference(rank.ratioLow, 1) + " to " + percentDifference(rank.ratioHigh, 1),
                   std::to_string(rank.fastest) + " of " + std::to_string(ranking.trials), "0",
                   aheadOfText(question, ranking, s)});
    }
    table.print();
}

void printRankMethod() {
    std::printf(
        "\nbehind: how much longer than the first (geometric mean)\n"
        "test: every two schedulers by a paired t-test over the seeds (log makespans), with Holm's correction at 5 %%\n"
        "rank: the places that the tests leave open; two whose ranks overlap differ only if the last column says so\n");
}

void printRankConditions(const TournamentQuestion& question) {
    std::set<std::string> networks;
    std::string names;
    for (const ScenarioFile& workflow : question.workflows)
        if (networks.insert(workflow.network.text()).second) names += (names.empty() ? "" : "; ") + workflow.network.text();
    std::printf("network: %s\n", names.c_str());
    const std::vector<OwnCluster> clusters = ownClusters(question);
    for (const OwnCluster& own : clusters) {
        std::string line = "own cluster: " + own.name;
        if (clusters.size() > 1)
            for (std::size_t i = 0; i < own.workflows.size(); ++i) line += (i == 0 ? " for " : ", ") + own.workflows[i];
        std::printf("%s\n", oneLine(line).c_str());
    }
}

void printSeedNotes(const TournamentRanking& ranking) {
    const std::size_t schedulers = ranking.overall.ranks.size();
    const auto steady = std::ranges::count(ranking.overall.ranks, true, &SchedulerRank::steady);
    if (steady > 1) {
        std::printf(
            "the seeds change nothing for %td of %zu schedulers: any difference between those counts, but for these cases "
            "only;\n",
            steady, schedulers);
    } else if (ranking.steady.cases > 0) {
        std::printf("the seeds change nothing in %zu of %zu cases", ranking.steady.cases, ranking.cases.size());
        if (ranking.steady.schedulers < schedulers)
            std::printf(" for %zu of %zu schedulers", ranking.steady.schedulers, schedulers);
        std::printf(": the intervals show only how the rest varies;\n");
    } else {
        return;
    }
    std::printf("a platform such as star[heterogeneity=uniform] draws other speeds under each seed\n");
}

}  // namespace

void printTournament(const Tournament& tournament) {
    const TournamentQuestion& question = tournament.question;
    const TournamentRanking ranking = rankTournament(tournament);
    std::printf("%s\n\n", verdictOf(question, ranking.overall).c_str());
    printRankTable(question, ranking.overall);
    printRankMethod();
    printRankConditions(question);
    printSeedNotes(ranking);
    if (ranking.overall.lostTrials > 0)
        std::printf("left out: %zu pairs of case and seed that no scheduler finished\n", ranking.overall.lostTrials);
    if (question.cases() > 1) {
        Table cases({"case", "result"});
        for (std::size_t c = 0; c < question.cases(); ++c)
            cases.add({question.caseName(c), verdictOf(question, ranking.cases[c])});
        std::printf("\n");
        cases.print();
    }
    if (const auto& reversal = ranking.reversal)
        std::printf("\nreversal: in %s, %s is %s behind %s\n", question.caseName(reversal->caseIndex).c_str(),
                    question.schedulerName(ranking.overall.order[0]).c_str(), percentDifference(reversal->ratio, 1).c_str(),
                    question.schedulerName(reversal->scheduler).c_str());
    std::printf("\n%s\n", tournamentCitation(tournament).c_str());
}

}  // namespace loom::cli
