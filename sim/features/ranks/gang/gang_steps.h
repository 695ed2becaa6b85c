// The reuse of steps: which simulated step may be repeated, and stretches of such steps.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/function.h"
#include "sim/features/ranks/gang/gang.h"
#include "sim/features/ranks/gang/gang_checkpoints.h"

namespace loom {

// A stretch goes in legs, each one timer, from checkpoint to checkpoint. Its arguments must outlive it.
class GangSteps {
public:
    GangSteps(SystemRuntime& runtime, const GangPlan& plan, GangPlacement& placement, GangCheckpoints& saves, GangWork& work);

    // These work like the functions of Gang.
    void reach(std::uint64_t position);
    void beginSample(std::uint64_t position);
    void endSample();
    [[nodiscard]] bool canRepeat();
    void repeat(const GangStretch& stretch, Function<void(std::uint64_t)> then);

    [[nodiscard]] std::uint64_t position() const { return position_; }
    [[nodiscard]] std::uint64_t samples() const { return samples_; }
    // Whether an indispensable rank is on a paused node.
    [[nodiscard]] bool isAnyPaused();
    // Once per instant: notices changes of speeds, links and placement.
    void review();
    // Neither the last sample nor one under way may be repeated.
    void spoilSample() {
        steady_ = false;
        ++changes_;
    }
    // A stretch ends its leg with the step under way.
    void breakLeg();
    void halt();

private:
    // All that the time of a step depends on.
    struct Conditions {
        std::vector<double> paces;  // by rank; below 0: vacant
        std::vector<NodeId> nodes;
        std::uint64_t linkChanges = 0;
        friend bool operator==(const Conditions&, const Conditions&) = default;
    };
    struct Steps {
        std::uint64_t count = 0;  // times the stretch's stride
        Time time = {};
    };
    // The remainder of the step in which something has changed.
    struct Rest {
        Time begun, since;
        double seconds = 0;  // left at `since`, at the sample's pace
        double pace = 1;     // relative to the sample's pace
    };

    void refresh();
    [[nodiscard]] std::uint64_t samplesLeft() const;
    [[nodiscard]] Time stepTime(std::uint64_t position) const;
    [[nodiscard]] Steps stepsWithin(Time time, std::uint64_t most) const;
    [[nodiscard]] bool isSaveDue() const;
    void beginLeg();
    void awaitRest();
    void count(Steps steps);
    void endLeg(Steps steps);
    void goOn();

    SystemRuntime& runtime_;
    const GangPlan& plan_;
    GangPlacement& placement_;
    GangCheckpoints& saves_;
    GangWork& work_;
    std::uint64_t position_ = 0, samples_ = 0;

    Conditions now_;
    double slowest_ = 1;
    std::uint64_t seen_ = ~std::uint64_t{0};  // the sum of the counts of changes, when now_ was made
    std::uint64_t changes_ = 0;               // how often now_ has changed
    std::uint64_t reviewed_ = 0;

    Conditions sampled_;
    Time sampleBegun_, sampleTime_;  // the first without the time of checkpoints
    double sampledSlowest_ = 1;
    std::uint64_t judged_ = 0;  // the value of changes_ for which repeatable_ holds
    bool steady_ = false;       // nothing changed during the last sample
    bool repeatable_ = false;

    GangStretch stretch_;
    Function<void(std::uint64_t)> then_;
    Time legBegun_;
    std::uint64_t legSteps_ = 0;  // 0: no leg is under way
    std::optional<Rest> rest_;
    Ticket timer_;
    std::uint64_t saveMarks_ = 0;
};

}  // namespace loom
