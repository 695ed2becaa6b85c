// Logs and descriptions of clusters as formats of platform files; see PlatformFormat.
#pragma once

#include "core/scenario/resolve/resolve_platform.h"

namespace loom {

std::optional<Result<Platform>> readRecordedPlatform(const PlatformText& input);
std::optional<Result<Platform>> readLongLogAsPlatform(const std::string& path, ImportCache* imports);
std::optional<Result<Platform>> readSlurmPlatform(const PlatformText& input);
std::string slurmPlatformKind(std::string_view content);

}  // namespace loom
