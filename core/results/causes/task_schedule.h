// When and where each task of a run waited and ran.
#pragma once

#include <vector>

#include "core/results/measures/measures.h"
#include "core/results/measures/task_statistic.h"
#include "core/systems/system.h"

namespace loom {

// Of the last attempt that committed. The times ascend in the order of their members.
struct ScheduledTask {
    Time ready;                 // it was released, and its predecessors had ended
    Time fetchBegin, fetchEnd;  // its inputs were on their way
    Time start, finish;
    NodeId node;            // none() if the task never committed
    bool isLate = false;    // it missed its deadline
    bool isKilled = false;  // at its time limit
};

// By task. The run must have kept the records of attempts.
std::vector<ScheduledTask> taskScheduleOf(const Run& run);

// A short name. One that is only a number, as in Pegasus's DAX files, follows its kind.
std::string labelOfTask(std::string_view name, std::string_view kind);

// A metric as the mean over jobs or requests.
struct JobValues {
    std::string metric;                             // the mean's name
    std::vector<std::pair<TaskId, double>> values;  // of those that count for it
};
// For a percentile it gives the values of its quantity, and for any metric that is no statistic over jobs the response times.
JobValues jobValuesOf(const TaskGraph& graph, const std::vector<ScheduledTask>& tasks, const std::string& metric);

// Without values unless the metric is a latency of a system's requests.
RequestLatencies requestLatenciesOf(const Run& run, std::string_view metric);

}  // namespace loom
