// Places the boxes of a layered graph, a column for each layer.
#pragma once

#include <cstddef>
#include <vector>

#include "app/features/editor/drawing/diagram.h"

namespace loom {

using BoxColumns = std::vector<std::vector<std::size_t>>;

// The size that a box needs for its own texts. The layout gives all boxes of a column that of the largest.
QSizeF taskBoxSize(const DiagramBox& box);
// Aims at a screen's aspect ratio: a long column wraps on a backdrop, and many columns snake through several rows.
void layOutInColumns(Diagram& diagram, const BoxColumns& columns);

}  // namespace loom
