// Workloads that are jobs of systems: a text form such as sort[...] or a description.
#pragma once

#include <cstdint>
#include <string>

#include "core/scenario/scenario.h"
#include "core/scenario/scenario_paths.h"
#include "core/workloads/system_job.h"

namespace loom {

// Whether the source is built as a SystemJob. Without a system, a generator that can build its task graph directly is not.
bool isJobSource(const WorkloadSource& source, bool underSystem);
// isJobSource() must hold. Files are read from `baseFolder`; errors have places below `place`, that of the key "workload".
Result<SystemJob> buildJobOf(const WorkloadSource& source, const std::string& baseFolder, std::uint64_t seed,
                             const std::string& place, ModelRevision revision = ModelRevision::current);
// Turns the file of an error from a path as the scenario writes it into one that is valid in the current folder.
Error fromFolder(Error error, const std::string& baseFolder);

// The unpacked text of a file that a job or a system names.
Result<std::string> readJobFile(const std::string& baseFolder, const std::string& path);
// Visits the value of the parameter, which may be null, if that value is a path.
void visitParameterPath(Spec& spec, const char* parameter, const PathVisitor& visit);
// Visits the paths of the files that the source is or names, such as the graph of pagerank[graph=web.txt].
void visitWorkloadPath(WorkloadSource& source, const PathVisitor& visit);
// The paths that visitWorkloadPath() visits.
std::vector<std::string> workloadPathsOf(const WorkloadSource& source);
// The main one of them, or empty.
std::string workloadPathOf(const WorkloadSource& source);

// Whether another seed may give other tasks.
bool drawsFromSeed(const WorkloadSource& source);
// Whether the files that a job was made of still hold what they held.
bool filesAreUnchanged(const SystemJob& job, const std::string& baseFolder);

// The workload of a scenario that has a system, in a form that needs no file of tasks: a log as the dataflow that was made of it,
// a task graph inline. Other jobs stay as they are written.
WorkloadSource inlineJob(const Scenario& scenario);

}  // namespace loom
