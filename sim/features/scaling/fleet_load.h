// What waits and what runs, read from the records of a run as they are written: the same under every scheduler and for any number
// of workloads.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "core/results/trace/held_parts.h"
#include "sim/features/scaling/fleet_kinds.h"
#include "sim/features/scaling/needed_results.h"
#include "sim/logic/booking/bookings.h"

namespace loom {

// Its arguments must outlive it.
class FleetLoad {
public:
    using ShapeKey = std::tuple<std::uint32_t, std::uint32_t, double, std::string_view>;  // terms, cores, memory, device
    // Tasks that ask for the same resources.
    struct Shape : PodGroup {
        ShapeKey key;
        const TaskTerms* terms = nullptr;
        std::uint64_t unbegun = 0;  // pods that wait, or have lanes and fetch their inputs
        std::size_t users = 0;      // tasks, and pods on nodes
    };
    // The group must be one of tasks, and not the requests of a service.
    static const Shape& shapeOf(const PodGroup* group) { return static_cast<const Shape&>(*group); }

    // The use of nodes is their mean over the last `period`, at its multiples. It is not counted if that is never().
    FleetLoad(const Scenario& scenario, const FleetKinds& kinds, Bookings& bookings, Time period);
    FleetLoad(const FleetLoad&) = delete;
    FleetLoad& operator=(const FleetLoad&) = delete;

    void read(const Record& record);

    // The nodes for which show() may answer differently than when the caller last cleared the set.
    NodeSet& changedNodes() { return changed_; }
    void markChanged(NodeId node) { changed_.set(node); }
    // The groups of tasks with pods that have not begun.
    [[nodiscard]] std::span<const PodGroup* const> unbegun() const { return unbegun_; }
    // Whether nothing runs or waits there, and no data moves to or from it.
    [[nodiscard]] bool isIdle(NodeId node) const;
    [[nodiscard]] const NeededResults& results() const { return results_; }
    // All but its use. The node must be up.
    [[nodiscard]] FleetNode show(NodeId id) const;
    std::optional<double> useOf(NodeId id, Time now);
    // Sets what the view says of tasks, which is valid until the next record.
    void show(FleetView& view) const;

private:
    enum class Stage : std::uint8_t { away, waiting, placed, running };
    struct Task {
        Stage stage = Stage::away;
        bool managed = false;  // it is placed on a managed node
        NodeId placedOn;       // set until the task begins
    };
    struct Node {
        std::vector<RunningPod> pods;
        std::uint32_t busyLanes = 0;
        std::uint32_t placed = 0, transfers = 0, works = 0;
        std::uint32_t tied = 0;  // pods that cannot move alone
        Time upSince, lastActive;
        Time countedTo;
        double laneNanoseconds = 0;  // use in the period that `countedTo` ends or lies in
        // Only for the first node of a replica, from its gauges:
        double utilisation = 0, waitingRequests = 0, runningRequests = 0;
        bool isLoading = false;
    };

    [[nodiscard]] ShapeKey keyOf(TaskId task) const;
    Shape& useShape(TaskId task, std::size_t users);
    void leaveShape(Shape& shape, std::size_t users);
    [[nodiscard]] Time expectedTime(TaskId task, const PodGroup& group) const;
    void count(TaskId task, Shape& shape, int sign);
    void move(TaskId task, Stage stage, NodeId node, Time now);
    void place(const Record& record);
    void begin(const Record& record);
    void end(const Record& record);
    void readNode(const Record& record);
    void readReplica(const Record& record);
    Node& touch(NodeId id, Time now);
    void countUse(Node& node, Time now);
    [[nodiscard]] bool isTied(TaskId task) const;

    const TaskGraph* graph_;
    const Platform* platform_;
    const SystemPlan* system_;  // null without a system
    const FleetKinds* kinds_;
    const Bookings* bookings_;
    Estimator estimate_;
    Time period_;
    Time periodBegan_;  // the start of the period up to which use was last counted
    NodeSet& changed_;  // owned by the bookings
    NeededResults results_;
    PartCollector parts_;
    std::vector<Task> tasks_;
    std::vector<Node> nodes_;
    std::map<ShapeKey, Shape> shapes_;
    std::vector<const PodGroup*> groups_, unbegun_;                           // as in the view, sorted by key
    std::map<std::pair<TaskId, std::uint16_t>, std::vector<NodeId>> spread_;  // attempts with several runs of lanes
    std::uint64_t waiting_ = 0, running_ = 0, askedCores_ = 0;
    Time waitingSince_ = Time::never();
    double workSeconds_ = 0;
    // The load of a service is its requests, and not the tasks of its workers.
    bool hasReplicas_;
    PodGroup requests_;
    const PodGroup* requestGroup_ = &requests_;
    double unroutedRequests_ = 0;
    Time requestsWaitSince_ = Time::never();
};

}  // namespace loom
