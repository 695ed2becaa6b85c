// The kinds of replica that a plan chooses between, and what is known of each before any simulation.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/features/planning/search/outcome.h"
#include "sim/features/serving/plan/sizing_question.h"

namespace loom {

inline constexpr int kWidestReplica = 64;  // GPUs, unless the question asks for more

enum class SizingVerdict : std::uint8_t {
    enough,      // `replicas` meet the goals
    misses,      // `replicas` miss them, and are the most that cost less than the answer, or that were tried
    overloaded,  // they meet them only because the requests end before the queue has grown
    tooSlow,     // a request misses a goal even if it has a replica to itself
    cannotRun,   // the model does not fit, or the split does not divide it
    dearer,      // the smallest fleet costs no less than the answer
};

struct SizingOption {
    GpuOffer offer{};
    PlanPoint varied{};  // its values of the question's axes
    std::uint32_t tensor = 1, gpusOfReplica = 1, leastReplicas = 1;
    double slowdown = 1;  // the system's parameter
    double estimate = 1;  // replicas by a formula, which only guides the search
    // Of the reverse question: the load of `outcome`, or the first to try, and the places in the batches of one replica.
    double load = 0, places = 0;

    SizingVerdict verdict = SizingVerdict::dearer;
    std::uint32_t replicas = 0;  // 0: it was not simulated
    PlanOutcome outcome{};       // of so many replicas
    Message obstacle{};          // why it is too slow or cannot run
    double excess = 0;           // the largest ratio of a metric to its limit

    [[nodiscard]] std::uint32_t gpus() const { return replicas * gpusOfReplica; }
    [[nodiscard]] double replicaPrice() const { return gpusOfReplica * offer.price; }
    [[nodiscard]] double hourlyCost() const { return gpus() * offer.price; }
};

// One for each offer and each combination of the varied values.
std::vector<SizingOption> sizingOptionsOf(const SizingQuestion& question, const Progress& progress);
// For each of those combinations, the two smallest replicas along the question's `widenedPath` that may meet the goals on each
// offer.
std::vector<SizingOption> widerOptionsOf(const SizingQuestion& question, const std::vector<GpuOffer>& offers,
                                         const Progress& progress);
// The settings of a fleet on exactly the GPUs that it needs.
PlanPoint pointOfFleet(const SizingQuestion& question, const SizingOption& option, std::uint32_t replicas);
// The scenario of the option's fleet, with its price.
Result<ScenarioFile> scenarioOfSizing(const SizingQuestion& question, const SizingOption& option);

}  // namespace loom
