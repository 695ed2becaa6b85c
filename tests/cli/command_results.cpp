#include "tests/cli/command_results.h"

#include <nlohmann/json.hpp>

#include "tests/support/shared_data.h"

namespace loom::test {

nlohmann::json jsonOf(const CommandResult& result) {
    EXPECT_EQ(result.status, 0) << result.errors;
    return nlohmann::json::parse(result.output);
}

std::string example(const std::string& name) {
    return "'" + (sourceFolder() / "examples" / name / "scenario.json").string() + "'";
}

}  // namespace loom::test
