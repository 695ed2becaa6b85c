// An empty temporary folder that is removed with this object.
#pragma once

#include <string>

#include "core/base/result.h"

namespace loom {

class FreshFolder {
public:
    FreshFolder() = default;
    ~FreshFolder();
    FreshFolder(const FreshFolder&) = delete;
    FreshFolder& operator=(const FreshFolder&) = delete;

    // Call it once.
    Status create();
    // Empty before create().
    [[nodiscard]] const std::string& path() const { return path_; }

private:
    std::string path_;
};

}  // namespace loom
