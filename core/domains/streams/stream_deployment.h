// How many subtasks each operator of a stream job gets, where they run, and what cores and links allow them.
#pragma once

#include <limits>
#include <map>

#include "core/base/function.h"
#include "core/domains/streams/stream_job.h"
#include "core/model/platform/message_cost.h"
#include "core/model/platform/platform.h"

namespace loom {

using StreamParallelism = std::vector<std::uint32_t>;      // by operator
using StreamPlacement = std::vector<std::vector<NodeId>>;  // by operator and subtask

inline constexpr double kUnlimitedRate = std::numeric_limits<double>::infinity();

// What the cluster offers one operator.
struct OperatorCapacity {
    std::vector<double> shares, rates;     // by subtask: its share of the events, and the events/s that it can process
    double networkLimit = kUnlimitedRate;  // events/s that the links can bring to the operator
    std::map<double, double> hops;         // the share of its events by their time on the network, in s
};

std::uint32_t subtaskCount(const StreamParallelism& parallelism);

// Starts from `least` and gives one core after the other to the operator with the busiest subtask, up to `most`.
StreamParallelism balanceParallelism(const StreamJob& job, const Platform& platform, StreamParallelism least,
                                     const StreamParallelism& most, std::uint32_t cores);

// Gives each subtask one of the `freeCores` (by node): round robin, or filling one node after the other if it `packs`.
StreamPlacement placeSubtasks(const StreamParallelism& parallelism, std::vector<std::uint32_t> freeCores, bool packs);

// A placed job. Every subtask sends to all subtasks of the next operator.
class StreamDeployment {
public:
    StreamDeployment() = default;
    StreamDeployment(const StreamJob& job, const Platform& platform, const NetworkFactors& network,
                     const StreamPlacement& placement);

    // `linkRate` gives a link's bandwidth as a share of the nominal one. Operators share a link in proportion to their mean
    // traffic.
    [[nodiscard]] std::vector<OperatorCapacity> capacities(const Function<double(LinkId)>& linkRate) const;
    // B of state on the node that has most.
    [[nodiscard]] double largestState() const { return largestState_; }

private:
    std::vector<OperatorCapacity> nominal_;
    std::vector<std::map<LinkId, double>> linkLimits_;  // by operator: the events/s that each link in use can bring to it
    double largestState_ = 0;
};

}  // namespace loom
