// What the results of a tournament show. The method is described in resources/manual/explanations/tournaments.md.
#pragma once

#include <optional>
#include <vector>

#include "core/features/studies/rank_metric.h"
#include "core/features/studies/tournament.h"

namespace loom {

// With fewer seeds no difference counts as significant.
inline constexpr std::size_t kLeastRankedSeeds = 5;

struct SchedulerRank {
    std::size_t bestRank = 0, worstRank = 0;  // 95 % interval, simultaneous for all schedulers; 0: not ranked
    double makespan = 0;                      // s, geometric mean
    double ratio = 1;                         // its cost (see CostScale) relative to the first scheduler's
    double ratioLow = 1, ratioHigh = 1;       // 95 % interval of that, paired by seed
    std::size_t fastest = 0;                  // trials in which no ranked scheduler was faster
    std::size_t failures = 0;                 // trials that it did not finish and another did
    bool steady = false;                      // its score is the same under each of several seeds
    double value = 0;                         // of the tournament's metric, geometric mean
    std::size_t broken = 0;                   // trials in which it missed the deadline or the budget
    [[nodiscard]] bool ranked() const { return bestRank > 0; }
};

// A trial is one case under one seed. Only seeds whose runs are all done count.
struct Ranking {
    std::vector<SchedulerRank> ranks{};  // by scheduler
    std::vector<std::size_t> order{};    // fastest first, then those without a rank
    std::vector<bool> shownFaster{};     // [a * schedulers + b]
    std::size_t seeds = 0, trials = 0;
    std::size_t lostTrials = 0;  // finished by nobody, and left out
    bool seedsMatter = false;    // some ranked scheduler's score differs between seeds

    [[nodiscard]] bool beats(std::size_t a, std::size_t b) const { return shownFaster[a * ranks.size() + b]; }
    // The schedulers that `a` is significantly faster than, fastest first.
    [[nodiscard]] std::vector<std::size_t> beatenBy(std::size_t a) const;
    // The first, and the ranked ones that it is not shown to beat.
    [[nodiscard]] std::vector<std::size_t> contenders() const;
    // The scheduler that is significantly faster than every other ranked one.
    [[nodiscard]] std::optional<std::size_t> winner() const;
};

// The case in which the overall first is beaten by the largest factor.
struct Reversal {
    std::size_t caseIndex = 0;
    std::size_t scheduler = 0;  // the scheduler that beats it
    double ratio = 1;           // the overall first's makespan to that scheduler's
};

// The cases in which the seeds change nothing for two schedulers or more. They add nothing to the width of those intervals.
struct SteadyCases {
    std::size_t cases = 0;
    std::size_t schedulers = 0;  // the least number of such schedulers in any of these cases
};

struct TournamentRanking {
    Ranking overall{};
    std::vector<Ranking> cases{};
    std::optional<Reversal> reversal{};
    SteadyCases steady{};
    RankMetric metric{};  // "faster" means better in it
};

TournamentRanking rankTournament(const Tournament& tournament);

}  // namespace loom
