// The cloud provider: starts and ends nodes on order, and reclaims spot nodes. The nodes of a replica share one state, which is
// kept with the first, and are switched together.
#pragma once

#include <cstdint>
#include <functional>
#include <queue>
#include <tuple>
#include <vector>

#include "core/base/function.h"
#include "core/scenario/scenario.h"
#include "sim/loop/logic.h"

namespace loom {

class Provider {
public:
    enum class State : std::uint8_t {
        on,
        off,       // can be ordered
        starting,  // has been ordered
        draining,  // takes no new work, and goes when it has none
        withheld,  // takes no new work, by an alert
        noticed,   // takes no new work, and is taken back soon
        away,      // taken back, or a managed node that is broken
    };
    // Called when the state of a managed node changes.
    using Changed = Function<void(NodeId, State from, State to)>;

    // The scenario's names have been checked.
    Provider(const Scenario& scenario, Changed changed);
    // A managed node stays off after a failure or a reclaim until it is ordered again.
    void manage(NodeId node) { nodes_[node.index()].managed = true; }

    [[nodiscard]] State state(NodeId node) const { return rowFor(node).state; }
    [[nodiscard]] bool takesWork(NodeId node) const { return state(node) == State::on && !isBroken(node); }
    // Grows whenever takesWork() may have changed for a node that is not managed.
    [[nodiscard]] std::uint64_t unmanagedChanges() const { return unmanagedChanges_; }

    void order(NodeId node, Time startup, Context& context);
    // Releases the node at once, whatever runs there, or withdraws the order for it.
    void giveBack(NodeId node, Context& context);
    void drain(NodeId node, Context& context);
    void reopen(NodeId node, Context& context);

    // Cordons a node for an alert. Returns false if the node takes no work anyway, or is the last that does. A failure ends the
    // cordon.
    bool withhold(NodeId node, Context& context);
    void release(NodeId node, Context& context);
    // Switches a node that is up off for a while.
    bool fence(NodeId node, Time back, Context& context);
    [[nodiscard]] bool isBroken(NodeId node) const { return rowFor(node).broken; }

    void hear(const NodeChanged& change);
    // Does what is due. Call it once the events of an instant have been heard.
    void advance(Context& context);
    [[nodiscard]] Time nextDue() const { return agenda_.empty() ? Time::never() : std::get<0>(agenda_.top()); }
    // Whether some node is yet to start or to come back.
    [[nodiscard]] bool promises() const { return promised_ > 0; }

private:
    enum class Due : std::uint8_t { ready, back, reclaim, statedNotice, randomNotice };
    struct Node {
        State state = State::on;
        bool managed = false;
        bool computes = false;
        bool broken = false;  // some node of its replica has failed
        bool failed = false;  // the node itself, by the failure plan, its profile or a person
        bool taken = false;   // reclaimed by the provider, or fenced
        Time due;             // the time of its start or its reclaim
        NodeId first, next;   // in its replica; a node without one is its own first
    };
    struct Source {
        const SpotReclaims* plan;
        RandomStream draws;
    };
    using Entry = std::tuple<Time, Due, NodeId, std::uint32_t, Time>;  // with its source, and the time of a stated reclaim

    Node& rowFor(NodeId node) { return nodes_[nodes_[node.index()].first.index()]; }
    [[nodiscard]] const Node& rowFor(NodeId node) const { return nodes_[nodes_[node.index()].first.index()]; }
    void switchAll(SwitchNode order, Context& context) const;
    void noteAll(Context& context, RecordKind kind, NodeId node, std::uint32_t a = Record::kNone,
                 std::uint32_t b = Record::kNone) const;
    void set(NodeId node, State state);
    void plan(Time at, Due what, NodeId node, std::uint32_t source = 0, Time reclaimAt = {});
    void drawNotice(Time from, NodeId node, std::uint32_t source);
    void perform(const Entry& entry, Context& context);
    void giveNotice(NodeId node, std::uint32_t source, Time reclaimAt, Context& context);
    void settleHealth(NodeId node, Context& context);

    Changed changed_;
    std::vector<Node> nodes_;
    std::vector<Source> sources_;
    std::priority_queue<Entry, std::vector<Entry>, std::greater<>> agenda_;
    std::size_t promised_ = 0;
    std::uint64_t unmanagedChanges_ = 0;
    std::vector<NodeId> heardOf_;  // broke or were repaired since advance()
};

}  // namespace loom
