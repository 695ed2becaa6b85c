// The plan of a job that people label, from beginning to end.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/io/report/report.h"
#include "sim/features/crowd/plan/labelling_plan.h"
#include "sim/features/planning/question/plan_request.h"
#include "sim/features/planning/words/plan_data.h"

namespace loom {

struct LabellingStudy {
    PlanInput input{};
    PlanKeys keys{};
    LabellingPlan plan{};  // without configurations until there is an answer
    std::optional<PlanCheck> check{};
};

// Fills `study` and tells `listener` as it grows. After a cancel it holds what is known so far, and the status may be an Error.
Status studyLabelling(const PlanRequest& request, const ScenarioPtr& scenario, PlanHost& host, LabellingStudy& study,
                      const PlanListener& listener);

// The command that runs the configuration. The study must have an answer.
std::string commandOfConfig(const LabellingStudy& study, const TriedConfig& tried);

// --- labelling_report.cpp
// The sections of that part, of a study with an answer. People see the runners-up, or `allConfigs`.
Report reportOfStage(const LabellingStudy& study, PlanStage stage, bool allConfigs = false);

}  // namespace loom
