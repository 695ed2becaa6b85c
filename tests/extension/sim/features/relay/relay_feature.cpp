// The driver of the toy system.
#include "sim/extension/sim_feature.h"
#include "sim/features/systems/system_part.h"
#include "sim/features/systems/system_runtime.h"
#include "tests/extension/core/features/relay/relay_plan.h"

namespace loom {

namespace {

// It runs the tasks in the order of their numbers, and gives up at the first failure.
class RelayDriver final : public SystemDriver {
public:
    explicit RelayDriver(SystemRuntime& runtime) : runtime_(runtime) {}

    void start() override { run(0); }
    void schedule() override {}
    void attemptFailed(AttemptId /*attempt*/, Reason /*reason*/) override { runtime_.fail(Message("the baton was dropped")); }
    void nodeLost(NodeId /*node*/, Reason /*reason*/) override {}
    void nodeJoined(NodeId /*node*/) override {}
    void diskLost(NodeId /*node*/) override {}
    [[nodiscard]] Time expiry() const override { return lap(); }
    [[nodiscard]] Message waitsFor() const override { return Message("the relay waits for its next node"); }

private:
    [[nodiscard]] Time lap() const { return static_cast<const RelayPlan&>(runtime_.plan()).lap; }

    void run(std::size_t turn) {
        if (turn == runtime_.graph().taskCount()) return runtime_.finish();
        const TaskId task(turn);
        const NodeId node(turn % runtime_.platform().nodeCount());
        if (!runtime_.fits(task, node)) return runtime_.fail(Message("the next node cannot take the baton"));
        runtime_.ready(task);
        runtime_.because(RelayRule::nextNode, task, node);
        attempt_ = runtime_.begin(task, node, [this, turn] {
            runtime_.enter(attempt_, AttemptPhase::computing);
            runtime_.compute(attempt_, lap(), [this, turn] {
                runtime_.commit(attempt_);
                run(turn + 1);
            });
        });
    }

    SystemRuntime& runtime_;
    AttemptId attempt_;
};

}  // namespace

SimFeature relaySimFeature() {
    SimFeature feature;
    feature.parts = {systemPart("relay", [](SystemRuntime& runtime) { return std::make_unique<RelayDriver>(runtime); })};
    return feature;
}

}  // namespace loom
