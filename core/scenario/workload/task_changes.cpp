#include "core/scenario/workload/task_changes.h"

#include <algorithm>

#include "core/base/nearest.h"
#include "core/base/typed_text.h"
#include "core/io/fields/fields.h"
#include "core/model/graph/graph_builder.h"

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

// By task, the product of the factors whose patterns it fits.
Result<std::vector<double>> speedupsOfTasks(const TaskGraph& graph, const std::vector<Speedup>& speedups) {
    constexpr std::size_t kMaxComparedKinds = 1000;
    std::vector<double> factors(graph.taskCount(), 1);
    for (std::size_t i = 0; i < speedups.size(); ++i) {
        const std::string& pattern = speedups[i].tasks;
        bool isUsed = false;
        for (std::size_t t = 0; t < graph.taskCount(); ++t) {
            const TaskId task(t);
            if (!fitsPattern(pattern, graph.name(task)) && !fitsPattern(pattern, graph.kindName(graph.kind(task)))) continue;
            factors[t] *= speedups[i].factor;
            isUsed = true;
        }
        if (isUsed) continue;
        std::vector<std::string> kinds;
        for (std::size_t k = 0; k < std::min(graph.kindCount(), kMaxComparedKinds); ++k)
            kinds.emplace_back(graph.kindName(KindId(k)));
        return failureAt("speedups[" + std::to_string(i) + "].tasks",
                         "no name or kind of a task fits '%1', in which * stands for any text%2",
                         {pattern, didYouMean(pattern, kinds)});
    }
    return factors;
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
}

Status applyTaskChanges(Scenario& scenario) {
    const TaskChanges& changes = scenario.file.taskChanges;
    if (changes == TaskChanges()) return Done{};
    const Result<std::vector<double>> factors = speedupsOfTasks(*scenario.graph, changes.speedups);
    if (!factors) return factors.error();
    // All workers begin their set-up together, when the first task is released.
    const std::span<const double> releases = scenario.graph->releases();
    const double ready = changes.setup + (releases.empty() ? 0 : std::ranges::min(releases));
    const auto change = [&](std::shared_ptr<const TaskGraph>& graph, std::size_t firstTask) -> Status {
        Result<TaskGraph> changed = withChangedTasks(*graph, [&](TaskId task, TaskAttributes& attributes) {
            const double factor = (*factors)[firstTask + task.index()];
            attributes.work /= factor;
            for (double& runtime : attributes.runtimes) runtime /= factor;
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
