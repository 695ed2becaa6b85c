#include "core/features/crowd/model/redundancy.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom::laws {

namespace {

constexpr double kNegligibleChance = 1e-11;  // the probability that the rule has not stopped yet
// After each answer this many vote counts are followed, plus all that are at least as likely as kLikelyCounts.
constexpr std::size_t kSureCounts = 12;
constexpr double kLikelyCounts = 2e-5;

using VoteChances = std::map<VoteCounts, double>;

double chanceOfRightChoice(const VoteCounts& votes, int classes) {
    if (votes.right < votes.first()) return 0;
    return 1.0 / (votes.right == 0 ? classes : 1 + static_cast<int>(ranges::count(votes.wrong, votes.right)));
}

void addNextAnswer(const Voters& voters, const VoteCounts& votes, double chance, VoteChances& next) {
    const auto add = [&](double share, auto change) {
        if (!(share > 0)) return;
        VoteCounts after = votes;
        ++after.answers;
        change(after);
        std::ranges::sort(after.wrong, std::greater<>());
        next[std::move(after)] += chance * share;
    };
    add(voters.accuracy, [](VoteCounts& after) { ++after.right; });
    const double each = (1 - voters.accuracy) / (voters.classes - 1);
    for (std::size_t i = 0, equal = 0; i < votes.wrong.size(); i += equal) {
        equal = static_cast<std::size_t>(ranges::count(votes.wrong, votes.wrong[i]));
        add(each * static_cast<double>(equal), [i](VoteCounts& after) { ++after.wrong[i]; });
    }
    add(each * (voters.classes - 1 - static_cast<int>(votes.wrong.size())), [](VoteCounts& after) { after.wrong.push_back(1); });
}

// Returns the total probability of the vote counts that are kept.
double keepLikelyCounts(std::vector<const VoteChances::value_type*>& open) {
    stableSort(open, std::greater<>(), [](const auto* each) { return each->second; });
    double chance = 0;
    std::size_t kept = 0;
    for (; kept < open.size() && (kept < kSureCounts || open[kept]->second >= kLikelyCounts); ++kept)
        chance += open[kept]->second;
    open.resize(kept);
    return chance;
}

}  // namespace

double VoteCounts::first() const { return std::max(right, wrong.empty() ? 0 : wrong[0]); }

double VoteCounts::second() const {
    if (wrong.empty()) return 0;
    return right >= wrong[0] ? wrong[0] : std::max(right, wrong.size() > 1 ? wrong[1] : 0);
}

bool operator<(const VoteCounts& a, const VoteCounts& b) {
    if (a.answers != b.answers) return a.answers < b.answers;
    if (a.right != b.right) return a.right < b.right;
    for (std::size_t i = 0, common = std::min(a.wrong.size(), b.wrong.size()); i < common; ++i)
        if (a.wrong[i] != b.wrong[i]) return a.wrong[i] < b.wrong[i];
    return a.wrong.size() < b.wrong.size();
}

std::optional<VotingOutcome> votingOutcome(const Voters& voters, const AskingRule& rule, const VoteCounts& start,
                                           std::size_t maxCounts) {
    VotingOutcome outcome;
    for (VoteChances reached{{start, 1.0}}; !reached.empty();) {
        std::vector<const VoteChances::value_type*> open;
        double goesOn = 0;
        for (const auto& each : reached) {
            const AfterVotes step = rule(each.first);
            if (step == AfterVotes::decide) outcome.right += each.second * chanceOfRightChoice(each.first, voters.classes);
            if (step == AfterVotes::askExpert) outcome.toExpert += each.second;
            if (step != AfterVotes::askAnother) continue;
            goesOn += each.second;
            open.push_back(&each);
        }
        if (goesOn < kNegligibleChance) break;
        outcome.answers += goesOn;
        const double followed = keepLikelyCounts(open);
        if ((outcome.counts += open.size()) > maxCounts) return std::nullopt;
        VoteChances next;
        for (const auto* each : open) addNextAnswer(voters, each->first, each->second * goesOn / followed, next);
        reached = std::move(next);
    }
    return outcome;
}

double leaderPosterior(const Voters& voters, const VoteCounts& votes) {
    const double odds = voters.accuracy * (voters.classes - 1) / (1 - voters.accuracy), most = votes.first();
    double sum = std::pow(odds, votes.right - most);
    for (const double count : votes.wrong) sum += std::pow(odds, count - most);
    return 1 / (sum + (voters.classes - 1 - static_cast<int>(votes.wrong.size())) * std::pow(odds, -most));
}

double chanceOfTrust(double valid, int results, int needed, double first) {
    constexpr int kFollowedResults = 3000;
    std::vector<double> streaks{1};  // the chances of 0, 1, ... valid results in a row
    const int followed = std::min(results, kFollowedResults);
    double sum = 0, trusted = 0;
    for (int result = 0; result < followed; ++result) {
        double broken = 0;
        trusted = 0;
        if (streaks.back() > kNegligibleChance) streaks.push_back(0);
        const int longest = static_cast<int>(streaks.size()) - 1;
        for (int streak = longest; streak >= 0; --streak) {
            const double trust = streak >= std::max(needed, 1) ? 1 - 1.0 / streak : 0;
            const double checked = streaks[streak] * (1 - trust * first);
            trusted += streaks[streak] * trust;
            streaks[streak] -= checked;
            streaks[std::min(streak + 1, longest)] += checked * valid;
            broken += checked * (1 - valid);
        }
        streaks[0] += broken;
        sum += trusted;
    }
    return (sum + trusted * (results - followed)) / results;
}

}  // namespace loom::laws
