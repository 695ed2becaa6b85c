#include "core/features/crowd/model/person_hours.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numbers>
#include <string>
#include <utility>

#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"

namespace loom {
namespace {

constexpr int kDaysInWeek = 7;
constexpr double kWorkingWeek = kDaysInWeek * kSecondsInDay;
constexpr double kForEver = std::numeric_limits<double>::infinity();

struct WrittenRange {
    std::string from, to;  // `to` is empty where there is no dash
};

// Parses "a-b;c". A spreadsheet may write commas and a longer dash instead.
std::vector<WrittenRange> writtenRanges(std::string_view written) {
    std::string text = plainTyped(written);
    for (const std::string_view dash : {"–", "—", "~"})
        for (std::size_t at = text.find(dash); at != std::string::npos; at = text.find(dash, at))
            text.replace(at, dash.size(), "-");
    std::vector<WrittenRange> ranges;
    for (std::string_view rest = trim(text); !rest.empty();) {
        const std::string_view part = rest.substr(0, rest.find_first_of(";,"));
        const std::size_t dash = part.find('-');
        ranges.push_back(
            {std::string(trim(part.substr(0, dash))), dash == part.npos ? "" : std::string(trim(part.substr(dash + 1)))});
        rest = trim(rest.substr(std::min(part.size() + 1, rest.size())));
    }
    return ranges;
}

Result<std::vector<WeeklyShift>> shiftsOfOneDay(std::string_view hours) {
    const auto timeOf = [](const std::string& text) { return parseTimeOfDay(text.find(':') == text.npos ? text + ":00" : text); };
    std::vector<WeeklyShift> shifts;
    for (const WrittenRange& range : writtenRanges(hours)) {
        const Result<double> from = timeOf(range.from), to = timeOf(range.to);
        if (!from || !to)
            return failure("parameter 'hours' must be ranges such as 9:00-17:00 or 8-12;13-17, not '%1'", {hours.substr(0, 80)});
        const double begin = std::fmod(*from, kSecondsInDay);
        shifts.push_back({begin, *to > begin ? *to : *to + kSecondsInDay});
    }
    if (shifts.empty()) shifts.push_back({0, kSecondsInDay});
    return shifts;
}

// Returns 0 for Monday, and -1 if the text names no day.
int dayOfWeekIn(const std::string& text) {
    const Result<WallTime> midnight = parseWallTime(text);
    const bool isDay = midnight && text.find_first_of("0123456789") == text.npos;
    return isDay ? static_cast<int>(midnight->secondsOfWeek() / kSecondsInDay) : -1;
}

Result<std::array<bool, kDaysInWeek>> workingDays(std::string_view days) {
    const std::vector<WrittenRange> ranges = writtenRanges(days);
    std::array<bool, kDaysInWeek> works{};
    works.fill(ranges.empty());
    for (const WrittenRange& range : ranges) {
        const int first = dayOfWeekIn(range.from), last = range.to.empty() ? first : dayOfWeekIn(range.to);
        if (first < 0 || last < 0)
            return failure("parameter 'days' must be days such as Mon-Fri or Sat;Sun, not '%1'", {days.substr(0, 80)});
        for (int day = first; day <= last + (last < first ? kDaysInWeek : 0); ++day)
            works[static_cast<std::size_t>(day % kDaysInWeek)] = true;
    }
    return works;
}

std::vector<WeeklyShift> mergedShifts(std::vector<WeeklyShift> shifts) {
    std::ranges::sort(shifts, {}, &WeeklyShift::from);
    std::vector<WeeklyShift> merged;
    for (const WeeklyShift& shift : shifts) {
        if (merged.empty() || shift.from > merged.back().to) merged.push_back(shift);
        merged.back().to = std::max(merged.back().to, shift.to);
    }
    while (!merged.empty() && merged.back().to >= merged.front().from + kWorkingWeek) {  // Sunday's shift runs into Monday's
        merged.back().to = std::max(merged.back().to, merged.front().to + kWorkingWeek);
        merged.erase(merged.begin());
    }
    return merged;
}

}  // namespace

double PersonHours::share() const {
    double open = shifts.empty() ? kWorkingWeek : 0;
    for (const WeeklyShift& shift : shifts) open += shift.to - shift.from;
    const double visit = stay * portable(std::exp(staySigma * staySigma / 2));
    return open / kWorkingWeek * (visits == 0 ? 1 : visit / (visit + kSecondsInDay / visits));
}

Result<std::vector<WeeklyShift>> parseShifts(std::string_view hours, std::string_view days) {
    if (hours.empty() && days.empty()) return std::vector<WeeklyShift>();
    Result<std::vector<WeeklyShift>> daily = shiftsOfOneDay(hours);
    if (!daily) return daily;
    const Result<std::array<bool, kDaysInWeek>> works = workingDays(days);
    if (!works) return works.error();
    std::vector<WeeklyShift> shifts;
    for (std::size_t day = 0; day < works->size(); ++day) {
        const double midnight = static_cast<double>(day) * kSecondsInDay;
        for (const WeeklyShift& shift : *daily)
            if ((*works)[day]) shifts.push_back({midnight + shift.from, midnight + shift.to});
    }
    return mergedShifts(std::move(shifts));
}

// Visits begin a day before the run, so that some are under way when it starts.
Attendance::Attendance(const PersonHours& hours, std::uint64_t key, std::uint64_t seed, WallTime begins)
    : hours_(&hours),
      random_(seed, Purpose::presence, key),
      weekAtZero_(begins.secondsOfWeek()),
      last_{-kSecondsInDay, -kSecondsInDay} {}

PersonStay Attendance::stayAt(Time now) {
    if (now.isNever()) return {now, now};
    const auto isOver = [now](const Span& span) { return Time::fromSeconds(span.to) <= now; };
    if (hours_->visits == 0 && isOver(last_)) last_ = shiftAt(now.seconds());
    while (isOver(last_)) last_ = hours_->visits == 0 ? shiftAt(last_.to + 0.5) : visitAfter(last_.to);
    return {Time::fromSeconds(last_.from), Time::fromSeconds(last_.to)};
}

Attendance::Span Attendance::shiftAt(double seconds) const {
    const std::vector<WeeklyShift>& shifts = hours_->shifts;
    if (shifts.empty()) return {-kForEver, kForEver};
    const double lastWeek = (std::floor((seconds + weekAtZero_) / kWorkingWeek) - 1) * kWorkingWeek - weekAtZero_;
    for (double monday = lastWeek;; monday += kWorkingWeek) {
        const auto shift = ranges::find_if(shifts, [&](const WeeklyShift& each) { return monday + each.to > seconds; });
        if (shift != shifts.end()) return {monday + shift->from, monday + shift->to};
    }
}

// By thinning: Lewis and Shedler, "Simulation of nonhomogeneous Poisson processes by thinning", 1979.
Attendance::Span Attendance::visitAfter(double seconds) {
    const PersonHours& hours = *hours_;
    const double meanGap = kSecondsInDay / (hours.visits * (1 + hours.swing));
    while (true) {
        seconds += meanGap * portable(random_.exponential(1));
        if (seconds > 0 && Time::fromSeconds(seconds).isNever()) return {kForEver, kForEver};
        const Span shift = shiftAt(seconds);
        if (seconds < shift.from) {
            seconds = shift.from;  // the process has no memory
            continue;
        }
        const double phase = std::fmod(seconds + weekAtZero_ - hours.peak, kSecondsInDay) / kSecondsInDay;
        const double rate = 1 + hours.swing * portable(std::cos(2 * std::numbers::pi * phase));
        if (random_.uniform(0, 1 + hours.swing) < rate)
            return {seconds, std::min(shift.to, seconds + hours.stay * portable(random_.logNormal(0, hours.staySigma)))};
    }
}

}  // namespace loom
