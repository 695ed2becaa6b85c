// A number of about 106 bits as the sum of two doubles. The operations are those of Dekker, "A floating-point technique for
// extending the available precision", 1971. They need a compiler that does not contract a * b + c.
#pragma once

namespace loom {

struct DoubleDouble {
    double high = 0, low = 0;

    static DoubleDouble sum(double a, double b) {
        const double rounded = a + b, ofB = rounded - a;
        return {rounded, (a - (rounded - ofB)) + (b - ofB)};
    }
    static DoubleDouble product(double a, double b) {
        const auto upperHalf = [](double x) {
            const double shifted = (0x1p27 + 1) * x;
            return shifted - (shifted - x);
        };
        const double a1 = upperHalf(a), a2 = a - a1, b1 = upperHalf(b), b2 = b - b1, rounded = a * b;
        return {rounded, ((a1 * b1 - rounded) + a1 * b2 + a2 * b1) + a2 * b2};
    }
    DoubleDouble operator+(DoubleDouble other) const {
        const DoubleDouble main = sum(high, other.high);
        return sum(main.high, main.low + (low + other.low));
    }
    DoubleDouble operator*(DoubleDouble other) const {
        const DoubleDouble main = product(high, other.high);
        return {main.high, main.low + (high * other.low + low * other.high)};
    }
    DoubleDouble operator-() const { return {-high, -low}; }
    DoubleDouble operator/(DoubleDouble other) const {
        const double quotient = high / other.high;
        return sum(quotient, (*this + DoubleDouble{-quotient} * other).high / other.high);
    }
    [[nodiscard]] double nearest() const { return high + low; }
};

}  // namespace loom
