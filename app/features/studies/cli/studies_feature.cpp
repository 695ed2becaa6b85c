#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/unused_options.h"
#include "app/features/studies/cli/commands.h"
#include "app/features/studies/cli/study_options.h"
#include "core/features/studies/tournament_file.h"

namespace loom {

namespace cli {

namespace {

std::string adviceOnTournament(const std::string& command, const std::string& option) {
    if (command != "tournament" || option != "--networks") return {};
    return "a tournament has one network model: write --network MODEL, and hold one for each";
}

Message whyTournamentStays(const std::string& path) {
    return isTournamentFile(path) ? Message("is a saved tournament and would be lost; write to another file") : Message();
}

constexpr CommandRow kStudyCommands[]{
    {"compare", declareCompare, "Compare schedulers or systems side by side",
     "clusterloom compare scenario.json --schedulers 'fifo,heft[insertion=false]' --network all --repeat 10\n"
     "clusterloom compare montage cholesky --platforms 'star[nodes=8],two-tier' --csv"},
    {"sweep", declareSweep, "Vary parameters of a scenario over a grid, on all cores, MPI ranks or shards",
     "clusterloom sweep scenario.json --vary 'platform.nodes=2..64*2' --schedulers fifo,heft --csv\n"
     "clusterloom sweep scenario.json --vary cluster.nodes=2..8 --repeat 20 --deadline 10s --price 1.20\n"
     "clusterloom sweep scenario.json --vary platform.bandwidth=100Mbps,1Gbps,10Gbps --vary seed=1..20 --json\n"
     "mpirun -n 64 clusterloom sweep scenario.json --vary cluster.nodes=2..512 --repeat 100 --csv",
     nullptr, true},
    {"merge", declareMerge, "Print the table of a sweep that ran in shards, or merge their files",
     "clusterloom sweep scenario.json --vary cluster.nodes=2..16 --results nodes --shard 1/2\n"
     "clusterloom sweep scenario.json --vary cluster.nodes=2..16 --results nodes --shard 2/2\n"
     "clusterloom merge nodes --csv"},
    {"figure", declareFigure, "Draw the figure of a comparison or a sweep again from its JSON",
     "clusterloom compare montage cholesky --schedulers heft,cpop --baseline heft --json > result.json\n"
     "clusterloom figure result.json bars.svg"},
    {"tournament", declareTournament, "Rank schedulers, in a file that can be resumed, verified and cited",
     "clusterloom tournament scenario.json montage --platforms 'own,star[nodes=16]' --schedulers heft,fifo --out t.json\n"
     "clusterloom tournament t.json --table ranks\n"
     "clusterloom tournament t.json --verify\n"
     "clusterloom tournament t.json --again --replace"},
};

constexpr CommandRow kSchedulerStudyCommands[]{
    {"ties", declareTies, "Show how much the makespan depends on tie-breaking",
     "clusterloom ties scenario.json --scheduler etf --orders 100"},
    {"adversary", declareAdversary, "Search for an instance on which scheduler A does worst against scheduler B",
     "clusterloom adversary heft cpop --evaluations 2000 --out hard.json"},
};

void addStudiesCommands(Listing<CommandRow>& commands) {
    commands.add("history", inGroup(kStudyGroup, kStudyCommands));
    commands.add("diverge", inGroup(kSchedulerGroup, kSchedulerStudyCommands));
}

void addUnusedStudiesOptions(std::vector<UnusedOptions>& rules) {
    rules.push_back(withoutBill("ties"));
    rules.push_back({"compare sweep", "--times", "only --json and --csv have such columns", "", "--json --csv"});
    rules.push_back({"tournament", "--replace", "nothing is written without --out", "", "--out --again"});
}

}  // namespace

}  // namespace cli

CliFeature studiesCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addStudiesCommands;
    feature.addUnusedOptions = cli::addUnusedStudiesOptions;
    feature.adviceOnOption = cli::adviceOnTournament;
    feature.whyNotReplaceable = cli::whyTournamentStays;
    feature.takeOverRun = cli::runAllNetworks;
    return feature;
}

}  // namespace loom
