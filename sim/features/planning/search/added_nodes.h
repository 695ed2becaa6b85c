// Which kinds of nodes a plan adds to a mixed cluster or removes, and in what order.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/scenario/cluster/node_kinds.h"
#include "sim/features/planning/search/outcome.h"

namespace loom {

// The value of cluster.add: step by step, the kind whose further nodes shorten the waits or near the goals most for their cost,
// until the goals are met. None where the question has nothing to choose, where no kind helps, and once the runner has stopped.
std::optional<Setting> chooseAddedNodes(PlanRunner& runner);

// The same, and which nodes smaller sizes lose: the slowest, unless the goals or the prices are better met without other kinds.
std::optional<Setting> chooseNodes(PlanRunner& runner);

// The longest of the cluster's GPU types that is a word in the name of an instance type, or empty. An "x" ends a word, so
// "a100x4" names "a100", but neither it nor "a10g" names "a10".
std::string gpuTypeNamedBy(const InstanceType& type, const std::vector<KindOfNode>& kinds);

}  // namespace loom
