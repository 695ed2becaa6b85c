// The platform of a text form, an inline form or a file of any format.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/model_revision.h"
#include "core/import/importer.h"
#include "core/model/platform/bystanders.h"
#include "core/scenario/scenario.h"

namespace loom {

class ImportCache;

inline constexpr ImportLimits kPlatformLimits{.bytes = 64ull << 20};

struct PlatformText {
    std::string_view text;
    const std::string& path;  // where the text comes from, for errors and for files that it names
    std::uint64_t seed;
    Bystanders& bystanders;
    ImportCache* imports = nullptr;  // null if the file cannot be read again
    ModelRevision revision = ModelRevision::current;
};

// One format of platform files. Each function gives an empty value for a file of another format, and only `read` is required.
struct PlatformFormat {
    const char* name = "";                                                         // its place in the list
    std::optional<Result<Platform>> (*read)(const PlatformText& input) = nullptr;  // errors name the file
    std::string (*kind)(std::string_view content) = nullptr;                       // see platformKind()
    // Is asked before the file is loaded, so kPlatformLimits do not bind it. `imports` may be null.
    std::optional<Result<Platform>> (*readLong)(const std::string& path, ImportCache* imports) = nullptr;
};

// As resolvePlatform(); `bystanders` gets the nodes that are to take no tasks. A log is imported through `imports`, if given.
Result<Platform> makePlatform(const PlatformSource& source, const std::string& baseFolder, std::uint64_t seed,
                              Bystanders& bystanders, ImportCache* imports = nullptr,
                              ModelRevision revision = ModelRevision::current);

}  // namespace loom
