// Finds the few configurations that are worth a race, with a few runs each. resources/manual/explanations/capacity-planning.md
// explains the method.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "core/base/function.h"
#include "sim/features/crowd/plan/config_space.h"
#include "sim/features/crowd/plan/labelling_question.h"

namespace loom {

struct TriedConfig {
    std::shared_ptr<const ConfigSpace> space{};
    LabellingConfig way{};
    PlanOutcome outcome{};
    // By how much the worse runs are expected to miss the goals, in shares of their limits: that for the accuracy; the others.
    double inaccuracy = 0, excess = 0;

    [[nodiscard]] bool promises() const { return inaccuracy == 0 && excess == 0; }
    [[nodiscard]] double figure(ConfigMetric which) const { return figureOf(outcome, which).mean; }
};

// The accuracy counts first, then the other goals, then the objective.
[[nodiscard]] bool ranksBefore(const TriedConfig& a, const TriedConfig& b);

// Once the runner has stopped, nothing more is tried.
class CandidateSearch {
public:
    struct Effort {
        std::size_t runs = 0;               // of a configuration, at most
        double bound = PlanOutcome::kNone;  // cost above which configurations are not pursued
    };

    using Listener = Function<void(const TriedConfig&)>;

    // Keeps a reference to the runner. Simulates ConfigSpace::probe(). `onTuned` hears of each candidate that explore() tunes.
    CandidateSearch(std::shared_ptr<const ConfigSpace> space, PlanRunner& runner, Listener onTuned = {});

    // Returns the best configuration found; empty if the runner stopped at once.
    std::optional<TriedConfig> explore();
    // The best threshold for a configuration, or without one to choose its best rung.
    std::optional<TriedConfig> tune(const LabellingConfig& way, const Effort& effort);

    // After explore(): the best configuration of each rule and of the best other choices, with their neighbours.
    [[nodiscard]] std::vector<TriedConfig> finalists() const;
    [[nodiscard]] const std::map<LabellingConfig, TriedConfig>& tried() const { return tried_; }
    // The share of single answers that are right.
    [[nodiscard]] double singleAccuracy() const { return singleAccuracy_; }

private:
    const TriedConfig* tryConfig(const LabellingConfig& way, const Effort& effort);
    std::optional<TriedConfig> climb(LabellingConfig way, std::size_t LabellingConfig::*step, std::size_t first, std::size_t last,
                                     const Effort& effort);
    std::optional<TriedConfig> tuneAndNote(const LabellingConfig& way, const Effort& effort);
    // A sketch is what tune() is expected to give, from the first runs and formulas. Only its rank means something.
    std::optional<TriedConfig> sketch(LabellingConfig way, double bound);
    std::optional<TriedConfig> sketchRule(const LabellingConfig& start, double bound);
    std::vector<TriedConfig> sketchRules(const TriedConfig& from);
    bool improve(TriedConfig& best, std::vector<TriedConfig> sketches);
    void descend(TriedConfig& best);

    [[nodiscard]] std::size_t peakFor(double wrong) const;
    [[nodiscard]] double inaccuracyAt(std::size_t threshold, double wrong) const;
    // The share of the items left to people that came out wrong.
    [[nodiscard]] double wrongIn(const TriedConfig& tried) const;
    [[nodiscard]] TriedConfig atBestThreshold(TriedConfig tried) const;
    [[nodiscard]] std::size_t rungsWorthTrying(const LabellingConfig& way) const;
    [[nodiscard]] LabellingConfig withRule(LabellingConfig way, std::size_t rule) const;
    [[nodiscard]] std::vector<LabellingConfig> movesFrom(const TriedConfig& from) const;
    [[nodiscard]] double boundBy(const TriedConfig& best, double factor) const;

    std::shared_ptr<const ConfigSpace> space_;
    PlanRunner* runner_;
    Listener onTuned_;
    double singleAccuracy_ = 0, answerPrice_ = 0;
    std::map<LabellingConfig, TriedConfig> tried_;
    std::vector<TriedConfig> tuned_;
};

}  // namespace loom
