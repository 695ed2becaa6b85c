// The calls that owners keep in order to run them again, and that keep the lineage of their arguments in turn.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <vector>

#include "sim/features/ray/ray_cluster.h"

namespace loom {

class RayLineage {
public:
    explicit RayLineage(RayCluster& ray) : ray_(ray), rows_(ray.job.calls.size()) {}

    // The call is under way.
    void pin(CallId call);
    // The call has ended. Its lineage stays if it may run again and one of its stored results is wanted.
    void keep(CallId call, bool mayRunAgain);
    void countWanted(CallId call, int by);
    [[nodiscard]] bool isEvicted(CallId call) const { return rows_[call.index()].evicted; }

private:
    struct Row {
        std::int32_t wanted = 0;
        RayWorkerId keeper;  // none() if it is not kept
        bool pinned = false, evicted = false;
    };
    struct Kept {
        std::deque<CallId> calls;  // oldest first; some have been let go
        double bytes = 0;
    };

    [[nodiscard]] double bytesOf(CallId call) const;
    void unlist(CallId call);
    void countArguments(CallId call, bool pinned);

    RayCluster& ray_;
    std::vector<Row> rows_;
    std::map<RayWorkerId, Kept> kept_;
};

}  // namespace loom
