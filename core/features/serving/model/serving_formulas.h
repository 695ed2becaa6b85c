// What queueing formulas say of replicas that share a job's requests equally. They know only the mean request, assume Poisson
// arrivals and continuous batching, and ignore the prefix cache.
#pragma once

#include "core/features/serving/model/replica_setup.h"

namespace loom {

// Means; times are in s.
struct ServingEstimate {
    enum class Regime : std::uint8_t { steady, overloaded, closedLoop };
    Regime regime = Regime::steady;
    double capacity = 0;  // requests/s of all replicas with full batches
    double fullBatch = 0, batch = 0;
    double firstToken = 0, timePerToken = 0, latency = 0;
};

ServingEstimate estimateServing(const ReplicaSetup& setup, const ServingJob& job, std::size_t replicas);

}  // namespace loom
