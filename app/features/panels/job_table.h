// The jobs of a run as a table for RunTableModel.
#pragma once

#include "core/files/runfile/run_tables.h"

namespace loom {

// "jobs": a row for each task, in their order; none unless isOfJobs().
const RunTableDef& jobTable();

}  // namespace loom
