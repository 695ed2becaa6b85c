// Platforms of nodes, switches and cables (`links.graph`); resources/manual/how-to/describe-a-network.md describes the format.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

inline constexpr std::size_t kMaxGraphCables = 250'000;

// The cable's id, or "FROM-TO".
std::string cableName(const InlineCable& cable);
// The names of the cable's one or two links; the first leads from `from` to `to`.
std::vector<std::string> cableLinks(const InlineCable& cable);

// `description` has a graph and checked positions; `nodes` are its nodes.
Result<Platform> linkGraphPlatform(const InlinePlatform& description, std::vector<NodeInfo> nodes, NodeId storage);
// Checks that every position belongs to one node or switch.
Status checkPositions(const InlinePlatform& description);

// Of a platform made by linkGraphPlatform(): the nodes outside its main part, ascending. The main part is the one with the
// storage node if any node computes there, else the one with the most computing power.
std::vector<NodeId> disconnectedNodes(const Platform& platform);

}  // namespace loom
