// How large a cluster must have been, from the jobs that ran on it.
#pragma once

#include <vector>

#include "core/import/logged_cluster.h"
#include "core/import/recorded_run.h"

namespace loom {

class ClusterUse {
public:
    // Times are in seconds. NaN, or 0 nodes, means not stated.
    struct Job {
        double submit = RecordedRun::kUnknown, start = RecordedRun::kUnknown, runtime = 0;
        double cores = 1, nodes = 0, gpus = 0;
    };
    void add(const Job& job);

    // As many cores as were ever in use at once; without recorded starts, enough for the widest job and the mean load. A node
    // has the most cores that a job had on one, and there are `namedNodes` of them if the log names any.
    [[nodiscard]] LoggedCluster least(std::size_t namedNodes = 0);
    // The most cores in use at once, as least() has found them.
    [[nodiscard]] double peakCores() const { return peak_; }

private:
    struct Change {
        double at;
        float cores, gpus;  // negative where a job ends
    };

    std::vector<Change> changes_;
    double widest_ = 1, maxNodes_ = 1, coresOfNode_ = 1, gpusOfNode_ = 0, maxGpus_ = 0, coreSeconds_ = 0, peak_ = 0;
    double first_ = RecordedRun::kUnknown, last_ = RecordedRun::kUnknown;  // the span of the log in s, if no job had waited
};

}  // namespace loom
