// The planner's inputs as names and texts, for the scenario's key "plan" and for command lines that repeat a figure.
#pragma once

#include <map>
#include <string>

#include <QMap>
#include <QString>

#include "app/session/study/plan_question.h"

namespace loom {

QMap<QString, QString> everyPlanOption(const PlanInputs& inputs);
// Those that differ from the defaults, and those whose default is made of the workflow and would move with it.
QMap<QString, QString> planOptions(const PlanInputs& inputs, const PlanBasis& basis);
// Gives `inputs` the numbers of `before` whose default is made of the workflow, and those that are `stored`.
void keepPlanNumbers(PlanInputs& inputs, const PlanInputs& before, const PlanBasis& basis,
                     const std::map<std::string, std::string>& stored);
// The defaults with these options; what cannot be read is ignored.
PlanInputs planInputsOf(const QMap<QString, QString>& options, const PlanBasis& basis);
// What sim/plan is asked: the inputs with these axes instead of their own.
Result<PlanQuestion> questionOfInputs(const PlanInputs& inputs, const PlanBasisPtr& basis, const std::vector<Axis>& axes);

}  // namespace loom
