// The mentions of one typed sentence, to be taken one by one, and its other words, to be accepted.
// What is wrong with them is noted; the first complaint counts.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/sentences/failure_mentions.h"

namespace loom {

class SentenceParts {
public:
    using Role = FailureMention::Role;
    struct Range {
        double low = 0, high = 1e9;
        bool whole = false;
    };
    static constexpr Range kTime{0, 1e9, false}, kSpan{1e-9, 1e9, false}, kLifetime{1e-9, 1e12, false}, kChance{0, 1, false},
        kFactor{1, 1e9, false}, kCount{1, 1e6, true};

    // Reports an error for digits that are neither a name nor a number.
    SentenceParts(std::string_view typed, const Scenario& scenario);

    // Whether one of the phrases (see typed_phrases.h) occurs outside the mentions.
    [[nodiscard]] bool about(std::string_view phrases) const;
    // Like about(), and marks the words as understood.
    bool accept(std::string_view phrases);
    [[nodiscard]] bool has(Role role) const { return peek(role) != nullptr; }
    [[nodiscard]] const FailureMention* peek(Role role) const;
    [[nodiscard]] const std::vector<FailureMention>& left() const { return said_.mentions; }

    std::optional<FailureMention> take(Role role);
    std::optional<double> number(Role role, const Range& range = kTime);
    // Removes and returns the mentions of these roles, in reading order.
    std::vector<FailureMention> takeAll(std::initializer_list<Role> roles);
    // Like takeAll(), for names that stand in one list. In "n1 fails at 5 s and n2 is back at 9 s" they do not.
    std::vector<FailureMention> takeList(std::initializer_list<Role> roles);
    // What such a list names, with blanks between; `otherwise` where there is none.
    std::string names(std::initializer_list<Role> roles, const std::string& otherwise = "*");

    // When the failure begins, by default at 0. With `repeats`, "every" is the time to its next beginning.
    Time start(FaultMoment& moment, bool repeats);
    // The repair time in seconds; 0 where there is no length, and then words such as "for good" are accepted.
    double repairTime();
    // The duration from a stated length or end, or never() if there is neither.
    Time lengthFrom(Time at, const FaultMoment& moment);
    FaultDistributions distributions();
    // `shape` is a number that follows it, or the parameter stays at its default.
    std::optional<Spec> distribution();

    void complain(const Message& sentence);
    void complainOf(const FailureMention& mention);
    // The error, if any: first words that were not accepted, then the first complaint, then an unused mention.
    [[nodiscard]] Message complaint();

private:
    MentionedFailure said_;
    std::optional<WallTime> begins_;
    Message complaint_;
    bool unreadable_ = false;  // the constructor has complained, which explains the words that are left
};

}  // namespace loom
