// Programs of remote calls as jobs.
#pragma once

#include <cstdint>
#include <memory>

#include "core/features/ray/model/remote_description.h"
#include "core/workloads/generator.h"
#include "core/workloads/system_job.h"

namespace loom {

// The job has remote calls for Ray, and a task graph for all other systems.
SystemJob jobOfRemote(const std::shared_ptr<const RemoteDescription>& description, std::uint64_t seed);

std::vector<Generator> remoteGenerators();

}  // namespace loom
