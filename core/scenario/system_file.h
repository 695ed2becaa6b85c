// The key "system": its defaults, and the keys that it excludes.
#pragma once

#include "core/scenario/scenario.h"
#include "core/scenario/scenario_paths.h"

namespace loom {

// The network of a scenario that has a system and names none: a shuffle needs links that are shared.
inline Spec networkOfSystems() { return Spec{"max-min", {}}; }

// Where the workload is a Spark event log or a Dask task stream and the platform is the default, the recorded executors or
// workers become the platform.
void useRecordedExecutors(ScenarioFile& file);

// Visits the path of the file that the system names, such as the script of crowd[ask=policy.lua], if there is one.
void visitSystemPath(std::optional<Spec>& system, const PathVisitor& visit);
// The path that visitSystemPath() visits, or empty.
std::string systemPathOf(std::optional<Spec> system);

// Refuses the keys of the coordinator in a file that has a system, and says what to use instead.
Status checkSystemKeys(const ScenarioFile& file);
// Refuses task constraints that systems do not support.
Status checkSystemTerms(const TaskGraph& graph, const Spec& system);

}  // namespace loom
