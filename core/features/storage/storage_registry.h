// The stores that the key "storage" can name.
#pragma once

#include <vector>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/features/storage/file_system_settings.h"

namespace loom {

inline constexpr const char* kFileSystemName = "hdfs";

const std::vector<RegistryEntry>& storageRegistry();

// The settings of the row `hdfs`; `written` is the text that `params` were checked from. Refuses parameters that contradict each
// other.
Result<FileSystemSettings> fileSystemSettings(const Spec& written, const Params& params);

}  // namespace loom
