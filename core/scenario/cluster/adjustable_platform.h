// A platform in a form whose size, nodes and links can be set, with its topology kept.
#pragma once

#include <cstddef>

#include "core/scenario/scenario.h"

namespace loom {

// Whether the platform is a builder that has this parameter.
bool hasParameter(const PlatformSource& source, const char* name);

// Makes `source` a builder with `nodes`, `used` or `servers`, or an inline platform; `platform` is what it resolves to. Failures
// follow links that are renamed. Returns whether all routes stay the same.
bool makeAdjustable(PlatformSource& source, FailurePlan& failures, const std::string& baseFolder, const Platform& platform);
// The same, but the result is always an inline platform.
bool makeListed(PlatformSource& source, FailurePlan& failures, const std::string& baseFolder, const Platform& platform);

// Lets `count` nodes of a fat tree or torus compute. One with fewer `places` grows: in its order k, or in its last dimension.
void useNodesOfShape(Spec& shape, const Params& params, std::size_t places, std::size_t count);

// The cost of the route to the next node by index, or a link of the builders' default where there is none.
PathCost routeToNeighbour(const Platform& platform, std::size_t node);

}  // namespace loom
