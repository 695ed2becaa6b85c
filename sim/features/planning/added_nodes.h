// Which kinds of nodes a plan adds to a mixed cluster or removes, and in what order.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/features/planning/outcome.h"

namespace loom {

// The value of cluster.add: step by step, the kind whose further nodes shorten the waits or near the goals most for their cost,
// until the goals are met. None where the question has nothing to choose, where no kind helps, and once the runner has stopped.
std::optional<Setting> chooseAddedNodes(PlanRunner& runner);

// The same, and which nodes smaller sizes lose: the slowest, unless the goals or the prices are better met without other kinds.
std::optional<Setting> chooseNodes(PlanRunner& runner);
// The nodes of today's that a smaller configuration keeps. Empty where they are alike.
Message keptNodesOf(const PlanSubject& subject, const PlanOutcome& cell);

// "add 2 a100 nodes", of a configuration that is larger than today's cluster.
Message purchasePhrase(const PlanSubject& subject, const PlanOutcome& cell);
// Whether such a configuration adds copies of a node that the scenario's prices leave out.
bool addsUnpricedNodes(const PlanSubject& subject, const PlanOutcome& cell);
// A sentence for each kind of node that the configuration adds to today's cluster, or removes.
Messages addedNodesSentences(const PlanSubject& subject, const PlanOutcome& cell);

}  // namespace loom
