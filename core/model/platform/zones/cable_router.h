// Routes over cables: the fewest of them, then the least latency.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "core/model/platform/platform.h"
#include "core/model/platform/zones/zones.h"

namespace loom {

// `hops` has both directions of every cable, its own link first, and the loopbacks. The first `nodes` of the vertices are nodes.
std::shared_ptr<const Router> cableRouter(std::uint32_t nodes, std::uint32_t vertices, std::vector<DeclaredRoute> hops,
                                          std::span<const LinkInfo> links);

}  // namespace loom
