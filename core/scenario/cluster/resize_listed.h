// Changes the number of servers of a platform that lists its nodes.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/scenario.h"

namespace loom {

// Removes the servers in `leaving` and then from the end, or copies those of `added`, or else all in turn, evenly over the
// zones. The nodes named in `clients` stay as they are.
Status resizeListed(InlinePlatform& platform, std::size_t count, const std::vector<AddedNodes>& added,
                    const std::set<std::string>& clients, const std::set<std::string>& leaving);

}  // namespace loom
