// Reads large logs, and the beginnings of files, without loading them whole.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/import/importer.h"

namespace loom {

// A log that was written as a folder of files. An importer that streams gets them as one text, and any other the first.
struct RolledLogParts {
    const WorkloadImporter* importer = nullptr;
    std::vector<std::string> paths;  // those that count, in order
    Message gap;                     // a warning that names the first missing part, if any
};
// Fails for a folder that is no such log. Errors name the folder.
Result<RolledLogParts> partsOfRolledLog(const std::string& folder);
// A folder that is no rolled log stands for its config.json. Returns that path, or an empty one.
std::string configOfFolder(const std::string& folder);

// Imports the `content` of the file at `path`. See FilesBeside for `parts`. Errors name the file.
Result<ImportedWorkload> importFile(const WorkloadImporter& importer, const std::string& path, std::string_view content,
                                    const std::vector<std::string>& parts, const Assumptions& assume, const ImportLimits& limits);
// Imports a folder, or streams a large log from disk. Returns nothing for any other file.
std::optional<Result<ImportedWorkload>> importLog(const std::string& path, const Assumptions& assume, const ImportLimits& limits);

// The decoded start of a file, for detecting its format. Empty if the file is unreadable or a pipe.
std::string readBeginning(const std::string& path);
// By the beginning of a file or the parts of a rolled log; null if it cannot be read.
const WorkloadImporter* importerOfFile(const std::string& path);
// False if the start of the file rules that out, so that a long log need not be read to look for a key.
bool mayHoldJsonObject(const std::string& path);

}  // namespace loom
