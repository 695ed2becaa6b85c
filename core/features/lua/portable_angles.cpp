#include "core/features/lua/portable_angles.h"

#include <cmath>
#include <cstdint>
#include <numbers>

#include "core/base/double_double.h"

namespace loom {
namespace {

constexpr double kHalfPiParts[]{0x1.921fb54442d18p0, 0x1.1a62633145c07p-54, -0x1.f1976b7ed8fbcp-110};

// The first 1152 bits of 2/pi, in pieces of 24.
constexpr std::uint32_t kTwoOverPiPieces[]{
    0xA2F983, 0x6E4E44, 0x1529FC, 0x2757D1, 0xF534DD, 0xC0DB62, 0x95993C, 0x439041, 0xFE5163, 0xABDEBB, 0xC561B7, 0x246E3A,
    0x424DD2, 0xE00649, 0x2EEA09, 0xD1921C, 0xFE1DEB, 0x1CB129, 0xA73EE8, 0x8235F5, 0x2EBB44, 0x84E99C, 0x7026B4, 0x5F7E41,
    0x3991D6, 0x398353, 0x39F49C, 0x845F8B, 0xBDF928, 0x3B1FF8, 0x97FFDE, 0x05980F, 0xEF2F11, 0x8B5A0A, 0x6D1F6D, 0x367ECF,
    0x27CB09, 0xB74F46, 0x3F669E, 0x5FEA2D, 0x7527BA, 0xC7EBE5, 0xF17B3D, 0x0739F7, 0x8A5292, 0xEA6BFB, 0x5FB11F, 0x8D5D08};

// Zero keeps its sign in the C library.
bool isOrdinaryAngle(double angle) { return angle != 0 && std::isfinite(angle); }

// An angle as multiple pi/2 + rest, up to whole turns.
struct ReducedAngle {
    double multiple = 0;
    DoubleDouble rest{};
};

// The reduction of Payne and Hanek: whole turns are dropped from each exact product with a piece of 2/pi.
ReducedAngle reducedHugeAngle(double angle) {
    DoubleDouble quarterTurns;
    for (const std::uint32_t piece : kTwoOverPiPieces) {
        angle = std::ldexp(angle, -24);
        if (std::fabs(angle) >= 0x1p54) continue;  // a multiple of 4
        const DoubleDouble product = DoubleDouble::product(angle, piece);
        quarterTurns = quarterTurns + DoubleDouble::sum(std::fmod(product.high, 4), std::fmod(product.low, 4));
    }
    const double multiple = std::round(quarterTurns.high);
    return {multiple, (quarterTurns + DoubleDouble{-multiple}) * DoubleDouble{kHalfPiParts[0], kHalfPiParts[1]}};
}

ReducedAngle reducedAngle(double angle) {
    if (std::fabs(angle) >= 1e15) return reducedHugeAngle(angle);
    const double multiple = std::round(angle / kHalfPiParts[0]);
    DoubleDouble rest{angle};
    for (const double part : kHalfPiParts) rest = rest + DoubleDouble::product(-multiple, part);
    return {multiple, rest};
}

// sin(angle + quarterTurns pi/2), by the Taylor series of sine or cosine at the nearest multiple of pi/2.
DoubleDouble wideSin(double angle, int quarterTurns = 0) {
    const auto [multiple, rest] = reducedAngle(angle);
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
