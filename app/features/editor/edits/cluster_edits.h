// Edits of a platform that drawCluster() has made inline. After a refusal the file is unspecified.
#pragma once

#include <string>
#include <vector>

#include <QPointF>

#include "app/features/editor/edits/names.h"
#include "core/base/function.h"
#include "core/scenario/scenario.h"

namespace loom {

// Adds a copy of the last node to the rack, or unconnected at `at` if `rack` is empty.
EditResult addClusterNode(ScenarioFile& file, QPointF at, const std::string& rack = {});
EditResult addClusterSwitch(ScenarioFile& file, QPointF at);
// These two get a cable to the nearest switch, or to the nearest node where there is no switch.
EditResult addClusterRack(ScenarioFile& file, QPointF at);
EditResult addClusterStorage(ScenarioFile& file, QPointF at);
EditResult addClusterCable(ScenarioFile& file, const std::string& from, const std::string& to);

void placeInCluster(ScenarioFile& file, const std::vector<InlinePosition>& positions);
// The nodes get the rack's cable and group in place of their cables to switches. An empty `rack` takes them out of theirs.
EditResult moveToRack(ScenarioFile& file, const NameList& nodes, const std::string& rack);
// Renames a node or a switch.
EditResult renameInCluster(ScenarioFile& file, const std::string& name, const std::string& newName);
// Racks are copied and deleted with their nodes, and everything with its cables. The originals are in `source`, or else in the
// file.
EditResult copyInCluster(ScenarioFile& file, const NameList& vertices, QPointF offset, const InlinePlatform* source = nullptr);
EditResult deleteFromCluster(ScenarioFile& file, const NamedParts& parts);

// Cuts and profiles follow where the change renames a cable's links.
void changeCables(ScenarioFile& file, const NameList& cables, const Function<void(InlineCable&)>& change);
// Mean time to failure in s; 0: never. A rule for all nodes or links is first spelt out for each.
void setNodeFailures(ScenarioFile& file, const NameList& nodes, double seconds);
void setCableCuts(ScenarioFile& file, const NameList& cables, double seconds);
// Cuts both directions at `at`, for `duration`.
void cutCables(ScenarioFile& file, const NameList& cables, Time at, Time duration);

// Whether the rule is about single nodes or links, as the editor's table shows them.
inline bool isOfSingleParts(const RandomFailures& rule) { return rule.scope == FaultScope::node; }
inline bool isOfSingleParts(const RandomCuts& /*rule*/) { return true; }

}  // namespace loom
