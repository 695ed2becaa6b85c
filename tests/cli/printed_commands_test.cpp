// A command that the planner prints gives the number that stands beside it.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/environment.h"
#include "tests/support/random_scenario.h"
#include "tests/support/random_trouble.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

// LOOM_SWARM_FIRST sets the first seed, LOOM_SWARM_COUNT how many.
TEST(PrintedCommands, ThoseOfAPlanReproduceTheirCells) {
    constexpr const char* kOptions[]{"", "--seed 9", "--network max-min", "--set retry.attempts=7", "--begins 22:00"};
    const std::uint64_t first = numberFrom("LOOM_SWARM_FIRST", 0), count = numberFrom("LOOM_SWARM_COUNT", 10);
    const ScratchFolder folder;
    std::uint64_t compared = 0;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        folder.write("s.json", formatScenario(seed % 2 == 0 ? randomScenario(seed) : randomTrouble(seed)->file));
        const std::string question = "plan s.json --deadline 1y --vary scheduler=fifo,heft --runs 3 --no-assumptions --json ";
        const CommandResult plan = clusterloom(question + kOptions[seed % std::size(kOptions)], folder.path());
        if (plan.output.empty()) continue;  // a scenario may refuse an option
        const nlohmann::json cells = nlohmann::json::parse(plan.output).at("cells");
        for (const nlohmann::json& cell : cells) {
            if (!cell.contains("command") || !cell.at("time").is_number()) continue;
            const std::string command = cell.at("command").get<std::string>().substr(std::size("clusterloom"));
            const CommandResult run = clusterloom(command + " --measure makespan", folder.path());
            EXPECT_EQ(nlohmann::json::parse(run.output, nullptr, false), cell.at("time")) << "seed " << seed << ": " << command;
            ++compared;
        }
    }
    EXPECT_GT(compared, count / 2);
}

}  // namespace
}  // namespace loom::test
