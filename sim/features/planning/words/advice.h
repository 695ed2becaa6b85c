// The answer on a log of jobs as an operator would put it: what to buy, or which policy to change.
#pragma once

#include <optional>
#include <vector>

#include "core/io/report/report.h"
#include "sim/features/planning/search/search.h"

namespace loom {

// Empty unless the configuration meets a goal for all jobs while the group that waited most still misses it.
Message hiddenGroupSentence(const PlanQuestion& question, const PlanOutcome& cell);

// "raise the limit of 8 GPUs for each user to 16".
Message policyPhrase(const PolicyChange& change);

// Empty unless a change of policy was tried, and saves no node.
Message vainPolicySentence(const PlanResult& result);

// A purchase, a change of policy, or both.
struct PlanOption {
    Message action;
    const PlanOutcome* outcome;  // into the result
    double addedCost;            // a month
    Prediction time;             // of the first goal on a time that today's cluster misses
};
std::vector<PlanOption> optionsOf(const PlanResult& result);

// The options with their costs and ranges, or else why jobs wait. Empty unless the result is settled and about a log of waits.
Message adviceSentence(const PlanResult& result);
// If that sentence offers the answer, the goal whose value and range it states. Later sentences do not repeat them.
std::optional<std::size_t> goalOfAdvisedPurchase(const PlanResult& result);

// The recorded and the predicted wait of the groups that are shown, for a configuration. It may have no rows.
ReportTable groupForecastTable(const PlanResult& result, std::size_t cell);

}  // namespace loom
