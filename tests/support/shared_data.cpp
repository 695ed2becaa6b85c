#include "tests/support/shared_data.h"

#include <cstdlib>

#include "tests/support/paths.h"

namespace loom::test {

std::filesystem::path sourceFolder() { return sourcePath(); }

std::filesystem::path referencePath(const std::filesystem::path& relative) {
    return sourceFolder() / "tests/reference" / relative;
}

std::filesystem::path sharedFolder() {
    if (const char* folder = std::getenv("LOOM_SHARED")) return folder;
    return sourceFolder().parent_path() / "shared";
}

}  // namespace loom::test
