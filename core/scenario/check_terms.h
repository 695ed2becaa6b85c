// Checks that the placement constraints of tasks can be met.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/model/cost/places.h"
#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"

namespace loom {

// Rejects unknown node names, data that does not exist when the task starts, more parts than fit, impossible checkpoints and
// incompatible constraints.
Status checkTerms(const TaskGraph& graph, const Platform& platform);

// Refuses tasks that are to begin together while one waits for another, is added later, or finds no room on the idle platform.
// Each task must be able to run on some node.
Status checkGroups(const TaskGraph& graph, const Platform& platform);

// Fails at `place` if the platform uses processor sharing.
Status checkOwnCores(const Platform& platform, const std::string& place);

// Whether routes join `node` in both directions with every node on which a task of these terms may run.
Status checkReached(NodeId node, const TaskTerms& terms, const Platform& platform, const std::string& place);

// Checks that every node on which the task may run can reach the node that stores its checkpoints, and back.
Status checkSaveKeeper(const CheckpointSpec& save, const TaskTerms& terms, const Platform& platform, const std::string& place);
// Why the checkpoint interval `every` (s) is too short for the task on its first suitable node, or empty.
Message whyTooManySaves(const TaskGraph& graph, const Platform& platform, TaskId task, double every);

// Some node must answer to each word.
Status checkNodeWords(const std::vector<std::string>& words, const NodesByWord& named, const std::string& place);

}  // namespace loom
