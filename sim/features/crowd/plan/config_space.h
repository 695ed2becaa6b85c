// The ways in which one job can be put to one crowd, and what formulas say of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "core/features/crowd/system/crowd_settings.h"
#include "sim/features/planning/search/search_space.h"

namespace loom {

inline constexpr const char* kPlanPeople = "platform.people";

// A rule of redundancy with the values of its number, from few answers to many.
struct RuleLadder {
    CrowdRedundancy redundancy{};
    const char *name = "", *parameter = "";
    std::vector<double> rungs{};
};

// What a threshold leaves to people. Counted from the model's guesses, without a run.
struct ThresholdStep {
    double threshold = 1;
    double asked = 1, modelWrong = 0;  // shares of all items; those with a truth for `modelWrong`
};

// A configuration, as indices into the lists of a ConfigSpace.
struct LabellingConfig {
    std::size_t rule = 0, rung = 0, threshold = 0, join = 0, gold = 0;
    bool modelVotes = false;
    std::uint32_t people = 0;
    friend auto operator<=>(const LabellingConfig&, const LabellingConfig&) = default;
};

// Whether the planner chooses this parameter of the system, unless it is varied.
[[nodiscard]] bool isSearchedParameter(std::string_view name);

// A list has one element where there is nothing to choose.
struct ConfigSpace {
    // `given` holds a value of each axis of the question. An Error where the scenario cannot be resolved with them.
    static Result<ConfigSpace> of(const PlanQuestion& question, const PlanPoint& given);

    [[nodiscard]] Spec systemOf(const LabellingConfig& way) const;
    [[nodiscard]] CrowdSettings settingsOf(const LabellingConfig& way) const;
    [[nodiscard]] PlanPoint pointOf(const LabellingConfig& way) const;
    // The baseline configuration: one answer to every item, and no model.
    [[nodiscard]] PlanPoint probe() const;
    // How many rungs of its rule its people are enough for; at least one.
    [[nodiscard]] std::size_t rungsFor(const LabellingConfig& way) const;
    // A lower bound on the answers per item in any run of the configuration.
    [[nodiscard]] double leastAnswers(const LabellingConfig& way) const;
    // The error rate of an item that goes to people who are each right with that chance, and whose wrong answers all agree.
    [[nodiscard]] double wrongByFormula(const LabellingConfig& way, double accuracy) const;
    // The accuracy over all items, if people get that share of theirs wrong.
    [[nodiscard]] double accuracyAt(std::size_t threshold, double wrong) const;

    PlanPoint settings{};  // of every configuration, but for the system
    PlanPoint given{};
    Spec system{};  // with what was given, and without what is searched
    std::vector<RuleLadder> rules{};
    std::vector<ThresholdStep> thresholds{};  // ascending; where they are searched the first leaves nothing to people
    std::vector<const char*> joins{};         // null keeps the aggregation of `system`
    std::vector<double> golds{};
    std::size_t ownGold = 0;                           // the nearest to the scenario's, where a search begins
    std::uint32_t items = 0, classes = 0, people = 0;  // as the scenario has them
    bool hasModel = false, recorded = false;
    bool drawsPeople = false, searchesPeople = false, searchesModelVotes = false;
};

}  // namespace loom
