// A PromQL expression as a tree.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/base/time.h"
#include "core/features/alerts/promql/label_matcher.h"
#include "core/features/alerts/promql/scanner.h"

namespace loom::promql {

// clang-format off
enum class Op : std::uint8_t {
    number, text, selector, subquery, negate,
    // binary operators
    add, subtract, multiply, divide, modulo, power,
    equal, unequal, greater, less, atLeast, atMost,
    both, either, unless,
    // aggregations
    sum, avg, min, max, count, group, stddev, stdvar, quantile, topk, bottomk,
    // functions of a range
    rate, increase, delta, irate, idelta, deriv, predictLinear, resets, changes, overTime, lastOverTime,
    // functions of each value
    abs, ceil, floor, round, sqrt, exp, ln, log2, log10, sgn, clamp, clampMin, clampMax,
    // other functions
    absent, absentOverTime, scalar, vector, time, sort, sortDescending, histogramQuantile, histogramFraction, labelReplace,
};
// clang-format on

[[nodiscard]] constexpr bool isBetween(Op op, Op first, Op last) { return op >= first && op <= last; }
[[nodiscard]] constexpr bool isComparison(Op op) { return isBetween(op, Op::equal, Op::atMost); }
[[nodiscard]] constexpr bool isSetOperator(Op op) { return isBetween(op, Op::both, Op::unless); }

// The letters are those of FunctionRow::arguments.
enum class Type : char { scalar = 's', vector = 'v', range = 'r', text = 't' };

enum class Many : std::uint8_t { none, left, right };  // group_left, group_right

struct Expression {
    Op op = Op::number;
    Type type = Type::scalar;
    std::size_t begin = 0, end = 0;  // the expression's range in the source text
    std::vector<Expression> arguments = {};
    double number = 0;
    std::string name = {};                    // a selector's metric name, which may be empty, or the text of Op::text
    std::vector<LabelMatcher> matchers = {};  // a selector's matchers, or the pattern of label_replace
    Time range = {}, offset = {}, step = {};  // of a selector or subquery; step zero: the evaluation interval
    bool anchored = false;                    // a range reaches back to the last sample before it, and is not extrapolated
    Op reduction = Op::sum;                   // of Op::overTime: the aggregation that it makes of the samples
    bool asBool = false;                      // a comparison gives 0 or 1
    bool only = false;                        // `labels` are those of `by` or `on`, not of `without` or `ignoring`
    std::vector<std::string> labels = {};
    Many many = Many::none;
    std::vector<std::string> copied = {};  // the labels that group_left or group_right copies
};

struct FunctionRow {
    const char* name;
    Op op;
    std::string_view arguments;  // one letter of Type per argument; a capital marks an optional one
    Type gives = Type::vector;
    Op reduction = Op::sum;
};
// All functions, including the aggregations.
std::span<const FunctionRow> functionRows();

// The place of an error is "column N".
Result<Expression> parseExpression(std::string_view text);
// Stops before the first word that cannot belong to the expression. Errors are recorded in the scanner.
Expression readExpression(Scanner& scan);
// Reads a name, labels in braces, or both.
Expression readSelector(Scanner& scan);
// Returns seconds. Accepts Prometheus's notation (5m, 1h30m) and that of scenarios.
Result<double> parseDuration(std::string_view text);
// Formats a duration as 90s, 5m or 1h.
std::string durationText(double seconds);
Error failureAtColumn(std::size_t offset, Message cause);

// `reach`: how far back from the time of the evaluation the selector reads. `mayLack`: it stands in absent().
using SelectorVisit = Function<void(const Expression& selector, Time reach, bool mayLack)>;
void visitSelectors(const Expression& expression, const SelectorVisit& visit);
// Whether the result depends on more than the newest samples: on a range, an offset or the time.
bool dependsOnTime(const Expression& expression);

// The leftmost comparison of something with a number, looking through and, or and unless.
struct Threshold {
    const Expression* measured;
    const Expression* number;
    Op comparison;  // as if `measured` stood on the left
};
std::optional<Threshold> thresholdOf(const Expression& expression);

}  // namespace loom::promql
