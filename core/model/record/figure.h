// A metric of a run, and what a formula predicts for it.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "core/base/message.h"

namespace loom {

// The unit of a metric or column that runs from 0 to 1 and is shown in per cent. That of money is SystemPlan::currency.
inline constexpr const char* kShareUnit = "%";

struct Figure {
    std::string name;  // "elections"; the key in JSON
    double value = 0;  // SI base unit
    std::string unit;  // "" = a pure number
};
// The value of the metric called `name`, if there is one.
std::optional<double> figureValue(std::span<const Figure> figures, std::string_view name);

// A formula's prediction of the metric with the same name.
struct ExpectedFigure {
    Figure figure;
    Message formula;
    std::string source;
    Message note;  // how the scenario departs from the formula's assumptions; may be empty
};
// The prediction of the metric called `name`, or null.
const ExpectedFigure* findExpected(std::span<const ExpectedFigure> laws, std::string_view name);

}  // namespace loom
