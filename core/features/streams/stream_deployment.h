// How many subtasks each operator of a stream job gets, where they run, and what cores and links allow them.
#pragma once

#include <limits>
#include <map>

#include "core/base/function.h"
#include "core/features/streams/stream_job.h"
#include "core/model/platform/message_cost.h"
#include "core/model/platform/platform.h"

namespace loom {

using StreamPlacement = std::vector<std::vector<NodeId>>;  // by slot sharing group and slot

inline constexpr double kUnlimitedRate = std::numeric_limits<double>::infinity();

// What the cluster offers one operator.
struct OperatorCapacity {
    std::vector<double> shares, rates;     // by subtask: its share of the events, and the events/s that it can process
    double networkLimit = kUnlimitedRate;  // events/s that the links can bring to the operator
    std::map<double, double> hops;         // the share of its events by their time on the network, in s
    std::vector<double> coreShares;  // by subtask: the part of a core that it gets on a saturated node, which `rates` include
    bool isChained = false;
};

std::uint32_t subtaskCount(const StreamParallelism& parallelism);

// Seconds per event on a core of the node.
double streamServiceTime(const StreamJob& job, std::size_t op, const NodeInfo& node);

// Operators that share slots get a subtask on every core, up to `most`. Others start from `least`, and one core after the other
// goes to the operator with the busiest subtask.
StreamParallelism balanceParallelism(const StreamJob& job, const Platform& platform, StreamParallelism least,
                                     const StreamParallelism& most, std::uint32_t cores);

// Gives each slot one of the `freeCores` (by node): round robin, or filling one node after the other if it `packs`.
StreamPlacement placeStreamSlots(const std::vector<std::uint32_t>& slots, std::vector<std::uint32_t> freeCores, bool packs);

// A placed job. Every subtask sends to all subtasks of the next operator, unless that is chained to it.
class StreamDeployment {
public:
    StreamDeployment() = default;
    StreamDeployment(const StreamJob& job, const Platform& platform, const NetworkFactors& network,
                     const StreamParallelism& parallelism, const StreamPlacement& placement);

    // `linkRate` gives a link's bandwidth as a share of the nominal one. Operators share a link in proportion to their mean
    // traffic.
    [[nodiscard]] std::vector<OperatorCapacity> capacities(const Function<double(LinkId)>& linkRate) const;
    // B of state on the node that has most.
    [[nodiscard]] double largestState() const { return largestState_; }

private:
    void shareCores(const StreamJob& job, const Platform& platform, const StreamPlacement& placement);

    std::vector<OperatorCapacity> nominal_;
    std::vector<std::map<LinkId, double>> linkLimits_;  // by operator: the events/s that each link in use can bring to it
    double largestState_ = 0;
};

}  // namespace loom
