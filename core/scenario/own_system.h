// Defaults for jobs that need a system, such as programs of ranks: the system, its network and a fitting platform. Code that
// reads or changes a ScenarioFile applies them; resolving does not.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

struct JobDefaults;
JobDefaults jobDefaultsOf(const WorkloadSource& workload);
// The system that the workload takes where none is named; null: a scheduler can run it.
const char* ownSystemOf(const WorkloadSource& workload);
// The only platform builder that suits the workload, or null.
const char* ownPlatformOf(const WorkloadSource& workload);
// Whether the platform must be built after the job, whose files may name its nodes.
bool jobMayNameNodes(const ScenarioFile& file);
// The family of the workload's own system; empty without one.
std::string_view ownFamilyOf(const WorkloadSource& workload);
// The system whose family is compared on the scenario: the workload's own, unless the file names one of another family that
// takes the same form of job. Null where a scheduler can run the workload.
const char* leadingSystemOf(const ScenarioFile& file);
// The systems of the same family as `own`. An empty name gives the data-processing systems.
std::vector<std::string> systemsLike(const std::string& own);

// If the workload is a file that a kind of job or a generator reads, replaces it with that job and returns true.
bool recogniseJobFile(ScenarioFile& file);

// The platform that is made for the file's workload under its system; none if any may do, or if the workload cannot be built.
// Reads the workload's files.
std::optional<Spec> fittingPlatform(const ScenarioFile& file);
// Sets the platform to fittingPlatform(), if there is one.
void fitPlatform(ScenarioFile& file);
// Replaces the default platform by the one whose nodes the generated tasks name, if they name any.
void useUsualPlatform(ScenarioFile& file);

// Updates the defaults after the workload or system has changed from `before`. A new workload takes its own system, or drops the
// old workload's. An unchanged default or fitted platform is fitted again, as is a builder that conflicts with ownPlatformOf().
void followWorkload(ScenarioFile& file, const ScenarioFile& before);

}  // namespace loom
