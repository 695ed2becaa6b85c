// The requester of the system `crowd`.
#include <limits>
#include <utility>

#include "sim/features/crowd/driver/crowd_driver.h"
#include "sim/features/crowd/driver/dispatch.h"
#include "sim/features/crowd/driver/lua_policy.h"
#include "sim/features/crowd/driver/model_pass.h"

namespace loom {

namespace {

// Returns null if the plan has no script.
Result<std::unique_ptr<AskingPolicy>> crowdScriptOf(const CrowdBoard& board, std::uint64_t seed) {
    if (board.plan.settings.script.empty()) return std::unique_ptr<AskingPolicy>();
    return makeLuaPolicy(board, seed);
}

class CrowdDriver final : public SystemDriver {
public:
    explicit CrowdDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          plan_(*crowdPlanOf(&runtime.plan())),
          board_(plan_),
          script_(crowdScriptOf(board_, runtime.scenario().file.seed)),
          policy_(script_ && *script_ != nullptr ? **script_ : byParameters_),
          queue_(plan_),
          tracker_(runtime, board_, queue_, policy_,
                   [this](AttemptId attempt, Reason reason) { leases_.withdraw(attempt, reason); }),
          models_(runtime, plan_, tracker_),
          known_(runtime, board_),
          roster_(runtime, plan_),
          leases_(runtime, board_, tracker_, known_, roster_),
          dispatch_(runtime, board_, queue_, policy_, tracker_, known_, roster_, leases_) {}

    void start() override {
        if (!script_) return runtime_.fail(script_.error().message());
        runtime_.gauge(CrowdGauge::undecided, tracker_.undecided());
        roster_.start();
        models_.start();
    }

    void schedule() override {
        board_.now = runtime_.now();
        if (std::exchange(nodeChanges_, runtime_.nodes().changes()) != runtime_.nodes().changes()) reviewNodes();
        models_.schedule();
        ask();
        if (runtime_.finished()) return;
        if (tracker_.undecided() == 0) return finish(false);
        if (leases_.active() == 0 && models_.isDone() && (mustLookAhead_ || leasesSeen_ != leases_.begun())) lookAhead();
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        board_.now = runtime_.now();
        if (plan_.personOn(runtime_.facts(attempt).node) == kNoPerson)
            models_.attemptFailed(attempt, reason);
        else
            leases_.attemptFailed(attempt, reason);
    }
    // People hold nothing, and schedule() sees which nodes are open.
    void nodeLost(NodeId, Reason) override {}
    void nodeJoined(NodeId) override {}
    void diskLost(NodeId) override {}
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(plan_.settings.lease); }

    [[nodiscard]] Message waitsFor() const override {
        const Message items = Message("undecided items (%1) wait for ", {tracker_.undecided()});
        if (!models_.isDone()) return Message("%1a machine that can run the model", {items});
        if (leases_.active() > 0 || !closed_.valid()) return Message("%1people's answers", {items});
        return Message("%1%2, who is out of reach; nobody who is there may answer them",
                       {items, runtime_.platform().node(closed_).name});
    }

private:
    void reviewNodes() {
        mustLookAhead_ = true;
        for (const NodeId node : runtime_.takeChangedNodes()) {
            if (const std::uint32_t person = plan_.personOn(node); person != kNoPerson)
                roster_.review(person);
            else
                models_.machineChanged(node);
        }
    }

    // A lease that ends as its next item is to be shown makes its person idle, and may give items back.
    void ask() {
        leases_.showNext();
        do dispatch_.offerNews();
        while (leases_.showNext());
    }

    // Nobody works. The run waits for somebody who would, or ends with what it has.
    void lookAhead() {
        dispatch_.offerToUnpaid();
        ask();
        if (leases_.active() > 0 || runtime_.finished()) return;
        mustLookAhead_ = false;
        leasesSeen_ = leases_.begun();
        const CrowdDispatch::Outlook outlook = dispatch_.outlook();
        closed_ = outlook.closed;
        if (outlook.arrival.isNever() && !closed_.valid()) return finish(outlook.lacksMoney);
        if (outlook.arrival.isNever() || wakesAt_ > runtime_.now()) return;
        wakesAt_ = outlook.arrival;
        runtime_.after(wakesAt_ - runtime_.now(), [this] { mustLookAhead_ = true; });
    }

    void finish(bool forLackOfMoney) {
        leases_.endAll();
        tracker_.closeAll(forLackOfMoney);
        runtime_.gauge(CrowdGauge::spent, board_.spent);
        runtime_.finish();
    }

    SystemRuntime& runtime_;
    const CrowdPlan& plan_;
    CrowdBoard board_;
    AskingPolicy byParameters_;
    Result<std::unique_ptr<AskingPolicy>> script_;
    AskingPolicy& policy_;
    ItemQueue queue_;
    ItemTracker tracker_;
    ModelPass models_;
    GoldItems known_;
    Roster roster_;
    CrowdLeases leases_;
    CrowdDispatch dispatch_;
    std::uint64_t nodeChanges_ = std::numeric_limits<std::uint64_t>::max(), leasesSeen_ = 0;
    bool mustLookAhead_ = true;
    Time wakesAt_;   // the time of the timer that keeps the run alive until somebody arrives
    NodeId closed_;  // the closed node of the last outlook
};

}  // namespace

std::unique_ptr<SystemDriver> makeCrowdDriver(SystemRuntime& runtime) { return std::make_unique<CrowdDriver>(runtime); }

}  // namespace loom
