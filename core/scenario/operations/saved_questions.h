// The keys "plan" and "comparison" of a scenario: what the user has asked about it. No run reads them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

// A static plan that a user has made by dragging tasks in the schedule of a scheduler.
struct ManualSchedule {
    struct Entry {
        std::string task, node;
        bool isMoved = false;
        bool operator==(const Entry&) const = default;
    };
    std::string scheduler;
    std::vector<Entry> tasks;  // in the order of the plan
    bool operator==(const ManualSchedule&) const = default;
};

// The key "comparison", in ScenarioFile::of(). What is empty follows from the work.
struct ComparisonChoices {
    enum class Axis : std::uint8_t { nodes, bandwidth, load };
    std::string rankBy;
    std::vector<std::string> schedulers;  // a system has "system " before its name
    Axis against = Axis::nodes;           // of the window's curves
    ManualSchedule manual = {};
    bool operator==(const ComparisonChoices&) const = default;
};

// True where the two differ in those keys and in nothing else, so that they run alike.
inline bool differOnlyInQuestions(const ScenarioFile& a, const ScenarioFile& b) {
    if (a.plan == b.plan && a.of<ComparisonChoices>() == b.of<ComparisonChoices>()) return false;
    ScenarioFile same = a;
    same.plan = b.plan;
    same.of<ComparisonChoices>() = b.of<ComparisonChoices>();
    return same == b;
}

}  // namespace loom
