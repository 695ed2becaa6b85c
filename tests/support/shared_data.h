// Where reference inputs are: the project's own in tests/reference, other people's files beside the project.
#pragma once

#include <filesystem>
#include <string>

#include <gtest/gtest.h>

namespace loom::test {

// A file or folder of tests/reference, which every checkout has.
std::filesystem::path referencePath(const std::filesystem::path& relative);
// The folder of other people's files: $LOOM_SHARED, else ../shared seen from the project's root.
std::filesystem::path sharedFolder();
// The project's root.
std::filesystem::path sourceFolder();

}  // namespace loom::test

// Skips the test, saying why, when a reference file or folder is absent.
#define LOOM_NEEDS_SHARED(relative)                                                                      \
    if (!std::filesystem::exists(loom::test::sharedFolder() / (relative)))                               \
    GTEST_SKIP() << "reference data absent: " << (loom::test::sharedFolder() / (relative)).string()
