// The purchase that a question about a steady load asks for, and the settings that put a mix of offers into its scenario.
#pragma once

#include <optional>

#include "sim/features/planning/search/mix_search.h"
#include "sim/features/planning/search/search_space.h"

namespace loom {

// Whether the scenario shows that its cluster exists. A platform that equals the default does so only beside the key "today".
bool hasClusterToday(const PlanSubject& subject);
// Whether there are offers, or the keys state a budget or other terms of a purchase.
bool mayAskPurchase(const PlanKeys& keys, const PlanSubject& subject);
// Sets the question's purchase if the keys ask for one. Its goals on the cost then become the budget. Otherwise a budget
// becomes such a goal, and without a deadline it asks for the soonest end. An error's place is the key.
Status readPurchaseOrBudget(const PlanKeys& keys, PlanQuestion& question);

// Empty if the workload has no rate that could grow.
PlanPoint settingsOfDemand(const PlanSubject& subject, double factor);
// The empty mix is today's cluster. The question must have a purchase.
PlanPoint pointOfMix(const PlanQuestion& question, const Mix& mix, double demand);

}  // namespace loom
