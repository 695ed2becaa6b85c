// The accuracy and cost of any stopping rule for votes, with any number of classes. For two classes and unlimited answers, the
// formulas of crowd_formulas.h give the same results.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/function.h"

namespace loom::laws {

// Voters are independent and equally accurate. A wrong answer names any other class with the same chance.
struct Voters {
    double accuracy = 0;
    int classes = 2;
};

// The votes for one item. An answer weighs 1; what is there beforehand, such as a model's guess, may weigh otherwise.
struct VoteCounts {
    int answers = 0;
    double right = 0;
    std::vector<double> wrong = {};  // votes of the wrong classes that have any, the greatest first

    [[nodiscard]] double first() const;   // votes of the class with the most
    [[nodiscard]] double second() const;  // votes of the runner-up; equal to first() on a tie
    friend bool operator<(const VoteCounts& a, const VoteCounts& b);
};

enum class AfterVotes : std::uint8_t { askAnother, decide, askExpert };
// A rule must not distinguish the right class from the others.
using AskingRule = Function<AfterVotes(const VoteCounts&)>;

struct VotingOutcome {
    double right = 0;        // probability that the voters decide correctly; ties are broken at random
    double toExpert = 0;     // probability that the item goes to an expert
    double answers = 0;      // expected number of answers, excluding the expert's
    std::size_t counts = 0;  // vote counts that were followed
};

// Follows the Markov chain of the counts until the rule stops it. Where an answer leaves more than 12 different counts open,
// those less likely than 2e-5 pass their chance on to the others, which costs up to a few per cent of the answers; else it is
// exact. Returns nothing if it takes more than `maxCounts`, as it may with dozens of answers among many classes.
std::optional<VotingOutcome> votingOutcome(const Voters& voters, const AskingRule& rule, const VoteCounts& start = {},
                                           std::size_t maxCounts = 100'000);

// The chance that the class with the most votes is the true one, from equal priors.
double leaderPosterior(const Voters& voters, const VoteCounts& votes);

// Like trustedShare() of crowd_formulas.h, for a host of whose results only the share `first` is an item's first result; the
// others are always checked. Results after the 3,000th are trusted as often as that one.
double chanceOfTrust(double valid, int results, int needed, double first);

}  // namespace loom::laws
