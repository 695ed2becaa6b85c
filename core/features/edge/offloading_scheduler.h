// What the offloading policies share: where a task comes from, and estimates of transfers, queues and the device's energy.
#pragma once

#include <memory>
#include <set>
#include <vector>

#include "core/features/edge/server_classes.h"
#include "core/io/fields/function_ref.h"
#include "core/model/cost/task_origins.h"
#include "core/model/platform/edge_device_spec.h"
#include "core/schedule/online/queue_scheduler.h"
#include "core/schedule/registry_row.h"

namespace loom {

// Every ready task is assigned at once, and waits in its node's queue. Estimates are in s from now, and infinite for what is
// impossible.
class OffloadingScheduler : public QueueScheduler {
public:
    explicit OffloadingScheduler(double secondsPerJoule = 0) : secondsPerJoule_(secondsPerJoule) {}
    // Earlier requests go first, so that a result does not wait behind the work of later ones.
    [[nodiscard]] std::uint64_t queueRank(TaskId task) const final;
    [[nodiscard]] bool wantsConnections() const override { return true; }

protected:
    using NodeScore = FunctionRef<double(NodeId)>;

    // Returns false if the policy has no node for the task, which then goes where its estimated time is least.
    virtual bool offload(TaskId task) = 0;
    // Assigns the task to its origin or to a server, whichever can run it with the least finite score. False if none can.
    // `bound` is as for bestServer().
    bool assignToBest(TaskId task, const Text& rule, const Text& scoreName, NodeScore score, NodeScore bound);
    bool assignToCheapest(TaskId task, const Text& rule);  // by totalCost()
    bool assignAmong(TaskId task, std::span<const NodeId> nodes, const Text& rule, const Text& scoreName, NodeScore score);
    // The first server with the least finite score, or none(). `bound` of a server must not exceed the score of any in its class.
    NodeId bestServer(TaskId task, NodeScore score, NodeScore bound);

    [[nodiscard]] const View& current() const { return *current_; }
    [[nodiscard]] const TaskGraph& graph() const { return *graph_; }
    [[nodiscard]] const TaskOrigins& origins() const { return *origins_; }
    [[nodiscard]] bool isKnown(TaskId task) const { return task.value < current_->knownTasks; }
    // Tasks without an origin count as those of the first device, or of the first node if there is no device.
    [[nodiscard]] NodeId originOf(TaskId task) const;
    [[nodiscard]] NodeId lastNodeOf(TaskId task) const { return bookings_[task.index()].node; }  // none() before its assignment
    // Whether an outage separates the node from the task's origin, which could run the task itself.
    [[nodiscard]] bool isCutOff(TaskId task, NodeId node) const;
    [[nodiscard]] bool mayUse(TaskId task, NodeId node) const { return couldRun(current(), task, node) && !isCutOff(task, node); }

    [[nodiscard]] double computeSeconds(TaskId task, NodeId node) const;
    [[nodiscard]] double transferSeconds(double bytes, NodeId from, NodeId to) const;
    [[nodiscard]] double edgeSeconds(EdgeId edge, NodeId from, NodeId to) const;
    [[nodiscard]] double inputSeconds(TaskId task, NodeId node) const;  // of a ready task
    [[nodiscard]] double queueSeconds(TaskId task, NodeId node) const;  // until the node has cores for it
    [[nodiscard]] double finishSeconds(TaskId task, NodeId node) const;
    // Until the task's results have reached its pinned successors, plus the weighted energy.
    [[nodiscard]] double totalCost(TaskId task, NodeId node) const;
    // Lower bounds of three of these estimates, which hold for the server's whole class.
    [[nodiscard]] double leastComputeSeconds(TaskId task, NodeId server) const;
    [[nodiscard]] double leastInputSeconds(TaskId task, NodeId server) const;
    [[nodiscard]] double leastTotalCost(TaskId task, NodeId server) const;
    // What a computation or a transfer of so many seconds costs beyond them, in s: weighted energy, and the delay of other
    // requests.
    [[nodiscard]] double computePenalty(TaskId task, NodeId node, double seconds) const;
    [[nodiscard]] double radioPenalty(NodeId from, NodeId to, double seconds) const;
    [[nodiscard]] Text costName() const;

private:
    struct Booking {
        NodeId node;
        bool isOpen = false;
        Time finish;
        double seconds = 0;
    };
    // The open bookings of a node.
    struct NodeLoad {
        std::multiset<Time> finishes;
        double seconds = 0;
        std::uint32_t entryTasks = 0;  // those that are pinned and have no predecessor
    };
    void decide(const View& view) final;
    void heard(const View& view, const TaskNews& news, NodeId assigned) final;
    [[nodiscard]] std::vector<Candidate> candidates(TaskId task) const final;
    void prepare(const Estimator& estimate);
    void recallCutOffTasks();
    void assignTo(TaskId task, NodeId node, const Text& rule, const Text& scoreName, NodeScore score);
    void close(TaskId task);
    [[nodiscard]] std::uint64_t fastestProcessorCount(TaskId task, NodeId node) const;
    [[nodiscard]] bool beginsRequest(TaskId task) const;
    [[nodiscard]] const DevicePower* weightedPower(NodeId node) const;

    double secondsPerJoule_;
    const View* current_ = nullptr;  // during decide()
    const TaskGraph* graph_ = nullptr;
    std::unique_ptr<TaskOrigins> origins_;
    std::vector<NodeId> servers_;             // the computing nodes that are no devices
    std::unique_ptr<ServerClasses> classes_;  // null if there are few servers
    NodeId defaultOrigin_;
    std::uint64_t outages_ = 0;      // at the last decision
    std::vector<Booking> bookings_;  // by task
    std::vector<NodeLoad> loads_;    // by node
};

std::unique_ptr<Scheduler> makeCutOffloading(double secondsPerJoule);

void addOffloadingRows(std::vector<SchedulerRow>& rows);

}  // namespace loom
