// The machines of a recorded run as a platform of its own.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/import/importer.h"
#include "core/import/recorded_run.h"
#include "core/model/platform/platform.h"
#include "core/model/platform/topologies.h"

namespace loom {

inline constexpr PortInfo kUsualPort{10e9 / 8, 50e-6};  // as star[] has it

// One node a machine, on a star of the usual cables: traces say nothing of the network. What a machine does not state is one
// core and 1 Gflop/s, the speed of the core on which imported runtimes are true; warnings say so. Without machines (or null)
// this is an error.
Result<Platform> recordedPlatform(const RecordedRun* run);
// What "--platform FILE" makes of a workload: its machines if it states their cores, else the cluster of its jobs.
Result<Platform> platformOfWorkload(const ImportedWorkload& workload);
// The nodes on a star of the usual cables.
Result<Platform> usualStar(std::vector<NodeInfo> nodes, std::string description);

}  // namespace loom
