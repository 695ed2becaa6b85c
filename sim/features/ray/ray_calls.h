// What owners know of their calls: which wait for arguments, which are retried, and their lineage (task_manager.cc).
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/features/ray/ray_cluster.h"
#include "sim/features/ray/ray_lineage.h"

namespace loom {

// Names a call from when it is sent on its way until it ends, fails or is taken back.
struct RayAttempt {
    CallId call;
    std::uint32_t epoch = 0;
};

class RayCalls {
public:
    explicit RayCalls(RayCluster& ray);

    // A step that runs again finds what its last run has left under way or in scope, and does not repeat that.
    void submit(CallId call, RayWorkerId owner);
    // Hands the call to the submitter or its actor once all its arguments are there, even if it was handed on before.
    void resolve(CallId call);
    // Like resolve(), but later in this instant. The call waits from now on.
    void resolveSoon(CallId call);
    // A worker has received the call.
    void begun(CallId call);
    // The owner has the reply: an exception, unless the fault is empty. That of the call's own code has Reason::taskError if it
    // may be retried.
    void conclude(CallId call, const RayFault& fault);
    // Runs the call again if it may be retried. Otherwise its results hold `fault`.
    void retry(CallId call, const RayFault& fault);
    // Records the rule, which takes no amounts.
    void fail(CallId call, const RayFault& fault, RayRule rule, std::uint32_t other = Record::kNone);
    // A constructor runs again, which costs no retry.
    void restart(CallId constructor);
    // Its actor is dead: nothing needs its arguments any more.
    void retire(CallId constructor, const RayFault& fault);
    // Runs the maker of a lost object again; false if it may not.
    bool reconstruct(CallId call, DataId lost);
    void ownerDied(RayWorkerId owner);
    // The run is over: drops the tasks of calls that have failed, or were never submitted.
    void dropRest();

    void countWanted(CallId call, int by) { lineage_.countWanted(call, by); }
    // Lets go of what its result holds, if that is out of scope.
    void reviewGift(CallId call);

    [[nodiscard]] bool mayReconstruct(CallId call) const;
    [[nodiscard]] bool isUnderWay(CallId call) const { return row(call).state >= State::waiting; }
    [[nodiscard]] bool isWaiting(CallId call) const { return row(call).state == State::waiting; }
    [[nodiscard]] RayAttempt tryOf(CallId call) const { return {call, row(call).epoch}; }
    [[nodiscard]] bool isCurrent(RayAttempt of) const { return row(of.call).epoch == of.epoch; }
    [[nodiscard]] RayWorkerId ownerOf(CallId call) const { return row(call).owner; }
    // Whether the owner has a call in progress.
    [[nodiscard]] bool ownsAny(RayWorkerId owner) const;
    [[nodiscard]] std::size_t underWay() const { return underWay_; }
    // Its arguments that are in object stores, and the bytes of the others.
    [[nodiscard]] std::vector<DataId> storedArguments(CallId call) const;
    [[nodiscard]] double inlineBytes(DataSpan objects) const;
    [[nodiscard]] Message waitsFor() const;

private:
    enum class State : std::uint8_t { unborn, done, failed, waiting, handedOn, running };
    struct Row {
        Time submitted;
        RayWorkerId owner;
        std::uint32_t epoch = 0;
        std::uint32_t resolved = 0;  // arguments, then parents, that it has seen ready
        std::uint16_t retries = 0, kills = 0;
        State state = State::unborn;
        Reason reason = Reason::parentDropped;  // why it failed
        bool everDone = false, reads = false, gives = false;
    };

    [[nodiscard]] const Row& row(CallId call) const { return rows_[call.index()]; }
    void enter(CallId call, State state);
    void launch(CallId call, Reason reason);
    void reopen(CallId call, Reason reason);
    void advance(RayAttempt of);
    bool awaitsParent(RayAttempt of);
    void pinArguments(CallId call, bool pinned);
    void giveUp(CallId call, const RayFault& fault);
    void dropParts(CallId call);
    void finish(CallId call);
    void countFinished(CallId call);
    void showProgress();

    RayCluster& ray_;
    RayLineage lineage_;
    std::vector<Row> rows_;
    std::map<RayWorkerId, std::vector<CallId>> owned_;    // by owner, except the driver; some may have another owner by now
    std::map<CallId, std::vector<RayAttempt>> children_;  // for a task graph: the calls that wait for each call's end
    std::size_t underWay_ = 0, pending_ = 0;
    std::uint64_t finished_ = 0, trips_ = 0;
    double tripSeconds_ = 0;
};

}  // namespace loom
