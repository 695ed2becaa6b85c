// What an autoscaler sees of the cluster, and what it answers. A pod is one part of a task.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/base/id.h"
#include "core/base/time.h"
#include "core/features/scaling/scale_step.h"
#include "core/model/platform/node_set.h"

namespace loom {

// What a pod asks for, or a node has.
struct PodCapacity {
    double cores = 0;
    double memory = 0;  // B; infinite for a node without a limit
    double devices = 0;

    friend bool operator==(const PodCapacity&, const PodCapacity&) = default;
};

// Nodes that are alike for every task.
struct FleetKind {
    PodCapacity room;
    bool managed = true;          // the autoscaler controls these nodes
    std::uint32_t addable = 0;    // nodes that can be added now
    std::uint32_t removable = 0;  // nodes that may be removed now
    double priority = 0;
    double price = 0;           // price of a node, in any one unit
    std::uint32_t count = 0;    // all nodes of the kind, up or not
    bool isRestricted = false;  // a privacy rule keeps some work off these nodes
};

// Pods with identical requests.
struct PodGroup {
    PodCapacity asks;
    bool wholeNode = false;
    std::vector<std::uint32_t> perNode;  // pods that fit on an idle node of each kind
    std::uint64_t waiting = 0;
    std::uint64_t running = 0;  // pods running on nodes of the autoscaler
};

struct RunningPod {
    const PodGroup* group = nullptr;
    TaskId task;
    std::uint16_t attempt = 0;
    std::uint32_t lanes = 0;
};

// A node that takes work, or has been ordered.
struct FleetNode {
    NodeId id;
    std::uint32_t kind = 0;
    bool starting = false;
    bool pinned = false;             // the node holds results that are still needed, or work that cannot move alone
    Time idleSince = Time::never();  // never() while the node is busy or starting
    std::optional<double> use = {};  // core utilisation in the last period; unset if the node has not been up that long
    PodCapacity free = {};
    std::span<const RunningPod> pods = {};
    double resultBytes = 0;  // results held there, and still needed

    [[nodiscard]] bool isIdle() const { return !idleSince.isNever(); }
    [[nodiscard]] bool isUnused() const { return !starting && isIdle() && !pinned; }
};

// Nodes by id. The subsets that the rules ask for are kept up to date, so that an evaluation need not visit the full nodes.
class FleetNodes {
public:
    // Some of the nodes, in ascending order.
    struct Subset {
        struct Iterator {
            NodeSet::Iterator at;
            const FleetNode* rows;

            const FleetNode& operator*() const { return rows[(*at).index()]; }
            void operator++() { ++at; }
            bool operator==(std::default_sentinel_t last) const { return at == last; }
        };
        const NodeSet* ids;
        const FleetNode* rows;

        [[nodiscard]] std::uint32_t size() const { return ids->size(); }
        [[nodiscard]] Iterator begin() const { return {ids->begin(), rows}; }
        [[nodiscard]] static std::default_sentinel_t end() { return {}; }
    };

    FleetNodes() = default;
    // An empty table for ids below `nodes` and kinds below `kinds`.
    FleetNodes(std::size_t nodes, std::size_t kinds);

    // Adds the node, or replaces the one with its id.
    void put(const FleetNode& node);
    void erase(NodeId id);
    void setUse(NodeId id, std::optional<double> use) { rows_[id.index()].use = use; }

    [[nodiscard]] bool contains(NodeId id) const { return all_.contains(id); }
    const FleetNode& operator[](NodeId id) const { return rows_[id.index()]; }
    [[nodiscard]] std::uint32_t size() const { return all_.size(); }
    [[nodiscard]] std::uint32_t countOf(std::size_t kind) const { return byKind_[kind]; }
    // The number of nodes that neither start nor are idle.
    [[nodiscard]] std::uint32_t busyCount() const { return busy_.size(); }

    [[nodiscard]] Subset all() const { return {&all_, rows_.data()}; }
    [[nodiscard]] Subset starting() const { return {&starting_, rows_.data()}; }
    [[nodiscard]] Subset unused() const { return {&unused_, rows_.data()}; }
    // The nodes with a free core or device.
    [[nodiscard]] Subset withRoom() const { return {&withRoom_, rows_.data()}; }
    [[nodiscard]] Subset withResults() const { return {&withResults_, rows_.data()}; }

private:
    std::vector<FleetNode> rows_;
    std::vector<std::uint32_t> byKind_;
    NodeSet all_, starting_, busy_, unused_, withRoom_, withResults_;
};

struct FleetView {
    Time now;
    Time changedAt;                     // time of the last change to any task or node
    std::uint32_t least = 0, most = 0;  // limits on the number of nodes, capped by availability
    std::vector<FleetKind> kinds;
    FleetNodes nodes;                          // the managed nodes
    FleetNodes fixed;                          // unmanaged nodes that are up
    std::span<const PodGroup* const> groups;   // groups with pods that wait or run
    std::span<const PodGroup* const> unbegun;  // groups with pods that wait or fetch their inputs, in the same order
    std::uint64_t waitingTasks = 0;
    Time waitingSince = Time::never();  // since when tasks have been waiting continuously
    double workSeconds = 0;             // expected core time of the tasks that wait or run
    double askedCores = 0;              // cores that those tasks ask for

    [[nodiscard]] std::uint32_t size() const { return nodes.size(); }
};

// An autoscaler's decision, which adds or removes nodes but never both.
struct ScaleOrder {
    std::uint32_t add = 0;
    std::optional<std::uint32_t> kind;  // the kind of node to add; unset allows any
    std::vector<NodeId> remove;
    bool evict = false;  // running tasks are evicted; otherwise the nodes are removed once idle
    ScaleReason reason;
    Time lookAgain = Time::never();  // when to evaluate again even if nothing changes
};

// The `count` best nodes to remove: starting ones, then idle ones, then by their work. Ties go to the highest id.
std::vector<NodeId> nodesToRemove(const FleetView& view, std::uint32_t count);
// The order that makes `target` nodes, or as near to it as the view allows.
ScaleOrder orderTo(const FleetView& view, std::uint32_t target, ScaleReason reason);
// Nodes without work or needed results for `timeout`, longest idle first. Lowers `next` to when the next node times out.
std::vector<NodeId> idleFor(const FleetView& view, Time timeout, Time& next);
// How many nodes `share` of the waiting pods, or of the running ones too, would fill.
std::uint32_t nodesFilled(const FleetView& view, bool withRunning, double share = 1);
// Whether the kind is restricted, and none of the pods that wait or run can use it.
bool isBarred(const FleetView& view, std::size_t kind);
// Rounds up, and caps the result so that it cannot overflow.
std::uint32_t wholeNodes(double nodes);

}  // namespace loom
