// The messages and faults that led to one record of a run with programs.
#pragma once

#include "core/io/report/report.h"
#include "core/results/trace/run.h"

namespace loom {

// Lists the messages that were received in the record's causal past, and the losses, crashes and partitions before it. Of a long
// list it keeps the latest, and prefers faults and the clients' operations. Its key is "causes".
void addCauses(const Run& run, std::size_t record, ReportSection& section);

}  // namespace loom
