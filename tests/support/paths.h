// Where the checkout and its build lie. Only paths.cpp is compiled with these paths, so two checkouts share the compiler's cache.
#pragma once

#include <string>

namespace loom::test {

// The absolute path of a file or folder of the project; without an argument, of the project's root.
std::string sourcePath(const std::string& relative = "");
// The absolute path of the folder that these tests were built in.
std::string buildPath();
// The absolute path of the command line program that is tested.
std::string programPath();

}  // namespace loom::test
