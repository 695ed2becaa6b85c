// Ranks go through their programs, and show what they wait for.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/function.h"
#include "core/features/ranks/mpi/mpi_messages.h"
#include "sim/features/ranks/mpi/mpi_collectives.h"
#include "sim/features/ranks/mpi/mpi_messages.h"

namespace loom {

// Continuations only stir ranks; all that they do happens in run(). Its arguments must outlive it.
class MpiRanks {
public:
    // Tells the first rank at the end of a step, from 0, what happens there.
    using Decide = Function<void(StepBorder& border, std::uint64_t step, LoopRole role)>;

    MpiRanks(SystemRuntime& runtime, const Gang& gang, const MpiPlan& plan, MpiState& state, Decide decide);

    // The stirred ranks go on for as far as they can in this instant.
    void run();
    // Whether no rank is busy and nothing is under way.
    [[nodiscard]] bool isIdle() const { return busy_ == 0 && !messages_.isAnyUnderWay() && !collectives_.isAnyUnderWay(); }
    // Those that are held or have ended have waited for the one that came last.
    void meet(MpiMeeting meeting);
    // Lets a held rank continue after `delay`.
    void release(std::uint32_t rank, Time delay);
    // Ranks that have ended show it again, after the gang has shown something else.
    void showEnded();
    void halt();
    [[nodiscard]] double operations() const { return operations_; }  // operations simulated in the whole run
    [[nodiscard]] const MpiCollectives& collectives() const { return collectives_; }

private:
    void run(std::uint32_t rank);
    void perform(std::uint32_t rank, const RankOperation& operation);
    void compute(std::uint32_t rank, double flop, double seconds);
    void beginSend(std::uint32_t rank, const RankOperation& operation);
    void endStep(std::uint32_t rank, const RankLoop& loop);
    void hold(std::uint32_t rank, RankActivity activity, AttemptPhase phase);
    void spend(std::uint32_t rank, AttemptPhase phase, Time time);
    void pause(std::uint32_t rank, Time time);
    SystemRuntime::Then occupy(std::uint32_t rank);
    void show(std::uint32_t rank, AttemptPhase phase);
    void noteLateness(std::uint32_t rank);

    SystemRuntime& runtime_;
    const Gang& gang_;
    const MpiPlan& plan_;
    MpiState& state_;
    Decide decide_;
    MpiMessages messages_;
    MpiCollectives collectives_;
    struct Shown {
        RequestStage stage = RequestStage::done;  // the stage of the wait that its phase shows
        Time since = {};
    };
    std::vector<Shown> shown_;
    std::vector<std::uint32_t> blocked_;  // ranks that blocked in this instant
    std::uint32_t busy_ = 0;
    double operations_ = 0;
};

}  // namespace loom
