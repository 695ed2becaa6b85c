// The planner's inputs as names and texts, for the scenario's key "plan" and for command lines that repeat a figure.
#pragma once

#include <QMap>
#include <QString>

#include "app/session/study/plan_question.h"

namespace loom {

// The deadline, whose default moves with the scenario, and those that differ from the defaults.
QMap<QString, QString> planOptions(const PlanInputs& inputs, const PlanBasis& basis);
// The defaults with these options; what cannot be read is ignored.
PlanInputs planInputsOf(const QMap<QString, QString>& options, const PlanBasis& basis);

}  // namespace loom
