#include "sim/features/studies/sweep/ranking.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <span>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/statistics.h"
#include "sim/features/studies/sweep/contest.h"
#include "sim/features/studies/sweep/rank_tests.h"

namespace loom {

namespace {

constexpr double kShortestMakespan = 1e-9;  // s; one tick, so that an empty run has a logarithm
constexpr double kRoundingNoise = 1e-12;    // of a mean of logarithms

using TrialResults = std::span<const TournamentResult>;  // by scheduler
using SeedScores = std::vector<double>;

// Groups the trials by seed, and counts trials and failures into `ranking`.
std::vector<std::vector<TrialResults>> countedTrials(const Tournament& tournament, std::size_t firstCase, std::size_t cases,
                                                     Ranking& ranking) {
    const std::size_t schedulers = ranking.ranks.size();
    std::vector<std::vector<TrialResults>> bySeed;
    for (std::size_t seed = 0; seed < tournament.question.seeds; ++seed) {
        const TrialResults all(&tournament.results[tournament.question.runOf({firstCase, 0, seed})], cases * schedulers);
        if (!ranges::all_of(all, &TournamentResult::done)) continue;
        std::vector<TrialResults> trials;
        for (std::size_t c = 0; c < cases; ++c) {
            const TrialResults trial = all.subspan(c * schedulers, schedulers);
            if (ranges::none_of(trial, &TournamentResult::finished)) continue;
            for (std::size_t s = 0; s < schedulers; ++s) {
                ranking.ranks[s].failures += trial[s].finished() ? 0 : 1;
                ranking.ranks[s].broken += trial[s].isBroken ? 1 : 0;
            }
            trials.push_back(trial);
        }
        ranking.trials += trials.size();
        ranking.lostTrials += cases - trials.size();
        if (!trials.empty()) bySeed.push_back(std::move(trials));
    }
    ranking.seeds = bySeed.size();
    return bySeed;
}

// By scheduler, for those of `field`. Notes their makespans and how often each was fastest.
std::vector<SeedScores> scoreField(const std::vector<std::vector<TrialResults>>& bySeed, const std::vector<std::size_t>& field,
                                   const RankMetric& metric, Ranking& ranking) {
    std::vector<double> values;
    const auto valueOf = [&](const TournamentResult& run) {
        return metric.isMakespan() ? std::max(run.makespan, kShortestMakespan) : run.value;
    };
    for (const std::vector<TrialResults>& trials : bySeed)
        for (const TrialResults trial : trials)
            for (const std::size_t s : field) values.push_back(valueOf(trial[s]));
    const CostScale scale(metric, values);
    std::vector<SeedScores> scores(ranking.ranks.size(), SeedScores(bySeed.size())), lengths = scores;
    std::vector<ContestCase> cases;
    for (std::size_t seed = 0; seed < bySeed.size(); ++seed)
        for (const TrialResults trial : bySeed[seed]) {
            std::vector<double>& costs = cases.emplace_back().makespans;
            const auto trials = static_cast<double>(bySeed[seed].size());
            for (const std::size_t s : field) {
                costs.push_back(scale.costOf(valueOf(trial[s])));
                scores[s][seed] += std::log(costs.back()) / trials;
                lengths[s][seed] += std::log(std::max(trial[s].makespan, kShortestMakespan)) / trials;
            }
        }
    const std::vector<Standing> standings = Contest(std::vector<std::string>(field.size()), std::move(cases)).standings();
    for (std::size_t i = 0; i < field.size(); ++i) {
        const SeedScores& own = scores[field[i]];
        ranking.ranks[field[i]] = {.bestRank = 1,
                                   .worstRank = field.size(),
                                   .makespan = std::exp(mean(lengths[field[i]])),
                                   .fastest = standings[i].best,
                                   .value = scale.valueOf(std::exp(mean(own))),
                                   .broken = ranking.ranks[field[i]].broken};
        ranking.ranks[field[i]].steady = own.size() > 1 && std::ranges::min(own) == std::ranges::max(own);
        ranking.seedsMatter |= std::ranges::min(own) != std::ranges::max(own);
    }
    return scores;
}

// Takes the rank from those that would lead only by missing the deadline or the budget more often. Returns whether there are any.
bool dropBrokenLeaders(std::vector<std::size_t>& field, const RankMetric& metric, Ranking& ranking) {
    if (field.empty()) return false;
    const auto entrant = [&](std::size_t s) {
        return RankedEntrant{{}, ranking.ranks[s].value, -static_cast<double>(ranking.ranks[s].broken)};
    };
    const RankedEntrant best =
        entrant(std::ranges::min(field, [&](std::size_t a, std::size_t b) { return isAheadOf(metric, entrant(a), entrant(b)); }));
    return std::erase_if(field, [&](std::size_t s) {
               const bool leads = entrant(s).met < best.met && !metric.isBetter(best.value, entrant(s).value);
               if (leads) ranking.ranks[s] = {.steady = ranking.ranks[s].steady, .broken = ranking.ranks[s].broken};
               return leads;
           }) > 0;
}

SeedScores pairedDifferences(const SeedScores& a, const SeedScores& b) {
    SeedScores differences(a.size());
    std::ranges::transform(a, b, differences.begin(),
                           [](double x, double y) { return std::abs(x - y) < kRoundingNoise ? 0 : x - y; });
    return differences;
}

// Holm's step-down procedure over all pairs of `field`, which is sorted fastest first.
void narrowIntervals(const std::vector<SeedScores>& scores, std::span<const std::size_t> field, Ranking& ranking) {
    std::vector<std::pair<std::size_t, std::size_t>> pairs;
    std::vector<double> pValues;
    for (std::size_t i = 0; i < field.size(); ++i)
        for (std::size_t j = i + 1; j < field.size(); ++j) {
            pairs.emplace_back(field[i], field[j]);
            pValues.push_back(zeroMeanPValue(pairedDifferences(scores[field[i]], scores[field[j]])));
        }
    pValues = holmCorrected(pValues);
    for (std::size_t i = 0; i < pairs.size(); ++i) {
        if (pValues[i] > 0.05) continue;
        const auto [faster, slower] = pairs[i];
        ranking.shownFaster[faster * ranking.ranks.size() + slower] = true;
        --ranking.ranks[faster].worstRank;
        ++ranking.ranks[slower].bestRank;
    }
}

Ranking rankCases(const Tournament& tournament, std::size_t firstCase, std::size_t cases) {
    const std::size_t schedulers = tournament.question.schedulers.size();
    Ranking ranking{std::vector<SchedulerRank>(schedulers), std::vector<std::size_t>(schedulers),
                    std::vector<bool>(schedulers * schedulers)};
    std::iota(ranking.order.begin(), ranking.order.end(), 0);
    const auto bySeed = countedTrials(tournament, firstCase, cases, ranking);
    if (bySeed.empty()) return ranking;
    std::vector<std::size_t> field = ranking.order;
    ranges::erase_if(field, [&](std::size_t s) { return ranking.ranks[s].failures > 0; });
    const RankMetric metric = tournament.question.metric();
    std::vector<SeedScores> scores = scoreField(bySeed, field, metric, ranking);
    if (dropBrokenLeaders(field, metric, ranking)) scores = scoreField(bySeed, field, metric, ranking);
    std::ranges::sort(ranking.order, {}, [&](std::size_t s) {
        return std::tuple(ranking.ranks[s].failures, !ranking.ranks[s].ranked(),
                          (metric.prefersMore ? -1 : 1) * ranking.ranks[s].value, s);
    });
    for (const std::size_t s : field) {
        const SeedScores behind = pairedDifferences(scores[s], scores[ranking.order.front()]);
        const double centre = mean(behind), half = halfWidth95(behind);
        SchedulerRank& rank = ranking.ranks[s];
        rank.ratio = std::exp(centre);
        rank.ratioLow = half < kRoundingNoise ? rank.ratio : std::exp(centre - half);
        rank.ratioHigh = half < kRoundingNoise ? rank.ratio : std::exp(centre + half);
    }
    if (ranking.seeds >= kLeastRankedSeeds) narrowIntervals(scores, std::span(ranking.order).first(field.size()), ranking);
    return ranking;
}

}  // namespace

std::vector<std::size_t> Ranking::beatenBy(std::size_t a) const {
    std::vector<std::size_t> found = order;
    ranges::erase_if(found, [&](std::size_t s) { return !beats(a, s); });
    return found;
}

std::vector<std::size_t> Ranking::contenders() const {
    std::vector<std::size_t> found = order;
    ranges::erase_if(found, [&](std::size_t s) { return !ranks[s].ranked() || beats(order.front(), s); });
    return found;
}

std::optional<std::size_t> Ranking::winner() const {
    return ranks[order.front()].worstRank == 1 && ranks[order.front()].broken < trials ? std::optional(order.front())
                                                                                       : std::nullopt;
}

TournamentRanking rankTournament(const Tournament& tournament) {
    TournamentRanking all{rankCases(tournament, 0, tournament.question.cases())};
    all.metric = tournament.question.metric();
    const std::size_t first = all.overall.order.front();
    for (std::size_t c = 0; c < tournament.question.cases(); ++c) {
        const Ranking& here = all.cases.emplace_back(rankCases(tournament, c, 1));
        if (const auto steady = static_cast<std::size_t>(ranges::count(here.ranks, true, &SchedulerRank::steady)); steady > 1)
            all.steady = {all.steady.cases + 1, all.steady.cases == 0 ? steady : std::min(steady, all.steady.schedulers)};
        const auto rival = ranges::find_if(here.order, [&](std::size_t s) { return here.beats(s, first); });
        if (!all.overall.ranks[first].ranked() || rival == here.order.end()) continue;
        const double ratio = here.ranks[first].ratio / here.ranks[*rival].ratio;
        if (!all.reversal || ratio > all.reversal->ratio) all.reversal = Reversal{c, *rival, ratio};
    }
    return all;
}

}  // namespace loom
