// Keeps the rest of a scenario consistent with a changed platform.
#pragma once

#include <utility>
#include <vector>

#include "app/features/editor/edits/names.h"
#include "core/features/editor/name_references.h"
#include "core/scenario/scenario.h"

namespace loom {

// Removes groups and labels that no node has any more, and pins to missing nodes.
Status dropLostPlaces(ScenarioFile& file, const std::vector<InlineNode>& before, const std::vector<InlineNode>& after);
// Copies each task's runtime on the first node of a pair to the second.
void copyRuntimes(ScenarioFile& file, const std::vector<std::pair<std::string, std::string>>& nodes);

// Puts another platform in. A node that it lacks passes its references to the new node at the same place in the list, if there is
// one.
Status replacePlatform(ScenarioFile& file, const PlatformSource& source);

}  // namespace loom
