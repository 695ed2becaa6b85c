// Places the boxes of a network: racks and nodes at the bottom, hubs in tiers above them.
#pragma once

#include <optional>
#include <vector>

#include "app/views/dag/diagram.h"

namespace loom {

struct BoxPlacement {
    std::optional<QPointF> given{};  // the top left corner, if the user has placed the box
    bool aside = false;              // the box is placed beside the top tier
};

// Boxes have their sizes; frames get theirs from the boxes in them. Boxes without a given place go below those with one.
void layOutInTiers(Diagram& diagram, const std::vector<BoxPlacement>& placements);

}  // namespace loom
