// What other features add to planning, through Feature::of().
#pragma once

namespace loom {

struct ScenarioFile;

struct PlanningHooks {
    // The key of the page that plans this scenario in place of the page "plan".
    const char* (*plannerOf)(const ScenarioFile&) = nullptr;

    bool operator==(const PlanningHooks&) const = default;
};

}  // namespace loom
