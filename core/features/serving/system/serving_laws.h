// The formulas that reports show beside the metrics of a served model.
#pragma once

#include "core/features/serving/system/serving_plan.h"

namespace loom {

std::vector<ExpectedFigure> servingLaws(const ServingPlan& plan);

}  // namespace loom
