// What the scheduler learns from its workers: durations of tasks, and the bandwidth. After heartbeat_worker() and TaskPrefix of
// distributed/scheduler.py, and _update_metrics_received_data() of worker.py.
#pragma once

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/features/dask/dask_cluster.h"

namespace loom {

// All workers beat at the multiples of one interval. No timer does it: the beats that have passed count when somebody is about to
// decide, so a long task costs nothing.
class DaskHeartbeats {
public:
    explicit DaskHeartbeats(DaskCluster& cluster);

    void catchUp();
    // The task's user code begins.
    void began(TaskId task);
    // Returns the seconds since began(). Ignores a task that has not begun.
    double ended(TaskId task);
    void fetched(NodeId node, double bytes, Time took);
    void joined(NodeId node) { bandwidths_[node.index()] = cluster_.settings.bandwidth; }
    [[nodiscard]] bool anyRuns() const { return !running_.empty(); }

private:
    DaskCluster& cluster_;
    std::vector<Time> since_;                                      // by task; never() if it does not run
    std::map<KindId, std::set<std::pair<Time, TaskId>>> running_;  // no set is empty
    std::vector<double> bandwidths_;                               // by worker, as it has measured
    bool measured_ = false;
    Time lastBeat_;
};

}  // namespace loom
