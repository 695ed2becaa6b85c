// What a scenario tells its readers. No run depends on it.
#pragma once

#include <string>
#include <vector>

namespace loom {

// What a scenario is called in another language; empty: as without one.
struct ScenarioWords {
    std::string name, description;
    std::string question = {}, answer = {}, sources = {};  // the texts of its ScenarioQuestion
    friend bool operator==(const ScenarioWords&, const ScenarioWords&) = default;
};

// What a scenario was written to find out, by varying one of its numbers. No run depends on it.
struct ScenarioQuestion {
    std::string text, answer, sources;
    std::string slider;  // the path of the number
    std::vector<std::string> values, metrics;
    std::string goal = {};  // what the application needs, as the goals of a plan; may be empty
    friend bool operator==(const ScenarioQuestion&, const ScenarioQuestion&) = default;
};

}  // namespace loom
