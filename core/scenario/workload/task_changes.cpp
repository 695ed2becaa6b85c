#include "core/scenario/workload/task_changes.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/typed_text.h"
#include "core/io/fields/fields.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/graph_measures.h"
#include "core/model/graph/job_cores.h"
#include "core/model/graph/moldable.h"
#include "core/model/laws/speedup.h"
#include "core/scenario/workload/contention.h"

namespace loom {

namespace {

void describeSpeedup(Fields& f, Speedup& speedup) {
    f.title(Text("%1"), {speedup.tasks});
    f.key("tasks", "name or kind of the tasks, or else a step of recorded CI jobs; * stands for any text")
        .names(Referent::taskPattern, IfDeleted::keep)
        .required()
        .notEmpty()
        .text(speedup.tasks);
    f.key("factor", "2 halves their time, and 0.5 doubles it")
        .required()
        .slider(Text("speed-up"), {Dimension::number, 0.1, 10})
        .quantity(speedup.factor, Dimension::number, 1e-6, 1e12);
}

void describeRequestLimit(Fields& f, RequestLimit& limit) {
    f.title(Text("%1"), {limit.tasks});
    f.key("tasks", "name or kind of the tasks; * stands for any text")
        .names(Referent::taskPattern, IfDeleted::keep)
        .required()
        .notEmpty()
        .text(limit.tasks);
    f.key("cores", "the most cores that each asks for; 0 is no limit").whole(limit.cores, 0, 1'000'000);
    f.key("memory", "the most memory that each asks for; 0 is no limit").quantity(limit.memory, Dimension::memory, 0, 1e18);
}

void describeMoldableTasks(Fields& f, MoldableTasks& moldable) {
    f.title(Text("%1"), {moldable.tasks});
    f.key("tasks", "name or kind of the tasks; * stands for any text")
        .names(Referent::taskPattern, IfDeleted::keep)
        .required()
        .notEmpty()
        .text(moldable.tasks);
    f.key("serialFraction", "f in Amdahl's law, from which their time on fewer parts follows")
        .required()
        .slider(Text("serial fraction"))
        .fraction(moldable.serialFraction);
}

// Each core becomes a part, unless the task takes devices or whole nodes. Its time at the size that it asks for stays the same.
// A task that states how it scales, or starts with others, is left as it is.
void makeMoldable(TaskAttributes& task, double serialFraction) {
    TaskTerms& terms = task.terms;
    if (task.serialFraction >= 0 || !task.efficiency.empty() || !terms.together.empty()) return;
    if (const std::uint32_t core = task.slotScale.perCore;
        task.accelerator.empty() && !terms.wholeNodes && task.cores % core == 0) {
        const std::uint32_t split = std::exchange(task.cores, core) / core;
        terms.parts *= split;
        task.memory /= split;
        if (terms.partsPerNode > 1) terms.partsPerNode *= split;
    }
    if (terms.parts == terms.partsPerNode) return;
    terms.minParts = terms.partsPerNode;
    task.serialFraction = serialFraction;
    const auto width = static_cast<double>(moldableWidth(task.cores, !task.accelerator.empty(), terms.parts));
    const double speedup = laws::amdahl(serialFraction, width);
    task.work *= speedup;
    for (double& runtime : task.runtimes) runtime *= speedup;
}

// Calls apply(entry, task) for the tasks that fit the pattern of each entry of the list `key`. Fails if none fits one.
template <class Entry, class Apply>
Status forEachFittingTask(const TaskGraph& graph, const std::string& key, const std::vector<Entry>& entries, Apply apply,
                          const std::vector<bool>& isSettled = {}) {
    constexpr std::size_t kMaxComparedKinds = 1000;
    for (std::size_t i = 0; i < entries.size(); ++i) {
        if (i < isSettled.size() && isSettled[i]) continue;
        const std::string& pattern = entries[i].tasks;
        bool isUsed = false;
        for (std::size_t t = 0; t < graph.taskCount(); ++t) {
            const TaskId task(t);
            if (!fitsPattern(pattern, graph.name(task)) && !fitsPattern(pattern, graph.kindName(graph.kind(task)))) continue;
            apply(entries[i], t);
            isUsed = true;
        }
        if (isUsed) continue;
        std::vector<std::string> kinds;
        for (std::size_t k = 0; k < std::min(graph.kindCount(), kMaxComparedKinds); ++k)
            kinds.emplace_back(graph.kindName(KindId(k)));
        return failureAt(key + "[" + std::to_string(i) + "].tasks",
                         "no name or kind of a task fits '%1', in which * stands for any text%2",
                         {pattern, didYouMean(pattern, kinds)});
    }
    return Done{};
}

// A pattern that fits no task may fit recorded steps, which are then faster in every task that has them. Returns which entries
// do.
std::vector<bool> speedUpSteps(const Scenario& scenario, std::vector<double>& factors) {
    if (!scenario.report.replay || scenario.report.replay->steps.empty()) return {};
    const TaskGraph& graph = *scenario.graph;
    const std::vector<RecordedStep>& steps = scenario.report.replay->steps;
    std::vector<double> faster(steps.size(), 1);
    std::vector<bool> fitsSteps;
    for (const Speedup& speedup : scenario.file.taskChanges.speedups) {
        const bool fitsTasks =
            static_cast<bool>(forEachFittingTask(graph, "", std::vector{speedup}, [](const Speedup&, std::size_t) {}));
        fitsSteps.push_back(false);
        for (std::size_t i = 0; i < steps.size() && !fitsTasks; ++i)
            if (fitsPattern(speedup.tasks, steps[i].name)) {
                faster[i] *= speedup.factor;
                fitsSteps.back() = true;
            }
    }
    std::map<std::string_view, std::pair<double, double>> times;  // by task: s of its steps, and what is left of them
    for (std::size_t i = 0; i < steps.size(); ++i) {
        times[steps[i].task].first += steps[i].seconds;
        times[steps[i].task].second += steps[i].seconds / faster[i];
    }
    for (const auto& [name, time] : times)
        if (const std::optional<TaskId> task = graph.find(name); task && time.second > 0) {
            const double whole = std::max(time.first, referenceSeconds(graph, *task));
            factors[task->index()] = whole / (whole - (time.first - time.second));
        }
    return fitsSteps;
}

// Of tasks that take one core each, and as much memory as the largest.
double mostTasksOnNode(const Scenario& scenario) {
    double memory = 0, most = 1;
    for (std::size_t task = 0; task < scenario.graph->taskCount(); ++task)
        memory = std::max(memory, scenario.graph->memory(TaskId(task)));
    for (std::size_t index = 0; index < scenario.platform->nodeCount(); ++index) {
        const NodeInfo& node = scenario.platform->node(NodeId(index));
        most = std::max(
            most, std::min<double>(node.cores, memory > 0 && node.memory > 0 ? std::floor(node.memory / memory) : HUGE_VAL));
    }
    return most;
}

// Today's list of tests may lack files that the runs had.
void warnOfUnknownKinds(Scenario& scenario) {
    const std::vector<TaskContention::Step>& steps = scenario.file.taskChanges.contention.steps;
    const auto* record = std::get_if<FileReference>(&scenario.file.workload);
    if (steps.empty() || (record != nullptr && !record->assume.tests.empty())) return;
    std::set<std::string_view> kinds;
    for (std::size_t kind = 0; kind < scenario.graph->kindCount(); ++kind) kinds.insert(scenario.graph->kindName(KindId(kind)));
    for (const TaskContention::Step& step : steps)
        if (!kinds.contains(step.kind))
            addOnce(scenario.warnings, Message("contention.steps: no task is of the kind '%1'", {step.kind}));
}

}  // namespace

void describeTaskChanges(Fields& f, TaskChanges& changes) {
    f.key("speedups", "tasks that are made faster or slower")
        .since(kWithSpeedups)
        .objects("speedup", changes.speedups, describeSpeedup);
    f.key("setup", "time that each worker needs before its first task; default 0")
        .since(kWithSpeedups)
        .slidersIf(changes.setup > 0)
        .slider(Text("Set-up of a worker"))
        .seconds(changes.setup, 0, 1e9);
    describeContention(f, changes.contention);
    f.key("requests", "tasks that ask for fewer cores or less memory, and take as long; the last entry that fits counts")
        .since(kWithContention)
        .objects("request", changes.requests, describeRequestLimit);
    f.key("moldable", "tasks to which a scheduler of your own may give fewer cores or devices; the last entry that fits counts")
        .since(kWithContention)
        .objects("moldableTasks", changes.moldable, describeMoldableTasks);
}

Status applyTaskChanges(Scenario& scenario) {
    TaskChanges& changes = scenario.file.taskChanges;
    if (changes == TaskChanges()) return Done{};
    stableSort(changes.contention.runs, {}, &TaskContention::Record::cores);
    warnOfUnknownKinds(scenario);
    std::vector<double> factors(scenario.graph->taskCount(), 1);
    std::vector<const RequestLimit*> limits(factors.size());
    const auto speedUp = [&](const Speedup& speedup, std::size_t task) { factors[task] *= speedup.factor; };
    const std::vector<bool> fitsSteps = speedUpSteps(scenario, factors);
    if (Status found = forEachFittingTask(*scenario.graph, "speedups", changes.speedups, speedUp, fitsSteps); !found)
        return found;
    const auto limit = [&](const RequestLimit& request, std::size_t task) { limits[task] = &request; };
    if (Status found = forEachFittingTask(*scenario.graph, "requests", changes.requests, limit); !found) return found;
    std::vector<const MoldableTasks*> molds(factors.size());
    const auto mold = [&](const MoldableTasks& entry, std::size_t task) { molds[task] = &entry; };
    if (Status found = forEachFittingTask(*scenario.graph, "moldable", changes.moldable, mold); !found) return found;
    // Smaller requests let more tasks run at once, and these slow each other as on a larger cluster.
    double asked = 0, left = 0;
    for (std::size_t task = 0; task < limits.size() && !changes.requests.empty(); ++task) {
        const double work = scenario.graph->work(TaskId(task)), cores = exactJobCores(*scenario.graph, TaskId(task));
        asked += work * cores;
        left +=
            work * (limits[task] != nullptr && limits[task]->cores > 0 ? std::min<double>(cores, limits[task]->cores) : cores);
    }
    scenario.requestShare = asked > 0 ? left / asked : 1;
    const double busyCores =
        changes.contention.isPerNode ? mostTasksOnNode(scenario) : scenario.platform->totalCores() / scenario.requestShare;
    const std::vector<double> slowdowns =
        slowdownsOfKinds(changes.contention, *scenario.graph, contendingCores(changes.contention, *scenario.graph, busyCores));
    const std::shared_ptr<const TaskGraph> whole = scenario.graph;
    // All workers begin their set-up together, when the first task is released.
    const std::span<const double> releases = scenario.graph->releases();
    const double first = releases.empty() ? 0 : std::ranges::min(releases), ready = changes.setup + first;
    const double correction = correctionOfTimes(changes.contention, first, busyCores);
    const auto change = [&](std::shared_ptr<const TaskGraph>& graph, std::size_t firstTask) -> Status {
        Result<TaskGraph> changed = withChangedTasks(*graph, [&](TaskId task, TaskAttributes& attributes) {
            const TaskId inWhole(firstTask + task.index());
            const double factor = factors[inWhole.index()] / slowdowns[whole->kind(inWhole).index()] / correction;
            attributes.work /= factor;
            for (double& runtime : attributes.runtimes) runtime /= factor;
            if (const RequestLimit* request = limits[inWhole.index()]) {
                if (request->cores > 0) attributes.cores = std::min(attributes.cores, request->cores);
                if (request->memory > 0) attributes.memory = std::min(attributes.memory, request->memory);
            }
            if (const MoldableTasks* entry = molds[inWhole.index()]) makeMoldable(attributes, entry->serialFraction);
            attributes.release = std::max(attributes.release, ready);
        });
        if (!changed) return failureAt("speedups", changed.error().message());
        graph = std::make_shared<const TaskGraph>(std::move(*changed));
        return Done{};
    };
    for (GraphMember& member : scenario.members)
        if (Status changed = change(member.graph, member.firstTask); !changed) return changed;
    return change(scenario.graph, 0);
}

}  // namespace loom
