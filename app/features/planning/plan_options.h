// The planner's inputs as names and texts, for the scenario's key "plan" and for command lines that repeat a figure.
#pragma once

#include <map>
#include <string>

#include <QMap>
#include <QString>

#include "app/features/planning/plan_question.h"

namespace loom {

QMap<QString, QString> everyPlanOption(const PlanInputs& inputs);
// The inputs that differ from their defaults, and those whose default depends on the workflow.
QMap<QString, QString> planOptions(const PlanInputs& inputs, const PlanBasis& basis);
// Copies from `before` the numbers that are `stored` or whose default depends on the workflow.
void keepPlanNumbers(PlanInputs& inputs, const PlanInputs& before, const PlanBasis& basis,
                     const std::map<std::string, std::string>& stored);
// The defaults with these options; what cannot be read is ignored.
PlanInputs planInputsOf(const QMap<QString, QString>& options, const PlanBasis& basis);
// The question for sim/features/planning: the inputs, with these axes replacing their own.
Result<PlanQuestion> questionOfInputs(const PlanInputs& inputs, const PlanBasisPtr& basis, const std::vector<Axis>& axes);

}  // namespace loom
