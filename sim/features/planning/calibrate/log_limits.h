// What the recorded starts and ends of jobs say of the limits that they ran under. Inside sim/features/planning/calibrate only.
#pragma once

#include <span>
#include <vector>

#include "core/schedule/batch/batch_rules.h"
#include "sim/features/planning/calibrate/past_jobs.h"

namespace loom {

// A quantity that changes at some moments.
class StepCurve {
public:
    void add(double from, double to, double amount);
    // Call it once, after the last add().
    void close();

    [[nodiscard]] double at(double time) const;
    // The value that is not exceeded for this share of the time before `end` in which it is above 0.
    [[nodiscard]] double quantile(double share, double end) const;

private:
    struct Step {
        double time, value;  // until close(), the value is a change
    };
    std::vector<Step> steps_;
};

// The recorded use of the cluster by some jobs, which are in the order in which they became ready. Keeps a reference to both.
class RecordedLoad {
public:
    RecordedLoad(std::span<const PastJob> jobs, const TaskGraph& graph, double clusterCores);

    // The cores in use that are exceeded for 0.1 % of the time. Where that is less than half of the cluster, something other
    // than capacity held the jobs back, and all cores count as usable.
    [[nodiscard]] double usableCores() const { return usable_; }
    // The limits of users and queues that explain much of the time that their jobs waited although they fitted. A queue that is
    // a partition of the platform gets none, since its nodes are its limit.
    [[nodiscard]] BatchRules limits(const Platform& platform) const;
    // For each job, the s that it waited although cores were free and none of these limits held.
    [[nodiscard]] std::vector<double> residualWaits(const BatchRules& rules) const;

private:
    struct Group {
        StepCurve jobs, cores;
        std::vector<const PastJob*> members;

        [[nodiscard]] bool holds(const PastJob& job, const RunningLimit& most, double time) const;
    };
    // The s of a job's wait in which it fitted and `test` was true of the time.
    template <class Test>
    [[nodiscard]] double fittingWait(const PastJob& job, Test test) const;
    [[nodiscard]] RunningLimit limitOf(const Group& group) const;

    std::span<const PastJob> jobs_;
    const TaskGraph& graph_;
    double end_ = 0;  // after it, jobs ran that are not among these
    StepCurve cores_;
    double usable_ = 0;
    std::vector<Group> users_, queues_;  // by the graph's number
};

}  // namespace loom
