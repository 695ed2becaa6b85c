#include "core/features/studies/moved_task.h"

#include <algorithm>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/record/record_scan.h"
#include "core/results/causes/task_schedule.h"
#include "core/schedule/planning/priority_order.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// By task; null for one that the schedule does not list.
std::vector<const ManualSchedule::Entry*> entriesOfTasks(const TaskGraph& graph, const ManualSchedule& manual) {
    std::unordered_map<std::string_view, const ManualSchedule::Entry*> byName;
    for (const ManualSchedule::Entry& entry : manual.tasks) byName.emplace(entry.task, &entry);
    std::vector<const ManualSchedule::Entry*> entries;
    entries.reserve(graph.taskCount());
    for (std::size_t task = 0; task < graph.taskCount(); ++task) entries.push_back(byName[graph.name(TaskId(task))]);
    return entries;
}

class ManualPlan final : public StaticScheduler {
public:
    explicit ManualPlan(ManualSchedule manual) : manual_(std::move(manual)) {}

    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        PartialSchedule schedule(view, Fill::append, {Message("node and order are set by hand"), kUncomparedEftScore}, log);
        const std::vector<const ManualSchedule::Entry*> entries = entriesOfTasks(schedule.graph(), manual_);
        std::vector<double> keys;
        keys.reserve(entries.size());
        for (const ManualSchedule::Entry* entry : entries)
            keys.push_back(-static_cast<double>(entry != nullptr ? entry - manual_.tasks.data() : std::ssize(manual_.tasks)));
        placeInOrder(schedule, priorityOrder(schedule.graph(), keys), {}, [&](TaskId task, std::span<Candidate> options) {
            const ManualSchedule::Entry* entry = entries[task.index()];
            const NodeId wanted = entry != nullptr ? view.estimate.platform().find(entry->node) : NodeId();
            const auto best = std::ranges::min_element(options, {}, [wanted](const Candidate& option) {
                return std::tuple(option.finish.isNever(), option.node != wanted, option.finish);
            });
            return best == options.end() || best->finish.isNever() ? nullptr : &*best;
        });
        schedule.emit(placements);
    }

private:
    ManualSchedule manual_;
};

// What the scheduler decided before any failure, by task: its plan, or else the first attempts.
std::vector<Placement> firstDecisions(const Run& run, const std::vector<ScheduledTask>& shown) {
    std::vector<Placement> first(shown.size());
    for (const Placement& placement : run.plan)
        if (!first[placement.task.index()].node.valid()) first[placement.task.index()] = placement;
    for (const Record& record : RecordScan(*run.trace, {RecordKind::computeBegin}))
        if (record.subject < first.size() && !first[record.subject].node.valid())
            first[record.subject] = {TaskId(record.subject), record.node(), record.time,
                                     record.time + (shown[record.subject].finish - shown[record.subject].start)};
    return first;
}

}  // namespace

ManualSchedule withMovedTask(const Run& run, const ManualSchedule& earlier, TaskId task, NodeId node, Time time) {
    constexpr double kTick = 1e-9;  // s
    const TaskGraph& graph = *run.scenario->graph;
    const std::vector<ScheduledTask> shown = taskScheduleOf(run);
    std::vector<Placement> plan = firstDecisions(run, shown);
    std::vector<double> keys;  // the greatest goes first
    Time after = time, before = Time::never();
    for (std::size_t each = 0; each < plan.size(); ++each) {
        // A task without duration goes before the one that starts at the same time.
        keys.push_back(-plan[each].start.seconds() - (plan[each].finish > plan[each].start ? kTick / 2 : 0));
        if (shown[each].node != node || each == task.index()) continue;
        // The run may be faster or slower than its plan.
        if (time - shown[each].start < shown[each].finish - time)
            before = std::min(before, plan[each].start);
        else
            after = std::max(after, plan[each].start + Time::fromSeconds(kTick));
    }
    keys[task.index()] = -std::min(after, before).seconds() - kTick / 4;
    plan[task.index()].node = node;
    const std::vector<const ManualSchedule::Entry*> entries = entriesOfTasks(graph, earlier);
    ManualSchedule manual{earlier.scheduler, {}};
    for (const TaskId each : priorityOrder(graph, keys))
        if (const ManualSchedule::Entry* entry = entries[each.index()]; plan[each.index()].node.valid())
            manual.tasks.push_back({std::string(graph.name(each)), run.scenario->platform->node(plan[each.index()].node).name,
                                    each == task || (entry != nullptr && entry->isMoved)});
    return manual;
}

SchedulerMaker schedulerOf(const ManualSchedule& manual) {
    return [manual](const Spec&) -> Result<std::unique_ptr<Scheduler>> {
        return std::unique_ptr<Scheduler>(std::make_unique<ManualPlan>(manual));
    };
}

void pinMovedTasks(ScenarioFile& file, const ManualSchedule& manual) {
    auto* drawn = std::get_if<InlineWorkload>(&file.workload);
    if (drawn == nullptr) return;
    for (const ManualSchedule::Entry& entry : manual.tasks) {
        const auto isRepaired = [&](const auto& crash) { return crash.node == entry.node && !crash.repair.isNever(); };
        if (!entry.isMoved || ranges::none_of(file.failures.crashes, isRepaired)) continue;
        const auto task = ranges::find(drawn->tasks, entry.task, &InlineTask::id);
        if (task != drawn->tasks.end() && task->terms.on.empty()) task->terms.on = {entry.node};
    }
}

Message outcomeOfMoves(const Run& run, const ManualSchedule& manual) {
    const Platform& platform = *run.scenario->platform;
    const std::vector<ScheduledTask> shown = taskScheduleOf(run);
    const std::vector<const ManualSchedule::Entry*> entries = entriesOfTasks(*run.scenario->graph, manual);
    const std::vector<Placement> plan = firstDecisions(run, shown);
    if (const std::ptrdiff_t lacking = ranges::count(entries, nullptr); lacking > 0)
        return Message("Your schedule lacks %1 %plural{task, which is|tasks, which are}1 placed last.", {lacking});
    Messages stayed;
    bool isRepaired = false;
    for (std::size_t task = 0; task < entries.size(); ++task) {
        const ManualSchedule::Entry* entry = entries[task];
        isRepaired |= shown[task].node != plan[task].node;
        if (!entry->isMoved || !shown[task].node.valid()) continue;
        if (const NodeId wanted = platform.find(entry->node); shown[task].node != wanted)
            return plan[task].node == wanted ? Message("%1 cannot stay on %2: a failure sends it to %3.",
                                                       {entry->task, entry->node, platform.node(shown[task].node).name})
                                             : Message("%1 cannot run on %2, which %select{is gone|lacks what it needs}3.",
                                                       {entry->task, entry->node, wanted.valid()});
        stayed.push_back(
            Message("%1 runs on %2 from %3", {entry->task, entry->node, formatDuration(shown[task].start.seconds())}));
    }
    if (stayed.size() == 1)
        return Message("%1%select{, its earliest start|; a failure moves others}2.", {stayed.front(), isRepaired});
    if (isRepaired) return Message("A failure places the other tasks anew.");
    return stayed.empty() ? Message() : Message("A moved task starts once its inputs have come and its node is free.");
}

}  // namespace loom
