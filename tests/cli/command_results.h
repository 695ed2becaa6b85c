// What the tests of the command line pass to it and read from it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "tests/support/run_command.h"

namespace loom::test {

// The output of a command that is expected to succeed.
nlohmann::json jsonOf(const CommandResult& result);
// The scenario of an example folder, quoted for a shell.
std::string example(const std::string& name);

}  // namespace loom::test
