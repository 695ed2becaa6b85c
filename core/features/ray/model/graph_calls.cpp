// A task graph as the calls of one driver.
#include <algorithm>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/features/ray/model/remote_job.h"

namespace loom {

namespace {

// Tasks of the same kind and resource needs share one function.
void addGraphCalls(RemoteJob& job) {
    const TaskGraph& graph = *job.graph;
    std::map<std::tuple<KindId, std::uint32_t, double, std::string_view, std::uint32_t>, std::uint32_t> shapes;
    job.functions.push_back({.name = "driver"});
    job.calls.emplace_back();
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        const TaskId task(t);
        const auto [shape, isNew] = shapes.try_emplace(
            {graph.kind(task), graph.cores(task), graph.memory(task), graph.accelerator(task), graph.termsNumber(task)},
            static_cast<std::uint32_t>(job.functions.size()));
        if (isNew)
            job.functions.push_back({.name = std::string(graph.kindName(graph.kind(task))),
                                     .needs = {static_cast<double>(graph.cores(task)),
                                               graph.accelerator(task).empty() ? 0.0 : 1.0, graph.memory(task)},
                                     .uses = graph.memory(task),
                                     .on = graph.terms(task).on});
        job.callOf.emplace_back(job.calls.size());
        job.calls.push_back({.function = shape->second, .caller = kDriverCall, .depth = 1, .firstPart = task, .parts = 1});
    }
}

// Lists the tasks, each with the earliest time at which it can be submitted.
std::vector<std::pair<double, TaskId>> graphSubmissions(const TaskGraph& graph) {
    std::vector<double> from(graph.taskCount());
    std::vector<std::pair<double, TaskId>> order;
    for (const TaskId task : graph.topologicalOrder()) {
        double& time = from[task.index()];
        time = graph.release(task);
        for (const TaskId parent : graph.predecessors(task)) time = std::max(time, from[parent.index()]);
        order.emplace_back(time, task);
    }
    stableSort(order, [](const auto& a, const auto& b) { return a.first < b.first; });
    return order;
}

}  // namespace

RemoteJob remoteJobOf(std::shared_ptr<const TaskGraph> graph) {
    RemoteJob job;
    job.graph = std::move(graph);
    job.isGraph = true;
    addGraphCalls(job);
    std::vector<std::uint32_t> submitted(job.graph->dataCount());  // readers submitted so far, by object
    for (const auto& [time, task] : graphSubmissions(*job.graph)) {
        if (time > (job.sleeps.empty() ? 0 : job.sleeps.back())) {
            job.script.push_back({RemoteOp::Kind::sleepUntil, {static_cast<std::uint32_t>(job.sleeps.size())}});
            job.sleeps.push_back(time);
        }
        job.script.push_back({RemoteOp::Kind::submit, {job.callOf[task.index()].value}});
        const auto first = static_cast<std::uint32_t>(job.lists.size());
        for (const DataId input : job.graph->inputs(task))
            if (++submitted[input.index()] == job.graph->consumers(input).size() && !job.isFile(input))
                job.lists.push_back(input.value);
        if (const auto count = static_cast<std::uint32_t>(job.lists.size()) - first; count > 0)
            job.script.push_back({RemoteOp::Kind::release, {first, count}});
    }
    job.calls.front().script = {0, static_cast<std::uint32_t>(job.script.size())};
    return job;
}

}  // namespace loom
