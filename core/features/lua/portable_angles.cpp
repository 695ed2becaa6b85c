#include "core/features/lua/portable_angles.h"

#include <cmath>
#include <cstdint>
#include <numbers>

#include "core/base/double_double.h"

namespace loom {
namespace {

constexpr double kHalfPiParts[]{0x1.921fb54442d18p0, 0x1.1a62633145c07p-54, -0x1.f1976b7ed8fbcp-110};

// Zero keeps its sign in the C library.
bool isOrdinaryAngle(double angle) { return angle != 0 && std::fabs(angle) < 1e15; }

// sin(angle + quarterTurns pi/2), by the Taylor series of sine or cosine at the nearest multiple of pi/2.
DoubleDouble wideSin(double angle, int quarterTurns = 0) {
    const double multiple = std::round(angle / kHalfPiParts[0]);
    DoubleDouble rest{angle};
    for (const double part : kHalfPiParts) rest = rest + DoubleDouble::product(-multiple, part);
    const std::int64_t quadrant = (static_cast<std::int64_t>(multiple) + quarterTurns) & 3;
    const bool isSine = quadrant % 2 == 0;
    const DoubleDouble square = rest * rest;
    DoubleDouble series{1};
    for (int n = isSine ? 21 : 20; n > 1; n -= 2) series = DoubleDouble{1} + series * square / DoubleDouble{n * (1.0 - n)};
    if (isSine) series = series * rest;
    return quadrant < 2 ? series : -series;
}

DoubleDouble wideCos(double angle) { return wideSin(angle, 1); }

// The angle of a point near the unit circle. It starts at the nearest axis, and each step adds the tangent of the error, which
// cubes that error.
double angleOfPoint(DoubleDouble y, DoubleDouble x) {
    double angle = x.high > 0 ? 0 : std::numbers::pi;
    if (std::fabs(y.high) > std::fabs(x.high)) angle = std::numbers::pi / 2;
    angle = std::copysign(angle, y.high);
    for (int step = 0; step < 5; ++step) {
        const DoubleDouble sine = wideSin(angle), cosine = wideCos(angle);
        angle += (y * cosine + -x * sine).high / (x * cosine + y * sine).high;
    }
    return angle;
}

// sqrt(1 - x^2), refined by a step of Heron's method.
DoubleDouble otherLeg(double x) {
    const DoubleDouble square = DoubleDouble{1} + DoubleDouble::product(-x, x), root{std::sqrt(square.high)};
    return (root + square / root) * DoubleDouble{0.5};
}

}  // namespace

double portableSin(double angle) { return isOrdinaryAngle(angle) ? wideSin(angle).nearest() : std::sin(angle); }

double portableCos(double angle) { return isOrdinaryAngle(angle) ? wideCos(angle).nearest() : std::cos(angle); }

double portableTan(double angle) {
    return isOrdinaryAngle(angle) ? (wideSin(angle) / wideCos(angle)).nearest() : std::tan(angle);
}

double portableAsin(double x) { return x != 0 && std::fabs(x) < 1 ? angleOfPoint({x}, otherLeg(x)) : std::asin(x); }

double portableAcos(double x) { return std::fabs(x) < 1 ? angleOfPoint(otherLeg(x), {x}) : std::acos(x); }

double portableAtan2(double y, double x) {
    if (!std::isnormal(y / x)) return std::atan2(y, x);  // on an axis, infinite or not a number
    const int scale = -std::ilogb(std::fmax(std::fabs(y), std::fabs(x)));
    return angleOfPoint({std::ldexp(y, scale)}, {std::ldexp(x, scale)});
}

}  // namespace loom
