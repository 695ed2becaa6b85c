#include "core/io/report/number_formats.h"

#include <cmath>

#include "core/base/time.h"
#include "core/base/units.h"

namespace loom {

std::string figure(double value, int digits) { return std::isfinite(value) ? formatNumber(value, digits) : kNoFigure; }

std::string seconds(double value) { return value < Time::never().seconds() ? formatQuantity(value, Dimension::time) : kNoFigure; }

std::string bytesText(double value) { return std::isfinite(value) ? formatQuantity(value, Dimension::bytes) : kNoFigure; }

std::string percentOf(double share) { return std::isfinite(share) ? formatNumber(100 * share, 3) + " %" : kNoFigure; }

std::string secondsBeside(double value, double mean, int digits) {
    return std::isfinite(value) && mean < Time::never().seconds() ? timeUnitFor(mean).text(value, digits) : kNoFigure;
}

std::string percentDifference(double value, double base) {
    double percent = (value - base) / base * 100;
    if (!std::isfinite(percent)) return kNoFigure;
    if (std::fabs(percent) < 5e-4) percent = 0;  // treat rounding noise as zero
    return (percent >= 0 ? "+" : "") + formatNumber(percent, 3) + " %";
}

double roundTickStep(double least) {
    const double power = std::pow(10, std::floor(std::log10(least)));
    for (const double factor : {1.0, 2.0, 5.0})
        if (factor * power >= least * 0.999) return factor * power;
    return 10 * power;
}

double roundTickStep(double least, TimeUnit unit) {
    return unit.seconds >= 60 && least > 10 && least <= 30 ? (least <= 15 ? 15 : 30) : roundTickStep(least);
}

}  // namespace loom
