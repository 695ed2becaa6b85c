// Steps in which all workers compute on the same weights: what `ddp` and a synchronous `parameter-server` share.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/features/training/data_parallel/synchronous_law.h"
#include "sim/features/ranks/gang/gang.h"
#include "sim/features/training/data_parallel/training_progress.h"

namespace loom {

// The load of a worker that computes `samples` in its step. Records that it straggles, if it does.
double drawWorkerLoad(SystemRuntime& runtime, const Gang& gang, std::uint32_t rank, std::uint64_t samples, std::uint64_t step);

// A repeated step takes as long as the last simulated one. With stragglers by chance it takes what the formula says of its own,
// plus the mean error of that in the steps that were simulated since anything changed.
class SynchronousWork : public GangWork {
public:
    SynchronousWork(SystemRuntime& runtime, Gang& gang);

    void resume(std::uint64_t position) final;
    void step(std::uint64_t position) final;
    [[nodiscard]] bool runsAsBefore() final { return conditions() == sampled_; }
    [[nodiscard]] bool stepsVary() const final { return law_.has_value(); }
    [[nodiscard]] double stepSeconds(std::uint64_t position, double sampled) const final;
    [[nodiscard]] std::uint64_t stretchEnd(std::uint64_t) const final { return progress_.nextAssessment(); }
    void repeated(std::uint64_t position) final;
    [[nodiscard]] Message waitsFor() const final;

protected:
    // The gang has started, with the ranks `present_`.
    virtual void regroup() = 0;
    // Ends with endStep().
    virtual void beginStep() = 0;
    void endStep();
    // The load of the worker with this place in the step.
    [[nodiscard]] double drawLoad(std::uint32_t rank, std::uint32_t place) const;

    SystemRuntime& runtime_;
    Gang& gang_;
    const DataParallelPlan& plan_;
    std::vector<std::uint32_t> present_;  // workers, when the step began
    std::uint64_t position_ = 0;          // the position of the step under way

private:
    void callRoll();
    // What the time of a step depends on: a spare that is like the server it replaces changes none of it.
    [[nodiscard]] std::vector<double> conditions() const;
    [[nodiscard]] double lawSeconds(std::uint64_t position) const;

    TrainingProgress progress_;
    std::uint32_t sharing_ = 0;          // workers whose gradients make a step
    std::optional<SynchronousLaw> law_;  // only with random stragglers
    std::vector<double> steadyLoads_;    // the loads of `present_`
    double steadySeconds_ = 0;           // of a step with those, by the formula
    std::vector<double> sampled_;        // the conditions() of the simulated steps
    std::uint64_t speedChanges_ = 0;     // when the last simulated step began
    Time begun_;
    double lawErrors_ = 0, samples_ = 0;  // s by which so many simulated steps took longer than the formula says
};

}  // namespace loom
