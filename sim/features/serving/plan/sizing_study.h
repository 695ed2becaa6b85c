// The plan for a model server, from the request to the report.
#pragma once

#include "sim/features/planning/plan_request.h"
#include "sim/features/serving/plan/sizing.h"

namespace loom {

struct SizingStudy {
    Sizing sizing{};
    Report report{};
    bool holds = true;  // no check contradicts the answer
};

// Puts the request's options for serving into the workload. They turn a transformer's training into requests to that model.
Status applyServingOptions(const PlanRequest& request, ScenarioFile& file);
// `file` need not resolve. Its key "plan" gets the question.
Result<SizingStudy> studySizing(const PlanRequest& request, ScenarioFile& file, PlanHost& host);

}  // namespace loom
