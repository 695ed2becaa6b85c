#include "core/features/ranks/model/rank_arithmetic.h"

#include <algorithm>
#include <cmath>

#include "core/base/portable.h"

namespace loom {

namespace {

constexpr int kHighestUnitPower = 8;
constexpr double kLargestExactWhole = 9007199254740992.0;

// A plain number may stand for bytes, and 0 for anything.
bool standsForUnit(const RankQuantity& plain, const RankQuantity::Unit& unit) {
    return plain.unit == unit || (plain.unit == RankQuantity::kPlain && (plain.value == 0 || unit == RankQuantity::kBytes));
}

Result<RankQuantity> withCommonUnit(double value, const RankQuantity& a, const RankQuantity& b) {
    if (standsForUnit(b, a.unit)) return RankQuantity{value, a.unit};
    if (standsForUnit(a, b.unit)) return RankQuantity{value, b.unit};
    return failure("the units of %1 and %2 are incompatible", {a.text(), b.text()});
}

Result<RankQuantity> asTruth(bool truth, const RankQuantity& a, const RankQuantity& b) {
    const Result<RankQuantity> comparable = withCommonUnit(0, a, b);
    return comparable ? RankQuantity{truth ? 1.0 : 0.0} : comparable;
}

// Returns the value with the unit of a times that of b to the power `sign`.
Result<RankQuantity> withProductUnit(double value, const RankQuantity& a, const RankQuantity& b, int sign) {
    RankQuantity product{value};
    for (std::size_t i = 0; i < product.unit.size(); ++i) {
        product.unit[i] = a.unit[i] + sign * b.unit[i];
        if (std::abs(product.unit[i]) > kHighestUnitPower) return failure("the result has no sensible unit");
    }
    return product;
}

// Whole powers are exact, so that they can be ranks and counts.
double rankPower(double base, double exponent) {
    if (exponent != std::floor(exponent) || std::fabs(exponent) > 64) return portable(std::pow(base, exponent));
    double power = 1;
    for (int i = 0; i < static_cast<int>(std::fabs(exponent)); ++i) power *= base;
    return exponent < 0 ? 1 / power : power;
}

Result<RankQuantity> ofPlainNumbers(RankExpression::Kind kind, const RankQuantity& a, const RankQuantity& b) {
    for (const RankQuantity* operand : {&a, &b})
        if (operand->unit != RankQuantity::kPlain)
            return failure("expected a number without a unit, found %1", {operand->text()});
    if (kind == RankExpression::Kind::power) return RankQuantity{rankPower(a.value, b.value)};
    if (kind == RankExpression::Kind::sqrt) return RankQuantity{std::sqrt(a.value)};
    if (kind == RankExpression::Kind::log2) return RankQuantity{portable(std::log2(a.value))};
    for (const double value : {a.value, b.value})
        if (value < 0 || value > kLargestExactWhole || value != std::floor(value))
            return failure("xor takes whole numbers from 0");
    return RankQuantity{static_cast<double>(static_cast<std::uint64_t>(a.value) ^ static_cast<std::uint64_t>(b.value))};
}

Result<RankQuantity> uncheckedRankOperator(RankExpression::Kind kind, const RankQuantity& a, const RankQuantity& b) {
    using enum RankExpression::Kind;
    const double x = a.value, y = b.value;
    // clang-format off
    switch (kind) {
        case equal:     return asTruth(x == y, a, b);
        case unequal:   return asTruth(x != y, a, b);
        case less:      return asTruth(x < y, a, b);
        case atMost:    return asTruth(x <= y, a, b);
        case greater:   return asTruth(x > y, a, b);
        case atLeast:   return asTruth(x >= y, a, b);
        case plus:      return withCommonUnit(x + y, a, b);
        case minus:     return withCommonUnit(x - y, a, b);
        case remainder: return withCommonUnit(x - y * std::floor(x / y), a, b);
        case min:       return withCommonUnit(std::min(x, y), a, b);
        case max:       return withCommonUnit(std::max(x, y), a, b);
        case times:     return withProductUnit(x * y, a, b, 1);
        case divided:   return withProductUnit(x / y, a, b, -1);
        case quotient:  return withProductUnit(std::floor(x / y), a, b, -1);
        case negative:  return RankQuantity{0 - x, a.unit};
        case floor:     return RankQuantity{std::floor(x), a.unit};
        case ceil:      return RankQuantity{std::ceil(x), a.unit};
        case abs:       return RankQuantity{std::fabs(x), a.unit};
        default:        return ofPlainNumbers(kind, a, b);
    }
    // clang-format on
}

}  // namespace

Result<RankQuantity> applyRankOperator(RankExpression::Kind kind, const RankQuantity& a, const RankQuantity& b) {
    using enum RankExpression::Kind;
    if (kind != equal && kind != unequal && std::min(a.value, b.value) <= MessageCall::kAny)
        return failure("'any' and 'none' are not numbers");
    if ((kind == divided || kind == quotient || kind == remainder) && b.value == 0) return failure("division by zero");
    Result<RankQuantity> result = uncheckedRankOperator(kind, a, b);
    if (result && !(std::fabs(result->value) < -MessageCall::kAny)) return failure("the result is not a finite number");
    return result;
}

}  // namespace loom
