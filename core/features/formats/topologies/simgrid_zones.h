// The kinds of zones that only SimGrid's platforms have.
#pragma once

#include <array>

#include "core/model/platform/zones/zones.h"

namespace loom {

// Full: every pair has its own declared route, or none. `loopback` (may be none()) serves a point to itself where no route
// is declared.
std::unique_ptr<const Zone> tableZone(std::vector<DeclaredRoute> routes, LinkId loopback);

// Wi-Fi: what leaves or enters a station crosses the one medium, so between two stations it is crossed twice.
std::unique_ptr<const Zone> wifiZone(std::uint32_t accessPoint, LinkId medium);

// Star: every point has links up to a centre and down from it; a link on both halves is crossed once.
struct StarPoint {
    std::vector<LinkId> up, down, loopback;
};
std::unique_ptr<const Zone> starZone(const std::vector<StarPoint>& points);

// Vivaldi: a star whose points lie in a plane; a route is longer by their distance and both heights, in milliseconds.
using VivaldiPlace = std::array<double, 3>;
struct VivaldiPoint {
    VivaldiPlace place{};
    Point gateway = kNoPoint;  // of a child zone; without one it has no route
};
std::unique_ptr<const Zone> vivaldiZone(const std::vector<StarPoint>& points, std::vector<VivaldiPoint> places);

// None: a point reaches itself and nothing else.
std::unique_ptr<const Zone> emptyZone();

}  // namespace loom
