// Jobs in the Standard Workload Format 2.2 (cs.huji.ac.il/labs/parallel/workload/swf.html).
#pragma once

#include <string>
#include <vector>

#include "core/base/message.h"
#include "core/files/export/exporter.h"

namespace loom {

// A line a task, numbered in the order of submission. Waits and run times are those of the source's run; without one, waits are
// those of its log, and run times the work at 1 Gflop/s. Times keep their fractions, which the format permits. Users and queues
// are numbers; the header names the queues.
std::string writeSwf(const ExportSource& source);

// What SWF loses in addition to the losses of export_losses.h.
Messages lossesOfSwf(const TaskGraph& graph);

}  // namespace loom
