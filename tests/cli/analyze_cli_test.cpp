// `clusterloom analyze`, and the options that resize a cluster or change its tasks. The expected times are worked out by hand.
#include <gmock/gmock.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tests/cli/command_results.h"

namespace loom::test {
namespace {

using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class AnalyzeCommand : public testing::Test {
protected:
    // The build ran on two workers. Its longest chain is slow.o and app, with 8 + 2 s, and its work is 14 s.
    AnalyzeCommand() {
        folder_.write(
            ".ninja_log",
            "# ninja log v5\n0\t2000\t0\ta.o\ta\n0\t2000\t0\tb.o\tb\n2000\t10000\t0\tslow.o\tc\n10000\t12000\t0\tapp\td\n");
        folder_.write("build.ninja", "build a.o: cc\nbuild b.o: cc\nbuild slow.o: cc\nbuild app: link a.o b.o slow.o\n");
        folder_.write("tests.json", R"({"a.py::x": 30, "a.py::y": 30, "b.py::x": 20, "c.py::x": 20, "d.py::x": 20})");
    }
    [[nodiscard]] CommandResult run(const std::string& arguments) const { return clusterloom(arguments, folder_.path()); }
    [[nodiscard]] nlohmann::json data(const std::string& arguments) const { return jsonOf(run(arguments + " --json")); }

    ScratchFolder folder_;
};

TEST_F(AnalyzeCommand, ReplaysABuildAndNamesItsLimit) {
    EXPECT_THAT(run("analyze .").output,
                StartsWith("On 2 workers, the run takes 12 s (recorded: 12 s); its critical path limits it"));
    EXPECT_EQ(run("build.ninja").status, 2);
    EXPECT_EQ(run(".ninja_log").output, run("analyze .").output);
    const nlohmann::json build = data("analyze . --price '3600 USD'");
    EXPECT_EQ(build["curve"][0], nlohmann::json({{"workers", 1}, {"time", 14}, {"range", {14, 14}}, {"cost", 14}}));
    EXPECT_EQ(build["enoughWorkers"], 3);
    EXPECT_EQ(build["leastTime"], 10);
    EXPECT_EQ(build["criticalPath"]["work"], 10);
    EXPECT_EQ(build["criticalPath"]["waitingForCore"], 2);
    EXPECT_EQ(build["criticalPath"]["tasks"][0]["task"], "slow.o");
}

TEST_F(AnalyzeCommand, EachChangeGivesItsTimeWhenItIsMade) {
    for (const std::string input : {".", "tests.json --workers 4", "montage --scheduler fifo"}) {
        const nlohmann::json analysis = data("analyze " + input);
        EXPECT_FALSE(analysis["changes"].empty()) << input;
        for (const nlohmann::json& change : analysis["changes"]) {
            std::string command =
                "run " + input.substr(0, change["set"].contains("cluster.workers") ? input.find(" --w") : input.size());
            if (change["set"].contains("scheduler")) command = command.substr(0, command.find(" --s"));
            for (const auto& [path, value] : change["set"].items())
                command += " --set '" + path + "=" + value.get<std::string>() + "'";
            EXPECT_EQ(data(command)["makespan"], change["time"]) << command;
        }
    }
}

TEST_F(AnalyzeCommand, ThePartsOfThePathAddUpOnOneScreen) {
    for (const std::string& input :
         {std::string("montage"), example("02-image-recognition"), std::string("tests.json --setup 5s"),
          std::string("layered[tasks=60] --fail 'n0 crashes at 5 s, back after 1 s'")}) {
        const nlohmann::json analysis = data("analyze " + input);
        double sum = 0;
        for (const char* part : {"work", "waitingForData", "waitingForCore", "outsideTasks", "failures"})
            sum += analysis["criticalPath"][part].get<double>();
        EXPECT_NEAR(sum, analysis["time"].get<double>(), 1e-6) << input;
        EXPECT_LE(std::ranges::count(run("analyze " + input).output, '\n'), 25) << input;
    }
}

TEST_F(AnalyzeCommand, BracketsWhatItDoesNotKnow) {
    std::filesystem::remove(folder_.path() / "build.ninja");
    const nlohmann::json build = data("analyze .ninja_log --workers 4");
    EXPECT_EQ(build["time"], 12);
    EXPECT_EQ(build["timeIfIndependent"], 8);
    EXPECT_THAT(run(".ninja_log").output, HasSubstr("build.ninja beside the log would state them"));
}

TEST_F(AnalyzeCommand, TheLoadLimitsTestsUntilOneFileDoes) {
    EXPECT_EQ(data("analyze tests.json")["limit"], "load");
    const nlohmann::json wide = data("analyze tests.json --workers 5");
    EXPECT_EQ(wide["limit"], "path");
    EXPECT_THAT(wide["changes"].dump(), HasSubstr("Split a.py into its tests"));
}

TEST_F(AnalyzeCommand, OptionsResizeTheClusterAndChangeTheTasks) {
    for (const auto& [options, makespan] : {std::pair("--workers 1", 14),
                                            {"--nodes 3 --set seed=2", 10},
                                            {"--nodes 1 --cores 3", 10},
                                            {"--workers 1 --speedup 'slow*=4'", 8},
                                            {"--workers 1 --speedup link=0.5 --speedup a.o=2", 15},
                                            {"--workers 3 --setup 1min", 70}})
        EXPECT_EQ(data(std::string("run . ") + options)["makespan"], makespan) << options;
    for (const auto& [options, cause] : {std::pair("--speedup ld=2", "'ld'"),
                                         {"--speedup cc=0", "--speedup"},
                                         {"--workers 0", "--workers"},
                                         {"--setup soon", "--setup"},
                                         {"--workers 2 --nodes 3", "--workers/--nodes"}}) {
        const CommandResult refused = run(std::string("run . ") + options);
        EXPECT_EQ(refused.status, 2) << options;
        EXPECT_THAT(refused.errors, HasSubstr(cause));
    }
}

TEST_F(AnalyzeCommand, APlanForTestsWritesItsShards) {
    const CommandResult plan = run("plan tests.json --deadline 65s --shards out");
    ASSERT_EQ(plan.status, 0) << plan.errors;
    std::vector<std::string> shards;
    for (const auto& entry : std::filesystem::directory_iterator(folder_.path() / "out"))
        shards.push_back(readFile(entry.path()));
    EXPECT_THAT(shards, testing::UnorderedElementsAre("a.py\n", "b.py\nc.py\nd.py\n"));
}

TEST_F(AnalyzeCommand, APlanSaysHowToSplitAFileThatTakesTooLong) {
    const std::string split = " --assume 'split=*'";
    EXPECT_THAT(run("plan tests.json --deadline 35s").output,
                HasSubstr("The limit is a.py, whose tests run on one node;" + split));
    EXPECT_THAT(run("plan tests.json --deadline 35s" + split).output, StartsWith("5 nodes finish within 35 s"));
    EXPECT_THAT(run("plan tests.json --deadline 25s" + split).output, HasSubstr("only shorter tasks or faster cores help"));
}

TEST_F(AnalyzeCommand, TheRecordedProgramIsTheKindOfTasksThatAreNamedAfterTheirInput) {
    folder_.write("flow.json", R"({"schemaVersion": "1.5", "workflow": {
        "specification": {"tasks": [{"id": "a", "name": "map_liver_ID1", "parents": [], "children": []},
                                    {"id": "b", "name": "map_heart_ID2", "parents": [], "children": []},
                                    {"id": "c", "name": "sum_ID3", "parents": [], "children": []}]},
        "execution": {"tasks": [{"id": "a", "runtimeInSeconds": 5, "command": {"program": "map"}},
                                {"id": "b", "runtimeInSeconds": 6, "command": {"program": "map"}},
                                {"id": "c", "runtimeInSeconds": 1, "command": "sum it"}]}}})");
    const nlohmann::json step = data("analyze flow.json")["load"]["steps"][0];
    EXPECT_EQ(step["step"], "map");
    EXPECT_EQ(step["time"], 11);
}

TEST_F(AnalyzeCommand, RunKeepsItsDetailsForVerbose) {
    EXPECT_THAT(run("run .").output, Not(HasSubstr("ingerprint")));
    EXPECT_THAT(run("run . --verbose").output, HasSubstr(data("run .")["fingerprint"].get<std::string>()));
}

TEST_F(AnalyzeCommand, ASavedRunNeedsNoneOfItsFiles) {
    const nlohmann::json first = data("run . --speedup cc=2 --setup 1s --save build.loom");
    std::filesystem::remove(folder_.path() / "build.ninja");
    std::filesystem::remove(folder_.path() / ".ninja_log");
    EXPECT_EQ(data("run build.loom")["fingerprint"], first["fingerprint"]);
    EXPECT_EQ(data("analyze build.loom")["time"], 8);
    EXPECT_EQ(data("analyze build.loom --setup 0")["time"], 7);
    ASSERT_EQ(run("run build.loom --save again.loom").status, 0);
    EXPECT_THAT(run("analyze again.loom").output, StartsWith("On 2 workers, the run takes 8 s (recorded: 12 s)"));
    EXPECT_EQ(run("replay again.loom --check").errors, "");
}

TEST_F(AnalyzeCommand, ASavedRunKeepsTheReportsOfAFolderAndNoOtherFile) {
    for (const std::string suite : {"a", "b"}) {
        std::filesystem::create_directories(folder_.path() / "reports" / suite);
        folder_.write("reports/" + suite + "/TEST.xml",
                      "<testsuite name='" + suite + "'><testcase classname='" + suite + "' name='x' time='30'/></testsuite>");
    }
    folder_.write("reports/settings.xml", "<password/>");
    ASSERT_EQ(run("run reports --save tests.loom").status, 0);
    std::filesystem::remove_all(folder_.path() / "reports");
    EXPECT_EQ(data("plan tests.loom --deadline 40s")["shards"].size(), 2U);
    EXPECT_EQ(run("info tests.loom/workload/TEST.xml/../b/TEST.xml").status, 0);
    EXPECT_THAT(run("info tests.loom/workload/TEST.xml/../settings.xml").errors, HasSubstr("keeps no file"));
}

TEST_F(AnalyzeCommand, ASavedRunKeepsAFolderApartFromItsFirstReport) {
    std::filesystem::create_directory(folder_.path() / "reports");
    folder_.write("reports/a.durations", R"({"a.py::x": 30})");
    folder_.write("reports/b.durations", R"({"b.py::x": 30})");
    folder_.write("both.json", R"({"clusterloom": 1, "platform": "star[nodes=1]", "workloads": [
        {"name": "all", "workload": {"file": "reports"}}, {"name": "first", "workload": {"file": "reports/a.durations"}}]})");
    EXPECT_EQ(data("run both.json --save both.loom")["makespan"], 90);
    EXPECT_EQ(data("run both.loom")["makespan"], 90);
}

TEST_F(AnalyzeCommand, SavedTestsAreDealtWithTheLongestFirstToo) {
    folder_.write("late.json", R"({"a.py::x": 10, "b.py::x": 10, "c.py::x": 20})");
    ASSERT_EQ(run("run late.json --save late.loom").status, 0);
    EXPECT_EQ(data("plan late.loom --deadline 21s")["shards"].size(), 2U);
    folder_.write("scenario.json", R"({"clusterloom": 1, "workload": {"file": "late.json"}})");
    EXPECT_EQ(data("plan scenario.json --deadline 21s")["shards"].size(), 2U);
}

TEST_F(AnalyzeCommand, SeveralRunsOfAPipelineAreServedAsTheyComeAndKeepOnlyTheirOwnGraph) {
    folder_.write("runs.csv",
                  "task_id,dag_id,run_id,start_date,end_date\na,d,1,2026-03-02T08:00,2026-03-02T08:01\n"
                  "a,d,2,2026-03-02T09:00,2026-03-02T09:01\n");
    folder_.write("own.dot", "digraph d { a }");
    folder_.write("other.dot", "digraph e { b }");
    EXPECT_EQ(data("analyze runs.csv")["scheduler"], "fifo");
    ASSERT_EQ(run("run runs.csv --save runs.loom").status, 0);
    EXPECT_THAT(run("info runs.loom").output, HasSubstr("runs.loom/workload/runs.csv/own.dot"));
    EXPECT_THAT(run("info runs.loom/workload/runs.csv/other.dot").errors, HasSubstr("keeps no file"));
}

TEST_F(AnalyzeCommand, TwoSavedBuildsKeepTheirOwnBuildFiles) {
    std::filesystem::create_directory(folder_.path() / "other");
    std::filesystem::copy(folder_.path() / ".ninja_log", folder_.path() / "other");
    folder_.write("other/build.ninja", "build a.o: cc\nbuild b.o: cc\nbuild slow.o: cc a.o\nbuild app: link slow.o\n");
    folder_.write("both.json", R"({"clusterloom": 1, "platform": "star[nodes=8]", "scheduler": "fifo", "workloads": [
        {"name": "one", "workload": {"file": ".ninja_log"}}, {"name": "two", "workload": {"file": "other"}}]})");
    EXPECT_EQ(data("run both.json --save both.loom")["makespan"], 12);
    std::filesystem::remove_all(folder_.path() / "other");
    EXPECT_EQ(data("run both.loom")["makespan"], 12);
}

TEST_F(AnalyzeCommand, ASavedRunReadsNoFileOfDependenciesFromDisk) {
    std::filesystem::rename(folder_.path() / "build.ninja", folder_.path() / "moved.ninja");
    ASSERT_EQ(run("run .ninja_log --assume dependencies=moved.ninja --save named.loom").status, 0);
    ASSERT_EQ(run("run .ninja_log --save alone.loom").status, 0);
    EXPECT_THAT(run("run alone.loom --assume dependencies=moved.ninja").errors, HasSubstr("reads none from disk"));
    std::filesystem::remove(folder_.path() / "moved.ninja");
    EXPECT_EQ(data("run named.loom --workers 3")["makespan"], 10);
}

}  // namespace
}  // namespace loom::test
