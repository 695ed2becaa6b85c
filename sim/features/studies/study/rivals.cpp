#include "sim/features/studies/study/rivals.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <string>
#include <string_view>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/studies/rank_metric.h"
#include "core/features/studies/tournament.h"
#include "core/model/graph/graph_measures.h"
#include "core/scenario/information_modes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/batch/batch_rules.h"
#include "core/schedule/families.h"
#include "core/schedule/own_schedulers.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/studies/study/spec_lists.h"
#include "sim/session/open_scheduler.h"

namespace loom {

namespace {

std::vector<std::string> rivalsOfFeatures(const Scenario& scenario) {
    std::vector<std::string> names;
    callEach(simFeatures(), &SimFeature::addComparedSchedulers, scenario, names);
    return names;
}

// A static scheduler would know the future of a queue, and cannot follow an autoscaler.
bool needsQueuePolicies(const Scenario& scenario) {
    return scenario.file.autoscaling.rule || isBatchPolicy(scenario.file.scheduler) ||
           (scenario.work.isQueue() && rivalsOfFeatures(scenario).empty());
}

bool rentsForGraph(const Scenario& scenario) {
    return scenario.tariff != nullptr && scenario.tariff->rentsNodes && !scenario.work.isQueue() && !needsQueuePolicies(scenario);
}

void addRivals(const Scenario& scenario, const std::vector<std::string>& texts, std::vector<Spec>& rivals) {
    const Spec& own = scenario.file.scheduler;
    for (const std::string& text : texts) {
        Spec rival = parseSpec(text).value();
        const auto entry = ranges::find(schedulerRegistry(), rival.name, &RegistryEntry::name);
        assert(entry != schedulerRegistry().end());
        // These state the work and its goal, which all rivals share.
        for (const char* key : {"overrun", "estimates", "deadline", "deadline-factor"})
            if (const std::string* value = own.find(key);
                value != nullptr && ranges::count(entry->params, key, &ParamDef::name) > 0)
                rival.set(key, *value);
        if (ranges::count(rivals, rival) == 0) rivals.push_back(std::move(rival));
    }
}

// Whether nearly all jobs request their true run time, up to a hundredth.
bool requestsRevealRunTimes(const TaskGraph& graph) {
    std::size_t requests = 0, exact = 0;
    for (std::size_t task = 0; task < graph.taskCount(); ++task) {
        const double seconds = referenceSeconds(graph, TaskId(task)), requested = graph.estimate(TaskId(task));
        requests += requested > 0 ? 1 : 0;
        exact += requested > 0 && std::abs(requested - seconds) <= seconds / 100 ? 1 : 0;
    }
    return exact > 0 && 10 * exact >= 9 * requests;
}

}  // namespace

std::vector<Spec> usualRivals(const Scenario& scenario, const char* ofTaskGraph) {
    std::vector<Spec> rivals;
    const bool isQueue = needsQueuePolicies(scenario);
    if (isQueue && !statesEstimates(*scenario.graph)) rivals.push_back({"fifo", {}});  // it knows no time limits
    addRivals(scenario, wordsOfList(isQueue ? kUsualBatchPolicies : ofTaskGraph), rivals);
    if (rentsForGraph(scenario)) addRivals(scenario, {"ic-pcp", "moheft"}, rivals);
    const Spec& own = scenario.file.scheduler;
    for (const std::string& name : rivalsOfFeatures(scenario)) rivals.push_back(name == own.name ? own : Spec{name, {}});
    return rivals;
}

std::vector<Spec> allRivals(const Scenario& scenario) {
    constexpr std::size_t kMostJobs = 50'000, kMostTasks = 2000;
    const TaskGraph& graph = *scenario.graph;
    std::vector<Spec> rivals = usualRivals(scenario, kUsualSchedulers);
    if (needsQueuePolicies(scenario)) {
        if (graph.taskCount() > kMostJobs) return rivals;
        addRivals(scenario, {"easy-count[order=shortest]", "easy-count[order=longest]", "multifactor"}, rivals);
        if (graph.hasDeadlines()) addRivals(scenario, {"easy-count[order=deadline]"}, rivals);
    } else if (graph.taskCount() <= kMostTasks && !scenario.work.isQueue()) {
        for (const SchedulerFamily& family : schedulerFamilies())
            if (!family.readsBatchRules && !family.offloads && (!family.rents || rentsForGraph(scenario)) &&
                (family.mostTasksSearched == 0 || graph.taskCount() <= family.mostTasksSearched))
                addRivals(scenario, family.members, rivals);
        if (rentsForGraph(scenario))
            for (const char* share : {"0", "0.25", "0.75", "1"}) rivals.push_back({"moheft", {{"tradeoff", share}}});
    }
    return rivals;
}

bool isClairvoyant(const Scenario& scenario, const Spec& scheduler) {
    constexpr std::string_view kWithoutEstimates[]{"fifo",       "list",           "round-robin",      "random", "fastest-node",
                                                   "power-of-d", "work-stealing",  "delay-scheduling", "ray",    "spark",
                                                   "hadoop",     "kube-scheduler", "offload-local"};
    const Result<Knowledge> knowledge = knowledgeOf(scenario.file.information);
    const bool isExact =
        knowledge && (knowledge->mode == Information::exact || (knowledge->mode == Information::noisy && knowledge->sigma == 0));
    if (!namesBuiltInScheduler(scheduler)) {
        const auto opened = openScheduler(scheduler, scenario.file.baseFolder, scenario.file.ownSchedulers.get());
        return isExact && opened && !(*opened)->forgoesRunTimes();
    }
    if (familyOf(scheduler.name).empty() || ranges::count(kWithoutEstimates, scheduler.name) > 0) return false;
    if (!isBatchPolicy(scheduler)) return isExact;
    const auto argument = [&](const char* key, const char* unset) {
        return scheduler.find(key) != nullptr ? *scheduler.find(key) : unset;
    };
    const std::string order = argument("order", ""), estimates = argument("estimates", "stated");
    const bool backfills = scheduler.name != "fcfs" && argument("backfill", "") != "none";
    if (!backfills && scheduler.name != "sjf" && order != "shortest" && order != "longest" && order != "expansion") return false;
    if (estimates == "stated" && statesEstimates(*scenario.graph)) return requestsRevealRunTimes(*scenario.graph);
    return isExact && (estimates == "exact" || estimates == "stated");
}

Message clairvoyanceSentence(const std::vector<std::string>& clairvoyant, const std::vector<std::string>& others) {
    if (clairvoyant.empty() || others.empty()) return {};
    const bool namesOthers = others.size() < clairvoyant.size();
    return Message("The true run times are known %select{only to|to all but}1 %2.",
                   {namesOthers, joinTexts(namesOthers ? others : clairvoyant, ", ")});
}

std::vector<std::string> savedRivals(const std::vector<ScenarioInput>& inputs, bool takesSystems, const Caller& caller) {
    std::vector<std::string> taken;
    for (const ScenarioInput& input : inputs) {
        if (!input.file) continue;
        std::vector<std::string> others;
        for (const std::string& text : input.file->of<ComparisonChoices>().schedulers)
            (inputs.size() == 1 && (takesSystems || !text.starts_with(kSystemChoice)) ? taken : others).push_back(text);
        if (!others.empty())
            caller.warn(Message("%1: its saved choice of %2 applies only where it is compared as one case",
                                {input.label, joinTexts(others, ", ")}));
    }
    return taken;
}

bool searchesPlans(const Spec& scheduler) {
    return ranges::any_of(schedulerFamilies(), [&](const SchedulerFamily& family) {
        return family.mostTasksSearched > 0 && ranges::count(family.members, scheduler.name) > 0;
    });
}

bool mayDrawNumbers(const Spec& scheduler) {
    constexpr std::string_view kRandomized[]{"random", "power-of-d", "work-stealing", "wba", "ray", "spark"};
    return !namesBuiltInScheduler(scheduler) || searchesPlans(scheduler) || ranges::count(kRandomized, scheduler.name) > 0;
}

std::vector<std::size_t> seriesOfSchedulers(const std::vector<Spec>& schedulers) {
    constexpr std::pair<std::string_view, std::size_t> kUsual[]{{"heft", 1},
                                                                {"cpop", 2},
                                                                {"peft", 3},
                                                                {"min-min", 4},
                                                                {"fifo", 5},
                                                                {"round-robin", 6},
                                                                {"easy-machines", 4},
                                                                {"easy-count", 1},
                                                                {"conservative-machines", 6},
                                                                {"conservative-count", 2},
                                                                {"fcfs", 3}};
    constexpr std::size_t kColours = 8;
    const auto wishOf = [&](const Spec& scheduler) {
        if (!namesBuiltInScheduler(scheduler)) return std::pair(scheduler.arguments.empty() ? 0 : 2, std::size_t{0});
        const auto* usual = ranges::find(kUsual, scheduler.name, &std::pair<std::string_view, std::size_t>::first);
        if (usual != std::end(kUsual)) return std::pair(scheduler.arguments.empty() ? 1 : 2, usual->second);
        const auto place = ranges::find(schedulerRegistry(), scheduler.name, &RegistryEntry::name) - schedulerRegistry().begin();
        return std::pair(2, 1 + static_cast<std::size_t>(place) % (kColours - 1));
    };
    std::vector<std::size_t> series(schedulers.size(), SIZE_MAX);
    // First each gets its wish if that is free, and then the others take what is left, from the last colour down.
    for (const int turn : {0, 1, 2, 3})
        for (std::size_t s = 0; s < schedulers.size(); ++s) {
            auto [own, wish] = wishOf(schedulers[s]);
            if (series[s] != SIZE_MAX || (turn != own && turn < 3)) continue;
            for (std::size_t i = 0; turn == 3 && ranges::count(series, wish) > 0; ++i) wish = i < kColours ? kColours - 1 - i : i;
            if (ranges::count(series, wish) == 0) series[s] = wish;
        }
    return series;
}

}  // namespace loom
