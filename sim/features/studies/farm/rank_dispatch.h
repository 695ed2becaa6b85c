// Runs over ranks: rank 0 hands them out to those that ask, and hears the results.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/progress.h"
#include "sim/features/studies/farm/run_pool.h"
#include "sim/parallel/processes/process_group.h"

namespace loom {

// The seconds between two polls for messages.
inline constexpr double kRankLookSeconds = 0.001;

// Rank 0's side, for one FarmedRuns. Every other rank is in workForFirstRank() until dismiss().
class RankDispatcher {
public:
    explicit RankDispatcher(ProcessGroup& group) : group_(group) {}

    // Gives runs that wait in `pool` to the ranks that have asked. Returns those that ranks have finished.
    std::vector<FinishedRun> serve(RunPool& pool);
    // Whether a rank was interrupted.
    [[nodiscard]] bool interrupted() const { return interrupted_; }
    // The error of a rank, which it names.
    [[nodiscard]] const Status& status() const { return status_; }
    // Gives `results` to all, or with `stop` cancels them. Returns when all have heard it.
    void dismiss(std::vector<FinishedRun> results, bool stop);

private:
    ProcessGroup& group_;
    std::vector<std::uint32_t> asking_;
    bool interrupted_ = false;
    Status status_ = Done{};
};

// The side of any other rank. Cancels `progress` when rank 0 gives up; errors are reported to that rank.
// Gives whether rank 0 has said stop.
bool workForFirstRank(ProcessGroup& group, const FarmedRuns& runs, unsigned threads, Progress& progress);

// For every rank when it has no more runs, unless rank 0 has said stop. Ranks that were interrupted at different moments leave a
// search after different rounds; those that have begun another are cancelled by this.
void endRankDispatch(ProcessGroup& group);

}  // namespace loom
