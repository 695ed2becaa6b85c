// The nodes that a configuration keeps or adds, and what they cost, in words.
#pragma once

#include "sim/features/planning/search/search.h"

namespace loom {

// The nodes of today's that a smaller configuration keeps. Empty where they are alike.
Message keptNodesOf(const PlanSubject& subject, const PlanOutcome& cell);
// "add 2 a100 nodes", of a configuration that is larger than today's cluster.
Message purchasePhrase(const PlanSubject& subject, const PlanOutcome& cell);
// For a log it is what the configuration adds to today's cost, unless a goal limits the whole. Empty if it tells nothing.
Message costOfOption(const PlanResult& result, const PlanOutcome& cell);
// Whether such a configuration adds copies of a node that the scenario's prices leave out.
bool addsUnpricedNodes(const PlanSubject& subject, const PlanOutcome& cell);
// A sentence for each kind of node that the configuration adds to today's cluster, or removes.
Messages addedNodesSentences(const PlanSubject& subject, const PlanOutcome& cell);

}  // namespace loom
