// Every path that stands in a scenario file.
#pragma once

#include <string>

#include "core/base/function.h"
#include "core/scenario/scenario.h"

namespace loom {

using PathVisitor = Function<void(std::string& path)>;

// Visits the paths of workloads, platform, scripts, images, prices and power.
void forEachPath(ScenarioFile& file, const PathVisitor& visit);

// Resolves `path` against `folder`. An empty folder is the current one.
std::string absolutePath(const std::string& path, const std::string& folder = {});
// An absolute path as a file in `folder` would name it.
std::string relativePath(const std::string& path, const std::string& folder);

}  // namespace loom
