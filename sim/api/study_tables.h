// The results of sweeps as a Study.
#pragma once

#include <vector>

#include "core/include/clusterloom/study.h"
#include "sim/api/study_call.h"
#include "sim/features/studies/study/sweep_rows.h"
#include "sim/features/studies/study/sweep_table.h"

namespace clusterloom {

// `data` has the rows of `cases` under "rows". Warns of rows that failed and of metrics that none has.
Study studyOfSweeps(loom::ReportValue data, const std::vector<loom::SweptCase>& cases, const StudyCall& call,
                    const loom::SweepTableOptions& options = {});

// Callers need not ask whether any row has failed before they read the column.
void addFailureColumn(Table& table);

}  // namespace clusterloom
