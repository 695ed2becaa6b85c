// What --shard, --results and mpirun make of `sweep` and `plan`.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "sim/features/studies/farm/results_folder.h"
#include "sim/features/studies/farm/run_farm.h"
#include "sim/features/studies/sweep/axis.h"

namespace CLI {
class App;
}  // namespace CLI

namespace loom::cli {

struct FarmOptions {
    std::optional<FarmShard> shard = {};
    std::string results = {};  // a folder; if empty, shards and ranks use one named after the input
    bool merges = false;       // set by `merge`: nothing is simulated or written
};

void addFarmOptions(CLI::App& command, FarmOptions& options);

// Everything that determines the runs of a command.
struct FarmSubject {
    const Scenario& scenario;
    std::span<const Axis> axes;
    std::span<const Spec> schedulers = {};
    std::span<const std::string> measures = {};
    bool ofPlan = false;  // a plan stores other results per run than a sweep
};

class CommandFarm {
public:
    CommandFarm(FarmOptions options, const std::string& input);
    CommandFarm(const CommandFarm&) = delete;
    CommandFarm& operator=(const CommandFarm&) = delete;
    // Waits for the other ranks.
    ~CommandFarm();

    // Call once on every rank, after the input has been checked. `threads` = 0 means one per core, or under mpirun one per rank.
    Status open(unsigned threads, const FarmSubject& subject);
    [[nodiscard]] RunFarm& farm() { return farm_; }

    // Reports a shard or an incomplete merge and returns the exit status. Empty if there is a whole table to print.
    [[nodiscard]] std::optional<int> reportPart(bool json) const;
    // Says how many runs were reused. It uses standard error, so that standard output does not depend on that.
    void reportKept() const;

private:
    void reportUnreadFiles() const;

    FarmOptions options_;
    std::string usualFolder_;
    std::optional<ResultsFolder> results_;
    RunFarm farm_;
    ProcessGroup* ranks_ = nullptr;  // set once all ranks have opened their farms
};

}  // namespace loom::cli
