#include "core/model/record/figure.h"

namespace loom {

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
