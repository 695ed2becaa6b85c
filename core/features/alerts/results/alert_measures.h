// Metrics of monitoring: of all rules together, and of each rule and goal.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/results/measures/measures.h"

namespace loom {

std::vector<MeasureDef> alertMeasures();

// "NodeDown.timeToDetect", "api.burnRate"
struct AlertFigure {
    std::string name;
    std::optional<double> value;
    MeasureUnit unit{};
};
std::vector<AlertFigure> alertFigures(const RunMeasures& measures);

// Whether the name is that of an alert metric in this scenario.
bool isAlertMeasure(const Scenario& scenario, std::string_view name);

}  // namespace loom
