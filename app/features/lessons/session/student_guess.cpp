#include "app/features/lessons/session/student_guess.h"

#include <algorithm>
#include <cassert>
#include <map>

#include "app/features/lessons/course/format/lesson_units.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::size_t kMaxHands = 10'000;

std::optional<double> guessOfClass(std::vector<double> hands, bool numbers) {
    if (hands.empty()) return std::nullopt;
    stableSort(hands);
    if (numbers) return hands[(hands.size() - 1) / 2];
    return std::ranges::max(hands, {},
                            [&](double hand) { return ranges::upper_bound(hands, hand) - ranges::lower_bound(hands, hand); });
}

}  // namespace

QString formOfAsk(const AskBlock& ask) {
    const double unit = ask.number ? lessonUnit(ask.number->unit).value_or(LessonUnit{}).size : 0;
    return toQString(codeOfAsk(ask)).remove(' ') + '|' + QString::number(unit);
}

bool StudentGuess::fits(const AskBlock& ask) const {
    const auto isValid = [&](double each) {
        return ask.number || (each >= 1 && each <= static_cast<double>(ask.choices.size()));
    };
    return form == formOfAsk(ask) && isValid(value.value_or(1)) && isValid(first.value_or(1)) && ranges::all_of(hands, isValid);
}

void StudentGuess::resizeHands(const AskBlock& ask, std::size_t count, double added) {
    hands.resize(std::min(kMaxHands, count), added);
    value = guessOfClass(hands, ask.number.has_value());
}

std::vector<double> StudentGuess::favourites(const AskBlock& ask) const {
    assert(value);
    std::map<double, std::size_t> votes;
    for (const double hand : hands) ++votes[hand];
    // A median is ambiguous only between two equally large groups.
    if (!votes.contains(*value) || (ask.number && votes.size() != 2)) return {*value};
    std::vector<double> leading;
    for (const auto& [each, count] : votes)
        if (count == votes.at(*value)) leading.push_back(each);
    return leading;
}

}  // namespace loom
