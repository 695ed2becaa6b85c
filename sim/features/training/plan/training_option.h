// The time and cost of training on one size of cluster.
#pragma once

#include <cstdint>

#include "core/features/training/model/gpu_memory.h"
#include "core/features/training/model/step_model.h"
#include "sim/features/training/plan/training_question.h"
#include "sim/session/session.h"

namespace loom {

// One size of cluster under its best split.
struct TrainingOption {
    TransformerSetup setup;
    StepModel step;
    GpuMemory memory;
    Goodput goodput;
    std::uint32_t servers = 0, spares = 0;
    std::uint64_t steps = 0;
    double time = 0;  // s, with interruptions
    double stops = 0;
    double gpuHours = 0, cost = 0;  // with the spares
    double energy = 0;              // J, of the working GPUs' boards at full load

    [[nodiscard]] std::uint32_t gpus() const { return setup.split.gpus(); }
};

// The fastest split of at most so many GPUs; with `takesAll`, of just so many if there is one.
Result<TrainingOption> trainingOptionOn(const TrainingQuestion& question, std::uint32_t gpus, bool takesAll);
// The same split with another number of spare servers.
TrainingOption withSpareServers(TrainingOption option, const TrainingQuestion& question, std::uint32_t spares);

// The option as a scenario to run: its servers and spares, its batch and split, interruptions and checkpoints.
ScenarioFile scenarioOfTraining(const TrainingQuestion& question, const TrainingOption& option);

struct TrainingCheck {
    double time = 0;  // s that the run took
    // Of the formula's time: 5 % for what it leaves out, and three standard deviations of what the interruptions of one run cost.
    double tolerance = 0;
    bool holds = false;
};

// Runs scenarioOfTraining() once, from its first step to its last. Fails if the run does not finish.
Result<TrainingCheck> checkTrainingOption(const TrainingQuestion& question, const TrainingOption& option, RunControl& control);

}  // namespace loom
