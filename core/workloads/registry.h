// The text forms of workloads: generators of task graphs, and of the jobs of systems.
#pragma once

#include <array>
#include <vector>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/base/wall_time.h"
#include "core/model/graph/task_graph.h"
#include "core/workloads/job_description.h"

namespace loom {

const std::vector<RegistryEntry>& workloadRegistry();
// Random generators draw from (seed, Purpose::workload, task). At most 4 M tasks and 32 M edges.
// `begins` is what the clock shows at the graph's time 0. Not for what makesJobAlone().
Result<TaskGraph> buildWorkload(const Spec& spec, std::uint64_t seed, WallTime begins = {});
// Warnings of the parameters that buildWorkload() does not use.
Messages warningsOfGenerator(const Spec& spec);
// None unless the generator draws arriving jobs.
std::optional<ArrivalProcess> arrivalsOfGenerator(const Spec& spec);
// Whether its tasks are jobs that take their cores on several nodes where one has too few.
bool drawsBatchJobs(const Spec& spec);

// Whether buildJob() takes it.
bool makesJob(const Spec& spec);
// Whether it has a task graph only as a form of its job.
bool makesJobAlone(const Spec& spec);
Result<SystemJob> buildJob(const Spec& spec, const JobSources& sources);
// Its parameters that may name a file, the main one last; each may be null.
std::array<const char*, 2> fileParametersOf(const Spec& spec);
// Whether the seed matters even if it names files.
bool drawsBesideFiles(const Spec& spec);
// Whether the generator gives the same job under every seed.
bool ignoresSeed(const Spec& spec);
JobDefaults defaultsOfGenerator(const Spec& spec);
// The platform whose nodes the generated tasks name, if any.
std::optional<Spec> usualPlatformOfGenerator(const Spec& spec);
// The generator that reads a file with this beginning, with `path` as its parameter.
std::optional<Spec> generatorOfFile(std::string_view beginning, const std::string& path);

}  // namespace loom
