// Updates what refers to renamed and deleted things, by the keys' declarations. The things themselves are left to the caller.
#pragma once

#include "core/io/text/renaming.h"
#include "core/scenario/scenario.h"

namespace loom {

// Also takes groups, labels and switches. Refuses to delete the last node of a program.
Status renameNodeReferences(ScenarioFile& file, const Renaming& places);
void renameLinkReferences(ScenarioFile& file, const Renaming& links);
// The tasks are those of the workload at that index, or of the only workload.
void renameTaskReferences(ScenarioFile& file, std::size_t workload, const Renaming& tasks);

}  // namespace loom
