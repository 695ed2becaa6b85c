// What the planner is asked about the training of a transformer, and its form as the scenario's key "plan".
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/features/ranks/gang/goodput.h"
#include "core/features/training/model/parallel_split.h"
#include "core/scenario/scenario.h"

namespace loom {

struct TrainingQuestion {
    ScenarioFile file;  // that it is about, with a `gpu-cluster` and the system `megatron` as they are assumed
    TrainingJob job;    // of a Transformer
    GpuCluster cluster;
    PartialSplit wishes = {};
    InterruptionModel stops = {};  // without spares: as many as cost least
    double waiting = 0.01;         // share of the time, for TrainingPlan::sparesNeeded
    // With `gpus`: how long they take. Else with a deadline: the fewest GPUs that meet it. Else with a budget: the soonest end.
    std::optional<std::uint32_t> gpus = {};
    std::optional<double> deadline = {};  // s
    std::optional<double> budget = {};
    double price = 3;  // of a GPU for an hour
    bool assumesPrice = true;
    std::string currency = "USD";
    std::optional<double> measured = {};  // model flop/s of a GPU, to which the method's efficiency has been fitted
    Messages warnings = {};               // of the job and the cluster

    [[nodiscard]] bool countsMoney() const { return !assumesPrice || budget; }
};

// Whether the workload is the generator `transformer`. The file need not resolve: its cluster may be too small.
bool asksAboutTraining(const ScenarioFile& file);

// Reads the members that resources/manual/reference/scenario-keys.md lists. What they leave open comes from the scenario; without
// deadline, budget and gpus the question is how long the scenario's cluster takes. An error's place is the member's name, where
// one is at fault.
Result<TrainingQuestion> trainingQuestionOf(const std::map<std::string, std::string>& keys, const ScenarioFile& file);

// What the plan leaves out of the scenario `given`, from which the question was read, and defaults that may mislead.
Messages trainingWarnings(const TrainingQuestion& question, const ScenarioFile& given);

}  // namespace loom
