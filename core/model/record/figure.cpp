#include "core/model/record/figure.h"

#include <cassert>
#include <utility>

namespace loom {

const char* unitSymbol(MeasureUnit unit) {
    using enum MeasureUnit;
    static constexpr std::pair<MeasureUnit, const char*> kSymbols[]{
        {seconds, "s"},     {coreSeconds, "core s"}, {nodeSeconds, "node s"}, {bytes, "B"},
        {perSecond, "1/s"}, {money, "money"},        {joules, "J"},           {watts, "W"},
        {grams, "g"}};
    for (const auto& [key, text] : kSymbols)
        if (key == unit) return text;
    return "";
}

std::string MeasureDef::symbol() const {
    return unit == MeasureUnit::number ? std::string(ownUnit) : unit == MeasureUnit::share ? "%" : unitSymbol(unit);
}

MeasureDef declarationOf(std::span<const MeasureDef> metrics, std::string_view name) {
    for (const MeasureDef& metric : metrics)
        if (name == metric.name) return metric;
    assert(false && "a metric is computed but not declared");
    return {};
}

std::optional<double> figureValue(std::span<const Figure> figures, std::string_view name) {
    for (const Figure& figure : figures)
        if (figure.name == name) return figure.value;
    return std::nullopt;
}

const ExpectedFigure* findExpected(std::span<const ExpectedFigure> laws, std::string_view name) {
    for (const ExpectedFigure& law : laws)
        if (law.figure.name == name) return &law;
    return nullptr;
}

}  // namespace loom
