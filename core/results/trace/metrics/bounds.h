// Lower bounds of a makespan in whole nanoseconds, as the checker compares them; metrics.h gives them in seconds.
#pragma once

#include <vector>

#include "core/base/time.h"
#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"

namespace loom {

// Which speed counts of a node whose speed changes over time.
enum class Pace : std::uint8_t {
    nominal,
    highest,  // the most it ever reaches: for lower bounds
};

// The most that a node's speed profile ever makes of its nominal speed; 1 without a profile.
double highestFactor(const Profile& speed);

// The shortest time of each task over all nodes, copies to and from an accelerator included; never() where none can run it.
std::vector<Time> fastestTimes(const TaskGraph& graph, const Platform& platform, Pace pace = Pace::nominal);

// No run of any scheduler ends before either of the two. Both take every node at its highest pace.
// Each task on the node fastest for it and not before its release, no transfers: the longest path. never() when some task can run
// nowhere.
Time criticalPathTime(const TaskGraph& graph, const Platform& platform);
// The cores of all parts of each task x time on the node fastest for it, all cores of the platform busy, rounded down to whole
// nanoseconds; where tasks share cores, those on accelerators take none. never() as above.
Time areaTimeAtTopSpeed(const TaskGraph& graph, const Platform& platform);
// The same, but at least all work over the sum of the cores' speeds.
Time areaTime(const TaskGraph& graph, const Platform& platform);
// The share of serialSeconds() that these tasks take; of the number of tasks, where that time is 0 or infinite.
double serialShareOf(const TaskGraph& graph, const Platform& platform, const std::vector<TaskId>& tasks);

}  // namespace loom
