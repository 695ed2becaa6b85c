#include "core/scenario/workload/sampled_weeks.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "core/base/join.h"
#include "core/base/rng.h"
#include "core/model/graph/graph_builder.h"

namespace loom {

Status sampleWeeks(ImportedWorkload& log, std::uint32_t weeks, double demand, std::uint64_t seed) {
    const double length = 7 * kSecondsInDay / demand;  // s of a week
    constexpr double kLatestRelease = 1e10;            // s; simulated time cannot count so far
    const TaskGraph& graph = *log.graph;
    if (graph.dataCount() > 0) return failureAt("assume.weeks", "is for a log of jobs, and these tasks exchange data");
    const auto weekOf = [&](TaskId job) {
        return static_cast<std::size_t>(std::min(graph.release(job), kLatestRelease) / length + 1e-10);
    };
    std::vector<std::vector<TaskId>> jobsOfWeek(1);
    for (const TaskId job : TaskSpan::consecutive(0, graph.taskCount())) {
        jobsOfWeek.resize(std::max(jobsOfWeek.size(), weekOf(job) + 1));
        jobsOfWeek[weekOf(job)].push_back(job);
    }
    jobsOfWeek.pop_back();  // the log ends within that week
    if (jobsOfWeek.size() < 2)
        return failureAt("assume.weeks", "needs a log whose submissions span at least 2 whole weeks, and this one has %1",
                         {jobsOfWeek.size()});

    GraphBuilder builder;
    std::vector<std::string> drawn;
    std::size_t lostDependencies = 0;
    for (std::uint32_t place = 0; place < weeks; ++place) {
        const auto week = static_cast<std::size_t>(RandomStream(seed, Purpose::weeks, place).below(jobsOfWeek.size()));
        drawn.push_back(std::to_string(week + 1));
        if (builder.taskCount() + jobsOfWeek[week].size() > ImportLimits().tasks)
            return failureAt("assume.weeks", "gives more than %1 jobs", {ImportLimits().tasks});
        std::map<TaskId, TaskId> copies;
        for (const TaskId job : jobsOfWeek[week]) {
            TaskAttributes copy = attributesOf(graph, job);
            copy.name = "w" + std::to_string(place + 1) + "-" + copy.name;
            copy.release = std::max(0.0, copy.release + (static_cast<double>(place) - static_cast<double>(week)) * length);
            copies.emplace_hint(copies.end(), job, builder.addTask(copy));
        }
        for (const auto& [job, copy] : copies)
            for (const TaskId parent : graph.predecessors(job)) {
                if (weekOf(parent) == week)
                    builder.addEdge(copies.at(parent), copy);
                else
                    ++lostDependencies;
            }
    }
    if (builder.taskCount() == 0) return failureAt("assume.weeks", "the weeks that this seed draws have no job; draw more");
    Result<TaskGraph> sample = builder.build();
    if (!sample) return sample.error();
    log.report.assumed.push_back(
        Message("of the log's %1 whole weeks, the seed has drawn these: %2", {jobsOfWeek.size(), joinTexts(drawn, ", ")}));
    if (lostDependencies > 0)
        log.warnings.push_back(Message("dependencies on jobs of other weeks are left out: %1", {lostDependencies}));
    log.graph = std::make_shared<const TaskGraph>(std::move(*sample));
    log.recorded = nullptr;
    log.report.replay.reset();
    return Done{};
}

}  // namespace loom
