// sweep and plan in shards and under mpirun print what they print alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <string>

#include "tests/support/paths.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using ::testing::HasSubstr;

// With failures and a bill, so that rows have measures and differ between seeds.
constexpr const char* kShardedScenario = R"({"clusterloom": 1, "scheduler": "fifo", "workload": "work.dot",
    "platform": "star[nodes=3]", "prices": "example:cloud", "failures": {"random": [{"nodes": "n0", "mttf": 4, "mttr": 1}]}})";
constexpr const char* kShardedSweep =
    "sweep s.json --vary platform.nodes=1..3 --schedulers fifo,heft --repeat 3 --measure p95Wait";

class Shards : public ::testing::Test {
protected:
    Shards() {
        folder_.write("s.json", kShardedScenario);
        EXPECT_EQ(run("generate 'layered[tasks=12]' work.dot").status, 0);
    }
    CommandResult run(const std::string& arguments) { return clusterloom(arguments, folder_.path()); }
    CommandResult sweep(const std::string& more) { return run(std::string(kShardedSweep) + " " + more); }

    ScratchFolder folder_;
};

TEST_F(Shards, MergeToTheTableOfOneProcess) {
    EXPECT_THAT(sweep("--shard 0/2").output, HasSubstr("has simulated 9 of 18 runs"));
    const CommandResult early = run("merge s.results");
    EXPECT_EQ(early.status, 1);
    EXPECT_THAT(early.errors, HasSubstr("9 of 18 runs are missing"));
    EXPECT_THAT(sweep("--shard 1/2 --json").output, HasSubstr("\"simulated\": 9"));
    for (const std::string form : {"", "--csv", "--json"})
        EXPECT_EQ(run("merge s.results " + form).output, sweep(form).output) << form;
    EXPECT_EQ(run("merge s.results --into all.sqlite").status, 0);
    EXPECT_EQ(run("merge all.sqlite --csv").output, sweep("--csv").output);
}

TEST_F(Shards, AWiderSweepReusesRunsAndAChangedInputNone) {
    const std::string narrow = "sweep s.json --results r --vary platform.nodes=";
    EXPECT_THAT(run(narrow + "1..2").errors, HasSubstr("0 runs were there, 2 were simulated"));
    EXPECT_THAT(run(narrow + "1..3 --repeat 2").errors, HasSubstr("2 runs were there, 4 were simulated"));
    EXPECT_EQ(run("generate 'layered[tasks=13]' work.dot").status, 0);
    EXPECT_THAT(run("merge r").errors, HasSubstr("input files have changed"));
    EXPECT_THAT(run(narrow + "1..2").errors, HasSubstr("0 runs were there"));
    const CommandResult merged = run("merge r");
    EXPECT_THAT(merged.errors, HasSubstr("other scenarios, inputs or versions"));
    EXPECT_EQ(merged.output, run(narrow + "1..2").output);
}

TEST_F(Shards, MergeFollowsTheLastSweepEvenIfItSimulatedNothing) {
    const std::string nodes = "sweep s.json --vary platform.nodes=";
    EXPECT_EQ(run(nodes + "1..3 --results r").status, 0);
    EXPECT_THAT(run(nodes + "1..2 --results r --shard 1/2").output, HasSubstr("has simulated 0 of 2"));
    run("plan s.json --results r --vary platform.nodes=2..3 --deadline 1h --runs 2 --no-assumptions");
    EXPECT_EQ(run("merge r --into all.sqlite").status, 0);
    for (const std::string results : {"r", "all.sqlite"}) EXPECT_EQ(run("merge " + results).output, run(nodes + "1..2").output);
}

TEST_F(Shards, AChangeInOneFileOfATraceIsNoticed) {
    folder_.write("list.txt", "a.txt\n");
    for (const std::string flop : {"1e9", "5e9"}) {
        folder_.write("a.txt", "0 compute " + flop + "\n");
        EXPECT_THAT(run("sweep list.txt --results r").errors, HasSubstr("0 runs were there"));
    }
}

TEST_F(Shards, AKilledSweepKeepsItsFinishedRuns) {
    std::string shell = "sh", option = "-c";
    std::string line = "cd '" + folder_.path().string() + "' && exec '" + programPath() +
                       "' sweep s.json --jobs 1"
                       " --vary platform.nodes=2..4 --results r --repeat 20000 > /dev/null 2>&1";
    const std::array<char*, 4> words{shell.data(), option.data(), line.data(), nullptr};
    pid_t process = 0;
    ASSERT_EQ(posix_spawnp(&process, "sh", nullptr, nullptr, words.data(), environ), 0);
    const std::string first = "sweep s.json --vary platform.nodes=2..4 --csv";
    // Until some runs are there, and others are missing.
    for (int looks = 0; looks < 2000 && run("merge r").errors.find("start the shards again") == std::string::npos;) ++looks;
    kill(process, SIGKILL);
    waitpid(process, nullptr, 0);
    const CommandResult again = run(first + " --results r");
    EXPECT_THAT(again.errors, ::testing::ContainsRegex("[1-3] runs were there"));
    EXPECT_EQ(again.output, run(first).output);
}

TEST_F(Shards, BadOptionsAndFilesAreNamed) {
    for (const auto& [words, cause] : {std::pair("--shard 3/2", "no shard 3 of 2"),
                                       {"--shard two", "expected i/n"},
                                       {"--results s.json", "cannot be the folder of the results"}}) {
        const CommandResult refused = sweep(words);
        EXPECT_EQ(refused.status, 2);
        EXPECT_THAT(refused.errors, HasSubstr(cause));
    }
    EXPECT_EQ(run("run s.json --save a.loom").status, 0);
    const std::string saved = readFile(folder_.path() / "a.loom");
    EXPECT_THAT(run("merge a.loom").errors, HasSubstr("holds no results"));
    EXPECT_EQ(sweep("--shard 1/1").status, 0);
    EXPECT_EQ(run("merge s.results --into a.loom").status, 2);
    EXPECT_EQ(readFile(folder_.path() / "a.loom"), saved);
}

TEST_F(Shards, RanksPrintOneTableAndOnePlan) {
    LOOM_NEEDS_OPEN_MPI();
    EXPECT_EQ(sweep("--shard 1/3").status, 0);
    const CommandResult ranks = clusterloomOnRanks(3, std::string(kShardedSweep) + " --json", folder_.path());
    EXPECT_EQ(ranks.output, sweep("--json").output);
    EXPECT_THAT(ranks.errors, HasSubstr("6 runs were there, 12 were simulated"));
    const std::string plan = "plan s.json --vary nodes=2..4 --goal 'makespan < 1 h' --runs 70 --no-assumptions --json";
    const CommandResult alone = run(plan);
    EXPECT_THAT(alone.output, HasSubstr("answer"));
    EXPECT_EQ(clusterloomOnRanks(3, plan, folder_.path()).output, alone.output);
}

}  // namespace
}  // namespace loom::test
