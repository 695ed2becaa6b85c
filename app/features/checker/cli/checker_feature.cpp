// What the checker adds to the command line.
#include "app/cli/cli_feature.h"
#include "app/features/checker/cli/cmd_replay.h"

namespace loom {

namespace {

constexpr cli::CommandRow kReplayCommands[]{
    {"replay", cli::declareReplay, "Summarise a saved run, show its state at any time, or check it",
     "clusterloom run scenario.json --save run.loom\n"
     "clusterloom replay run.loom --at '5 s' --check"},
};

}  // namespace

CliFeature checkerCliFeature() {
    CliFeature feature;
    feature.addCommands = [](Listing<cli::CommandRow>& commands) {
        commands.add("real", cli::inGroup(cli::kRunGroup, kReplayCommands));
    };
    return feature;
}

}  // namespace loom
