// Everybody sends to everybody, by a matrix of bytes: the messages of a superstep.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/features/systems/system_runtime.h"

namespace loom {

// One cell of the matrix.
struct ExchangeCell {
    NodeId to;
    double bytes = 0;
};

// A sender with more than `maxFlows` receivers sends to so many only, each flow standing for several. What a receiver gets too
// little from one sender it gets from the next, so that the bytes of every sender are exact, and those of every receiver and rack
// are within one flow. One object serves a whole run. The runtime must outlive it.
class Exchange {
public:
    // With 0, all pairs get a flow on up to 64 nodes, and fewer on more.
    explicit Exchange(SystemRuntime& runtime, std::uint32_t maxFlows = 0);

    // Sends one row of the matrix; all its flows begin now. Bytes to `from` itself take no time, and cells may repeat a node.
    // `then` is called once: when all has arrived, or with the reason of the first flow that breaks, and the others are cancelled
    // then. `attempt` may be none(), as in a FlowOrder.
    void send(AttemptId attempt, NodeId from, std::span<const ExchangeCell> row, FlowPurpose purpose,
              SystemRuntime::FlowThen then);

private:
    void bundle(std::vector<ExchangeCell>& cells, std::size_t flows, std::vector<FlowOrder>& orders);

    SystemRuntime& runtime_;
    std::uint32_t maxFlows_;
    std::vector<double> owed_;  // B by receiver; negative if it has got more than its due
};

}  // namespace loom
