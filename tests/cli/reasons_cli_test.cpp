// `explain` after a failure, and what is said of a network nobody chose.
#include <algorithm>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using nlohmann::json;

// The canonical graph whose node P3 fails at 30 s, while t5 runs there.
std::string withoutP3() {
    json scenario = json::parse(readFile(sourceFolder() / "examples/01-canonical-graph/scenario.json"));
    scenario["failures"] = {{"crashes", json::array({{{"node", "P3"}, {"at", 30}}})}};
    return scenario.dump();
}

TEST(ReasonsCli, AMovedTaskIsExplainedByRecovery) {
    const ScratchFolder folder;
    folder.write("crash.json", withoutP3());
    const CommandResult result = clusterloom("explain --json --task t5 crash.json", folder.path());
    ASSERT_EQ(result.status, 0) << result.errors;
    const json said = json::parse(result.output);
    EXPECT_EQ(said["by"], "recovery");
    EXPECT_EQ(said["at"], 30);
    EXPECT_NE(said["chosen"], "P3");
    for (const json& candidate : said["candidates"]) EXPECT_NE(candidate["node"], "P3");
    ASSERT_EQ(said["decisions"].size(), 2U);
    EXPECT_EQ(said["decisions"][0]["chosen"], "P3");
    EXPECT_EQ(said["decisions"][0]["priorityName"], "rank_u");
    const std::string lost = "At 30 s P3 went down and ended the attempt that had begun at 28 s.";
    EXPECT_NE(std::find(said["account"].begin(), said["account"].end(), lost), said["account"].end()) << said["account"];
    const std::string text = clusterloom("explain --task t5 crash.json", folder.path()).output;
    EXPECT_NE(text.find("recovery at 30 s places t5 on"), std::string::npos) << text;
    EXPECT_NE(text.find(lost), std::string::npos) << text;
}

// Two readers of one big file fetch it over the link of the node that made it.
constexpr const char* kFork = "digraph g { a [size=1e9]; b [size=1e9]; c [size=1e9]; a -> b [size=1e9]; a -> c [size=1e9]; }";

TEST(ReasonsCli, SharedLinksAreMentionedWhereNobodyChoseANetwork) {
    const ScratchFolder folder;
    folder.write("fork.dot", kFork);
    folder.write("scenario.json", R"({"clusterloom": 1, "workload": "fork.dot", "scheduler": "round-robin"})");
    const std::string run = "run --json --scheduler round-robin ";
    const CommandResult alone = clusterloom(run + "fork.dot", folder.path());
    EXPECT_NE(alone.errors.find("--network max-min"), std::string::npos) << alone.errors;
    EXPECT_TRUE(json::accept(alone.output));
    EXPECT_EQ(clusterloom(run + "--network unshared fork.dot", folder.path()).errors.find("max-min"), std::string::npos);
    EXPECT_NE(clusterloom(run + "scenario.json", folder.path()).errors.find("max-min"), std::string::npos);
}

TEST(ReasonsCli, TransfersOneAfterAnotherShareNothing) {
    const ScratchFolder folder;
    folder.write("chain.dot", "digraph g { a [size=1e9]; b [size=1e9]; c [size=1e9]; a -> b [size=1e9]; b -> c [size=1e9]; }");
    const CommandResult result = clusterloom("run --json --scheduler round-robin chain.dot", folder.path());
    EXPECT_GE(json::parse(result.output)["metrics"]["transfers"], 2);
    EXPECT_EQ(result.errors.find("max-min"), std::string::npos) << result.errors;
}

}  // namespace
}  // namespace loom::test
