// Which rank of a gang is on which node, and where one goes that has lost its node.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "core/features/ranks/gang/gang_plan.h"
#include "core/features/ranks/gang/gang_servers.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// The runtime must outlive it.
class GangPlacement {
public:
    GangPlacement(SystemRuntime& runtime, const GangPlan& plan);

    // none() while the rank is vacant.
    [[nodiscard]] AttemptId attempt(std::uint32_t rank) const { return attempts_[rank]; }
    // The node of each rank. A vacant rank keeps its last one.
    [[nodiscard]] const std::vector<NodeId>& nodes() const { return nodes_; }
    [[nodiscard]] const std::set<std::uint32_t>& vacant() const { return vacant_; }
    [[nodiscard]] const GangServers& servers() const { return servers_; }
    // The servers that hold a rank, ascending.
    [[nodiscard]] std::vector<std::uint32_t> usedServers() const;
    // Grows whenever a rank leaves a node or takes one.
    [[nodiscard]] std::uint64_t moves() const { return moves_; }

    // Takes the rank off its node, and ends its attempt if that still runs.
    void vacate(std::uint32_t rank, Reason reason);
    // Gives vacant ranks their own nodes, else a whole spare server, else any room; returns those placed. With `takesAlong`, the
    // other ranks of their server move to the spare one too.
    std::vector<std::uint32_t> fill(bool takesAlong);
    // No rank goes to the node while the link is cut, or with none() while the network is partitioned.
    void shun(NodeId node, LinkId link) { shunned_[node] = link; }
    // Enters the phase for the ranks that are simulated, and with `all` for the others too.
    void mark(AttemptPhase phase, bool all);
    [[nodiscard]] const std::vector<std::uint32_t>& shown() const { return shown_; }

private:
    [[nodiscard]] bool isUsable(NodeId node) const;
    [[nodiscard]] bool takes(NodeId node, std::uint32_t rank) const;
    [[nodiscard]] bool canReplace(std::uint32_t spare, std::uint32_t server) const;
    void moveServer(std::uint32_t server, bool takesAlong);
    void fillFreeRoom();
    void place(std::uint32_t rank, NodeId node);

    SystemRuntime& runtime_;
    GangServers servers_;
    std::vector<NodeId> nodes_;
    std::vector<AttemptId> attempts_;
    std::vector<std::uint16_t> failures_;  // by rank
    std::vector<std::uint32_t> shown_;
    std::set<std::uint32_t> vacant_;
    std::vector<std::uint32_t> allowed_;  // servers: those of the plan's rankNodes, and the spares
    std::vector<std::uint32_t> held_;     // ranks by server
    bool keepsServersWhole_;
    std::map<NodeId, LinkId> shunned_;
    std::size_t maxOnNode_ = 1;
    std::uint64_t moves_ = 0;
    std::vector<std::uint32_t> placed_;  // ranks placed during fill()
};

}  // namespace loom
