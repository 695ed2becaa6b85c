#include "app/cli/cli_feature.h"
#include "app/cli/cmd_registry.h"
#include "app/cli/commands.h"
#include "core/features/storage/storage_registry.h"

namespace loom {

namespace cli {

namespace {

constexpr CommandRow kStorageCommands[]{
    {"stores", declareRegistry<storageRegistry>, "List the storage systems", "clusterloom stores hdfs"},
};

void addStorageCommands(Listing<CommandRow>& commands) { commands.add("protocols", inGroup(kReferenceGroup, kStorageCommands)); }

}  // namespace

}  // namespace cli

CliFeature storageCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addStorageCommands;
    return feature;
}

}  // namespace loom
