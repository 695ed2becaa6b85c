// The task graph as its kinds of task from left to right, each filled as far as it is done.
#pragma once

#include <array>

#include "app/views/dag/dag_scene.h"
#include "app/views/dag/graph_frame.h"
#include "app/views/dag/kind_folding.h"

namespace loom {

// `path` may be null.
KindLayout placeKinds(const DagScene& scene, const LimitingPath* path, const picture::Rect& area,
                      const picture::Typeface& typeface);

// The number of the box's tasks in each TaskState.
std::array<std::size_t, kTaskStates> countStates(const DagScene& scene, const KindBox& box, const ShownStates& states);
// The name of its kind in full, or the number of its kinds.
QString titleOfKindBox(const DagScene& scene, const KindBox& box);

// Reads the state of each task once.
void drawKinds(picture::Drawing& out, const DagScene& scene, const KindLayout& layout, const GraphFrame& frame);
void drawKindLegend(picture::Drawing& out, picture::Rect room, const KindLayout& layout, bool isClickable);

}  // namespace loom
