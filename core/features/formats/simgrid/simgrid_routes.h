// Routes within and between zones, bypasses, and the routing that is made of them.
#pragma once

#include "core/features/formats/simgrid/simgrid_inventory.h"

namespace loom::simgrid {

// Gives every zone its routing. All zones, hosts and links must be known, so that their order in the file does not matter.
Status routeZones(Inventory& known, AttributeReader& attributes);

}  // namespace loom::simgrid
