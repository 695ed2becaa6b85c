// `real --command`, with commands that leave a trace of each start. No expectation depends on this computer's speed.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/cli/command_results.h"

namespace loom::test {
namespace {

using testing::HasSubstr;

class RealCommand : public testing::Test {
protected:
    void SetUp() override {
        std::filesystem::create_directories(folder_.path() / "in");
        std::filesystem::create_directories(folder_.path() / "out");
    }
    void writeInputs(int count) const {
        for (int i = 0; i < count; ++i) folder_.write("in/" + std::to_string(i), std::string(static_cast<std::size_t>(i), 'x'));
    }
    [[nodiscard]] CommandResult run(const std::string& arguments) const { return clusterloom(arguments, folder_.path()); }
    [[nodiscard]] std::ptrdiff_t starts() const { return std::ranges::count(readFile(folder_.path() / "starts"), '\n'); }

    ScratchFolder folder_;
};

TEST_F(RealCommand, RunsAsOftenAsItSays) {
    writeInputs(20);
    const CommandResult sample = run("real --command 'echo {} >> starts' --inputs in --sample 6 --workers 2 --json");
    EXPECT_THAT(sample.errors, HasSubstr("once for each of 6 of the 20 inputs, on 2 workers. Then it runs a second time for 6"));
    EXPECT_THAT(sample.errors, HasSubstr("The sample of 6 is too small"));
    EXPECT_EQ(starts(), 12);
    EXPECT_THAT(readFile(folder_.path() / "starts"), HasSubstr("in/19\n"));
    EXPECT_TRUE(jsonOf(sample)["makespan"].is_null());

    EXPECT_GT(jsonOf(run("real --command 'echo {} >> starts' --inputs in --sample 6 --workers 1 --all --json"))["makespan"], 0);
    EXPECT_EQ(starts(), 12 + 6 + 20);
}

TEST_F(RealCommand, ANameIsNeverShellText) {
    const std::vector<std::string> names{"a b.txt",         "it's.txt", "\"q\".txt", "$(touch hit).txt", "`touch hit`.txt",
                                         ";touch hit;.txt", "*.txt",    "{}.txt",    "new\nline.txt"};
    for (const std::string& name : names) folder_.write("in/" + name, name);
    for (const std::string command : {"'cp {} out/{/.}.copy'", R"('cp "{}" "out/{/.}.copy"')", R"("cp '{}' 'out/{/.}.copy'")"}) {
        EXPECT_EQ(jsonOf(run("real --inputs in --workers 1 --json --command " + command))["failed"], 0) << command;
        for (const std::string& name : names) {
            const std::filesystem::path copy = folder_.path() / "out" / (name.substr(0, name.size() - 4) + ".copy");
            EXPECT_EQ(readFile(copy), name) << command;
            std::filesystem::remove(copy);
        }
    }
    EXPECT_THAT(run(R"(real --inputs in --command 'sh -c "cat {}"')").errors, HasSubstr("could be read as part of a program"));
    EXPECT_THAT(run("real --inputs in --command 'true;'").errors, HasSubstr("has no {}"));
    EXPECT_FALSE(std::filesystem::exists(folder_.path() / "hit"));
}

TEST_F(RealCommand, AFailingInputIsNamedAndStopsNothing) {
    writeInputs(5);
    const CommandResult result =
        run("real --inputs in --workers 1 --all --keep-as job.json --command 'echo >> starts; test -s {} || { echo one >&2; echo "
            "two >&2; exit 3; }'");
    EXPECT_EQ(result.status, 1);
    EXPECT_THAT(result.errors, HasSubstr("0: the command exited with status 3: one | two"));
    EXPECT_EQ(starts(), 10);
    EXPECT_THAT(run("plan job.json --runs 3").output, HasSubstr("1 of these inputs failed"));
    EXPECT_THAT(run("real --inputs in --command no-such-program").errors, HasSubstr("every input of the sample failed"));
}

TEST_F(RealCommand, ASavedCommandRunsOnlyIfItIsGivenAgain) {
    writeInputs(4);
    const std::string command = " --command 'echo {} >> starts' --json";
    const nlohmann::json measured =
        jsonOf(run("real --inputs in --workers 1 --all --keep-as job.json --save run.loom" + command));
    ASSERT_EQ(starts(), 8);
    for (const std::string input : {"job.json", "run.loom"}) {
        EXPECT_THAT(run("real " + input).errors, HasSubstr("runs only when you confirm it"));
        EXPECT_THAT(run("answers " + input).output, HasSubstr("runs only when you confirm it"));
    }
    EXPECT_EQ(jsonOf(run("run job.json --json"))["makespan"], measured["predicted"]);
    EXPECT_EQ(starts(), 8);
    EXPECT_EQ(jsonOf(run("real job.json" + command))["predicted"], measured["predicted"]);
    EXPECT_EQ(starts(), 12);
    EXPECT_THAT(run("real job.json --set workload.items=9" + command).errors, HasSubstr("has 9 items, but there are 4 inputs"));
}

// The shell's parent is the supervisor, whose parent is the program. Should that have ended, no other process gets the signal.
TEST_F(RealCommand, AnInterruptEndsTheChildren) {
    writeInputs(3);
    folder_.write("interrupt.sh", R"(sleep 1000 & echo $! >> starts
program=$(cut -d" " -f4 "/proc/$1/stat")
grep -qx clusterloom "/proc/$program/comm" || exit 1
kill -INT "$program"
wait)");
    const CommandResult result = run("real --inputs in --workers 1 --command 'sh interrupt.sh $PPID {}'");
    EXPECT_THAT(result.errors, HasSubstr("the measurement was stopped"));
    ASSERT_EQ(starts(), 1);
    EXPECT_FALSE(std::filesystem::exists("/proc/" + std::to_string(std::stoi(readFile(folder_.path() / "starts")))));
}

TEST_F(RealCommand, APlanHasTheSizeTheRangeAndTheMemory) {
    folder_.write("job.json", R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=1,cores=4,memory=16GB]",
        "workload": "items[items=100,time=2s,memory=3GB,max-partitions=2000]", "real": {"workers": 4},
        "contention": {"cores": 4, "most": 4, "perNode": true, "steps": [{"kind": "item", "share": 0.2}]},
        "measured": {"computer": "a desktop", "work": "2s", "items": 30, "error": 0.1}})");
    const std::string plan = "plan job.json --set workload.items=1000000 --deadline 8h --no-assumptions";
    const std::string answer = run(plan).output;
    EXPECT_TRUE(answer.starts_with("18 nodes")) << answer;  // 2,000,000 s over 4 x 28,800 s
    EXPECT_THAT(answer, HasSubstr("Expect 7 h to 8.5 h"));
    EXPECT_THAT(answer, HasSubstr("20 nodes are safer"));
    EXPECT_THAT(answer, HasSubstr("1000000 items, and a node has 4 cores"));
    EXPECT_THAT(run("plan job.json --set workload.spread=1 --deadline 1h --runs 5").output, HasSubstr("too few to prove"));
    // One node needs 1,389 h, which no day of the week can say.
    EXPECT_THAT(run(plan + " --set workload.items=10000000 --begins 22:00").output, HasSubstr("57.9 d"));
    // Two inputs at once take 1.8 s each, and one alone 1.7 s, on any number of nodes.
    EXPECT_THAT(run(plan + " --set platform.memory=7GB").output, testing::StartsWith("32 nodes"));
    EXPECT_THAT(run(plan + " --cores 1").output, testing::StartsWith("60 nodes"));
    const std::string rate = "plan job.json --rate 5 --goal 'p99 < 10 s' --runs 5 --no-assumptions";
    EXPECT_THAT(run(rate + " --set measured.longest=40s").output,
                testing::AllOf(testing::StartsWith("3 instances"), HasSubstr("one input of the sample took 40 s")));
    EXPECT_THAT(run(rate + " --cores 1").output, testing::StartsWith("9 instances"));
    EXPECT_THAT(run(rate + " --set platform.memory=4GB").output, testing::StartsWith("9 instances"));
    EXPECT_THAT(run(rate + " --set platform.memory=1GB").errors, HasSubstr("no node can run it"));
    EXPECT_TRUE(run(plan + " --set workload.items=100000000").output.starts_with("1737 nodes"));
    // Every further node makes the items faster, until each has a core.
    EXPECT_THAT(run("plan job.json --set workload.items=16000 --price '1 EUR' --budget '3 EUR' --no-assumptions").output,
                testing::StartsWith("4000 nodes"));
}

// 10,000 items of a second on 84 cores take 120 rounds, however they are grouped.
TEST(PlanGoal, PartitionsOfItemsEndAsSingleItemsWould) {
    const std::string run =
        "run 'items[items=10000,max-partitions=1932]' --platform 'star[nodes=21,cores=4]' --scheduler fifo --json";
    EXPECT_DOUBLE_EQ(nlohmann::json::parse(clusterloom(run).output).at("makespan").get<double>(), 120);
}

TEST(PlanGoal, TheFastestSizeSaysWhereTheSearchEndsBeforeAllTasksHaveRoom) {
    const std::string plan =
        "plan 'items[items=1000,time=1min]' --scheduler fifo --price '1 EUR' --budget '150 EUR' --no-assumptions";
    EXPECT_THAT(clusterloom(plan).output,
                testing::AllOf(testing::StartsWith("1000 nodes"), testing::Not(HasSubstr("not tried"))));
    EXPECT_THAT(clusterloom(plan + " --set workload.spread=0.01 --runs 2").output, HasSubstr("More nodes were not tried"));
}

TEST(PlanGoal, ALimitInAnotherUnitIsMetByTheSameTime) {
    const std::string plan = "plan 'items[items=1,time=973s]' --no-assumptions --goal ";
    EXPECT_EQ(clusterloom(plan + "'makespan <= 16.216666666666665 min'").status, 0);
    EXPECT_EQ(clusterloom(plan + "'makespan <= 16.21666 min'").status, 1);
}

}  // namespace
}  // namespace loom::test
