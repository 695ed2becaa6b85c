// Tracks the running jobs of queues and users for their limits, and users' past usage for fair share.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/features/jobs/schedule/job_queue.h"
#include "core/model/graph/task_graph.h"
#include "core/schedule/batch/batch_rules.h"
#include "core/schedule/hold.h"

namespace loom {

// The graph must outlive this object.
class JobAccounts {
public:
    // `halfLife` is the half-life of past usage in s, or 0 without fair share.
    JobAccounts(const TaskGraph& graph, BatchRules rules, double halfLife);

    // Sets the job's queue and tier. From now on its user takes part in fair share.
    void admit(QueuedJob& job);
    void start(const QueuedJob& job, std::uint32_t cores, Time now) { change(job, cores, 1, now); }
    void end(const QueuedJob& job, std::uint32_t cores, Time now) { change(job, -std::int64_t{cores}, -1, now); }
    // The limit that keeps the job from starting now. A job that is wider than a limit runs when nothing else counts against it.
    [[nodiscard]] std::optional<Hold> limitOf(const QueuedJob& job) const;

    // The factor of the job's user, from 0 to 1, as of the last updateFairShare().
    [[nodiscard]] double fairShare(TaskId task) const { return users_[graph_->user(task)].factor; }
    // Slurm's classic factor is 2^(-use / share), both as parts of all users'. That of Fair Tree is the user's rank.
    void updateFairShare(Time now, bool fairTree);

private:
    struct Running {
        RunningLimit most = {};
        std::int64_t cores = 0, jobs = 0;
        [[nodiscard]] bool admits(std::uint32_t width) const {
            return jobs == 0 || ((most.jobs == 0 || jobs < most.jobs) && (most.cores == 0 || cores + width <= most.cores));
        }
    };
    struct User {
        Running running;
        double share = 1;
        double use = 0;  // core s, decayed until `counted`
        Time counted = {};
        double factor = 1;
        bool known = false;
    };
    void change(const QueuedJob& job, std::int64_t cores, int jobs, Time now);
    void rankUsers();
    void countUse(User& user, Time now) const;

    const TaskGraph* graph_;
    BatchRules rules_;
    double halfLife_;
    std::vector<std::uint32_t> named_;  // maps the graph's queue number to QueuedJob::queue
    std::vector<Running> queues_;       // by QueuedJob::queue
    std::vector<User> users_;           // indexed by the graph's user number
    std::vector<std::uint32_t> knownUsers_;
};

}  // namespace loom
