// Which nodes a smaller cluster keeps where they differ, and how answers name them.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "core/scenario/variation.h"

namespace loom {

// The computing nodes, with those to keep longest in front: the fastest by all their cores and devices. Equal ones alternate
// between the zones.
std::vector<std::string> nodesFastestFirst(const Platform& platform);

// Whether answers that choose a smaller size for this cluster keep its fastest nodes, by kSlowestNodes. A builder keeps its
// first.
bool keepsFastestNodes(const ScenarioFile& file, const MeasuredCluster& cluster);
// The settings by which those answers give the cluster this size. `size` sets cluster.nodes or cluster.workers.
std::vector<Setting> settingsOfSize(const ScenarioFile& file, const MeasuredCluster& cluster, const Setting& size);

// The nodes that `resized` has of `before`: "n1 and n2". Empty unless it has fewer, and those of `before` differ.
// Where there are failures, another zone is a difference.
Message keptNodesPhrase(const Platform& before, const ScenarioFile& resized);
// For answers with several sizes, of which some have other failures than the whole cluster.
inline constexpr Text kMovedFailures("Where a smaller size lacks a node that fails, another fails in its place.");
// The warning for one such size.
inline constexpr Text kFailuresOfOtherSize("this size lacks what a failure names, so it happens to other nodes or is left out");
// For several sizes with such phrases: "1 node: n2. 2 nodes: n1 and n2." Empty if all of them are.
Message keptNodesSentence(const std::vector<std::pair<std::uint32_t, Message>>& sizes);

}  // namespace loom
