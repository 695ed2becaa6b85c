// Places the boxes of a layered graph, a column for each layer.
#pragma once

#include <cstddef>
#include <vector>

#include "app/views/dag/task_diagram.h"

namespace loom {

using BoxColumns = std::vector<std::vector<std::size_t>>;

// All boxes of a column get the size of the largest.
// Aims at a screen's aspect ratio: a long column wraps on a backdrop, and many columns snake through several rows.
void layOutInColumns(Diagram& diagram, const BoxColumns& columns);

}  // namespace loom
