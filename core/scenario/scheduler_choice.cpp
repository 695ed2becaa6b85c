#include "core/scenario/scheduler_choice.h"

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/io/fields/number_walk.h"
#include "core/scenario/system_file.h"
#include "core/scenario/task_workload.h"
#include "core/schedule/families.h"
#include "core/schedule/scheduler.h"

namespace loom {

void useScheduler(ScenarioFile& file, const Spec& scheduler) {
    file.system.reset();
    file.scheduler = scheduler;
    for (WorkloadSpec& workload : file.workloads) {
        if (workload.scheduler && workload.host != file.schedulerHost) {
            workload.scheduler = file.scheduler;
        } else {
            workload.scheduler.reset();
            workload.host = {};
        }
    }
}

void useSystem(ScenarioFile& file, const Spec& system) {
    if (!file.system && file.network == ScenarioFile{}.network) file.network = networkOfSystems();
    if (!file.system) useRecordedExecutors(file);
    file.system = system;
}

bool usesOwnScheduler(const ScenarioFile& file) {
    return file.workloads.empty() || ranges::any_of(file.workloads, [](const WorkloadSpec& each) { return !each.scheduler; });
}

std::vector<Spec> schedulersInUse(const ScenarioFile& file) {
    if (file.workloads.empty()) return {file.scheduler};
    std::vector<Spec> all;
    for (const WorkloadSpec& workload : file.workloads) {
        const Spec& scheduler = workload.scheduler ? *workload.scheduler : file.scheduler;
        if (ranges::find(all, scheduler) == all.end()) all.push_back(scheduler);
    }
    return all;
}

std::string schedulersText(const ScenarioFile& file) {
    return file.system ? std::string(kSystemChoice) + file.system->text() : joinTexts(schedulersInUse(file), " + ", &Spec::text);
}

Message schedulerInWords(const Spec& scheduler) {
    Messages settings;
    for (const auto& [key, value] : scheduler.arguments) settings.push_back(Message("%1: %2", {parameterTitle(key), value}));
    const Message title = schedulerTitle(scheduler.name);
    return settings.empty() ? title : Message("%1 (%2)", {title, joinMessages(settings, Text("%1, %2"))});
}

Message orderSentence(const Scenario& scenario) {
    const std::vector<Spec> used = schedulersInUse(scenario.file);
    const Spec one = used.size() == 1 ? used.front() : Spec();
    if (scenario.report.isOfOneRun() && one == scenario.report.replay->scheduler())
        return Message("Tasks start in the recorded order.");
    if (one == Spec{"fifo", {}}) return Message("Tasks start in the order in which they become ready (fifo).");
    if (one == RecordedReplay::longestChainsFirst())
        return Message("The longest %select{chains|tasks}1 start first (priority-queue).", {scenario.graph->edgeCount() == 0});
    const Result<std::unique_ptr<Scheduler>> scheduler = makeScheduler(one);
    // Ties among independent tasks matter only if these differ in what they need.
    const TaskGraph& graph = *scenario.graph;
    bool needsDiffer = false;
    for (std::size_t i = 1; i < graph.taskCount() && graph.edgeCount() == 0 && !needsDiffer; ++i)
        needsDiffer =
            graph.exactCores(TaskId(i)) != graph.exactCores(TaskId(0)) || graph.memory(TaskId(i)) != graph.memory(TaskId(0));
    const bool isStatic = scheduler && (*scheduler)->isStatic();
    const Message order(
        "Tasks start in the order of %1%select{|, which plans all of them in advance%hint{; --scheduler fifo starts them as they "
        "become ready}}2.",
        {schedulersText(scenario.file), isStatic});
    return isStatic && needsDiffer
               ? joinSentences({order, Text("Equally long ones go in the order of the file, which can change the result.")})
               : order;
}

const Spec& schedulerOf(const Scenario& scenario, TaskId task) { return schedulerOf(scenario.file, workloadOf(scenario, task)); }

}  // namespace loom
