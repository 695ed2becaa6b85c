// How the shared pages and the editors treat a crowd.
#pragma once

#include "app/features/editor/editor_hooks.h"
#include "app/frame/feature.h"

namespace loom {

// Null for a system that has no people as workers.
const JobTraits* crowdJobTraits(const System& system);
// Adds the property "Person" if the job is for people or the cluster has any.
void addPersonProperty(const ClusterDraft& draft, std::vector<DraftProperty>& properties);

}  // namespace loom
