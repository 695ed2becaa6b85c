// The parts that the reports of several planners have. SI base units; costs in the currency, or in node-hours where that is null.
#pragma once

#include <optional>

#include "core/io/report/evidence.h"
#include "core/io/report/report.h"
#include "sim/features/planning/search.h"

namespace loom {

// The sentence and the question, with which the JSON of a race begins.
ReportValue planHeadData(const PlanResult& result, const Message& sentence);
ReportValue planShareData(const PlanOutcome& cell);
ReportValue planEvidenceData(const Evidence& evidence);
// Empty without a check.
ReportSection planCheckSection(const PlanResult& result, const std::optional<PlanCheck>& check);

}  // namespace loom
