// What became of each job of a run, and how long jobs waited.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/results/trace/metrics/job_times.h"
#include "core/results/trace/metrics/recorded_waits.h"

namespace loom {

// Whether the window shows the tasks as batch jobs. It also does so for a graph under a batch policy, which then has a queue.
bool isOfJobs(const Scenario& scenario);
// Whether it is a task graph or a recorded run, under a scheduler.
bool isWorkflow(const Scenario& scenario);

struct JobEntry {
    Time submit = Time::zero();
    Time start = Time::never(), end = Time::never();  // as in committedSpans(); `end` is set only if it succeeded
    std::uint32_t preemptions = 0;
    bool killed = false;  // the job was killed at its time limit

    // The waiting time in seconds. The job must have started.
    [[nodiscard]] double wait() const { return start > submit ? (start - submit).seconds() : 0; }
};

struct JobLedger {
    static constexpr std::size_t kMaxLongest = 200;

    std::vector<JobEntry> jobs;   // indexed by task
    std::vector<TaskId> longest;  // those that waited longest, the longest first
    double meanWait = 0;          // s, of the jobs that have ended
    double p95Wait = 0;           // s, nearest rank
    std::size_t rejected = 0;     // jobs that the scheduler did not admit
    JobCounts counts;
    std::optional<RecordedWaits> recorded;
};

// Null unless isOfJobs() and the records of attempts were kept. Linear in the records; any thread.
std::shared_ptr<const JobLedger> jobLedgerOf(const Run& run);

}  // namespace loom
