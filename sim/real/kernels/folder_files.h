// The files that a kernel works on.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

// Paths are relative to the folder, and sorted.
struct FolderFiles {
    std::vector<std::string> taken{};
    std::vector<std::string> others{};  // also the folders that cannot be entered, which end in '/'
};

// Lists what is in and below the folder, except hidden files and folders.
Result<FolderFiles> listFolder(const std::string& folder, const Function<bool(const std::filesystem::path&)>& isTaken);

}  // namespace loom
