// What was running, according to a log, while its jobs waited. Inside sim/features/planning/subject/calibrate only.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/function.h"
#include "core/schedule/batch/batch_rules.h"
#include "sim/features/planning/subject/calibrate/past_jobs.h"

namespace loom {

// The slots of GPUs, the slots of cores, and the number of jobs.
using LoadAmounts = std::array<std::int64_t, 3>;
inline constexpr std::size_t kGpuAmount = 0, kCoreAmount = 1, kJobAmount = 2;

// A moment at which a job waited.
struct WaitSample {
    double time = 0;
    double seconds = 0;  // of the wait that it stands for; 0 marks the moment shortly before the job's start
    std::uint32_t job = 0;
    bool fits = true;  // the usable part of the cluster, the job's partition and its type of GPU had room for it
};

// The load of groups of jobs, such as those of each user.
struct LoadByGroup {
    std::vector<LoadAmounts> peak, busy;  // by group: what is exceeded for 0.1 % and for 10 % of the time in which it runs
    std::vector<LoadAmounts> atSample;    // of the group of each sample's job
};

// The jobs are in the order in which they became ready. Keeps a reference to them and to the scenario.
class RecordedLoad {
public:
    RecordedLoad(std::span<const PastJob> jobs, const Scenario& scenario);

    [[nodiscard]] const Scenario& scenario() const { return scenario_; }
    [[nodiscard]] std::span<const PastJob> jobs() const { return jobs_; }
    [[nodiscard]] std::span<const WaitSample> samples() const { return samples_; }  // by time
    [[nodiscard]] const LoadAmounts& amountsOf(std::uint32_t job) const { return amounts_[job]; }
    [[nodiscard]] double length() const { return end_ - begin_; }
    // What the job's partition and type of GPU can hold.
    [[nodiscard]] const LoadAmounts& roomOf(std::uint32_t job) const { return room_[job]; }
    [[nodiscard]] bool isPartition(std::uint32_t queue) const { return isPartition_[queue]; }
    // The share of the cores at which the load levels off while jobs wait for no limit of these rules; else 1.
    [[nodiscard]] double usableShare(const BatchRules& rules) const;

    // `groups` has a number for each job.
    [[nodiscard]] LoadByGroup loadOf(std::span<const std::uint32_t> groups) const;
    // For each sample, whether one of these limits held its job.
    [[nodiscard]] std::vector<bool> heldSamples(const BatchRules& rules) const;
    // For each job, the s that it waited although it fitted and none of these limits held.
    [[nodiscard]] std::vector<double> residualWaits(const BatchRules& rules) const;

private:
    struct Change {
        double time;
        std::int32_t sign;
        std::uint32_t job;
    };
    void takeSamples();
    LoadByGroup restrictTo(const std::vector<LoadAmounts>& pools, const Function<std::uint32_t(TaskId)>& poolOf);

    std::span<const PastJob> jobs_;
    const Scenario& scenario_;
    double begin_, end_ = 0;  // outside these times, jobs ran that are not among these
    std::vector<Change> changes_;
    std::vector<WaitSample> samples_;
    std::vector<LoadAmounts> amounts_, room_;  // by job
    std::vector<bool> isPartition_;
    LoadByGroup whole_;
};

}  // namespace loom
