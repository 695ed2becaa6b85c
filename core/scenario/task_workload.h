// From a task of the united graph to its workload. Workloads go by their place in the scenario; without `workloads` there is one,
// 0.
#pragma once

#include <cstddef>
#include <string>

#include "core/base/ranges.h"
#include "core/scenario/scenario.h"

namespace loom {

inline std::size_t workloadOf(const Scenario& scenario, TaskId task) {
    if (scenario.members.empty()) return 0;
    const auto next = ranges::upper_bound(scenario.members, task.value, {}, &GraphMember::firstTask);
    return static_cast<std::size_t>(next - scenario.members.begin()) - 1;
}

// The workload's name, or empty if it has none or does not exist.
inline std::string workloadName(const Scenario& scenario, std::size_t workload) {
    return workload < scenario.members.size() ? scenario.members[workload].name : std::string();
}

inline bool hasOwnScheduler(const ScenarioFile& file, std::size_t workload) {
    return workload < file.workloads.size() && file.workloads[workload].scheduler.has_value();
}

inline const Spec& schedulerOf(const ScenarioFile& file, std::size_t workload) {
    return hasOwnScheduler(file, workload) ? *file.workloads[workload].scheduler : file.scheduler;
}

inline const SchedulerHost& hostOf(const ScenarioFile& file, std::size_t workload) {
    return hasOwnScheduler(file, workload) ? file.workloads[workload].host : file.schedulerHost;
}

// Whether the piece is the first of a workload that is submitted after the start.
inline bool isSubmission(const Scenario& scenario, const Addition& piece) {
    return !scenario.members.empty() &&
           scenario.members[workloadOf(scenario, piece.firstTask)].firstTask == piece.firstTask.value;
}

}  // namespace loom
