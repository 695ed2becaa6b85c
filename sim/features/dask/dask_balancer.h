// Work stealing: the rounds of core/features/schedulers/frameworks/dask_stealing.h, and the request and answer of each move
// (distributed/stealing.py).
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "core/features/schedulers/frameworks/dask_stealing.h"
#include "sim/features/dask/dask_cluster.h"
#include "sim/features/dask/dask_dispatch.h"
#include "sim/features/dask/dask_heartbeats.h"
#include "sim/features/dask/dask_threads.h"

namespace loom {

// While a request is under way the task counts for the thief, and is still the victim's.
class DaskBalancer {
public:
    DaskBalancer(DaskCluster& cluster, DaskDispatch& dispatch, DaskThreads& threads, DaskHeartbeats& heartbeats);
    DaskBalancer(const DaskBalancer&) = delete;
    DaskBalancer& operator=(const DaskBalancer&) = delete;

    // Schedules the next round, if anything has changed.
    void review();
    // The worker is going: what is asked of it or for it counts for the victim again.
    void forget(NodeId node);

private:
    void arm(Time at, bool background);
    void round();
    void request(const DaskTheft& theft);
    void answer(const DaskTheft& theft, bool given);

    DaskCluster& cluster_;
    DaskDispatch& dispatch_;
    DaskThreads& threads_;
    DaskHeartbeats& heartbeats_;
    DaskStealRules rules_;
    std::vector<std::uint32_t> asked_;   // by task: the epoch in which it was asked for
    std::vector<std::uint64_t> hashes_;  // by task
    std::vector<bool> fast_;             // by kind: never stolen
    std::set<TaskId> moving_;
    std::uint64_t seen_ = 0;
    Time lastChange_;
    Time stop_ = Time::never();  // by stealRounds
    bool urgent_ = false;        // the next round follows a change
    Ticket timer_;
};

}  // namespace loom
