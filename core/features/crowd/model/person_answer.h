// What a person answers to an item and how long it takes. Pure functions: a draw depends on the seed, the person and the item
// alone, so that policies are compared on the same answers.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/base/time.h"
#include "core/features/crowd/model/label_set.h"
#include "core/features/crowd/model/person.h"

namespace loom {

struct AskedItem {
    std::uint32_t number = 0;  // the item's key among the items of a run
    std::size_t classes = 2;
    Label truth = 0;        // one of the classes
    double difficulty = 0;  // LabelItem::difficulty
    double length = 1;      // LabelItem::length
};

// A person's learning and fatigue so far. The caller keeps one per person.
class Practice {
public:
    // Call this after every answer. A gap of kBreak before `shown` ends tiredness.
    void note(const Person& person, Time shown, Time answered);

    [[nodiscard]] std::uint32_t answers() const { return answers_; }
    // The accuracy that is lost on an item shown at that time.
    [[nodiscard]] double tiredness(const Person& person, Time shown) const;

    static constexpr Time kBreak = Time::fromNanoseconds(1'000'000'000LL * 15 * 60);

private:
    std::uint32_t answers_ = 0, tiredAnswers_ = 0;
    Time began_, last_;  // start and end of the work since the last break
};

struct PersonReply {
    Label label = 0;
    double seconds = 0;      // positive
    bool abandoned = false;  // no answer comes; the person gives up after `seconds`
};

// The person must not be of the kind `you`, whose answers are recorded.
[[nodiscard]] PersonReply replyOf(const Person& person, const AskedItem& item, std::uint64_t seed, const Practice& practice = {},
                                  Time shown = {});

// The chance that replyOf() gives the truth: 1/K + (1 - 1/K) logistic(skill - difficulty), with the skill at which difficulty 0
// gives exactly the person's accuracy. Below 1/K the curve is mirrored. Tiredness leads towards 1/K and not beyond it.
[[nodiscard]] double chanceOfRight(const Person& person, const AskedItem& item, double tiredness = 0);
// The accuracy of a rested person at difficulty 0, with equally frequent classes.
[[nodiscard]] double accuracyOf(const Person& person, std::size_t classes);
// Whether the person is equally accurate on all classes and errs evenly, as the voting formulas assume.
[[nodiscard]] bool isOneCoin(const Person& person);
// The mean time in s of the first `answers` answers to items of length 1.
[[nodiscard]] double meanAnswerTime(const Person& person, double answers = 1);

}  // namespace loom
