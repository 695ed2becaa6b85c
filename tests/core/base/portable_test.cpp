#include "core/base/portable.h"

#include <gtest/gtest.h>

#include <cmath>
#include <limits>

#include "core/base/rng.h"
#include "core/features/lua/portable_angles.h"

namespace loom {
namespace {

// Long double has at least 11 more bits, so rounding its result gives the closest double in all but one case of a thousand.
TEST(PortableMath, GivesTheClosestDouble) {
    constexpr int kDraws = 20'000;
    RandomStream stream(1, Purpose::test, 0);
    int others = 0;
    const auto compare = [&](double own, long double exact) {
        EXPECT_LE(std::fabs(own - exact), 0.502L * (std::nextafter(std::fabs(own), HUGE_VAL) - std::fabs(own)));
        others += own != static_cast<double>(exact) ? 1 : 0;
    };
    for (int i = 0; i < kDraws; ++i) {
        const double x = std::ldexp(stream.uniform(), i % 41 - 20), y = stream.uniform(-10, 10);
        compare(portableLog(x), std::log(static_cast<long double>(x)));
        compare(portableExp(60 * y), std::exp(static_cast<long double>(60 * y)));
        compare(portablePow(x, y), std::pow(static_cast<long double>(x), static_cast<long double>(y)));
    }
    EXPECT_LT(others, 3 * kDraws / 1000);
}

TEST(PortableMath, GivesTheClosestDoubleForAngles) {
    RandomStream stream(1, Purpose::test, 0);
    const auto compare = [](double own, long double exact) {
        EXPECT_LE(std::fabs(own - exact), 0.502L * (std::nextafter(std::fabs(own), HUGE_VAL) - std::fabs(own)));
    };
    for (int i = 0; i < 5000; ++i) {
        const double x = std::ldexp(stream.uniform(), i % 81 - 40), y = stream.uniform(-10, 10);
        const double angle = x * y, sine = y / 10;
        compare(portableSin(angle), sinl(angle));
        compare(portableCos(angle), cosl(angle));
        compare(portableTan(angle), tanl(angle));
        compare(portableAsin(sine), asinl(sine));
        compare(portableAcos(sine), acosl(sine));
        compare(portableAtan2(y, i % 2 == 0 ? x : -x), atan2l(y, i % 2 == 0 ? x : -x));
    }
}

TEST(PortableMath, ReducesHugeAngles) {
    RandomStream stream(1, Purpose::test, 0);
    for (int exponent = 48; exponent < 1024; ++exponent) {
        const double angle = std::ldexp(stream.uniform(-2, 2), exponent);
        EXPECT_DOUBLE_EQ(portableSin(angle), static_cast<double>(sinl(angle)));
        EXPECT_DOUBLE_EQ(portableCos(angle), static_cast<double>(cosl(angle)));
        EXPECT_DOUBLE_EQ(portableTan(angle), static_cast<double>(tanl(angle)));
    }
}

TEST(PortableMath, IsExactWhereTheResultIs) {
    constexpr double kInfinite = std::numeric_limits<double>::infinity();
    EXPECT_EQ(portableLog(1), 0);
    EXPECT_EQ(portableLog(0), -kInfinite);
    EXPECT_EQ(portableExp(0), 1);
    EXPECT_EQ(portableExp(750), kInfinite);
    EXPECT_EQ(portableExp(-kInfinite), 0);
    EXPECT_EQ(portablePow(3, 20), 3486784401.0);
    EXPECT_EQ(portablePow(2, 2000), kInfinite);
    EXPECT_EQ(portablePow(0, 2), 0);
}

}  // namespace
}  // namespace loom
