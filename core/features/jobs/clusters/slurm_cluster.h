// A cluster as Slurm describes it: the output of "scontrol show node" (also -o) and of sinfo, or slurm.conf. Kubernetes' lists of
// nodes are read the same way.
#pragma once

#include <string>
#include <string_view>

#include "core/base/model_revision.h"
#include "core/base/result.h"
#include "core/model/platform/platform.h"

namespace loom {

// The name of the format, such as "Slurm sinfo"; empty if the content has none of them.
std::string slurmClusterKind(std::string_view content);
// A star of the nodes with their cores, memory and GPUs. Partitions, features and GPU types become labels, the first partition
// also the group. Nodes that are down are left out, unless none that is up is as large. Warnings say what was assumed.
Result<Platform> readSlurmCluster(std::string_view content, ModelRevision revision = ModelRevision::current);

}  // namespace loom
