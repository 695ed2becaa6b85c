// Why the jobs of a log waited, from its recorded times alone. resources/manual/how-to/plan-from-a-job-log.md has the rules.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "core/scenario/workload/import_cache.h"
#include "sim/features/planning/subject/calibrate/past_jobs.h"
#include "sim/features/planning/subject/calibrate/roomy_replay.h"
#include "sim/features/planning/subject/waits/job_groups.h"

namespace loom {

enum class WaitCause : std::uint8_t { full, limit, wideJob, down, unexplained };
inline constexpr std::size_t kWaitCauses = 5;
using SecondsByCause = std::array<double, kWaitCauses>;

struct GroupWaits {
    JobGroup group{};  // without a name for all jobs
    std::size_t jobs = 0;
    double p95 = 0;  // s
    SecondsByCause seconds{};
    // It has enough jobs for a percentile, and a noticeable part of the jobs, of the cores' time or of the GPUs' time.
    bool matters = false;
    // The s of WaitCause::down in which jobs fitted only on nodes that ran nothing for a day. Other nodes would have served too.
    double besideIdleNodes = 0;

    [[nodiscard]] double total() const;
    [[nodiscard]] double share(WaitCause cause) const;
};

struct WaitSplit {
    GroupWaits all;
    // By aspect. Sizes ascend, and of the others those that waited most come first. A group of all jobs is left out.
    std::vector<GroupWaits> groups;
    Messages limits;                // JobLimit::text of those that cause nearly all the waiting at limits, the gravest first
    std::size_t cancelledJobs = 0;  // they gave up in the queue, and are in no group
    Message exceededLimit{};        // see exceededLimitOf(); the split then uses only learnt limits
    std::size_t pendingJobs = 0;    // they still waited when the log was exported, and are in no group either
    LastingDelays lasting{};

    // Those that people see: of each aspect the first few, and the worst.
    [[nodiscard]] std::vector<const GroupWaits*> shown() const;
    // The group that matters and has the longest waits, if they are clearly longer than those of all jobs; else null.
    [[nodiscard]] const GroupWaits* worst() const;
};
using WaitSplitPtr = std::shared_ptr<const WaitSplit>;

// Those of the log's RecordedRun::cancelledJobs that were not cancelled, but still waited. The workload must be one file.
std::size_t pendingJobsOf(const Scenario& scenario, ImportCache& imports);

// Simulates nothing. Null unless the scenario is a log of waits. A demand that it assumes is left out.
WaitSplitPtr waitSplitOf(const ScenarioPtr& given, ImportCache& imports);

// --- wait_sweep.cpp
struct SweptWaits {
    std::vector<SecondsByCause> ofJob;  // they add up to its wait
    Messages limits;                    // as in WaitSplit
    std::vector<PastStretch> outages;
    std::vector<double> besideIdleNodes;  // by job; see GroupWaits
};
// The jobs are in the order in which they became ready.
SweptWaits causesOfWaits(const Scenario& scenario, std::span<const PastJob> jobs);

}  // namespace loom
