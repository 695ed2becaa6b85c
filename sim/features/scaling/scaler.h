// Shows an autoscaler the cluster, carries out its orders within the limits, and records each step.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "core/features/scaling/managed_pools.h"
#include "sim/features/scaling/fleet_load.h"
#include "sim/features/scaling/provider.h"

namespace loom {

// Its arguments must outlive it. It must hear of every change of a managed node's state.
class Scaler {
public:
    Scaler(const Scenario& scenario, ManagedNodes managed, Bookings& bookings, Provider& provider);
    Scaler(const Scaler&) = delete;
    Scaler& operator=(const Scaler&) = delete;

    // Switches off all but the initial nodes.
    void start(Context& context);
    void read(const Record& record);
    void nodeChanged(NodeId node, Provider::State from, Provider::State to);
    // Releases the nodes that have drained, and schedules an evaluation after any change.
    void settle(Context& context);
    [[nodiscard]] Time nextLook() const { return nextLook_; }
    void look(Context& context);
    // For the action of an alert: `to` nodes, or `by` more, within the limits. Returns how many were asked for; none if nothing
    // changes.
    std::optional<std::uint32_t> resize(std::int32_t by, std::optional<std::uint32_t> to, Context& context);

private:
    struct Stock {  // the nodes of a kind
        NodeSet off;
        std::set<NodeId> draining;
        std::uint32_t counted = 0;  // nodes that are on or starting
        std::uint32_t lost = 0;     // lost and not yet replaced
    };
    struct PoolCount {
        std::uint32_t counted = 0, paid = 0;  // `paid` includes cordoned nodes
    };

    [[nodiscard]] std::size_t poolOf(std::size_t kind) const { return kinds_.kinds[kind].pool.value_or(0); }
    [[nodiscard]] std::uint32_t size() const { return counted_; }
    [[nodiscard]] std::uint32_t orderable(std::size_t kind) const;
    [[nodiscard]] std::uint32_t reachable() const;
    void lookAfter(Time earliest);
    // Brings the kinds of the view up to date, and returns by kind what wide tasks need.
    std::vector<std::uint32_t> showKinds();
    // Brings the nodes of the view up to date, which showKinds() relies on.
    void showNodes(Time now);
    [[nodiscard]] bool isShown(NodeId node) const;
    [[nodiscard]] FleetNode show(NodeId node) const;
    [[nodiscard]] bool showsEveryChange() const;

    // These return how many nodes they got.
    std::uint32_t addOfKind(std::size_t kind, std::uint32_t count, Context& context);
    std::uint32_t addAny(std::uint32_t count, Context& context);
    void remove(const ScaleOrder& order, Context& context);
    void restore(Context& context);
    void serveWideTasks(Context& context);
    // Records the step, before the records of its nodes, if `act` changes their number.
    template <class Act>
    void step(Context& context, Act act);

    ManagedNodes managed_;
    FleetKinds kinds_;
    FleetLoad load_;
    Provider* provider_;
    bool mayDrain_;  // no task asks to be near a result, which a cordoned node would deny it
    std::vector<Stock> stocks_;
    std::vector<PoolCount> pools_;
    NodeSet inAnyKind_;
    std::uint32_t counted_ = 0, paid_ = 0;
    std::optional<std::uint64_t> unmanagedSeen_;  // Provider::unmanagedChanges() when the nodes were last shown
    FleetView view_;
    bool changed_ = true;  // a node has changed since settle()
    Time nextLook_ = Time::never();
    std::optional<Time> lastLook_;
};

}  // namespace loom
