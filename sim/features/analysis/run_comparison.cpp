#include "sim/features/analysis/run_comparison.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/base/units.h"
#include "core/model/graph/job_cores.h"
#include "core/results/trace/limiting_path.h"
#include "core/scenario/workload/contention.h"
#include "core/scenario/workload/import_cache.h"

namespace loom {

namespace {

double timeOfRecord(const ReplayedRecord& record) { return record.recorded() > 0 ? record.recorded() : record.replayed(); }

// The parts of a gap follow the schedule, and so may hide the task whose own time has caused it.
Message changedStepSentence(const Scenario& slower, const Scenario& faster, double gap) {
    using Times = std::map<std::string_view, std::array<double, 2>>;  // core-seconds in the faster and in the slower run
    Times kinds;
    std::map<std::string_view, Times> tasksOfKind;
    for (const Scenario* run : {&faster, &slower})
        for (std::size_t i = 0; i < run->graph->taskCount(); ++i) {
            const double time =
                run->graph->work(TaskId(i)) * exactJobCores(*run->graph, TaskId(i)) / run->platform->node(NodeId(0)).speed;
            const std::string_view kind = run->graph->kindName(run->graph->kind(TaskId(i)));
            tasksOfKind[kind][run->graph->name(TaskId(i))][run == &slower ? 1 : 0] += time;
            kinds[kind][run == &slower ? 1 : 0] += time;
        }
    const auto growth = [](const Times::value_type& each) { return each.second[1] - each.second[0]; };
    const auto& kind = *std::ranges::max_element(kinds, {}, growth);
    const auto& task = *std::ranges::max_element(tasksOfKind[kind.first], {}, growth);
    if (growth(kind) < gap / 10) return Message("No step has notably more work.");
    // A task without a counterpart may only have another name.
    const auto& [name, times] = 2 * growth(task) > growth(kind) && task.second[0] > 0 ? task : kind;
    const double usual = slower.recordedMakespan.value_or(times[1]);  // gives the unit of the table of steps
    return Message("The work of %1 grew most, from %2 to %3%select{ of core time|}4.",
                   {shortStepName(name), formatDuration(times[0], 3, usual), formatDuration(times[1], 3, usual),
                    slower.graph->coreCounts().empty() && faster.graph->coreCounts().empty()});
}

// Of the steps inside the tasks, such as those of CI jobs, that both records have.
Message slowerInnerStepSentence(const RecordedReplay& slower, const RecordedReplay& faster, double gap) {
    using Times = std::map<std::pair<std::string, std::string>, std::array<double, 2>>;  // by task and step: s in each run
    Times steps;
    for (const RecordedStep& step : faster.steps) steps[{step.task, step.name}][0] += step.seconds;
    for (const RecordedStep& step : slower.steps)
        if (const auto known = steps.find({step.task, step.name}); known != steps.end()) known->second[1] += step.seconds;
    const auto growth = [](const Times::value_type& each) { return each.second[1] - each.second[0]; };
    const auto most = std::ranges::max_element(steps, {}, growth);
    if (most == steps.end() || growth(*most) < gap / 10) return {};
    const auto& [names, times] = *most;
    return Message("Within the jobs, the step '%1' of %2 slowed most, from %3 to %4.",
                   {names.second, shortStepName(names.first), formatDuration(times[0], 3, times[1]), formatDuration(times[1])});
}

// A step that is split into fewer tasks, such as shards, has longer ones although nothing has become slower.
Message fewerTasksSentence(const ReplayedRecord& slower, const ReplayedRecord& faster, double gap) {
    struct Step {
        double tasks = 0, time = 0;  // s in all
    };
    std::map<std::string_view, std::array<Step, 2>> steps;  // in the faster and in the slower run
    for (const ReplayedRecord* record : {&faster, &slower}) {
        const Scenario& run = *record->replay->scenario;
        for (TaskId task(0); task.index() < run.graph->taskCount(); ++task.value) {
            Step& step = steps[run.graph->kindName(run.graph->kind(task))][record == &slower ? 1 : 0];
            ++step.tasks;
            step.time += run.graph->work(task) / run.platform->node(NodeId(0)).speed;
        }
    }
    for (const auto& [name, both] : steps)
        if (const auto& [before, after] = both; after.tasks > 0 && after.tasks < before.tasks && after.time < 1.1 * before.time &&
                                                2 * (after.time / after.tasks - before.time / before.tasks) > gap)
            return Message("%1 splits %2 into %3 %plural{task|tasks}3 instead of %4, so each is longer.",
                           {slower.name, shortStepName(name), std::llround(after.tasks), std::llround(before.tasks)});
    return {};
}

// The number of the pool's tasks that another run has too.
std::size_t tasksOfPoolIn(const RecordedPool& pool, const TaskGraph& own, const TaskGraph& other) {
    std::set<std::uint32_t> tasks;
    for (const auto& [task, slot] : pool.heldSlots)
        if (other.find(own.name(TaskId(task)))) tasks.insert(task);
    return tasks.size();
}

// A reader may leave out a pool that has a slot for each of its tasks.
Message smallerPoolSentence(const ReplayedRecord& slower, const ReplayedRecord& faster) {
    const std::vector<RecordedPool>& others = faster.replay->scenario->report.replay->pools;
    for (const RecordedPool& pool : slower.replay->scenario->report.replay->pools)
        if (const auto other = std::ranges::find(others, pool.name, &RecordedPool::name);
            pool.heldSlots.size() > pool.slotCount &&
            (other != others.end()
                 ? other->slotCount
                 : tasksOfPoolIn(pool, *slower.replay->scenario->graph, *faster.replay->scenario->graph)) > pool.slotCount)
            return Message("The pool '%1' has only %2 %plural{slot|slots}2 in %3, and allows more in %4.",
                           {pool.name, pool.slotCount, slower.name, faster.name});
    return {};
}

// The parts of a gap may count a new step as idle cores.
Message newStepsSentence(const ReplayedRecord& slower, const ReplayedRecord& faster) {
    const TaskGraph &graph = *slower.replay->scenario->graph, &other = *faster.replay->scenario->graph;
    std::set<std::string_view> known;
    for (std::size_t kind = 0; kind < other.kindCount(); ++kind) known.insert(other.kindName(KindId(kind)));
    std::vector<std::pair<TaskId, double>> added;
    for (TaskId task(0); task.index() < graph.taskCount(); ++task.value)
        if (!known.contains(graph.kindName(graph.kind(task)))) added.emplace_back(task, graph.work(task));
    std::vector<std::string> names;
    for (const StepTotal& step : timesBySteps(graph, added)) names.push_back(step.name);
    return names.empty() ? Message()
                         : Message("Only %1 has the %plural{step|steps}3 %2.", {slower.name, listOfSteps(names), names.size()});
}

// A step with more tasks has more work, although none of its tasks may be slower. Names the step that gains most by them.
Message moreTasksSentence(const ReplayedRecord& slower, const ReplayedRecord& faster) {
    const TaskGraph &graph = *slower.replay->scenario->graph, &other = *faster.replay->scenario->graph;
    struct Step {
        std::size_t before = 0, after = 0;  // tasks
        double addedWork = 0;               // flop of the tasks that the faster run lacks
        TaskId added = {};                  // the first of them
    };
    std::map<std::string_view, Step> steps;
    std::set<std::string_view> known;
    for (TaskId task(0); task.index() < other.taskCount(); ++task.value) {
        ++steps[other.kindName(other.kind(task))].before;
        known.insert(other.name(task));
    }
    for (TaskId task(0); task.index() < graph.taskCount(); ++task.value) {
        Step& step = steps[graph.kindName(graph.kind(task))];
        ++step.after;
        if (known.contains(graph.name(task))) continue;
        step.addedWork += graph.work(task) * exactJobCores(graph, task);
        if (!step.added.valid()) step.added = task;
    }
    std::erase_if(steps, [](const auto& each) {
        return each.second.before == 0 || each.second.after <= each.second.before || !each.second.added.valid();
    });
    if (steps.empty()) return {};
    const Step& most = std::ranges::max_element(steps, {}, [](const auto& each) { return each.second.addedWork; })->second;
    return Message(
        "%1 has %2 tasks of %3 instead of %4, including the extra %5%select{|, and more tasks of %7 other "
        "%plural{step|steps}7}6.",
        {slower.name, most.after, shortStepName(kindTitleOf(graph, most.added)), most.before,
         shortStepName(graph.name(most.added)), steps.size() > 1, steps.size() - 1});
}

Message failedAttemptsSentence(const ReplayedRecord& slower, const ReplayedRecord& faster, double gap) {
    constexpr double kNotableShare = 0.1;
    const double own = slower.replay->scenario->report.replay->failedSeconds,
                 other = faster.replay->scenario->report.replay->failedSeconds;
    if (own - other <= kNotableShare * gap) return {};
    return Message("The failed attempts of %1 ran for %2 in all%select{|, against %4}3, and are not replayed.",
                   {slower.name, formatDuration(own), other > 0, formatDuration(other)});
}

}  // namespace

Message listOfSteps(std::span<const std::string> steps) {
    constexpr std::size_t kNamedSteps = 3;
    Messages names;
    for (const std::string& step : steps.first(std::min(steps.size(), kNamedSteps)))
        names.push_back(Message::verbatim(shortStepName(step)));
    if (steps.size() > kNamedSteps) names.back() = Message("%1 others", {steps.size() - kNamedSteps + 1});
    return joinAsList(names);
}

RunComparison compareRecords(std::span<const ReplayedRecord> records) {
    const auto [faster, slower] = std::ranges::minmax(records, {}, timeOfRecord);
    RunComparison comparison{slower.name, faster.name, timeOfRecord(slower), timeOfRecord(faster),
                             gapBetween(*slower.replay, *faster.replay, "makespan", true)};
    RunGap& gap = comparison.gap;
    const double total = comparison.slowerTime - comparison.fasterTime;
    if (std::abs(total - gap.total) > 1e-6 * comparison.slowerTime)
        gap.parts.push_back({Text("time that the replays leave out"), total - gap.total});
    gap.total = total;
    const Message fewer = fewerTasksSentence(slower, faster, total);
    comparison.changes = joinSentences(
        {failedAttemptsSentence(slower, faster, total), slower.longestWaitSentence(faster.longestWait().second + total / 2),
         smallerPoolSentence(slower, faster), changedStepSentence(*slower.replay->scenario, *faster.replay->scenario, total),
         fewer.empty()
             ? slowerInnerStepSentence(*slower.replay->scenario->report.replay, *faster.replay->scenario->report.replay, total)
             : fewer,
         newStepsSentence(slower, faster), moreTasksSentence(slower, faster)});
    for (const ReplayedRecord* record : {&slower, &faster})
        if (!(record->recorded() > 0))
            comparison.changes =
                joinSentences({Message("%1 states no time of the whole run, so its time is that of its replay.", {record->name}),
                               comparison.changes});
    return comparison;
}

Message comparisonSentence(const RunComparison& comparison) {
    const RunGap& gap = comparison.gap;
    const std::string time = formatDuration(comparison.fasterTime);
    if (gap.total < 0.001 * comparison.fasterTime || gap.parts.empty())
        return Message("%1 and %2 both took %3.", {comparison.slower, comparison.faster, time});
    const GapPart& largest =
        *std::ranges::max_element(gap.parts, {}, [](const GapPart& part) { return part.name.is(kAllElse) ? 0 : part.amount; });
    return joinSentences({Message("%1 took %2, and %3 took %4; the largest single part of the difference is %5 (%6).",
                                  {comparison.slower, formatDuration(comparison.slowerTime, 3, comparison.fasterTime),
                                   comparison.faster, time, largest.name, gap.signedText(largest.amount)}),
                          comparison.changes});
}

ReportSection comparisonSection(const RunComparison& comparison) {
    const RunGap& gap = comparison.gap;
    ReportTable table({{"part", Text("part of the difference")}, {"time", Text("time")}});
    for (const GapPart& part : gap.parts) table.add({part.name, ReportCell(part.amount, gap.signedText(part.amount))});
    ReportSection section;
    section.line(comparisonSentence(comparison));
    section.table(table);
    section.data["comparison"] = ReportValue::object({{"slower", comparison.slower},
                                                      {"faster", comparison.faster},
                                                      {"slowerTime", comparison.slowerTime},
                                                      {"fasterTime", comparison.fasterTime},
                                                      {"difference", gap.total},
                                                      {"parts", table.data()}});
    return section;
}

Result<std::vector<SlowedStep>> slowedStepsOf(ScenarioFile file, ImportCache& imports) {
    const TaskContention contention = std::exchange(file.taskChanges.contention, {});
    assert(!contention.runs.empty());
    const Result<ScenarioPtr> unslowed = resolveScenario(std::move(file), nullptr, imports);
    if (!unslowed) return unslowed.error();
    const TaskGraph& graph = *(*unslowed)->graph;
    const std::vector<double> before = slowdownsOfKinds(contention, graph, contention.runs.front().cores),
                              after = slowdownsOfKinds(contention, graph, contention.runs.back().cores);
    const double speed = (*unslowed)->platform->node(NodeId(0)).speed;
    // A pipeline may call one step in several places, which count together.
    std::map<std::string, std::pair<SlowedStep, double>> sums;  // by name, with the number of tasks
    std::vector<std::pair<SlowedStep, double>*> sumOfKind;
    sumOfKind.reserve(graph.kindCount());
    for (std::size_t kind = 0; kind < graph.kindCount(); ++kind)
        sumOfKind.push_back(&sums[shortStepName(graph.kindName(KindId(kind)))]);
    for (std::size_t task = 0; task < graph.taskCount(); ++task) {
        const std::size_t kind = graph.kind(TaskId(task)).index();
        const double time = graph.work(TaskId(task)) / speed;
        auto& [step, tasks] = *sumOfKind[kind];
        ++tasks;
        step.before += time * before[kind];
        step.after += time * after[kind];
        step.lost += time * (after[kind] - before[kind]) * exactJobCores(graph, TaskId(task));
    }
    std::vector<SlowedStep> steps;
    for (const auto& [name, sum] : sums)
        if (const auto& [step, tasks] = sum; tasks > 0)
            steps.push_back({name, step.before / tasks, step.after / tasks, step.lost});
    std::erase_if(steps, [](const SlowedStep& step) { return !(step.after > 1.05 * step.before); });
    stableSort(steps, std::greater(), &SlowedStep::lost);
    return steps;
}

Message scalingSentence(const TaskContention& contention, std::span<const SlowedStep> steps) {
    const std::vector<TaskContention::Record>& runs = contention.runs;
    const bool slows = !steps.empty();
    const auto timesOn = [&](std::uint32_t cores) {
        std::vector<double> times;
        for (const TaskContention::Record& run : runs)
            if (run.cores == cores && run.time > 0) times.push_back(run.time);
        return times;
    };
    const std::vector<double> before = timesOn(runs.front().cores), after = timesOn(runs.back().cores);
    if (before.empty() || after.empty())
        return slows
                   ? Message(
                         "Tasks took longer on more cores. They are assumed to slow each other, but other data may be the cause.")
                   : Message("Tasks took hardly longer on more cores.");
    return Message(
        "%1 times the cores made the recorded run %2 times as fast%select{| on average}4: tasks %select{hardly |}3slow each "
        "other.",
        {formatNumber(1.0 * runs.back().cores / runs.front().cores, 2), formatNumber(mean(before) / mean(after), 2), slows,
         before.size() + after.size() > 2});
}

Message slowedStepsSentence(std::span<const SlowedStep> steps) {
    Messages names;
    for (const SlowedStep& step : steps)
        if (names.size() < 2)
            names.push_back(
                Message("%1 (%2 times as long)", {shortStepName(step.name), formatNumber(step.after / step.before, 2)}));
    return names.empty() ? Message() : Message("By the fitted slowdown, most is lost in %1.", {joinAsList(names)});
}

}  // namespace loom
