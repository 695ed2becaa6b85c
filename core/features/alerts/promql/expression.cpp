#include "core/features/alerts/promql/expression.h"

#include <cmath>

#include "core/base/ranges.h"

namespace loom::promql {

namespace {

constexpr FunctionRow kPromqlFunctions[] = {
    {"sum", Op::sum, "v"},
    {"avg", Op::avg, "v"},
    {"min", Op::min, "v"},
    {"max", Op::max, "v"},
    {"count", Op::count, "v"},
    {"group", Op::group, "v"},
    {"stddev", Op::stddev, "v"},
    {"stdvar", Op::stdvar, "v"},
    {"quantile", Op::quantile, "sv"},
    {"topk", Op::topk, "sv"},
    {"bottomk", Op::bottomk, "sv"},
    {"rate", Op::rate, "r"},
    {"increase", Op::increase, "r"},
    {"delta", Op::delta, "r"},
    {"irate", Op::irate, "r"},
    {"idelta", Op::idelta, "r"},
    {"deriv", Op::deriv, "r"},
    {"predict_linear", Op::predictLinear, "rs"},
    {"resets", Op::resets, "r"},
    {"changes", Op::changes, "r"},
    {"sum_over_time", Op::overTime, "r", Type::vector, Op::sum},
    {"avg_over_time", Op::overTime, "r", Type::vector, Op::avg},
    {"min_over_time", Op::overTime, "r", Type::vector, Op::min},
    {"max_over_time", Op::overTime, "r", Type::vector, Op::max},
    {"count_over_time", Op::overTime, "r", Type::vector, Op::count},
    {"present_over_time", Op::overTime, "r", Type::vector, Op::group},
    {"stddev_over_time", Op::overTime, "r", Type::vector, Op::stddev},
    {"stdvar_over_time", Op::overTime, "r", Type::vector, Op::stdvar},
    {"quantile_over_time", Op::overTime, "sr", Type::vector, Op::quantile},
    {"last_over_time", Op::lastOverTime, "r"},
    {"abs", Op::abs, "v"},
    {"ceil", Op::ceil, "v"},
    {"floor", Op::floor, "v"},
    {"round", Op::round, "vS"},
    {"sqrt", Op::sqrt, "v"},
    {"exp", Op::exp, "v"},
    {"ln", Op::ln, "v"},
    {"log2", Op::log2, "v"},
    {"log10", Op::log10, "v"},
    {"sgn", Op::sgn, "v"},
    {"clamp", Op::clamp, "vss"},
    {"clamp_min", Op::clampMin, "vs"},
    {"clamp_max", Op::clampMax, "vs"},
    {"absent", Op::absent, "v"},
    {"absent_over_time", Op::absentOverTime, "r"},
    {"scalar", Op::scalar, "v", Type::scalar},
    {"vector", Op::vector, "s"},
    {"time", Op::time, "", Type::scalar},
    {"sort", Op::sort, "v"},
    {"sort_desc", Op::sortDescending, "v"},
    {"histogram_quantile", Op::histogramQuantile, "sv"},
    {"histogram_fraction", Op::histogramFraction, "ssv"},
    {"label_replace", Op::labelReplace, "vtttt"},
};

void visitSelectorsBelow(const Expression& expression, Time reach, bool mayLack, const SelectorVisit& visit) {
    reach = reach + expression.range + expression.offset;
    if (expression.op == Op::selector) visit(expression, reach, mayLack);
    mayLack = mayLack || expression.op == Op::absent || expression.op == Op::absentOverTime;
    for (const Expression& argument : expression.arguments) visitSelectorsBelow(argument, reach, mayLack, visit);
}

Op mirroredComparison(Op op) {
    return op == Op::greater   ? Op::less
           : op == Op::less    ? Op::greater
           : op == Op::atLeast ? Op::atMost
           : op == Op::atMost  ? Op::atLeast
                               : op;
}

}  // namespace

std::span<const FunctionRow> functionRows() { return kPromqlFunctions; }

std::string durationText(double seconds) {
    for (const auto& [unit, length] : {std::pair("d", 86400.0), {"h", 3600.0}, {"m", 60.0}})
        if (seconds > 0 && std::fmod(seconds, length) == 0) return sampleText(seconds / length) + unit;
    return sampleText(seconds) + "s";
}

Error failureAtColumn(std::size_t offset, Message cause) {
    return failureAt("column " + std::to_string(offset + 1), std::move(cause));
}

void visitSelectors(const Expression& expression, const SelectorVisit& visit) {
    visitSelectorsBelow(expression, Time::zero(), false, visit);
}

bool dependsOnTime(const Expression& expression) {
    return expression.op == Op::time || expression.range + expression.offset > Time::zero() ||
           ranges::any_of(expression.arguments, dependsOnTime);
}

std::optional<Threshold> thresholdOf(const Expression& expression) {
    if (!isComparison(expression.op) && !isSetOperator(expression.op)) return std::nullopt;
    const Expression &left = expression.arguments[0], &right = expression.arguments[1];
    if (isSetOperator(expression.op)) {
        const std::optional<Threshold> first = thresholdOf(left);
        return first ? first : thresholdOf(right);
    }
    if (right.op == Op::number) return Threshold{&left, &right, expression.op};
    if (left.op == Op::number) return Threshold{&right, &left, mirroredComparison(expression.op)};
    return std::nullopt;
}

}  // namespace loom::promql
