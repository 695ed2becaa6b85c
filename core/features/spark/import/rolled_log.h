// Spark's event logs, in one file or rolled into a folder.
#pragma once

#include <optional>
#include <string>

#include "core/import/log_importer.h"

namespace loom {

extern const WorkloadImporter kSparkImporter;

std::optional<Result<RolledLogParts>> partsOfSparkLog(const std::string& folder);
inline bool isSparkLog(const std::string& path) { return importerOfFile(path) == &kSparkImporter; }

}  // namespace loom
