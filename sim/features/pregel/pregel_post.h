// What the nodes of a superstep send to each other, sent again where a link breaks.
#pragma once

#include <vector>

#include "core/features/pregel/system/pregel_placement.h"
#include "sim/features/dataflow/exchange.h"

namespace loom {

// One row of an exchange: the workers of a node share their flows.
struct PregelParcel {
    NodeId from;
    std::vector<ExchangeCell> row = {};
};

// By sender, ascending.
std::vector<PregelParcel> pregelParcels(std::vector<NodeTraffic> traffic);

// The runtime must outlive it.
class PregelPost {
public:
    explicit PregelPost(SystemRuntime& runtime) : runtime_(runtime), exchange_(runtime) {}

    // `arrived` is not called if the attempt ends first or a receiver has died, which the master will notice. The job fails if no
    // way is found for ten minutes. The parcel outlives the attempt.
    void send(AttemptId attempt, const PregelParcel& parcel, FlowPurpose purpose, const SystemRuntime::Then& arrived) {
        tryToSend(attempt, parcel, purpose, arrived, 0);
    }

private:
    void tryToSend(AttemptId attempt, const PregelParcel& parcel, FlowPurpose purpose, const SystemRuntime::Then& arrived,
                   double paused);

    SystemRuntime& runtime_;
    Exchange exchange_;
};

}  // namespace loom
