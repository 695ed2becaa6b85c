// The cheapest way to have a job labelled well enough and in time, or the most accurate one for a budget.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/function.h"
#include "sim/features/crowd/plan/candidate_search.h"
#include "sim/features/planning/search/search.h"

namespace loom {

// Why no configuration meets the goals.
enum class LabellingLimit : std::uint8_t {
    none,
    cannotRun,    // no run gets to its end
    belowChance,  // single answers are no better than guesses
    exhausted,    // the recorded answers are used up
    inaccurate,   // the most answers that were tried are not enough
    tooFew,       // too few people for the accuracy or the deadline
    offShift,     // they are away for most of the time until the deadline
    slow,         // more people do not make it fast enough
    budget,
    otherGoal,
};

enum class LabellingLever : std::uint8_t { lessAccurate, moreAccurate, moreSpammers, noSpammers, slower, dearer, cheaper };

struct LabellingCase {
    LabellingLever lever{};
    PlanOutcome answer{};                  // the answer's configuration in that case
    std::optional<TriedConfig> retuned{};  // the rung and threshold that it would need; none: no such was found
};

struct LabellingPlan {
    PlanResult race{};  // the goals, and the answer's runs
    // The answer, the runners-up from the best on, and all others that were tried from the cheapest on.
    std::vector<TriedConfig> ways{};
    std::size_t runnersUp = 0;
    double singleAccuracy = 0;  // accuracy of a single answer
    std::size_t runs = 0;       // number of simulated runs

    LabellingLimit limit = LabellingLimit::none;
    double presence = 1;                          // the share of the time until the deadline for which people are there
    std::optional<TriedConfig> withMorePeople{};  // a larger crowd that meets the goals
    std::optional<TriedConfig> withinLimits{};    // the most accurate configuration that meets all other goals
    std::vector<LabellingCase> cases{};           // see weighLabelling()

    [[nodiscard]] const PlanQuestion& question() const { return race.question; }
    [[nodiscard]] const TriedConfig& answer() const { return ways.front(); }
    [[nodiscard]] bool meetsGoals() const { return race.answer().enough; }
};

// Answers a labellingQuestionOf(). Blocks. After a cancel it is the best so far and not settled, or an Error if nothing was tried
// yet. While it simulates, `publish` gets plans that are not settled and hold only the best configuration so far.
Result<LabellingPlan> planLabelling(const PlanQuestion& question, RunCache& cache, Progress& progress,
                                    const Function<void(const LabellingPlan&)>& publish);
// What other people or other pay would make of the answer. Empty where the goals are not met or nobody is asked, and after a
// cancel.
Result<std::vector<LabellingCase>> weighLabelling(const LabellingPlan& plan, RunCache& cache, Progress& progress);

}  // namespace loom
