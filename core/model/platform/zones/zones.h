// The kinds of zones. Routes of regular shapes are computed; only declared routes are stored.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/result.h"
#include "core/model/platform/zones/zone.h"

namespace loom {

// One declared route between two points of a zone.
struct DeclaredRoute {
    std::uint32_t from = 0, to = 0;  // local numbers
    std::vector<LinkId> links;       // not empty, in the order they are crossed
    Gateways gateways;               // where the ends are child zones
};

// Declared routes are edges of a graph over `points` points; the cheapest path is taken.
enum class GraphSearch : std::uint8_t { dijkstra, floyd };  // they break ties differently, as SimGrid's zones do
struct GraphOptions {
    GraphSearch search = GraphSearch::dijkstra;
    std::vector<double> weights = {};  // of the routes in order; empty: their number of links
    std::uint32_t trees = 256;         // shortest-path trees kept between calls
};
// Floyd keeps a word a pair, so it takes at most kMostFloydPoints points.
inline constexpr std::uint32_t kMostFloydPoints = 1024;
std::unique_ptr<const Zone> graphZone(std::uint32_t points, std::vector<DeclaredRoute> routes, LinkId loopback,
                                      GraphOptions options = {});

}  // namespace loom
