#include "core/base/portable.h"

#include <cmath>
#include <initializer_list>
#include <numbers>

#include "core/base/double_double.h"

namespace loom {
namespace {

constexpr DoubleDouble kWideLn2{0x1.62e42fefa39efp-1, 0x1.abc9e3b39803fp-56};
constexpr DoubleDouble kWideThird{0x1.5555555555555p-2, 0x1.5555555555555p-56};
constexpr DoubleDouble kWideFifth{0x1.999999999999ap-3, -0x1.999999999999ap-57};

// log x = k log 2 + 2 (s + s^3/3 + s^5/5 + ...), where x = m 2^k and s = (m - 1) / (m + 1) is at most 0.172.
DoubleDouble wideLog(double x) {
    int k = 0;
    double m = std::frexp(x, &k);
    if (m < std::numbers::sqrt2 / 2) {
        m *= 2;
        --k;
    }
    const DoubleDouble divisor = DoubleDouble::sum(m, 1);
    const double quotient = (m - 1) / divisor.high;
    const DoubleDouble back = DoubleDouble{quotient} * divisor;
    const DoubleDouble s{quotient, ((m - 1 - back.high) - back.low) / divisor.high}, square = s * s;
    double tail = 0;
    for (int n = 27; n >= 7; n -= 2) tail = (tail + 1.0 / n) * square.high;
    const DoubleDouble series = DoubleDouble{1} + square * (kWideThird + square * (kWideFifth + DoubleDouble{tail}));
    return DoubleDouble{static_cast<double>(k)} * kWideLn2 + DoubleDouble{2 * s.high, 2 * s.low} * series;
}

// exp x = 2^k (1 + r + r^2/2 + ...), where r = x - k log 2 is at most 0.347.
double wideExp(DoubleDouble x) {
    if (!(std::fabs(x.high) < 800)) return std::exp(x.high);  // 0, infinite or not a number
    const double k = std::round(x.high / kWideLn2.high);
    const DoubleDouble r = x + DoubleDouble{-k} * kWideLn2;
    double tail = 0;
    for (int n = 17; n >= 5; --n) tail = (1 + tail) * (r.high / n);
    DoubleDouble times24 = DoubleDouble::sum(1, tail);
    for (const double coefficient : {4, 12, 24, 24}) times24 = DoubleDouble{coefficient} + r * times24;
    const DoubleDouble times8 = times24 * kWideThird;
    return std::ldexp(times8.high + times8.low, static_cast<int>(k) - 3);
}

}  // namespace

double portableLog(double x) { return x > 0 && std::isfinite(x) ? wideLog(x).high : std::log(x); }

double portableExp(double x) { return wideExp({x}); }

double portablePow(double base, double exponent) {
    const bool ordinary = base > 0 && std::isfinite(base) && std::fabs(exponent) < 1e200;
    return ordinary ? wideExp(wideLog(base) * DoubleDouble{exponent}) : std::pow(base, exponent);
}

}  // namespace loom
