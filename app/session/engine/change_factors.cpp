#include "app/session/engine/change_factors.h"

#include <algorithm>
#include <cmath>

#include "app/text/system_text.h"
#include "app/text/text.h"

namespace loom {

namespace {

std::string factorValueText(double value, MeasureUnit unit) {
    if (unit == MeasureUnit::seconds) return secondsText(value).toStdString();
    if (unit == MeasureUnit::count) return systemAmountText(value, Dimension::number).toStdString();
    return unit == MeasureUnit::number ? formatNumber(value, 3) : formatMeasure({value, unit}, std::string());
}

}  // namespace

bool ChangeFactor::hasMoved() const {
    return std::isfinite(now) && std::isfinite(before) && factorValueText(now, unit) != factorValueText(before, unit);
}

Message ChangeFactor::text() const { return {clause, {factorValueText(now, unit), factorValueText(before, unit)}}; }

ChangeFactor FigurePair::operator()(const char* name, MeasureUnit unit, const Text& clause, bool isInverse) const {
    return {clause, figureValue(run.systemFigures, name).value_or(0), figureValue(baseline.systemFigures, name).value_or(0), unit,
            isInverse};
}

Message reasonAmongParts(const std::vector<ChangeFactor>& parts) {
    ChangeFactor whole{.unit = parts.front().unit};
    for (const ChangeFactor& part : parts) {
        whole.now += part.now;
        whole.before += part.before;
    }
    const ChangeFactor largest = std::ranges::max(
        parts, {}, [&](const ChangeFactor& part) { return (part.now - part.before) * (whole.now - whole.before); });
    return whole.hasMoved() && largest.hasMoved() ? Message("The main reason is that %1.", {largest.text()}) : Message();
}

Message reasonAmongFactors(const ChangeFactor& result, const std::vector<ChangeFactor>& factors) {
    if (!result.hasMoved()) return {};
    for (const ChangeFactor& factor : factors)
        if (factor.hasMoved() && ((factor.now > factor.before) != factor.isInverse) == (result.now > result.before))
            return Message("One reason is that %1.", {factor.text()});
    return {};
}

}  // namespace loom
