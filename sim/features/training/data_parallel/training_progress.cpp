#include "sim/features/training/data_parallel/training_progress.h"

#include <algorithm>
#include <iterator>

#include "core/features/training/data_parallel/data_parallel_messages.h"

namespace loom {

TrainingProgress::TrainingProgress(SystemRuntime& runtime)
    : runtime_(runtime),
      plan_(static_cast<const DataParallelPlan&>(runtime.plan())),
      learner_(plan_.job->learning ? makeLearner(*plan_.job->learning) : nullptr),
      every_(learner_ ? (plan_.updates() - 1) / kAssessments + 1 : plan_.updates()) {
    if (learner_) state_.weights = learner_->firstWeights();
    keep();
}

std::uint64_t TrainingProgress::nextAssessment() const { return std::min(plan_.updates(), (updates() / every_ + 1) * every_); }

// The sum of the workers' gradients is that of the whole batch, to the last bit.
void TrainingProgress::stepTo(std::uint64_t updates, std::uint64_t batch, std::uint32_t gradients) {
    const auto steps = static_cast<double>(updates - state_.updates);
    state_.gradients += steps * gradients;
    if (!learner_) {
        state_.samples += steps * static_cast<double>(batch);
        state_.updates = updates;
    }
    while (state_.updates < updates) learn(state_.weights, nextSamples(batch), 1);
    show();
}

void TrainingProgress::apply(const Weights& pulled, SampleRange samples, double damping) {
    ++state_.gradients;
    learn(pulled, samples, damping);
}

void TrainingProgress::learn(const Weights& pulled, SampleRange samples, double damping) {
    if (learner_) {
        sum_.assign(pulled.size(), 0);
        learner_->addGradient(pulled, samples, sum_);
        Learner::descend(state_.weights, sum_, samples.count, plan_.job->learning->rate / damping);
    }
    const std::uint64_t due = nextAssessment();
    state_.samples += static_cast<double>(samples.count);
    if (++state_.updates == due) assess();
}

void TrainingProgress::show() const {
    runtime_.gauge(DataParallelGauge::samples, state_.samples);
    runtime_.gauge(DataParallelGauge::gradients, state_.gradients);
}

void TrainingProgress::assess() {
    if (!learner_) return;
    const auto [loss, accuracy] = learner_->assess(state_.weights);
    const auto updates = static_cast<double>(state_.updates);
    if (state_.updates == 0) firstLoss_ = loss;
    // A rule without a task is an event of the whole job; this one is the servers' or the first worker's.
    runtime_.because(DataParallelRule::assessed, TaskId(plan_.settings.servers ? plan_.layout.hosts[0] : 0), {},
                     {updates, loss, accuracy.value_or(-1)});
    runtime_.gauge(DataParallelGauge::loss, loss);
    if (accuracy) runtime_.gauge(DataParallelGauge::accuracy, *accuracy);
    if (const std::optional<double> target = plan_.job->learning->targetLoss; target && loss <= *target && !reached_) {
        reached_ = true;
        runtime_.because(DataParallelRule::reachedTarget, {}, {}, {updates, loss, *target});
    }
    if (hasDiverged(loss, firstLoss_) && !diverged_) {
        diverged_ = true;
        runtime_.because(DataParallelRule::diverged, {}, {}, {updates, loss, firstLoss_});
    }
}

void TrainingProgress::keep() {
    // More than the gang has in writing at once, beside the last whole one.
    constexpr std::size_t kMaxKept = 8;
    kept_[state_.updates] = state_;
    if (kept_.size() > kMaxKept) kept_.erase(std::next(kept_.begin()));
}

void TrainingProgress::restore(std::uint64_t updates) {
    kept_.erase(kept_.upper_bound(updates), kept_.end());
    kept_.erase(kept_.begin(), std::prev(kept_.end()));
    state_ = kept_.begin()->second;
    show();
    assess();
}

}  // namespace loom
