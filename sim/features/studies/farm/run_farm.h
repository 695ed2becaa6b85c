// Where many independent runs are simulated: on threads, over the ranks of mpirun, in shards, or not again because they were
// kept.
#pragma once

#include <cstddef>
#include <memory>

#include "core/base/progress.h"
#include "core/base/result.h"
#include "sim/features/studies/farm/farmed_runs.h"

namespace loom {

class ProcessGroup;
class ResultsFolder;
struct FarmStudy;

// Counts over all runs that a farm was given.
struct FarmTally {
    std::size_t runs = 0;
    std::size_t reused = 0;     // found among the kept results
    std::size_t simulated = 0;  // runs simulated by any of its ranks
    bool cancelled = false;
    [[nodiscard]] std::size_t missing() const { return runs - reused - simulated; }
};

struct FarmTerms {
    unsigned threads = 0;              // of this process; 0: one per core
    ResultsFolder* results = nullptr;  // also names the shard; among ranks only the first has it
    ProcessGroup* ranks = nullptr;     // all ranks must make the same calls on their farms
    bool simulates = true;             // false if it only reads `results`
};

// No result depends on the terms. One thread at a time. Refers to what the terms point to.
class RunFarm {
public:
    explicit RunFarm(FarmTerms terms = {}) : terms_(terms) {}

    // Call this before run(), where there are results or ranks. An error when results cannot be written, or the ranks have
    // different studies.
    Status open(const FarmStudy& study);
    // Blocks until its shard's runs have results or `progress`, which counts them, is cancelled. Ranks but the first have all
    // results only where they are `neededByAll`. An error when memory, threads or the disk run out.
    Status run(const FarmedRuns& runs, Progress& progress);

    [[nodiscard]] const FarmTally& tally() const { return tally_; }

private:
    class Lead;

    FarmTerms terms_;
    std::shared_ptr<const FarmStudy> study_;
    FarmTally tally_;
    bool alone_ = false;  // waiting for the other shards has timed out
};

}  // namespace loom
