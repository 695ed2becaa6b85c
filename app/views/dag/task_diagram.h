// The boxes and arrows of a task graph, which Build, Watch and Compare all draw.
#pragma once

#include <string_view>
#include <vector>

#include "app/views/dag/diagram.h"
#include "core/scenario/scenario.h"

namespace loom {

// A name as one line of bounded length, for boxes and sentences.
QString shortName(std::string_view name);

// A box with the task's name and its work, or its mean time if it has run times. It stands at (0, 0).
DiagramBox taskBox(const TaskGraph& graph, TaskId task);
// The size that a box needs for its own texts.
QSizeF taskBoxSize(const DiagramBox& box);
// An arrow between the boxes that have the numbers of its tasks, with the bytes that it carries.
DiagramLine edgeArrow(const TaskGraph& graph, EdgeId edge);

// By task, the corner of its box in the user's drawing. Empty unless the scenario states all of them.
std::vector<QPointF> drawnCorners(const Scenario& scenario);
// That drawing. The gaps between its boxes grow or shrink a little towards a shape of this width by height.
Diagram drawnDiagram(const TaskGraph& graph, const std::vector<QPointF>& corners, double aspect);

}  // namespace loom
