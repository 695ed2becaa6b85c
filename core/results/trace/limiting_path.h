// The critical path of a run through its dependencies, by what the time went into and by kind of step.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/results/trace/critical_chain.h"

namespace loom {

// Seconds. Those of a whole path add up to the run.
struct PathTimes {
    double work = 0;
    double waitingForData = 0, waitingForCore = 0;
    double beforeRelease = 0;  // time outside the tasks, the set-up of workers, or the time until a task arrives
    double failures = 0;       // lost work, recovery and checkpoints
};

struct LimitingPath {
    std::vector<ChainStep> chain;  // see dependencyChain()
    std::vector<PathTimes> times;  // by step of the chain
    PathTimes total;
};
// Without the records of transfers, waiting for data counts as waiting for a core.
LimitingPath limitingPathOf(const Run& run);

// The task's kind as people call it. The default kind ends at the first digit, so it is "e" where all its tasks begin with "e2e".
std::string_view kindTitleOf(const TaskGraph& graph, TaskId task);

// The tasks of one kind. Where a graph has only one kind and single tasks matter, each task is a step.
struct StepTotal {
    std::string name;  // the kind, or the name of its only task; as a pattern, it selects the tasks
    std::size_t tasks = 0;
    double seconds = 0;
    TaskId longest = {};
    double longestSeconds = 0;
};
// Sums the seconds of tasks by step, with the greatest first.
std::vector<StepTotal> timesBySteps(const TaskGraph& graph, std::span<const std::pair<TaskId, double>> tasks);
// The same for the chain that has most work.
std::vector<StepTotal> stepsOfLongestChain(const TaskGraph& graph);

// Names the pool of a recorded run whose slots are a link of the longest chain. Empty if there is none.
Message poolSentence(const Scenario& scenario);

// The name by which people know what a tool has encoded: "shop.elf (compile)" for a rule of CMake, and a test of dbt without its
// hash. Any other name stays.
std::string familiarStepName(std::string_view name);
// A long familiar name without the folders or workflows before it.
std::string shortStepName(std::string_view name);
// "mostly A", "mostly A and B", or "led by A and B" if these have less than half of the time. Tasks without a kind are counted.
Message mainSteps(std::span<const StepTotal> steps);

}  // namespace loom
