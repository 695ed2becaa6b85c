#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/feature_parts.h"
#include "app/features/crowd/cli/commands.h"
#include "app/features/crowd/cli/plan_labelling.h"
#include "app/features/crowd/cli/real_crowd_report.h"
#include "core/base/ranges.h"
#include "core/features/crowd/model/crowd_platform.h"
#include "core/features/crowd/model/label_job.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/systems/system.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace cli {

namespace {

const char* whyCrowdSendsNothing(const Scenario& scenario) {
    return crowdPlanOf(scenario.system.get()) != nullptr ? "items and answers take no time on a network" : nullptr;
}

void addLabelFacts(const Scenario& scenario, JobFacts& facts) {
    if (!scenario.job->has<LabelJob>()) return;
    const std::shared_ptr<const LabelJob> job = *scenario.job->get<LabelJob>();  // the plan was made of it
    facts.format = "label set";
    facts.items = job->items.size();  // fewer than its tasks, which include the gold items
    const auto add = [&](const char* name, auto count) { facts.figures.emplace_back(name, static_cast<double>(count)); };
    add("items", job->items.size());
    add("classes", job->classes.size());
    add("itemsWithTruth", ranges::count_if(job->items, [](const LabelItem& item) { return item.truth != kNoLabel; }));
    add("people", peopleCount(*scenario.platform));
    add("labellingModels", job->models.size());
    if (job->recorded != nullptr) add("recordedAnswers", job->recorded->votes.size());
}

std::optional<NodeGroupFact> describePeople(const Platform& platform) {
    const std::size_t count = peopleCount(platform);
    if (count == 0) return {};
    return NodeGroupFact{"people among them", peopleByKind(platform), "people", count};
}

constexpr CommandRow kCrowdCommands[]{
    {"labels", declareLabels, "Aggregate workers' answers, and find good workers and hard items",
     "clusterloom labels labels.csv --truth truth.csv --more 4 --pay 0.02\n"
     "clusterloom labels labels.csv --table items > aggregated.csv\n"
     "clusterloom labels BATCH --item Input.image_url --label Answer.animal --models 'gpt*'"},
    {"frontier", declareFrontier, "Trade off accuracy, cost and time of labelling, from the model alone to people alone",
     "clusterloom frontier 'digits[items=200]' --system 'crowd[redundancy=lead,lead=2]' --csv\n"
     "clusterloom frontier labelling --platform 'crowd[people=11,accuracy=0.45]'"},
    {"answer", declareAnswer, "Label digits yourself, as one worker of a simulated crowd",
     "echo 7 3 - 1 | clusterloom answer digits --seconds 2 --out mine.json\n"
     "clusterloom answer mine.json --count 20\n"
     "clusterloom answer mine.json --keep 2 --out fork.json"},
};

void addCrowdCommands(Listing<CommandRow>& commands) { commands.add("alerts", inGroup("Crowdsourcing", kCrowdCommands)); }

void addUnusedCrowdOptions(std::vector<UnusedOptions>& rules) {
    rules.push_back({"labels", "--model-truth", "no worker is named as a model by --models", "", "--models"});
    rules.push_back({"frontier", "--cores", "people have no cores"});
}

}  // namespace

}  // namespace cli

CliFeature crowdCliFeature() {
    CliFeature feature;
    feature.addCommands = cli::addCrowdCommands;
    feature.addUnusedOptions = cli::addUnusedCrowdOptions;
    feature.whyNetworkIsUnused = cli::whyCrowdSendsNothing;
    feature.addJobFacts = cli::addLabelFacts;
    feature.describeNodeGroup = cli::describePeople;
    feature.takeOverAnswers = cli::answersOfCrowd;
    feature.takeOverRealScenario = cli::realCrowd;
    feature.of<cli::CommandPlanner>() = cli::labellingCommandPlanner();
    return feature;
}

}  // namespace loom
