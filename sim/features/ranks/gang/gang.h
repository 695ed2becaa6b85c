// The driver of a system whose ranks run all together. The gang places them, stops and restarts them, writes checkpoints and
// repeats steps; the system gives it a GangWork, which says what the ranks do.
//
// A position is how far the job is: the number of steps done, or any number that grows, by which the work can find its state
// again.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "core/base/function.h"
#include "core/features/ranks/gang/gang_plan.h"
#include "sim/features/systems/system_driver.h"

namespace loom {

// Steps from `position` to `end` that equal the last simulated one.
struct GangStretch {
    std::uint64_t position = 0, end = 0;
    // A checkpoint at each position that is a multiple of it; 0: none. Unset: by the plan's rule.
    std::optional<std::uint64_t> saveEvery = {};
    std::uint64_t stride = 1;  // steps that the sample covers. Whole samples are repeated, so less than that may be left over
    Time lead = Time::zero();  // how long ago the stretch began; it ends that much earlier
    std::uint64_t meanOf = 1;  // the sample covers so many strides, and a repeated one takes their mean time
};

// What the work may ask for between resume() and halt(). Continuations are never called from the call that takes them, nor after
// a stop.
class Gang {
public:
    using Then = Function<void()>;
    virtual ~Gang() = default;

    // A rank may be missing in an elastic gang, or after GangWork::lost().
    [[nodiscard]] virtual bool has(std::uint32_t rank) const = 0;
    [[nodiscard]] virtual AttemptId attempt(std::uint32_t rank) const = 0;
    [[nodiscard]] virtual NodeId node(std::uint32_t rank) const = 0;

    // All ranks are done.
    virtual void finish() = 0;

    // Runs the whole of a job in steps: GangWork::step() for each from `position` to GangPlan::steps that must be simulated,
    // stretches for the others, checkpoints by the rule, and finish(). The first `warmUp` steps of the run are not repeated;
    // kNeverRepeats: none is.
    static constexpr std::uint64_t kNeverRepeats = ~std::uint64_t{0};
    virtual void runSteps(std::uint64_t position, std::uint64_t warmUp = 0) = 0;
    // No rank has anything of the step under way any more.
    virtual void stepDone() = 0;

    // The rest is what runSteps() is made of, for work that goes its own way.
    // For the gauge of progress and the table of stops.
    virtual void reach(std::uint64_t position) = 0;
    [[nodiscard]] virtual bool isSaveDue(std::uint64_t position) const = 0;
    // Writes a blocking checkpoint. All ranks must be idle, and wait in the phase `saving`.
    virtual void save(std::uint64_t position, Then then) = 0;
    // Writes a checkpoint while the ranks continue.
    virtual void saveBeside(std::uint64_t position) = 0;
    // Call these around a step that is simulated. The time of a save() between them is not part of it.
    virtual void beginSample(std::uint64_t position) = 0;
    virtual void endSample() = 0;
    // Whether nothing changed during the last sample, nor since, but for what GangWork::runsAsBefore() allows.
    [[nodiscard]] virtual bool canRepeat() = 0;
    // All ranks are idle, and canRepeat(). `then` is told the position reached: the end, or less where something has changed. The
    // checkpoint of that position has been written, if one is due and it is not GangPlan::steps.
    virtual void repeat(const GangStretch& stretch, Function<void(std::uint64_t)> then) = 0;
};

// Acts through the SystemRuntime, with the attempts of the ranks: enter(), spend(), pause(), move(). It begins and ends no
// attempt and does not call compute(). After a flow that breaks it does nothing more: the gang knows, and halt() or lost()
// follows.
class GangWork {
public:
    virtual ~GangWork() = default;
    // The ranks have their nodes. `position` is 0 or that of the last complete checkpoint.
    virtual void resume(std::uint64_t position) = 0;
    // The gang has stopped. Work, flows and pauses of the ranks' attempts are cancelled; timers and flows of the driver's own are
    // the work's to cancel.
    virtual void halt() = 0;
    // For runSteps(): simulate the step that begins at `position`, and call stepDone().
    virtual void step(std::uint64_t /*position*/) {}
    // The speed of a node, the rate of a link or the node of a rank has changed: would a step still run as the last simulated
    // one?
    [[nodiscard]] virtual bool runsAsBefore() { return false; }
    // For steps that differ by chance: s of the repeated step that begins at `position`, where the simulated one took `sampled`.
    // It may be asked more than once, and must answer the same.
    [[nodiscard]] virtual bool stepsVary() const { return false; }
    [[nodiscard]] virtual double stepSeconds(std::uint64_t /*position*/, double sampled) const { return sampled; }
    // For runSteps(): a stretch that begins at `position` ends there at the latest, and the next follows.
    [[nodiscard]] virtual std::uint64_t stretchEnd(std::uint64_t /*position*/) const { return Gang::kNeverRepeats; }
    // Steps of a stretch are done, up to `position`.
    virtual void repeated(std::uint64_t /*position*/) {}
    // Whether the others go on when this rank dies. Then lost() is called in place of halt(), and joined() once it has restarted
    // on a node.
    [[nodiscard]] virtual bool survives(std::uint32_t /*rank*/) const { return false; }
    virtual void lost(std::uint32_t /*rank*/) {}
    virtual void joined(std::uint32_t /*rank*/) {}
    // These work like the functions of SystemDriver, while the gang runs.
    virtual void schedule() {}
    [[nodiscard]] virtual Message waitsFor() const = 0;
};

// The runtime's plan is a GangPlan. `maker` is called once, at once; the work may keep the gang, but not use it before resume().
std::unique_ptr<SystemDriver> makeGangDriver(SystemRuntime& runtime, const Function<std::unique_ptr<GangWork>(Gang&)>& maker);

}  // namespace loom
