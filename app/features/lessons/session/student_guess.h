// The answer of one student, or the show of hands of a class, to one question of a lesson.
#pragma once

#include <optional>
#include <vector>

#include <QString>

#include "app/features/lessons/course/format/lesson.h"

namespace loom {

// A value is the number of a choice, counted from 1, or a number in the question's unit.
struct StudentGuess {
    std::optional<double> value{};
    std::optional<double> first{};  // set once a guess is committed; it never changes
    int sure = 0;                   // confidence from 1 to 3; 0 until it is stated
    int tries = 0;
    std::vector<double> hands{};  // the votes of a class, in the order they were counted
    QString form{};               // formOfAsk() at the time of the guess

    // False if the question was edited after the guess, or a value is not one of its choices.
    [[nodiscard]] bool fits(const AskBlock& ask) const;
    // Removes the last votes or adds votes for `added`. The value becomes the commonest choice, or the median number.
    void resizeHands(const AskBlock& ask, std::size_t count, double added = 0);
    // The value, which must be set, and all values that are tied with it in the vote.
    [[nodiscard]] std::vector<double> favourites(const AskBlock& ask) const;
};

// Identifies the conditions and the unit of a question, independently of its language.
QString formOfAsk(const AskBlock& ask);

}  // namespace loom
