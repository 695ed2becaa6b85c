#include "core/features/readers/table/log_clock.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"

namespace loom {
namespace {

constexpr double kFirstUnixTime = 6e8, kLastUnixTime = 1e10;

bool isDigitOfDate(char c) { return c >= '0' && c <= '9'; }
bool isLetterOfDate(char c) { return (c | 0x20) >= 'a' && (c | 0x20) <= 'z'; }

// A moment taken apart, before it is known which number is the day.
struct WrittenDate {
    std::array<unsigned, 3> numbers{};
    std::size_t count = 0;
    unsigned namedMonth = 0;
    bool yearFirst = false, dotted = false, timed = false;
    double seconds = 0, fraction = 0;  // the time of day
    std::optional<double> offset;
};

class DateScanner {
public:
    explicit DateScanner(std::string_view text) : rest_(text) {}

    std::optional<WrittenDate> scan() {
        while (!rest_.empty()) {
            const char c = rest_[0];
            if (isLetterOfDate(c)) {
                word();
            } else if (isDigitOfDate(c)) {
                if (!numberOrTime()) return std::nullopt;
            } else if (date_.timed && (c == '+' || c == '-') && rest_.size() > 2 && isDigitOfDate(rest_[1])) {
                offset();
            } else {
                date_.dotted = date_.dotted || (c == '.' && date_.count == 1);
                rest_.remove_prefix(1);
            }
        }
        return date_.count + (date_.namedMonth > 0 ? 1 : 0) == 3 ? std::optional(date_) : std::nullopt;
    }

private:
    unsigned digits(std::size_t most) {
        unsigned number = 0;
        for (length_ = 0; length_ < most && !rest_.empty() && isDigitOfDate(rest_[0]); ++length_, rest_.remove_prefix(1))
            number = number * 10 + static_cast<unsigned>(rest_[0] - '0');
        return number;
    }
    bool passes(char mark) {
        if (rest_.size() < 2 || rest_[0] != mark || !isDigitOfDate(rest_[1])) return false;
        rest_.remove_prefix(1);
        return true;
    }

    bool numberOrTime() {
        const unsigned number = digits(5);
        if (length_ > 4) return false;
        if (!passes(':')) {
            if (date_.count == 3) return false;
            if (date_.count == 0) date_.yearFirst = length_ == 4;
            date_.numbers[date_.count++] = number;
            return true;
        }
        const unsigned minutes = digits(2), seconds = passes(':') ? digits(2) : 0;
        if (date_.timed || number > 24 || minutes > 59 || seconds > 60) return false;
        date_.timed = true;
        date_.seconds = number * 3600.0 + minutes * 60.0 + seconds;
        if (passes('.') || passes(',')) {
            date_.fraction = digits(9);
            date_.fraction /= std::pow(10.0, static_cast<double>(length_));
            digits(rest_.size());
        }
        return true;
    }

    void offset() {
        const double sign = rest_[0] == '-' ? -1 : 1;
        rest_.remove_prefix(1);
        const unsigned hours = digits(2);
        passes(':');
        date_.offset = sign * (hours * 3600.0 + digits(2) * 60.0);
    }

    void word() {
        const auto length = static_cast<std::size_t>(std::ranges::find_if_not(rest_, isLetterOfDate) - rest_.begin());
        const std::string_view written = rest_.substr(0, length);
        rest_.remove_prefix(length);
        if (written == "T") return;
        const std::string text = lowerCase(written.substr(0, 3));
        constexpr double kNoon = kSecondsInDay / 2;
        if (text == "am" || text == "pm") date_.seconds = std::fmod(date_.seconds, kNoon) + (text == "pm" ? kNoon : 0);
        if (text == "z" || text == "utc" || text == "gmt") date_.offset = date_.offset.value_or(0);
        const std::size_t month = std::string_view(" jan feb mar apr may jun jul aug sep oct nov dec ").find(" " + text + " ");
        if (month != std::string_view::npos) date_.namedMonth = static_cast<unsigned>(month / 4 + 1);
    }

    std::string_view rest_;
    std::size_t length_ = 0;  // length of the last run of digits
    WrittenDate date_;
};

}  // namespace

bool LogClock::looksLikeDate(std::string_view text) {
    if (text.size() < 6) return false;
    if (text[4] == '-' && text.size() > 7 && text[7] == '-') return true;
    // Not "1.234.567" or "1,234,567", which are numbers, nor "1h 2m 3s".
    const auto marks = [&](char mark) { return ranges::count(text, mark) >= 2; };
    if (marks('/') || marks('-') || text.find("年") != std::string_view::npos) return true;
    const std::optional<WrittenDate> date = DateScanner(text).scan();
    return date &&
           (date->namedMonth > 0 || (marks('.') && (date->yearFirst || text.find('.', text.find('.') + 1) - text.find('.') < 4)));
}

void LogClock::learn(std::string_view text) {
    if (text.size() < 6 || (isDigitOfDate(text[1]) && isDigitOfDate(text[2])) || !looksLikeDate(text)) return;
    const std::optional<WrittenDate> date = DateScanner(text).scan();
    if (!date || date->yearFirst || date->namedMonth > 0) return;
    dayFirst_ = dayFirst_ || date->numbers[0] > 12;
    monthFirst_ = monthFirst_ || date->numbers[1] > 12;
}

Result<double> LogClock::date(std::string_view text) {
    const auto noDate = [&] { return failure("%1 is not a date, such as '2026-03-02 09:00:05'", {shown(text)}); };
    const std::optional<WrittenDate> written = DateScanner(text).scan();
    if (!written) return noDate();
    auto [year, month, day] = written->numbers;
    if (written->namedMonth > 0) {
        day = month;
        month = written->namedMonth;
    }
    if (!written->yearFirst) std::swap(year, day);
    if (!written->yearFirst && written->namedMonth == 0 && !written->dotted && day != month) {
        if (dayFirst_ == monthFirst_)
            return failure("in %1 the day cannot be told from the month; write dates as '2026-03-02'", {shown(text)});
        if (monthFirst_) std::swap(day, month);
    }
    if (year < 100) year += year < 70 ? 2000 : 1900;
    if (month > 12 || day > 31) return noDate();
    const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)), std::chrono::month(month),
                                           std::chrono::day(day)};
    if (!date.ok()) return noDate();
    if (!offset_) offset_ = written->offset;
    universal_ = universal_ || offset_ == 0.0;
    const double shift = written->offset ? offset_.value_or(0) - *written->offset : 0;
    const auto days = static_cast<double>(std::chrono::sys_days(date).time_since_epoch().count());
    return since(days * kSecondsInDay + written->seconds + shift) + written->fraction;
}

double LogClock::count(double number, double unit) {
    const auto isUnixTime = [&](double perSecond) {
        return number >= kFirstUnixTime * perSecond && number < kLastUnixTime * perSecond;
    };
    double perSecond = unit > 0 && unit < 1 ? std::round(1 / unit) : 1;
    for (const double finer : {1e3, 1e6, 1e9})
        if (unit == 0 && isUnixTime(finer)) perSecond = finer;
    if (unit > 1 || !isUnixTime(perSecond)) {
        counted_ = counted_ || number != 0;
        return unit > 1 ? number * unit : number / perSecond;
    }
    universal_ = true;
    const double whole = std::floor(number / perSecond);
    // A double holds a Unix time to a fraction of a microsecond; the digits behind that were not in the file.
    return since(whole) + std::round((number - whole * perSecond) / perSecond * 1e6) / 1e6;
}

double LogClock::since(double wholeSeconds) {
    if (!midnight_) midnight_ = std::floor(wholeSeconds / kSecondsInDay) * kSecondsInDay;
    return wholeSeconds - *midnight_;
}

std::optional<WallTime> LogClock::zero() const { return midnight_ ? std::optional(WallTime{*midnight_, true}) : std::nullopt; }

}  // namespace loom
