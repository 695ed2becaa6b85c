// How far training is: its counts, the weights of the model that really learns, and the copies that checkpoints hold.
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "core/features/training/learning/learner.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Records the loss about kAssessments times in a job. The runtime and its plan must outlive it.
class TrainingProgress {
public:
    static constexpr std::uint64_t kAssessments = 200;

    explicit TrainingProgress(SystemRuntime& runtime);

    [[nodiscard]] std::uint64_t updates() const { return state_.updates; }
    // Empty where nothing really learns.
    [[nodiscard]] const Weights& weights() const { return state_.weights; }
    // The count of updates at which the loss is recorded next; the job's last where it never is.
    [[nodiscard]] std::uint64_t nextAssessment() const;
    // The `count` samples that follow those already learnt from.
    [[nodiscard]] SampleRange nextSamples(std::uint64_t count) const {
        return {static_cast<std::uint64_t>(state_.samples), count};
    }

    // Takes synchronous steps, each with `gradients` that share `batch` samples, until there have been `updates` updates.
    void stepTo(std::uint64_t updates, std::uint64_t batch, std::uint32_t gradients);
    // Applies one gradient that was computed on `pulled`, at `damping` times less than the job's rate.
    void apply(const Weights& pulled, SampleRange samples, double damping);
    // Sets the gauges of the counts.
    void show() const;

    // Keeps the current state for a checkpoint that begins.
    void keep();
    // Goes back to the last checkpoint that has at most `updates` updates.
    void restore(std::uint64_t updates);

private:
    struct State {
        std::uint64_t updates = 0;
        double gradients = 0, samples = 0;
        Weights weights = {};
    };

    void learn(const Weights& pulled, SampleRange samples, double damping);
    void assess();

    SystemRuntime& runtime_;
    const DataParallelPlan& plan_;
    std::unique_ptr<const Learner> learner_;  // may be null
    std::uint64_t every_;                     // updates between two assessments
    State state_;
    std::map<std::uint64_t, State> kept_;  // by updates; the first is the one last restored
    Gradient sum_;
    double firstLoss_ = 0;
    bool reached_ = false, diverged_ = false;
};

}  // namespace loom
