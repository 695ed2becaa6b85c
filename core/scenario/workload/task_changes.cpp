#include "core/scenario/workload/task_changes.h"

#include <algorithm>

#include "core/base/nearest.h"
#include "core/base/typed_text.h"
#include "core/io/fields/fields.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/job_cores.h"
#include "core/scenario/workload/contention.h"

namespace loom {

namespace {

void describeSpeedup(Fields& f, Speedup& speedup) {
    f.title(Text("%1"), {speedup.tasks});
    f.key("tasks", "name or kind of the tasks; * stands for any text")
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

// Calls apply(entry, task) for the tasks that fit the pattern of each entry of the list `key`. Fails if none fits one.
template <class Entry, class Apply>
Status forEachFittingTask(const TaskGraph& graph, const std::string& key, const std::vector<Entry>& entries, Apply apply) {
    constexpr std::size_t kMaxComparedKinds = 1000;
    for (std::size_t i = 0; i < entries.size(); ++i) {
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
}

Status applyTaskChanges(Scenario& scenario) {
    const TaskChanges& changes = scenario.file.taskChanges;
    if (changes == TaskChanges()) return Done{};
    std::vector<double> factors(scenario.graph->taskCount(), 1);
    std::vector<const RequestLimit*> limits(factors.size());
    const auto speedUp = [&](const Speedup& speedup, std::size_t task) { factors[task] *= speedup.factor; };
    if (Status found = forEachFittingTask(*scenario.graph, "speedups", changes.speedups, speedUp); !found) return found;
    const auto limit = [&](const RequestLimit& request, std::size_t task) { limits[task] = &request; };
    if (Status found = forEachFittingTask(*scenario.graph, "requests", changes.requests, limit); !found) return found;
    // Smaller requests let more tasks run at once, and these slow each other as on a larger cluster.
    double asked = 0, left = 0;
    for (std::size_t task = 0; task < limits.size() && !changes.requests.empty(); ++task) {
        const double work = scenario.graph->work(TaskId(task)), cores = exactJobCores(*scenario.graph, TaskId(task));
        asked += work * cores;
        left +=
            work * (limits[task] != nullptr && limits[task]->cores > 0 ? std::min<double>(cores, limits[task]->cores) : cores);
    }
    scenario.requestShare = asked > 0 ? left / asked : 1;
    const Result<std::vector<double>> slowdowns =
        slowdownsOfKinds(changes.contention, *scenario.graph, scenario.platform->totalCores() / scenario.requestShare);
    if (!slowdowns) return slowdowns.error();
    const std::shared_ptr<const TaskGraph> whole = scenario.graph;
    // All workers begin their set-up together, when the first task is released.
    const std::span<const double> releases = scenario.graph->releases();
    const double ready = changes.setup + (releases.empty() ? 0 : std::ranges::min(releases));
    const auto change = [&](std::shared_ptr<const TaskGraph>& graph, std::size_t firstTask) -> Status {
        Result<TaskGraph> changed = withChangedTasks(*graph, [&](TaskId task, TaskAttributes& attributes) {
            const TaskId inWhole(firstTask + task.index());
            const double factor = factors[inWhole.index()] / (*slowdowns)[whole->kind(inWhole).index()];
            attributes.work /= factor;
            for (double& runtime : attributes.runtimes) runtime /= factor;
            if (const RequestLimit* request = limits[inWhole.index()]) {
                if (request->cores > 0) attributes.cores = std::min(attributes.cores, request->cores);
                if (request->memory > 0) attributes.memory = std::min(attributes.memory, request->memory);
            }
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
