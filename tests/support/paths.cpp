#include "tests/support/paths.h"

namespace loom::test {

std::string sourcePath(const std::string& relative) {
    return relative.empty() ? LOOM_SOURCE_DIR : LOOM_SOURCE_DIR "/" + relative;
}

std::string buildPath() { return LOOM_BINARY_DIR; }

std::string programPath() { return buildPath() + "/bin/clusterloom"; }

}  // namespace loom::test
