// The results of sweeps as a Study.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <vector>

#include "include/clusterloom/study.h"
#include "sim/api/study_call.h"
#include "sim/study/sweep_rows.h"

namespace clusterloom {

// `json` has the rows of `cases` under "rows". Warns of rows that failed and of measures that none has.
Study studyOfSweeps(const nlohmann::ordered_json& json, const std::vector<loom::SweptCase>& cases, const StudyCall& call);

// Callers need not ask whether any row has failed before they read the column.
void addFailureColumn(Table& table);

}  // namespace clusterloom
