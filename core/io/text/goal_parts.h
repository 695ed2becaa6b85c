// The parts of a goal as people type it, such as "p95(wait) < 10 min" or "end before 06:00".
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace loom {

enum class GoalRelation : std::uint8_t { below, atMost, equal, atLeast, above };

struct GoalParts {
    std::string metric;
    std::string_view word;  // for the relation, in lower case; a word of letters has a blank on each side
    GoalRelation relation = GoalRelation::atMost;
    std::string limit;

    [[nodiscard]] bool isOfClock() const { return word == " before " || word == " by "; }
};

// Empty if the text has no relation.
std::optional<GoalParts> splitGoal(std::string_view typed);

}  // namespace loom
