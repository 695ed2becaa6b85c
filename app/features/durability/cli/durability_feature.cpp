#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/unused_options.h"
#include "app/features/durability/cli/commands.h"

namespace loom {

namespace cli {

namespace {

constexpr CommandRow kDurabilityCommands[]{
    {"durability", declareDurability, "Estimate the probability of losing stored data, by formula and by simulation",
     "clusterloom durability --nodes 40 --racks 10 --data 1TB --afr 4% --cut-every 2y --layout 3 --layout 6+3\n"
     "clusterloom durability --nodes 100 --data 1TB --lose-nodes 3% --placement random --placement 'copysets[scatter=10]'\n"
     "clusterloom durability SCENARIO --lose-racks 1 --lose-nodes 1"},
};

void addDurabilityCommands(Listing<CommandRow>& commands) {
    commands.add("failures", inGroup(kReliabilityGroup, kDurabilityCommands));
}

void addUnusedDurabilityOptions(std::vector<UnusedOptions>& rules) {
    rules.push_back({"durability", "--detection --rate --streams", "--repair states the whole time of a repair", "--repair"});
}

}  // namespace

}  // namespace cli

CliFeature durabilityCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addDurabilityCommands;
    feature.addUnusedOptions = cli::addUnusedDurabilityOptions;
    return feature;
}

}  // namespace loom
