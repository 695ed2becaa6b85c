// Whether a run kept to its privacy rules, and what they cost.
#pragma once

#include <vector>

#include "core/extension/rows.h"
#include "core/results/measures/measures.h"

namespace loom {

struct PrivacyAudit {
    std::size_t violations = 0;
    Messages firstViolations;
    double restrictedBytes = 0;  // that arrived at another node
};
// The checker's verdict on the records that the run has kept. The scenario must have a residency.
PrivacyAudit auditPrivacy(const Run& run);

// All that one rule covers, by name or by inheritance.
struct PrivacyRuleExtent {
    std::size_t tasks = 0;
    double bytes = 0;
    std::size_t nodes = 0;  // that may run its tasks
    double bound = 0;       // s: their work over the speed of those nodes, a lower bound of the makespan
};
// By rule. The scenario must have a residency.
std::vector<PrivacyRuleExtent> privacyRuleExtents(const Scenario& scenario);

// Null without privacy rules. The first call is another pass over the records.
const PrivacyAudit* measuredPrivacy(const RunMeasures& measures);
void addPrivacyMetrics(Listing<MeasureDef>& metrics);

}  // namespace loom
