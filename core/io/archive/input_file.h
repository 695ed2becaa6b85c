// Files that scenarios and platforms name: on disk, or kept in a saved run, which is read as if it were a folder.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace loom {

// As readWholeFile; "RUN.loom/NAME" is what that saved run keeps under this name. Any thread.
Result<std::string> readInputFile(const std::string& path, std::uint64_t limit);

struct KeptFile {
    std::string name;
    std::string content;  // as on disk, packed or not
};
// What a saved run keeps as "RUN.loom/FOLDER/NAME", in the order in which it was written. `limit` is for all contents together.
Result<std::vector<KeptFile>> readKeptBelow(const std::string& folder, std::uint64_t limit);

// Whether the path leads into a saved run.
bool isKeptInRun(const std::string& path);

// The file on disk that holds what is read from `path`: the saved run if it leads into one, else `path` itself.
std::string fileHolding(const std::string& path);

// `name` as a file in `folder` names it. A saved run keeps also what is named from the root.
std::string besideFile(const std::string& folder, const std::string& name);

}  // namespace loom
