// What the commands of studies share.
#pragma once

#include <optional>

#include "app/cli/commands.h"
#include "app/cli/scenario_options.h"

namespace loom::cli {

inline constexpr const char* kWhichStudy =
    "Which of the three:\n"
    "  compare     a first look at schedulers; its tests take the cases as a sample of others like them\n"
    "  sweep       how a result changes with a number, such as nodes or bandwidth\n"
    "  tournament  a ranking to publish, with file, figures and citation; its tests hold for the chosen cases only\n\n";

inline constexpr const char* kRankByHelp =
    "the metric that decides (default: makespan, slowdown, missed deadlines or latency, by the work)";

// The options that compare and sweep share.
template <class Options>
void addGridOptions(CLI::App& command, Options& options) {
    addText(command, "--schedulers,--scheduler", options.schedulers, "comma-separated schedulers, or 'all'");
    addText(command, "--networks,--network", options.networks, "comma-separated network models, or 'all'");
    addConditions(command, options.overrides);
    command.add_option("--repeat,--seeds", options.repeat, "seeds per case, for a 95 % interval (default: 1)")
        ->transform(wholeNumber(1, 100'000));
    addRepeatable(command, "--metric,--measure", options.measures,
                  "add this metric as a column, with its 95 % interval; repeatable; see 'clusterloom metrics'");
    addJobs(command, options.jobs);
    addJson(command, options.json);
    command.add_flag("--csv", options.csv, "print CSV with a header row");
    command.add_flag("--times", options.times, "add each row's processor time to JSON and CSV; it varies from run to run");
}

// Does `run --network all` and returns its exit status; nothing for one network.
std::optional<int> runAllNetworks(const RunOptions& given);

}  // namespace loom::cli
