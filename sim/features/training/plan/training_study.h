// The plan for training a transformer, from the request to the check.
#pragma once

#include <string>

#include "core/io/report/report.h"
#include "sim/features/planning/question/plan_request.h"
#include "sim/features/training/plan/training_option.h"
#include "sim/features/training/plan/training_plan.h"

namespace loom {

// Refuses what only the other planners take.
Status checkSuitsTraining(const PlanRequest& request);
// The request must have passed checkSuitsTraining(). `file` need not resolve; its key "plan" gets the question.
Result<TrainingPlan> studyTraining(const PlanRequest& request, ScenarioFile& file, PlanHost& host);
Result<TrainingCheck> checkTrainingPlan(const TrainingPlan& plan, PlanHost& host);

// The command that simulates the answer.
std::string commandOfTraining(const PlanInput& input, const TrainingPlan& plan);

// --- training_report.cpp
// Its first section is the answer. `command` simulates that. With `brief`, people do not see the assumptions.
Report trainingPlanReport(const TrainingPlan& plan, const std::string& command, bool brief);
ReportSection trainingCheckSection(const TrainingPlan& plan, const TrainingCheck& check);

}  // namespace loom
