// The plan of a job that people label as JSON, in SI base units.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "sim/study/plan/labelling_study.h"

namespace loom {

// Both are of a study with an answer.
nlohmann::ordered_json planJson(const LabellingStudy& study);
// One flat object for each way that was tried.
nlohmann::ordered_json planCellsJson(const LabellingStudy& study);

}  // namespace loom
