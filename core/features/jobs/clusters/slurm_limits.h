// The limits of a Slurm cluster as batch rules.
#pragma once

#include <string_view>

#include "core/base/result.h"
#include "core/schedule/batch/batch_rules.h"

namespace loom {

// A warning of the platform, which a scenario with such rules leaves out.
inline constexpr Text kUnreadPartitionRules(
    "the QOS and PriorityTier of partitions count only if slurm.conf is also read as a file of limits%hint{; see --limits}");

// Reads slurm.conf, or tables of "sacctmgr show qos" and "show assoc". What they state replaces the rules of the same name, and
// what is not modelled is added to `ignoredLimits`.
Status readSlurmLimits(std::string_view content, BatchRules& rules);

}  // namespace loom
