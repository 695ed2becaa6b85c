// What the search for a cause reads from one run.
#pragma once

#include <vector>

#include "core/results/causes/cause.h"
#include "core/results/causes/task_schedule.h"

namespace loom {

// A run's schedule, and where its tasks and nodes are in the run that it is compared with.
struct RunFacts {
    RunFacts(const Run& of, const Run& other);

    const Run& run;
    const TaskGraph &graph, &otherGraph;
    const Platform &platform, &otherPlatform;
    std::vector<ScheduledTask> tasks;

    // None() if the other run lacks it.
    [[nodiscard]] TaskId counterpart(TaskId task) const {
        return &graph == &otherGraph ? task : otherGraph.find(graph.name(task)).value_or(TaskId());
    }
    [[nodiscard]] NodeId counterpart(NodeId node) const { return otherPlatform.find(platform.node(node).name); }
    [[nodiscard]] double secondsOf(TaskId task) const {
        return (tasks[task.index()].finish - tasks[task.index()].start).seconds();
    }
    [[nodiscard]] std::string nameOf(TaskId task) const;
    // The task's name if it is the only one, and else "merge and 2 others".
    [[nodiscard]] Message tasksPhrase(TaskId task, std::size_t count) const;
};

// "12 s instead of 4 s", with enough digits to tell them apart.
Message insteadOf(double seconds, double other);

GapCause causeOfMakespan(const RunFacts& worse, const RunFacts& better);
GapCause causeOfWaits(const RunFacts& worse, const RunFacts& better, const std::string& metric);
// None unless the worse run has fewer.
GapCause causeInCores(const RunFacts& worse, const RunFacts& better);

}  // namespace loom
