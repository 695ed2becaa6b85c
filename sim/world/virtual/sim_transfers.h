// The transfers of the simulated world, over links that may be cut and through disks.
#pragma once

#include <memory>

#include "sim/world/faults/attempt_courses.h"
#include "sim/world/flow/disks.h"
#include "sim/world/flow/network.h"
#include "sim/world/virtual/link_states.h"
#include "sim/world/virtual/partitions.h"
#include "sim/world/virtual/sim_nodes.h"

namespace loom {

// Everything that the constructor takes by reference or pointer must outlive the object.
class SimTransfers {
public:
    // `attempts` is null unless the failure plan affects attempts.
    SimTransfers(SimEvents& events, SimNodes& status, AttemptCourses* attempts, const Platform& platform, NetworkModel network,
                 Disks disks, const FailurePlan& failures, bool linksChange);

    void begin(LogicId from, const Transfer& transfer);
    // Handles the calendar entry of a transfer: it has started up, arrived or timed out.
    void advance(ActivityId id);
    void stop(ActivityId id);
    void fail(ActivityId id, Reason reason, NodeId cutOff = NodeId::none());
    [[nodiscard]] Time nextCompletion() { return flows_->nextCompletion(); }
    void completeFlows();

    void changeLink(const Fault& fault);
    void changePartition(const Fault& fault);
    // Fails the transfers that use the node's first disk, which is the only one that flows know.
    void loseDisk(NodeId node);
    // To flows a pause is a closed gate, like a partition, but they do not time out at it.
    void setPaused(NodeId node, bool paused) {
        flows_->setCapacity(pauseGate(node), paused ? 0 : Partitions::kOpen, events_.now());
    }
    [[nodiscard]] Gate& gateOf(LinkId link) { return links_.at(link).gate; }
    [[nodiscard]] const Partitions& partitions() const { return partitions_; }
    // The cost of a route with the links as they are now. It is unreachable while one of them is down.
    PathCost currentPath(NodeId from, NodeId to);

private:
    void startUp(ActivityId id, const Demand& demand);
    void beginFlow(ActivityId id);
    [[nodiscard]] FlowSpec flowOf(ActivityId id, const Demand& demand) const;
    void passGates(const SimActivity& a, FlowSpec& flow);
    void finish(ActivityId id);
    [[nodiscard]] ResourceId pauseGate(NodeId node) const { return ResourceId(firstGate_ + partitions_.count() + node.index()); }

    [[nodiscard]] bool streams(const SimActivity& a) const {
        return a.disk == DiskAccess::byModel ? disks_.stream() : a.disk >= DiskAccess::streamRead && disks_.takePart();
    }
    [[nodiscard]] bool writesAtLast(const SimActivity& a) const {
        return a.disk == DiskAccess::byModel ? disks_.staged() : a.disk == DiskAccess::write;
    }
    [[nodiscard]] SimActivity::Stage firstStage(const SimActivity& a) const;
    void useDisk(ResourceId disk, bool opens);
    void useDisks(const SimActivity& a, bool opens);
    void addFlow(ActivityId id, const FlowSpec& flow);
    void beginDiskStage(ActivityId id, SimActivity::Stage stage);
    void beginStream(ActivityId id, const Demand& demand);
    void nextStage(ActivityId id);

    void cut(LinkId link, Reason reason);
    void heal(LinkId link);
    void resumeHealed();
    bool isRouteCut(const SimActivity& a);
    void hold(ActivityId id);
    void startTimeout(ActivityId id);
    void timeOut(ActivityId id);
    bool isCutForGood(NodeId from, NodeId to);
    NodeId cutOffEnd(const SimActivity& a);

    SimEvents& events_;
    SimNodes& status_;
    AttemptCourses* attempts_;
    const Platform* platform_;
    Network network_;
    std::unique_ptr<FlowModel> flows_;
    Disks disks_;
    LinkStates links_;
    Partitions partitions_;
    std::size_t firstGate_;  // the resource of the first partition
    bool direct_;            // transfers do not compete and no route changes, so their ends are known at once
    Time stallTimeout_;
    // Scratch space.
    std::vector<LinkId> route_;
    std::vector<Use> streamUses_;
    std::vector<FlowId> finished_;
};

}  // namespace loom
