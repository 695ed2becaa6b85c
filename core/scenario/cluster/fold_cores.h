// Recorded workflows meet platforms they were not recorded on.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/base/message.h"
#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"

namespace loom {

// The most cores that one node has.
std::uint32_t widestNode(const Platform& platform);

// The most cores of a job that may span nodes, but is kept on one: those of the narrowest node, or of a node of the log's own
// cluster. So a wider node does not take jobs away from the nodes over which they would spread without it.
std::uint32_t widestWholeJob(const Platform& platform, std::uint32_t recordedNode);

// Jobs come from a log, and wide ones may have the cores of several nodes.
enum class TaskOrigin { workflow, narrowJobs, wideJobs };

// A recorded trace says how many cores a task was given, which is a request rather than a need. Where no node has as many, a wide
// job takes them one by one wherever they are, as far as the platform has them; any other takes a whole node. What
// takes fewer than it asks for keeps its recorded time, and a warning counts it. A job keeps the parts it was recorded with (nodes, or
// GPUs) where they fit, and its recorded time on the slowest GPU. Gives null when every task fits as it is.
// A wide job also spreads if it has more than `wholeUpTo` cores.
std::shared_ptr<const TaskGraph> foldCores(const TaskGraph& graph, const Platform& platform, TaskOrigin origin,
                                           Messages& warnings, std::uint32_t wholeUpTo = UINT32_MAX);
// Whether that gives no warning, and its result depends on nothing of the platform but the widest whole job.
bool foldsByWidthAlone(const TaskGraph& graph, const Platform& platform, TaskOrigin origin);
// Whether that is its warning about tasks that were squeezed onto one node.
bool tellsOfNarrowNodes(const Message& warning);
// Whether that is its warning about tasks that got fewer cores than they ask for, or none of their GPUs.
bool tellsOfMissingCores(const Message& warning);
bool tellsOfMissingGpus(const Message& warning);

}  // namespace loom
