// From a point and the number of a run to its scenario, sharing what it can with the thread's previous one.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "sim/features/planning/subject/subject.h"

namespace loom {

// What a thread keeps of its previous run.
struct PreviousRun {
    std::optional<std::string> point{};
    ScenarioFile file{};  // of the first run of `point`
    ScenarioPtr scenario{};
    bool loadsLinks = false;  // it needed the records of its transfers, so the next one probably does
    // Whether shared links delay that scenario of that point without its failures.
    struct {
        std::optional<std::string> point{};
        ScenarioPtr scenario{};
        bool isDelayed = false;
    } sharing{};
};

struct ResolvedRun {
    ScenarioPtr scenario;
    bool followsFile = true;  // false if the plan has changed the graph or the platform after resolving the file
};

// A first run shares nothing with the previous scenario, so that all its draws are counted.
Result<ResolvedRun> resolvedRun(const PlanSubject& subject, PlanPoint point, std::size_t run, PreviousRun& previous);

}  // namespace loom
