// Between a coordinator and the world where crashes must be detected: the coordinator hears of a crash, and of all that ended
// with it, when the detector suspects the node or the node is back. The trace has them at their true times.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "core/model/record/recovery_records.h"
#include "sim/logic/coordinator/coordinator.h"
#include "sim/logic/hosting/node_verdicts.h"

namespace loom {

// What the coordinator orders on a node that is down unnoticed never reaches the world, and fails when the crash is noticed. A
// false alarm stops all that the coordinator has on the node, and is told as a crash with Reason::suspected.
class LateNews final : public Logic {
public:
    // `inner` is the coordinator, or its MemberLogic; `graph` is that of all workloads. One LateNews of a run `records` the
    // verdicts. All must outlive it.
    LateNews(Logic& inner, Coordinator& coordinator, const TaskGraph& graph, const Platform& platform, NodeVerdicts& verdicts,
             bool records);

    void start(Context& context) override;
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    void takeTurn(Context& context) override;
    [[nodiscard]] bool finished() const override { return inner_->finished(); }
    [[nodiscard]] Outcome outcome() const override { return inner_->outcome(); }
    [[nodiscard]] Message failure() const override;
    [[nodiscard]] std::uint64_t done() const override { return inner_->done(); }

private:
    struct Activity {
        enum class State : std::uint8_t {
            idle,
            running,
            paused,  // an attempt that the world has done with, and that goes on in the trace
            failed,  // it failed in this instant
            held,    // it has failed or never began, and the coordinator does not know
        };
        State state = State::idle;
        TaskId task;  // none() for a transfer or abandoned work
        bool computes = false;
        bool pauses = false;  // it pauses, rather than ends, when its compute is done
        Reason reason = Reason::none;
        NodeId cutOff;              // as in Lost
        std::vector<NodeId> nodes;  // the nodes that it needs; of a held one also that of a member of its gang

        [[nodiscard]] bool isOpen() const { return state == State::running || state == State::paused; }
    };
    struct Node {
        bool up = true;
        bool believedUp = true;
        bool crashed = false;    // it crashed while believed up
        bool recorded = false;   // recorded as suspected
        NodeChanged crash = {};  // the first crash that the coordinator has not heard of
        std::uint32_t declarations = 0;
        std::optional<NodeChanged> cordon = {};
    };

    template <class Call>
    void call(Context& context, Call&& body);
    void tell(const Event& event, Context& context);
    void hear(const NodeChanged& change, Context& context);
    void noteFailure(ActivityId id, Reason reason, NodeId cutOff = NodeId::none());
    void tellFailure(ActivityId id, Context& context);

    void pass(std::vector<Effect>& effects, Context& context);
    bool pass(const Compute& compute, NodeId missedByGang, Context& context);
    bool pass(const Transfer& transfer);
    [[nodiscard]] bool passes(const Record& record) const;
    bool passEnd(ActivityId id, bool stopsIt);
    Activity& open(ActivityId id, TaskId task);

    void hold(ActivityId id, NodeId node, Reason reason);
    void cutOff(NodeId node, Context& context);
    void review(NodeId node, Context& context);
    void giveUp(const NodeChanged& change, Context& context);
    void recordSuspicion(NodeId node, SuspicionCause cause, Context& context);
    [[nodiscard]] NodeId crashedOf(const Activity& activity) const;
    [[nodiscard]] NodeId crashedOf(const Compute& compute) const;
    [[nodiscard]] std::string_view gangOf(TaskId task) const;

    Logic* inner_;
    Coordinator* coordinator_;
    const TaskGraph* graph_;
    const Platform* platform_;
    NodeVerdicts* verdicts_;
    bool records_;
    std::vector<Activity> activities_;
    std::vector<Node> nodes_;
    std::set<ActivityId> held_;
    std::vector<ActivityId> failed_;  // activities that failed in this instant
    std::vector<NodeId> changed_;     // in this instant
    std::size_t verdictsRead_ = 0;
    std::size_t crashed_ = 0;  // number of nodes
    std::vector<Effect> effects_;
};

}  // namespace loom
