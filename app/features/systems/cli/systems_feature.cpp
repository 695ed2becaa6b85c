#include "app/cli/cli_feature.h"
#include "app/cli/cmd_registry.h"
#include "app/cli/commands.h"
#include "app/features/systems/cli/system_report.h"
#include "core/systems/system.h"

namespace loom {

namespace cli {

namespace {

constexpr CommandRow kSystemCommands[]{
    {"systems", declareRegistry<systemEntries>, "List the systems, such as Spark and MPI", "clusterloom systems spark"},
};

void addSystemsCommands(Listing<CommandRow>& commands) { commands.add("schedulers", inGroup(kReferenceGroup, kSystemCommands)); }

}  // namespace

}  // namespace cli

CliFeature systemsCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addSystemsCommands;
    feature.printTable = cli::printSystemTable;
    feature.explainTask = cli::explainUnderSystem;
    return feature;
}

}  // namespace loom
