// Recognises what Slurm's squeue prints, which is easily mistaken for a job log.
#pragma once

#include <string_view>

namespace loom {

// Covers the default columns and those of --long, with or without a heading; other columns under a heading; --json and --yaml.
bool isSqueueOutput(std::string_view content);

}  // namespace loom
