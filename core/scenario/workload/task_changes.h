// The keys "speedups", "setup", "contention", "requests" and "moldable", which change the tasks of any workload.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace loom {

class Fields;
struct Scenario;

// The tasks whose name or kind fits a pattern take 1 / factor of their time.
struct Speedup {
    std::string tasks;
    double factor = 2;
    friend bool operator==(const Speedup&, const Speedup&) = default;
};
// Tasks whose name or kind fits the pattern ask for no more than this; 0 is no limit.
struct RequestLimit {
    std::string tasks;
    std::uint32_t cores = 0;
    double memory = 0;  // B
    friend bool operator==(const RequestLimit&, const RequestLimit&) = default;
};
// Tasks whose name or kind fits the pattern become moldable, from one part to the size that they ask for.
struct MoldableTasks {
    std::string tasks;
    double serialFraction = 0;
    friend bool operator==(const MoldableTasks&, const MoldableTasks&) = default;
};
// How much tasks slow each other, as several runs of one job have shown it; see workload/contention.h.
struct TaskContention {
    struct Step {
        std::string kind;
        double share = 0;  // of its tasks' time that grows in proportion to the busy cores
        friend bool operator==(const Step&, const Step&) = default;
    };
    struct Record {
        std::uint32_t cores = 1;
        double time = 0, simulated = 0;  // s; 0: not known
        double leastScale = 0;           // of the fitted task times; below it, they would be shorter than in this run
        friend bool operator==(const Record&, const Record&) = default;
    };
    std::uint32_t cores = 0;  // on which the workload's times hold; 0: tasks do not slow each other
    std::uint32_t most = 0;   // cores that the tasks can keep busy; 0: any number
    std::vector<Step> steps;
    std::vector<Record> runs;
    bool isPerNode = false;  // the cores count the tasks that one node runs at once
    friend bool operator==(const TaskContention&, const TaskContention&) = default;
};
// What is changed of the tasks after their graph has been made.
struct TaskChanges {
    std::vector<Speedup> speedups;
    double setup = 0;  // s that each worker needs before its first task
    TaskContention contention;
    std::vector<RequestLimit> requests;
    std::vector<MoldableTasks> moldable;
    friend bool operator==(const TaskChanges&, const TaskChanges&) = default;
};

void describeTaskChanges(Fields& f, TaskChanges& changes);

// Changes the graphs of the scenario as its file says. Fails for a pattern that no task fits.
Status applyTaskChanges(Scenario& scenario);

}  // namespace loom
