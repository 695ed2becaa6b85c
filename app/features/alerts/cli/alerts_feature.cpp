#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/unused_options.h"
#include "app/features/alerts/cli/commands.h"

namespace loom {

namespace cli {

namespace {

constexpr CommandRow kAlertCommands[]{
    {"alerts", declareAlerts, "Test alerting rules and PromQL queries on a run or on recorded series",
     "clusterloom alerts scenario.json --scrape 1s --rule 'when utilisation > 0.9 for 3 s'\n"
     "clusterloom alerts scenario.json --query 'sum(rate(task_errors_total[5m]))' --recorded RECORDING\n"
     "clusterloom alerts --series 'up 1x6 0x8' --rules rules.yml --at 10m\n"
     "clusterloom alerts --goal 99.9%\n"
     "clusterloom alerts scenario.json --export run.om"},
};

void addAlertsCommands(Listing<CommandRow>& commands) { commands.add("durability", inGroup(kReliabilityGroup, kAlertCommands)); }

void addUnusedAlertsOptions(std::vector<UnusedOptions>& rules) {
    rules.push_back(withoutBill("alerts"));
    rules.push_back({"alerts", kScenarioOptions, "there is no scenario", "", "INPUT"});
    rules.push_back({"alerts", "--interval", "it is the step of --series", "", "--series"});
    rules.push_back({"alerts", "--evaluate", "a query is evaluated at every scrape", "--query", "--rule --rules --goal"});
    rules.push_back(
        {"alerts", "--truth", "it is for the rules and goals of --rule, --rules and --goal", "", "--rule --rules --goal"});
}

}  // namespace

}  // namespace cli

CliFeature alertsCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addAlertsCommands;
    feature.addUnusedOptions = cli::addUnusedAlertsOptions;
    return feature;
}

}  // namespace loom
