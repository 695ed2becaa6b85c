// Reads large logs, and the beginnings of files, without loading them whole.
#pragma once

#include <optional>
#include <string>

#include "core/import/importer.h"

namespace loom {

// Streams a large log from disk. Returns nothing for any other file.
std::optional<Result<ImportedWorkload>> importLog(const std::string& path, const Assumptions& assume, const ImportLimits& limits);

// The decoded start of a file, for detecting its format. Empty if the file is unreadable or a pipe.
std::string readBeginning(const std::string& path);
// False if the start of the file rules that out, so that a long log need not be read to look for a key.
bool mayHoldJsonObject(const std::string& path);

}  // namespace loom
