// The formulas of a stream job at its mean input rate: the bottleneck's rate, Little's law and the time to catch up.
#pragma once

#include "core/features/streams/streaming_settings.h"
#include "core/model/process/program.h"

namespace loom {

struct StreamBottleneck {
    std::size_t op = 0;
    double rate = kUnlimitedRate;  // events/s of all sources, in their mean proportions, at which it saturates
    bool isNetwork = false;
};
StreamBottleneck streamBottleneck(const StreamJob& job, const std::vector<OperatorCapacity>& capacities);

// The mean time in s for which the operator's events are in network buffers and on the network.
double streamExchangeTime(const StreamJob& job, const std::vector<OperatorCapacity>& capacities, std::size_t op);

// The share of the time that the pauses of checkpoints leave for processing.
double shareBetweenCheckpoints(const StreamingSettings& settings);

// `state` is the B of state on the node that has most.
std::vector<ExpectedFigure> streamingLaws(const StreamJob& job, const StreamingSettings& settings,
                                          const std::vector<OperatorCapacity>& capacities, double state);

}  // namespace loom
