// Recovery in the task graph.
#pragma once

#include <QRectF>

#include "app/views/dag/graph_frame.h"
#include "core/base/function.h"

class QPainter;

namespace loom {

// Paints a loop on each task that has had to run again by the frame's time, and a dashed arrow from the task that needed a lost
// result to the one that recomputes it. Only the latest recoveries are shown. `boxOf` is empty for a hidden task.
void paintRecoveryMarks(QPainter& painter, const GraphFrame& frame, const Function<QRectF(TaskId)>& boxOf);

}  // namespace loom
