// Runs the steps of a split training job.
#include <optional>
#include <utility>

#include "sim/features/training/megatron/megatron_step.h"
#include "sim/features/training/training_drivers.h"

namespace loom {

namespace {

class MegatronWork final : public GangWork {
public:
    MegatronWork(SystemRuntime& runtime, Gang& gang)
        : runtime_(runtime),
          plan_(static_cast<const MegatronPlan&>(runtime.plan())),
          gang_(gang),
          conditions_(runtime, plan_, gang),
          step_(runtime, plan_, gang, conditions_),
          straggledShare_(plan_.straggledShare()) {}

    void resume(std::uint64_t position) override {
        conditions_.refresh(true);
        gang_.runSteps(position);
    }
    void halt() override { step_.halt(); }

    void step(std::uint64_t position) override {
        conditions_.refresh(false);
        conditions_.remember();
        sampledDelay_ = delayOf(position);
        step_.begin(stragglerOf(position));
    }
    [[nodiscard]] bool runsAsBefore() override {
        conditions_.refresh(false);
        return conditions_.areAsRemembered();
    }

    [[nodiscard]] bool stepsVary() const override { return straggledShare_ > 0; }
    [[nodiscard]] double stepSeconds(std::uint64_t position, double sampled) const override {
        return sampled - sampledDelay_ + delayOf(position);
    }

    void schedule() override {
        if (std::exchange(speedChanges_, runtime_.nodes().speedChanges()) != runtime_.nodes().speedChanges()) step_.wake();
    }
    [[nodiscard]] Message waitsFor() const override {
        return Message("a step waits for a GPU or a link that is permanently stalled");
    }

private:
    // Only one straggler of a step counts: the others are hidden behind it.
    [[nodiscard]] std::optional<std::uint32_t> stragglerOf(std::uint64_t position) const {
        RandomStream random(runtime_.scenario().file.seed, Purpose::rankNoise, position);
        if (random.uniform() >= straggledShare_) return std::nullopt;
        return static_cast<std::uint32_t>(random.below(plan_.ranks()));
    }
    // A slow stage sets the pace of the pipeline, so the step is longer by all that it computes longer.
    [[nodiscard]] double delayOf(std::uint64_t position) const {
        return stragglerOf(position) ? (plan_.stragglerFactor - 1) * plan_.computing() : 0;
    }

    SystemRuntime& runtime_;
    const MegatronPlan& plan_;
    Gang& gang_;
    MegatronConditions conditions_;
    MegatronStep step_;
    double straggledShare_;
    double sampledDelay_ = 0;
    std::uint64_t speedChanges_ = 0;
};

}  // namespace

std::unique_ptr<SystemDriver> makeMegatronDriver(SystemRuntime& runtime) {
    return makeGangDriver(runtime, [&runtime](Gang& gang) { return std::make_unique<MegatronWork>(runtime, gang); });
}

}  // namespace loom
