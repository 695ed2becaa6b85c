#include "app/features/lessons/course/format/lesson_units.h"

#include <algorithm>
#include <cmath>

#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

// One comma is a decimal point, unless it may as well group thousands: "1,500" is left for parseQuantity to refuse.
std::string withDecimalPoint(std::string text) {
    constexpr std::string_view kFullStop = "。";  // what the point's key types in a Chinese input method
    if (const std::size_t stop = text.find(kFullStop); stop != std::string::npos) text.replace(stop, kFullStop.size(), ".");
    const std::size_t comma = text.find(',');
    if (comma == std::string::npos || comma != text.rfind(',') || text.find('.') != std::string::npos) return text;
    const std::size_t decimals = std::min(text.find_first_not_of("0123456789", comma + 1), text.size()) - comma - 1;
    if (decimals != 3 || comma == 0 || comma > 3 || text[0] == '0') text[comma] = '.';
    return text;
}

}  // namespace

std::optional<LessonUnit> lessonUnit(std::string_view word) {
    if (sameWord(word, "%") || word == "percent") return LessonUnit{Dimension::number, 0.01};
    // These are units of power and carbon, which the parser of quantities would read as weeks and sizes.
    if (word == "W" || word == "g" || word == "t") return {};
    if (word.empty() || word.find_first_of("0123456789.,:") != std::string_view::npos) return {};
    for (const Dimension dimension : {Dimension::time, Dimension::bytes, Dimension::bandwidth, Dimension::work, Dimension::speed})
        if (const Result<double> size = parseQuantity("1 " + std::string(word), dimension)) return LessonUnit{dimension, *size};
    return {};
}

Result<double> parseGuess(std::string_view typed, std::string_view unit) {
    const std::string plain = plainTyped(typed), plainUnit = plainTyped(unit);
    std::string_view rest = trim(plain);
    const double sign = rest.starts_with('-') ? -1 : 1;
    if (sign < 0) rest.remove_prefix(1);
    const std::string text = withDecimalPoint(std::string(rest));
    const std::size_t lastDigit = text.find_last_of("0123456789");
    if (lastDigit == std::string::npos) return failure("%1 is not a number", {shown(typed)});
    const std::string_view word = trim(std::string_view(text).substr(lastDigit + 1));
    const std::optional<LessonUnit> known = lessonUnit(unit);
    const bool times = !known && (word == "x" || word == "×" || word == "times" || word == "倍");
    const bool singular = !known && sameWord(std::string(word) + "s", plainUnit);
    const bool bare = word.empty() || word == "." || word == plainUnit || times || singular;
    if (const Result<double> number = parseQuantity(text.substr(0, lastDigit + 1), Dimension::number); bare && number)
        return sign * *number;
    const LessonUnit in = known.value_or(LessonUnit{});
    const Result<double> quantity = parseQuantity(text, in.dimension);
    if (!quantity) return quantity.error();
    if (!std::isfinite(*quantity / in.size)) return failure("%1 is too large", {shown(typed)});
    return sign * *quantity / in.size;
}

std::string numberWithUnit(double value, std::string_view unit) {
    return formatNumber(value, 4) + (unit.empty() ? "" : " ") + std::string(unit);
}

}  // namespace loom
