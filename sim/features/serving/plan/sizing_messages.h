// The sentences and tables of a plan for a model server.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/serving/plan/sizing.h"

namespace loom {

Message sizingSentence(const Sizing& sizing);
// Row i is about sizing.options[i].
ReportTable sizingOptionsTable(const Sizing& sizing);
// The first section has the sentence, the warnings as further lines, and what the answer rests on as details. The table of the
// options, the curve and the command for vLLM follow.
Report sizingReport(const Sizing& sizing);

}  // namespace loom
