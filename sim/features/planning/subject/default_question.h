// What a plan asks, and takes for granted, where the user has not said.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/features/planning/subject/subject.h"
#include "sim/features/studies/sweep/axis.h"

namespace loom {

inline constexpr const char* kTierDeployments[]{"edge", "cloud", "edge+cloud"};

// The goals that the scenario's key "question" states; may be empty.
std::string statedGoal(const ScenarioFile& file);
// The stated goals, or else those of the kind of work, separated by semicolons.
std::string usualGoal(const PlanSubject& subject);
// The choice that the scenario's system varies by default, such as its mode.
std::optional<Axis> usualSystemAxis(const PlanSubject& subject);
// The edge, the cloud and both; or else each provider. Empty if the platform offers no choice.
std::vector<std::string> usualDeployments(const PlanSubject& subject);
// What is varied if the user names nothing. None stands for the number of nodes.
std::optional<Axis> usualAxis(const PlanSubject& subject);
// The values of a slider are examples, so where they count nodes or cores, those between them are worth trying too.
bool isSliderOfSizes(const Axis& axis, const PlanSubject& subject);

}  // namespace loom
