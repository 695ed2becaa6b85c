#include "core/base/units.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <limits>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/unit_words.h"

namespace loom {

namespace {

// The number that a text begins with, as from_chars reads it, and what stands behind it.
struct LeadingNumber {
    std::string digits;
    std::string_view rest;
};

bool isDigit(char c) { return c >= '0' && c <= '9'; }

// How far digits go on from the start of the text; between them one of the signs that people put between groups, or a point.
std::size_t groupedLength(std::string_view text) {
    std::size_t end = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (isDigit(text[i])) end = i + 1;
        else if (i != end || end == 0 || std::string_view(",.'_ ").find(text[i]) == std::string_view::npos) break;
    }
    return end;
}

// "1,500,000.5": the digits without what only groups them. A comma is a decimal one elsewhere: what could be both is refused.
Result<std::string> withoutGroups(std::string_view number, const std::string& quoted) {
    const std::size_t last = number.find_last_of(",.'_ ");
    const char mark = number[last];
    const std::size_t marks = static_cast<std::size_t>(ranges::count(number, mark));
    const bool one = number.find_first_of(",.'_ ") == last;
    std::string digits;
    for (const char c : number)
        if (isDigit(c)) digits += c;
    const std::size_t behind = number.size() - last - 1;
    std::string pointed = digits;
    pointed.insert(pointed.size() - behind, ".");
    // Every group but the first has three digits.
    const auto grouped = [](std::string_view whole) {
        std::size_t length = 0, groups = 1;
        char sign = 0;
        for (const char c : whole) {
            if (isDigit(c)) {
                ++length;
                continue;
            }
            if ((groups == 1 ? length > 3 : length != 3) || (sign != 0 && sign != c)) return false;
            sign = c;
            length = 0;
            ++groups;
        }
        return groups == 1 || length == 3;
    };
    const bool leadingZero = number[0] == '0';
    if (mark == ',' && one && behind == 3 && last <= 3 && !leadingZero)
        return failure("%1 could be %2 or %3: write one of these, without a comma", {quoted, digits, pointed});
    if (mark == ',' && marks == 1 && grouped(number.substr(0, last)))
        return failure("%1 has a decimal comma; write %2 with a point", {quoted, pointed});
    if (mark == '.' && marks == 1 && grouped(number.substr(0, last))) return pointed;
    if (grouped(number) && !leadingZero) return digits;
    return failure("%1 is not a number: its digits stand in groups that are not of three", {quoted});
}

Result<LeadingNumber> leadingNumber(std::string_view text, const std::string& quoted) {
    double value = 0;
    const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (problem == std::errc::result_out_of_range) return failure("%1 is out of range", {quoted});
    if (problem != std::errc{}) return failure("%1 is not a number", {quoted});
    if (!std::isfinite(value)) return failure("%1 is not a finite number", {quoted});
    if (value < 0) return failure("%1 is negative", {quoted});
    const auto length = static_cast<std::size_t>(end - text.data());
    const std::size_t grouped = groupedLength(text);
    if (grouped <= length) return LeadingNumber{std::string(text.substr(0, length)), text.substr(length)};
    Result<std::string> digits = withoutGroups(text.substr(0, grouped), quoted);
    if (!digits) return digits.error();
    // An exponent may follow.
    const std::string whole = *digits + std::string(text.substr(grouped));
    const auto [behind, fault] = std::from_chars(whole.data(), whole.data() + whole.size(), value);
    if (fault != std::errc{}) return failure("%1 is out of range", {quoted});
    const auto read = static_cast<std::size_t>(behind - whole.data());
    return LeadingNumber{whole.substr(0, read), text.substr(text.size() - (whole.size() - read))};
}

// The decimal text of a number times 10^power, rounded once.
Result<double> shiftedNumber(std::string text, int power, const std::string& quoted) {
    if (power != 0) {
        const std::size_t mark = text.find_first_of("eE");
        int exponent = 0;
        if (mark != std::string::npos) {
            const std::size_t digits = mark + (text[mark + 1] == '+' ? 2 : 1);
            const auto [end, problem] = std::from_chars(text.data() + digits, text.data() + text.size(), exponent);
            if (problem != std::errc{} || std::abs(exponent) > 100000) return failure("%1 is out of range", {quoted});
            text.resize(mark);
        }
        text += "e" + std::to_string(exponent + power);
    }
    double value = 0;
    const auto [end, problem] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (problem != std::errc{}) return failure("%1 is out of range", {quoted});
    return value;
}

std::string_view baseUnit(Dimension dimension) {
    switch (dimension) {
        case Dimension::time:
            return "s";
        case Dimension::bytes:
        case Dimension::memory:
            return "B";
        case Dimension::bandwidth:
            return "bps";
        case Dimension::speed:
            return "f";
        case Dimension::work:
            return "flop";
        case Dimension::number:
            return "";
    }
    return "";
}

// Times as clocks show them: "1:30:00", and "2-12:00:00" with days before.
bool isClock(std::string_view text) {
    const std::size_t colon = text.find(':');
    return colon != std::string_view::npos && colon > 0 && isDigit(text[colon - 1]);
}

Result<double> clockTime(std::string_view text, const std::string& quoted) {
    double days = 0, seconds = 0;
    const std::size_t dash = text.find('-');
    const auto part = [](std::string_view digits, double& value) {
        const auto [end, problem] = std::from_chars(digits.data(), digits.data() + digits.size(), value, std::chars_format::fixed);
        return problem == std::errc{} && end == digits.data() + digits.size() && isDigit(digits[0]);
    };
    bool right = dash == std::string_view::npos || part(text.substr(0, dash), days);
    std::string_view clock = dash == std::string_view::npos ? text : text.substr(dash + 1);
    const auto colons = ranges::count(clock, ':');
    if (colons == 1) return failure("%1 could be hours and minutes or minutes and seconds; write h:min:s, as 0:05:00", {quoted});
    for (int i = 0; i < 3 && right; ++i) {
        const std::size_t end = i < 2 ? clock.find(':') : clock.size();
        double value = 0;
        const std::string_view digits = clock.substr(0, end);
        right = end != std::string_view::npos && !digits.empty() && part(digits, value) && (i == 0 || value < 60) &&
                (i == 2 || digits.find('.') == std::string_view::npos);
        seconds = seconds * 60 + value;
        if (right && i < 2) clock.remove_prefix(end + 1);
    }
    if (!right || !std::isfinite(days + seconds))
        return failure("%1 is not a time; write h:min:s, as 1:30:00, or a number with a unit", {quoted});
    return days * 86400 + seconds;
}

constexpr int kShownDigits = 4;

std::string withUnit(double value, std::string_view unit) {
    std::string out = formatNumber(value, kShownDigits);
    if (unit.empty()) return out;
    return out + " " + std::string(unit);
}

// `value` rounded to the digits that will be shown, so that 999.96 is given the prefix of 1000.
double rounded(double value) {
    char buffer[64];
    const auto [end, problem] =
        std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::scientific, kShownDigits - 1);
    double out = value;
    if (problem == std::errc{}) std::from_chars(buffer, end, out);
    return out;
}

constexpr TimeUnit kSecondUnit{1, "s"}, kMinuteUnit{60, "min"}, kHourUnit{3600, "h"}, kDayUnit{86'400, "d"};

bool isMultipleOf(double seconds, double step) { return std::abs(seconds - step * std::round(seconds / step)) < 1e-6; }

}  // namespace

Result<double> parseQuantity(std::string_view text, Dimension dimension) {
    const std::string typed = plainTyped(withoutQuotes(text));
    const std::string_view whole = trim(typed);
    const std::string quoted = "'" + std::string(whole.substr(0, 60)) + "'";
    std::string_view rest = whole;
    if (!rest.empty() && rest.front() == '+') rest.remove_prefix(1);
    if (dimension == Dimension::time && isClock(rest)) return clockTime(rest, quoted);
    double sum = 0, before = std::numeric_limits<double>::infinity();
    for (bool more = true; more;) {
        const Result<LeadingNumber> number = leadingNumber(rest, quoted);
        if (!number) return number.error();
        // "1h30m": a time may have several parts, the longest unit first.
        const std::size_t next = dimension == Dimension::time ? number->rest.find_first_of("0123456789") : std::string_view::npos;
        more = next != std::string_view::npos;
        const std::string_view unit = trim(number->rest.substr(0, next));
        const bool compound = more || std::isfinite(before);
        if (compound && unit.empty()) return failure("a unit is missing in %1; write all of them, as 1h30min", {quoted});
        const Result<UnitScale> scale = readUnit(unit, dimension, quoted, compound);
        if (!scale) return scale.error();
        const Result<double> shifted = shiftedNumber(number->digits, scale->power, quoted);
        if (!shifted) return shifted.error();
        const double length = std::pow(10.0, scale->power) * scale->factor;
        if (length >= before) return failure("%1 is not a time: its parts go from the longest unit to the shortest", {quoted});
        before = length;
        sum += *shifted * scale->factor;
        rest = more ? number->rest.substr(next) : std::string_view{};
    }
    if (!std::isfinite(sum)) return failure("%1 is out of range", {quoted});
    return std::fabs(sum);  // "-0" is zero
}

std::string formatQuantity(double value, Dimension dimension) {
    if (!std::isfinite(value)) return withUnit(value, baseUnit(dimension));
    if (dimension == Dimension::time) return formatDuration(value, kShownDigits);
    static constexpr std::string_view kPrefixes[] = {"", "k", "M", "G", "T", "P", "E"};
    if (dimension == Dimension::bandwidth) value *= 8;
    std::size_t power = 0;
    while (std::fabs(rounded(value)) >= 1000 && power + 1 < std::size(kPrefixes)) {
        value /= 1000;
        ++power;
    }
    return withUnit(value, std::string(kPrefixes[power]) + std::string(baseUnit(dimension)));
}

// to_chars and not printf: a desktop sets the locale, and a decimal comma would not read back.
std::string formatNumber(double value, int digits) {
    if (std::isnan(value)) return "nan";
    if (std::isinf(value)) return value > 0 ? "inf" : "-inf";
    if (value == 0) return "0";
    const double size = std::fabs(value);
    char buffer[128];
    if (size < 1e-5 || size >= 1e15) {
        const auto [end, problem] = std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::general, digits);
        return std::string(buffer, problem == std::errc{} ? end : buffer);
    }
    const int whole = static_cast<int>(std::floor(std::log10(size))) + 1;
    const auto [end, problem] =
        std::to_chars(buffer, buffer + sizeof buffer, value, std::chars_format::fixed, std::max(0, digits - whole));
    std::string out(buffer, problem == std::errc{} ? end : buffer);
    if (out.find('.') == std::string::npos) return out;
    out.erase(out.find_last_not_of('0') + 1);
    if (out.back() == '.') out.pop_back();
    return out;
}

std::string exactNumber(double value) {
    char buffer[64];
    const auto [end, problem] = std::to_chars(buffer, buffer + sizeof buffer, value);
    return std::string(buffer, problem == std::errc{} ? end : buffer);
}

std::string TimeUnit::text(double duration, int digits) const { return formatNumber(duration / seconds, digits) + " " + symbol; }

TimeUnit timeUnitFor(double seconds) {
    const double size = std::abs(seconds);
    if (size >= 600) return size >= 2 * kDayUnit.seconds ? kDayUnit : size >= 2 * kHourUnit.seconds ? kHourUnit : kMinuteUnit;
    if (size == 0 || !(size < 1)) return kSecondUnit;
    return size >= 1e-3 ? TimeUnit{1e-3, "ms"} : size >= 1e-6 ? TimeUnit{1e-6, "us"} : TimeUnit{1e-9, "ns"};
}

TimeUnit statedUnitFor(double seconds) {
    const TimeUnit usual = timeUnitFor(seconds);
    if (seconds < kMinuteUnit.seconds || isMultipleOf(seconds, kDayUnit.seconds)) return usual;
    const bool takesQuarters = seconds > 2 * kHourUnit.seconds && seconds < 10 * kDayUnit.seconds;
    if (isMultipleOf(seconds, kHourUnit.seconds / (takesQuarters ? 4 : 1))) return kHourUnit;
    if (seconds < 10 * kHourUnit.seconds && isMultipleOf(seconds, kMinuteUnit.seconds)) return kMinuteUnit;
    return seconds < 2 * kHourUnit.seconds && isMultipleOf(seconds, 1) ? kSecondUnit : usual;
}

TimeUnit timeUnitFor(double seconds, double beside) {
    const TimeUnit shared = timeUnitFor(beside);
    const double size = std::abs(seconds), ratio = size / std::abs(beside), number = size / shared.seconds;
    const bool readsWell = shared.seconds > 1 ? size >= kMinuteUnit.seconds && number >= 0.5 && number < 240 : number < (shared.seconds == 1 ? 7200 : 1000);
    return ratio > 0.01 && ratio < 100 && readsWell ? shared : timeUnitFor(seconds);
}

std::string formatDuration(double seconds, int digits, double beside) {
    // What is rounded up to 1000 ms is written as 1 s.
    const auto roundedUp = [digits](double value) {
        return value / (1 - 0.5 * std::pow(10, -std::max(digits, std::abs(value) < 1 ? 3 : 4)));
    };
    const TimeUnit unit = timeUnitFor(roundedUp(seconds), roundedUp(beside));
    const double size = std::abs(seconds);
    const bool isFewMinutes = unit.seconds == kMinuteUnit.seconds && size < 600;  // thousandths of one say nothing
    return unit.text(seconds, isFewMinutes ? std::min(digits, 3) : digits);
}

std::string formatExportedDuration(double seconds) {
    const std::string usual = formatDuration(seconds, kShownDigits);
    return usual.ends_with(kMinuteUnit.symbol) ? kSecondUnit.text(seconds, kShownDigits) : usual;
}

std::string formatElapsed(double seconds) {
    std::string text;
    if (seconds >= 2 * kHourUnit.seconds && std::isfinite(seconds))
        for (const TimeUnit unit : {kHourUnit, kMinuteUnit}) {
            text += unit.text(unit.seconds * std::floor(seconds / unit.seconds), 12) + " ";
            seconds = std::fmod(seconds, unit.seconds);
        }
    return text + kSecondUnit.text(seconds, text.empty() ? 12 : 8);
}

std::string formatStatedDuration(double seconds) {
    if (seconds < kMinuteUnit.seconds) return formatDuration(seconds, kShownDigits);
    const TimeUnit unit = statedUnitFor(seconds);
    return unit.text(seconds, isMultipleOf(seconds, unit.seconds / 4) ? 9 : kShownDigits);
}

}  // namespace loom
