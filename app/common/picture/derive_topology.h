// The topology of a platform whose builder has stated none.
#pragma once

#include "core/model/platform/platform.h"

namespace loom {

// The vertex at both ends of a link whose place is unknown.
inline constexpr std::uint32_t kNoVertex = 0xFFFFFFFF;

// A topology read off the routes: a link's head is the tail of the link after it. Nodes that cannot be told apart that way
// (one row serves both directions) have no links. All vertices stand on a circle.
Topology deriveTopology(const Platform& platform);

}  // namespace loom
