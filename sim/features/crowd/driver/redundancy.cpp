#include "sim/features/crowd/driver/redundancy.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "core/base/rng.h"

namespace loom {

namespace {

std::uint32_t answersLacking(double points) { return static_cast<std::uint32_t>(std::max(0.0, std::ceil(points - 1e-9))); }

// BOINC, set_trust() in sched/sched_send.cpp: from CONS_VALID_UNREPLICATED = 10 valid results in a row, a host's next result is
// checked only with a probability of one over their number.
bool isTrusted(const CrowdBoard& board, std::uint32_t person, std::uint32_t item, std::uint64_t seed) {
    const std::uint32_t streak = board.people[person].streak;
    return streak >= board.plan.settings.trustAfter && RandomStream(seed, Purpose::asking, item).uniform() > 1.0 / streak;
}

ItemRuling ruleByPosterior(const CrowdBoard& board, std::uint32_t item) {
    const CrowdSettings& settings = board.plan.settings;
    const ItemBelief belief = board.belief(item, settings.modelVotes);
    const bool sure = belief.posterior >= settings.confidence - 1e-7;  // the posterior is rounded to 24 bits
    return {sure ? 0U : 1U, belief.label, belief.tied, CrowdRule::byPosterior, belief.posterior};
}

ItemRuling ruleByVotes(const CrowdBoard& board, std::uint32_t item, std::uint64_t seed) {
    const CrowdSettings& settings = board.plan.settings;
    const double modelWeight = settings.redundancy == CrowdRedundancy::points ? settings.modelPoints
                               : settings.modelVotes                          ? 1
                                                                              : 0;
    const std::vector<ClassScore> ranked = board.tally(item, modelWeight);
    const ClassScore first = ranked.empty() ? ClassScore{kNoLabel} : ranked[0];
    const double lead = first.score - (ranked.size() > 1 ? ranked[1].score : 0);
    const auto ruling = [&](CrowdRule rule, double lacking, double measure = 0) {
        return ItemRuling{answersLacking(lacking), first.label, ranked.size() > 1 && lead == 0, rule, measure};
    };
    const std::vector<BoardVote>& votes = board.items[item].votes;
    switch (settings.redundancy) {
        case CrowdRedundancy::lead:
            return ruling(CrowdRule::byLead, settings.lead - lead, lead);
        case CrowdRedundancy::points:
            return ruling(CrowdRule::byPoints, settings.points - first.score, first.score);
        case CrowdRedundancy::trust:  // whether a second answer is needed depends on who gives the first
            if (votes.empty()) return ruling(CrowdRule::byTrust, 1);
            if (votes.size() == 1 && isTrusted(board, votes[0].person, item, seed))
                return {0, votes[0].label, false, CrowdRule::byTrust, static_cast<double>(board.people[votes[0].person].streak)};
            [[fallthrough]];
        case CrowdRedundancy::firstTo:
            return ruling(CrowdRule::byQuorum, settings.quorum - first.score);
        default: {
            double lacking = settings.answers;
            for (const ClassScore& each : ranked) lacking -= each.score;
            return ruling(CrowdRule::byCount, lacking);
        }
    }
}

}  // namespace

ItemRuling ruleOnItem(const CrowdBoard& board, std::uint32_t item, std::uint64_t seed) {
    const std::vector<BoardVote>& votes = board.items[item].votes;
    if (!votes.empty() && board.plan.people[votes.back().person].adjudicates)
        return {0, votes.back().label, false, CrowdRule::byExpert};
    ItemRuling ruling = board.plan.settings.redundancy == CrowdRedundancy::posterior ? ruleByPosterior(board, item)
                                                                                     : ruleByVotes(board, item, seed);
    if (votes.empty()) ruling.more = std::max(ruling.more, 1U);
    return ruling;
}

}  // namespace loom
