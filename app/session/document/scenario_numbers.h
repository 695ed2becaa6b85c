// Every number of a scenario by its path, also those left at their defaults: what sliders and the planner can vary.
#pragma once

#include <limits>
#include <optional>
#include <string>
#include <vector>

#include <QString>

#include "app/session/document/number_range.h"
#include "core/scenario/scenario.h"

namespace loom {

struct ScenarioNumber {
    std::string path{};  // as `sweep --vary` takes it: "platform.nodes", "failures.random.0.mttf"
    QString name{};      // in the window's language: "Node n3: speed"
    QString help{};      // set for registry parameters
    NumberRange range{};
    std::optional<double> value{};  // empty if not set, such as the repair time of a node that stays down
    QString nameInSentence{};       // without the owner if that is the whole cluster or system
};

// Stands for a number that is not set, in fields and on sliders.
inline constexpr double kUnsetNumber = std::numeric_limits<double>::lowest();
inline std::optional<double> numberOrUnset(double value) { return value == kUnsetNumber ? std::nullopt : std::optional(value); }

// Callable from any thread. The cost does not grow with the length of the scenario's lists.
std::vector<ScenarioNumber> scenarioNumbers(const ScenarioFile& file);
// Also finds numbers that scenarioNumbers() leaves out.
std::optional<ScenarioNumber> findNumber(const ScenarioFile& file, const std::string& path);
// `value` is rounded and clamped to the range; none unsets the number. False when there is no such number.
bool setNumber(ScenarioFile& file, const std::string& path, std::optional<double> value);

}  // namespace loom
