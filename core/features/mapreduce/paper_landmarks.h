// What Dean and Ghemawat 2004 say in section 5 about their figures 2 and 3, beside a run of the same job.
#pragma once

#include <vector>

#include "core/features/mapreduce/mapreduce_plan.h"

namespace loom {

// The table "published" for the paper's sort or grep under version=google on a cluster of the paper's size; else nothing. These
// are landmarks read from the text, not digitised curves.
std::vector<ReportTable> paperLandmarks(const MapReducePlan& plan, const SystemTotals& totals);

}  // namespace loom
