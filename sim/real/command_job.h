// Real runs of the user's own command: on a sample of its inputs, and on all of them. Call these only for a command that the
// user has just given or confirmed.
#pragma once

#include <string>

#include "sim/loop/control.h"
#include "sim/real/item_job.h"
#include "sim/real/kernels/command_kernel.h"

namespace loom {

inline bool runsCommand(const ScenarioFile& file) { return file.real.kernel.name == "command"; }

// What is about to be measured.
struct CommandSample {
    ScenarioFile file{};  // has no workload yet
    ConfirmedCommand command{};
    std::vector<std::uint32_t> together{}, alone{};  // the inputs that run on all workers, and again on one
    std::uint32_t statedWorkers = 0;                 // 0: the usual number

    // Says that the command really runs, and how often.
    [[nodiscard]] Message announcement() const;
};
// Lists the inputs, and starts nothing. A `size` of 0 is the usual one, and so are 0 workers.
Result<CommandSample> planCommandSample(RealSpec real, std::size_t size, std::uint64_t seed);

struct SampledCommand {
    ItemJob job{};
    KernelResults results{};  // of the run on all workers; its items are places in the sample
};
// Blocks; cancel through `control`. Fails if the command fails on every input.
Result<SampledCommand> measureCommandSample(const CommandSample& sample, RunControl& control);

// The job on this computer's workers, such that its real run starts the command. Without `command`, the inputs are listed now.
Result<ScenarioPtr> confirmedCommandJob(const ScenarioFile& file, std::optional<ConfirmedCommand> command = {});

}  // namespace loom
