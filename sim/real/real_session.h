// The stages of a real run, for runReal() and measureSameJob().
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "core/schedule/scheduler.h"
#include "sim/real/real_run.h"
#include "sim/real/worker_pool.h"
#include "sim/session/session.h"

namespace loom {

struct PreparedRun {
    std::unique_ptr<Kernel> kernel{};
    std::unique_ptr<Scheduler> scheduler{};
    std::shared_ptr<Run> run{};       // planned; its trace is empty
    RealReport report{};              // notes and share of work; the rest once it is played
    std::optional<double> offCore{};  // core-seconds: durations of the kept attempts less their processor times
};

Result<PreparedRun> prepareRealRun(const Scenario& scenario, Progress& progress, std::uint32_t oneIn = 1,
                                   std::shared_ptr<ImageFeed> feed = {}, const ProcessGroup* ranks = nullptr);
Status playRealRun(PreparedRun& prepared, std::unique_ptr<WorkerPool> pool, RunControl& control, const RunStarted& started);

// The scheduler, plan and failures of `real` in virtual time, each task taking `seconds[task]`.
Result<RunPtr> simulateWithTimes(const Run& real, const std::vector<double>& seconds, const Progress& progress);

}  // namespace loom
