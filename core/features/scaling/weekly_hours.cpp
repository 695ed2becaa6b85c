#include "core/features/scaling/weekly_hours.h"

#include <algorithm>
#include <sstream>
#include <string>

#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr int kTimetableDays = 7;

Result<int> timetableDay(const std::string& name) {
    const Result<WallTime> day = parseWallTime(name + " 00:00");
    if (!day || day->dated || name.empty())
        return failure("'%1' is not a day of the week; write Mon, Tue, Wed, Thu, Fri, Sat or Sun", {name});
    return static_cast<int>(day->secondsOfWeek() / kSecondsInDay);
}

// Parses "a-b", or "a" as both ends.
std::pair<std::string, std::string> timetableRange(const std::string& word) {
    const std::size_t dash = word.find('-');
    return {word.substr(0, dash), dash == std::string::npos ? word : word.substr(dash + 1)};
}

Status addTimetableRow(const std::string& row, std::vector<WeeklyHours>& out) {
    std::istringstream in(row);
    std::vector<std::string> words;
    for (std::string word; in >> word;) words.push_back(word);
    if (words.empty()) return Done{};
    if (words.size() == 2) words.insert(words.begin(), "Mon-Sun");
    const std::optional<std::uint32_t> nodes = parseExactly<std::uint32_t>(words.back());
    if (words.size() != 3 || !nodes || words[1].find('-') == std::string::npos)
        return failure("'%1' should be days, times and nodes, such as 'Mon-Fri 08:00-18:00 12'", {row});
    const Result<int> first = timetableDay(timetableRange(words[0]).first), last = timetableDay(timetableRange(words[0]).second);
    const Result<double> from = parseTimeOfDay(timetableRange(words[1]).first),
                         to = parseTimeOfDay(timetableRange(words[1]).second);
    if (!first || !last) return first ? last.error() : first.error();
    if (!from || !to) return from ? to.error() : from.error();
    const double length = *to > *from ? *to - *from : *to + kSecondsInDay - *from;
    for (int day = 0; day <= (*last + kTimetableDays - *first) % kTimetableDays; ++day)
        out.push_back({(*first + day) * kSecondsInDay + *from, length, *nodes});
    return Done{};
}

}  // namespace

Result<std::vector<WeeklyHours>> parseWeeklyHours(std::string_view text) {
    std::vector<WeeklyHours> hours;
    std::istringstream in{std::string(text)};
    for (std::string row; std::getline(in, row, ';');)
        if (const Status added = addTimetableRow(row, hours); !added) return added.error();
    if (hours.empty()) return failure("no hours are given; write days, times and nodes, such as 'Mon-Fri 08:00-18:00 12'");
    return hours;
}

std::pair<std::uint32_t, Time> TimetableRule::wantedAt(Time now) const {
    const std::int64_t week = Time::fromSeconds(kTimetableDays * kSecondsInDay).nanoseconds();
    const std::int64_t clock =
        now.nanoseconds() % week + Time::fromSeconds(begins_.secondsOfWeek()).nanoseconds() + lead_.nanoseconds();
    std::uint32_t wanted = 0;
    std::int64_t next = week;
    for (const WeeklyHours& hours : hours_) {
        const std::int64_t since = (clock + 2 * week - Time::fromSeconds(hours.from).nanoseconds()) % week;
        const std::int64_t length = (Time::fromSeconds(hours.length) + lead_).nanoseconds();
        if (since < length) wanted = std::max(wanted, hours.nodes);
        next = std::min(next, (since < length ? length : week) - since);
    }
    return {wanted, now + Time::fromNanoseconds(next)};
}

std::uint32_t TimetableRule::initial() const { return wantedAt(Time::zero()).first; }

ScaleOrder TimetableRule::decide(const FleetView& view) {
    const auto [stated, next] = wantedAt(view.now);
    const std::uint32_t wanted = std::max(stated, view.least);
    ScaleOrder order = orderTo(view, wanted, {ScaleCause::timetable, static_cast<double>(wanted)});
    order.lookAgain = next;
    return order;
}

}  // namespace loom
