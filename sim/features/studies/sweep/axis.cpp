#include "sim/features/studies/sweep/axis.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <optional>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"

namespace loom {

namespace {

constexpr int kDigits = 15;  // of a value: hides what adding decimal steps in binary leaves behind

struct Quantity {
    double number = 0;
    std::string unit;
};

Result<Quantity> readNumber(std::string_view text) {
    text = withoutQuotes(text);
    std::size_t end = 0;
    const auto isNumeric = [&](std::size_t i) {
        if (std::isdigit(static_cast<unsigned char>(text[i])) != 0 || text[i] == '.') return true;
        const bool exponent = (text[i] == 'e' || text[i] == 'E') && i > 0 && i + 1 < text.size();
        return exponent ? std::isdigit(static_cast<unsigned char>(text[i + 1])) != 0 || text[i + 1] == '-' || text[i + 1] == '+'
                        : (text[i] == '-' || text[i] == '+') && i > 0 && (text[i - 1] == 'e' || text[i - 1] == 'E');
    };
    while (end < text.size() && isNumeric(end)) ++end;
    const Result<double> number = parseQuantity(text.substr(0, end), Dimension::number);
    if (!number) return failure("'%1' is not a number", {text.substr(0, 80)});
    return Quantity{*number, std::string(trim(text.substr(end)))};
}

// How many `to` one `from` is; nullopt when they do not measure the same. "Gb" and "GB" are one unit of memory and two of anything
// else, which a range does not tell.
std::optional<double> unitRatio(const std::string& from, const std::string& to) {
    if (from == to) return 1.0;
    if (sameWord(from, to) && parseQuantity("1" + from, Dimension::memory)) return std::nullopt;
    for (const Dimension dimension : {Dimension::number, Dimension::time, Dimension::bytes, Dimension::bandwidth, Dimension::speed, Dimension::work}) {
        const Result<double> a = parseQuantity("1" + from, dimension), b = parseQuantity("1" + to, dimension);
        if (a.ok() && b.ok()) return *a / *b;
    }
    return std::nullopt;
}

struct Range {
    Quantity from, to, step;
    bool multiplies = false;
};

Result<Range> readRange(std::string_view text) {
    const std::size_t dots = text.find("..");
    const std::size_t mark = text.find_first_of(":*", dots);
    Range range;
    range.multiplies = mark != std::string_view::npos && text[mark] == '*';
    const std::string_view step = mark == std::string_view::npos ? "1" : text.substr(mark + 1);
    for (const auto& [part, into] : {std::pair(text.substr(0, dots), &range.from),
                                     std::pair(text.substr(dots + 2, mark == std::string_view::npos ? mark : mark - dots - 2), &range.to),
                                     std::pair(step, &range.step)}) {
        Result<Quantity> quantity = readNumber(part);
        if (!quantity) return quantity.error();
        *into = std::move(*quantity);
    }
    return range;
}

// Gives both ends and the step the unit of the first that has one.
Status alignUnits(Range& range) {
    if (range.multiplies && !range.step.unit.empty()) return failure("a factor has no unit, found '%1'", {range.step.unit});
    const std::string unit = !range.from.unit.empty() ? range.from.unit : !range.to.unit.empty() ? range.to.unit : range.step.unit;
    for (Quantity* part : {&range.from, &range.to, &range.step}) {
        if (part->unit.empty() || (part == &range.step && range.multiplies)) continue;
        const std::optional<double> ratio = unitRatio(part->unit, unit);
        if (!ratio) return failure("'%1' and '%2' are not units of one quantity", {part->unit, unit});
        part->number *= *ratio;
    }
    range.from.unit = unit;
    return Done{};
}

// How many values the range has beyond the first.
Result<std::size_t> stepsOf(const Range& range) {
    const double from = range.from.number, to = range.to.number, step = range.step.number;
    const double slack = 1e-9;  // the last value counts although binary fractions miss it
    if (range.multiplies && (step <= 1 || from <= 0 || to <= 0)) return failure("a multiplied range needs positive ends and a factor above 1");
    if (!range.multiplies && step <= 0) return failure("the step must be positive");
    const double steps = range.multiplies ? std::fabs(std::log(to / from)) / std::log(step) : std::fabs(to - from) / step;
    if (!(steps < static_cast<double>(kMostAxisValues))) return failure("more than %1 values", {kMostAxisValues});
    return static_cast<std::size_t>(std::floor(steps + slack));
}

Result<std::vector<std::string>> rangeValues(std::string_view text) {
    Result<Range> range = readRange(text);
    if (!range) return range.error();
    if (const Status units = alignUnits(*range); !units) return units.error();
    const Result<std::size_t> steps = stepsOf(*range);
    if (!steps) return steps.error();
    const bool down = range->to.number < range->from.number;
    std::vector<std::string> values;
    double factor = 1;
    for (std::size_t i = 0; i <= *steps; ++i) {
        const double offset = static_cast<double>(i) * range->step.number;
        const double value = range->multiplies ? (down ? range->from.number / factor : range->from.number * factor)
                                               : range->from.number + (down ? -offset : offset);
        values.push_back(formatNumber(std::max(value, 0.0), kDigits) + range->from.unit);
        factor *= range->step.number;
    }
    return values;
}

}  // namespace

std::vector<std::string> splitList(std::string_view text, char separator) {
    std::vector<std::string> parts(1);
    int depth = 0;
    for (const char c : text) {
        depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
        if (c == separator && depth == 0) parts.emplace_back();
        else parts.back() += c;
    }
    for (std::string& part : parts) part = std::string(trim(part));
    return parts;
}

Result<Axis> parseAxis(std::string_view typed) {
    const std::string plain = plainTyped(withoutQuotes(typed));
    const std::string_view text = plain;
    const std::size_t equals = text.find('=');
    if (equals == std::string_view::npos)
        return failure("expected PATH=VALUES, e.g. platform.nodes=4..64*2, found '%1'", {text.substr(0, 80)});
    Axis axis;
    axis.path = std::string(trim(text.substr(0, equals)));
    std::string named(trim(text.substr(equals + 1)));
    // "2-8": no value is two whole numbers with a dash between them.
    if (const std::size_t dash = named.find_first_not_of("0123456789");
        dash != std::string::npos && dash > 0 && named[dash] == '-' && dash + 1 < named.size() &&
        named.find_first_not_of("0123456789", dash + 1) == std::string::npos)
        named.replace(dash, 1, "..");
    const std::string_view values = named;
    if (axis.path.empty()) return failure("a path is missing before '='");
    if (values.empty()) return failureAt(axis.path, "names no value");
    const bool isRange = values.find("..") != std::string_view::npos && std::isdigit(static_cast<unsigned char>(values[0])) != 0 &&
                         values.find_first_of(",[") == std::string_view::npos;
    if (isRange) {
        Result<std::vector<std::string>> range = rangeValues(values);
        if (!range) return failureAt(axis.path, range.error().cause);
        axis.values = std::move(*range);
        return axis;
    }
    axis.values = splitList(values);
    if (axis.values.size() > kMostAxisValues) return failureAt(axis.path, "more than %1 values", {kMostAxisValues});
    if (ranges::find(axis.values, "") != axis.values.end()) return failureAt(axis.path, "a value is missing at a comma");
    return axis;
}

}  // namespace loom
