#include "core/base/os/fresh_folder.h"

#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>

namespace loom {

FreshFolder::~FreshFolder() {
    if (std::error_code ignored; !path_.empty()) std::filesystem::remove_all(path_, ignored);
}

Status FreshFolder::create() {
    std::error_code failed;
    std::string path = std::filesystem::absolute(std::filesystem::temp_directory_path(failed) / "clusterloom-XXXXXX");
    if (failed || ::mkdtemp(path.data()) == nullptr)
        return failure("no temporary folder can be created: %1", {std::strerror(failed ? failed.value() : errno)});
    path_ = std::move(path);
    return Done{};
}

}  // namespace loom
