// Recognises what Slurm's squeue prints, which is easily mistaken for a job log.
#pragma once

#include "core/import/importer.h"

namespace loom {

// Refuses the default columns and those of --long, with or without a heading; other columns under a heading; --json and --yaml.
extern const WorkloadImporter kSqueueOutput;

}  // namespace loom
