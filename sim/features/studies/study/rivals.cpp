#include "sim/features/studies/study/rivals.h"

#include <string>
#include <string_view>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/studies/rank_metric.h"
#include "core/features/studies/tournament.h"
#include "core/schedule/families.h"
#include "core/schedule/own_schedulers.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/studies/study/spec_lists.h"

namespace loom {

namespace {

bool isQueuePolicy(const Spec& scheduler) { return familyOf(scheduler.name) == "batch queues"; }

std::vector<std::string> rivalsOfFeatures(const Scenario& scenario) {
    std::vector<std::string> names;
    callEach(simFeatures(), &SimFeature::addComparedSchedulers, scenario, names);
    return names;
}

// A static scheduler would know the future of a queue, and cannot follow an autoscaler.
bool needsQueuePolicies(const Scenario& scenario) {
    return scenario.file.autoscaling.rule || isQueuePolicy(scenario.file.scheduler) ||
           (isQueueOfWork(scenario) && rivalsOfFeatures(scenario).empty());
}

void addRivals(const Scenario& scenario, const std::vector<std::string>& texts, std::vector<Spec>& rivals) {
    const Spec& own = scenario.file.scheduler;
    for (const std::string& text : texts) {
        Spec rival = parseSpec(text).value();
        for (const char* key : {"overrun", "estimates"})
            if (const std::string* value = own.find(key); value != nullptr && isQueuePolicy(rival)) rival.set(key, *value);
        if (ranges::count(rivals, rival) == 0) rivals.push_back(std::move(rival));
    }
}

}  // namespace

std::vector<Spec> usualRivals(const Scenario& scenario, const char* ofTaskGraph) {
    std::vector<Spec> rivals;
    const bool isQueue = needsQueuePolicies(scenario);
    if (isQueue && !statesEstimates(*scenario.graph)) rivals.push_back({"fifo", {}});  // it knows no time limits
    addRivals(scenario, wordsOfList(isQueue ? "fcfs,easy-count,conservative-count,sjf" : ofTaskGraph), rivals);
    const Spec& own = scenario.file.scheduler;
    for (const std::string& name : rivalsOfFeatures(scenario)) rivals.push_back(name == own.name ? own : Spec{name, {}});
    return rivals;
}

std::vector<Spec> allRivals(const Scenario& scenario) {
    constexpr std::size_t kMostJobs = 50'000, kMostTasks = 2000, kMostTasksForSearch = 300, kMostTasksForExact = 12;
    const TaskGraph& graph = *scenario.graph;
    std::vector<Spec> rivals = usualRivals(scenario, kUsualSchedulers);
    if (needsQueuePolicies(scenario)) {
        if (graph.taskCount() > kMostJobs) return rivals;
        addRivals(scenario, {"easy-count[order=shortest]", "easy-count[order=longest]", "multifactor"}, rivals);
        if (graph.hasDeadlines()) addRivals(scenario, {"easy-count[order=deadline]"}, rivals);
    } else if (graph.taskCount() <= kMostTasks && !isQueueOfWork(scenario)) {
        for (const SchedulerFamily& family : schedulerFamilies())
            if (!family.readsBatchRules && !family.offloads &&
                (std::string_view(family.title) != "exact" || graph.taskCount() <= kMostTasksForExact))
                addRivals(scenario, family.members, rivals);
        if (graph.taskCount() > kMostTasksForSearch) ranges::erase_if(rivals, searchesPlans);
    }
    return rivals;
}

bool searchesPlans(const Spec& scheduler) {
    const std::string family = familyOf(scheduler.name);
    return family == "searches" || family == "exact" || family == "choosers among others";
}

bool mayDrawNumbers(const Spec& scheduler) {
    constexpr std::string_view kRandomized[]{"random", "power-of-d", "work-stealing", "wba", "ray", "spark"};
    return !namesBuiltInScheduler(scheduler) || searchesPlans(scheduler) || ranges::count(kRandomized, scheduler.name) > 0;
}

}  // namespace loom
