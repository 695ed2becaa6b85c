#include "core/features/sentences/failure_clocks.h"

#include <array>
#include <cmath>
#include <optional>

#include "core/base/ranges.h"
#include "core/features/sentences/typed_phrases.h"

namespace loom {

namespace {

constexpr double kHalfADay = kSecondsInDay / 2, kOnePm = kHalfADay + 3600;

struct TypedClock {
    FailureMention* time = nullptr;
    const FailureMention *day = nullptr, *part = nullptr;

    [[nodiscard]] bool saysAmOrPm() const { return saysPhrase(time->text, "am|pm|a.m.|p.m."); }
    [[nodiscard]] bool saysItsHalf() const { return part != nullptr || saysAmOrPm(); }
    // "2:30" may be in either half of the day; "02:30", "14:30" and "2:30 am" may not.
    [[nodiscard]] bool isOpen() const { return !saysItsHalf() && !time->text.starts_with('0') && time->value < kOnePm; }
    void moveNear(double second) const {
        if (std::abs(std::remainder(time->value - second, kSecondsInDay)) > kHalfADay / 2)
            time->value = std::fmod(time->value + kHalfADay, kSecondsInDay);
    }
};

// A word belongs to the next time, unless that is an end which follows it, as in "from 22:00 on Friday until 6:00". Behind
// the last of two times it could belong to either, unless it repeats or both are on one day.
TypedClock* clockOfWord(const FailureMention& word, std::vector<TypedClock>& clocks, std::string_view words) {
    const bool isDay = word.role == FailureMention::Role::day;
    TypedClock* earlier = nullptr;
    for (TypedClock& clock : clocks) {
        if (clock.time->begin < word.begin)
            earlier = &clock;
        else if (!saysPhrase(words.substr(word.begin, clock.time->begin - word.begin), "until|till|to|back|and|到|至"))
            return &clock;
    }
    if (!isDay || earlier == nullptr || clocks.front().day != nullptr || earlier == &clocks.front()) return earlier;
    const bool oneDay = saysPhrase(words, "from") && clocks.front().time->value < earlier->time->value;
    return oneDay || word.meaning == "weekly" || saysPhrase(words, "every|每") ? &clocks.front() : nullptr;
}

// "From 2 pm to 5:00", "from 2:00 to 5 pm" and "from 9:00 to 5:00" each last less than half a day.
void settleHalvesOfTheDay(const std::vector<TypedClock>& clocks) {
    for (const TypedClock& clock : clocks)
        if (clock.part != nullptr && !clock.saysAmOrPm() && clock.time->value < kOnePm) clock.moveNear(clock.part->value);
    if (clocks.size() != 2 || clocks[1].day != nullptr) return;
    const TypedClock &start = clocks[0], &end = clocks[1];
    if (start.isOpen() && end.saysItsHalf())
        start.moveNear(end.time->value - kHalfADay / 2);
    else if (end.isOpen() && (start.saysItsHalf() || (start.time->value < kOnePm && end.time->value < start.time->value)))
        end.moveNear(start.time->value + kHalfADay / 2);
}

}  // namespace

bool joinDaysToClocks(MentionedFailure& said, WallTime begins) {
    using Role = FailureMention::Role;
    std::vector<TypedClock> clocks;
    for (FailureMention& each : said.mentions)
        // The time has no date.
        if (each.role == Role::at && !each.meaning.empty() && each.meaning.find('-') == std::string::npos)
            clocks.push_back({&each});
    for (const FailureMention& word : said.mentions) {
        TypedClock* clock =
            word.role == Role::day || word.role == Role::dayPart ? clockOfWord(word, clocks, said.words) : nullptr;
        if (clock != nullptr) (word.role == Role::day ? clock->day : clock->part) = &word;
    }
    settleHalvesOfTheDay(clocks);
    bool weekly = false;
    std::vector<std::size_t> joined;
    for (const TypedClock& clock : clocks) {
        if (clock.part != nullptr) joined.push_back(clock.part->begin);
        clock.time->meaning = formatTimeOfDay(clock.time->value);
        if (clock.day == nullptr) continue;
        // Two o'clock on Tuesday night is on Wednesday.
        const bool pastMidnight = clock.part != nullptr && clock.part->value - clock.time->value > kHalfADay;
        double day = clock.day->value + (pastMidnight ? 1 : 0);
        if (clock.day->meaning == "relative") {
            if (day == 0 && clock.time->value < begins.secondsOfDay()) continue;  // that time has already passed today
            day += std::floor(begins.secondsOfWeek() / kSecondsInDay);
        }
        constexpr std::array kNames{"Mon ", "Tue ", "Wed ", "Thu ", "Fri ", "Sat ", "Sun "};
        clock.time->meaning.insert(0, kNames[static_cast<std::size_t>(day) % kNames.size()]);
        weekly = weekly || clock.day->meaning == "weekly";
        joined.push_back(clock.day->begin);
    }
    for (const std::size_t begin : joined)
        ranges::erase_if(said.mentions, [begin](const FailureMention& each) { return each.begin == begin; });
    return weekly;
}

}  // namespace loom
