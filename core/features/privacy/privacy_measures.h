// Whether a run kept to its privacy rules, and what they cost.
#pragma once

#include <span>
#include <vector>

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

std::span<const MeasureDef> privacyMeasures();
// Whether the metric compares a run with that of the same scenario without its privacy rules.
bool needsBaseline(std::string_view metric);

}  // namespace loom
