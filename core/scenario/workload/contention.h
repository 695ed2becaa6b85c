// The key "contention": tasks take longer on a larger cluster, because they share its storage, network or memory.
#pragma once

#include <span>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeContention(Fields& f, TaskContention& contention);

// The busy cores of a cluster over those on which the times hold.
double relativeLoad(const TaskContention& contention, double cores);

// By kind of the graph, the factor of its tasks' times on so many cores. The runs must be sorted by their cores, as those of a
// resolved scenario are.
std::vector<double> slowdownsOfKinds(const TaskContention& contention, const TaskGraph& graph, double cores);

// For how many of a cluster's cores the tasks are slowed. The runs must be sorted, too.
double contendingCores(const TaskContention& contention, const TaskGraph& graph, double cores);

// Whether a recorded time and its simulation are both known, and differ by more than 10 %.
bool isMisfit(double recorded, double simulated);
// A further factor of all tasks' times, with which the runs take their recorded times, as far as their least scales allow.
// `fixed` is the s before the first task.
double correctionOfTimes(const TaskContention& contention, double fixed, double cores);

// Fits each kind's mean time to a line over the cores. The runs are replays on their recorded clusters, and the first is the one
// whose times the result is for; the result lists them in that order. Without runs on different numbers of busy cores, the result
// is empty.
TaskContention learnContention(std::span<const ScenarioPtr> runs);

// The share of the tasks of two runs that have no counterpart of their kind in the other.
double shareOfUnmatchedTasks(const Scenario& one, const Scenario& other);

}  // namespace loom
