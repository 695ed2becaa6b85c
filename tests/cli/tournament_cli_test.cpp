// `clusterloom tournament` with files on disk.
#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/features/studies/tournament_file.h"
#include "tests/support/paths.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

// fcfs misses one of two deadlines and sjf none, with equal makespans.
TEST(TournamentCommand, RanksByAMetricOfTheWorkOrByTheOneAskedFor) {
    const ScratchFolder folder;
    folder.write("q.json", R"({"clusterloom": 1, "platform": "star[nodes=1]", "workload": {"tasks": [{"id": "a", "work": 10e9},
        {"id": "b", "work": 100e9, "release": 1, "deadline": 200}, {"id": "c", "work": 10e9, "release": 2, "deadline": 50}]}})");
    for (const std::string command : {"compare", "tournament"}) {
        const auto ask = [&](const char* more) {
            return clusterloom(command + " q.json --schedulers fcfs,sjf --repeat 5 " + more, folder.path());
        };
        EXPECT_THAT(ask("").output, testing::StartsWith("sjf leads in missed deadlines: 0 %, against 50 % under fcfs."));
        EXPECT_THAT(ask("--rank-by wait").output, testing::StartsWith("sjf leads in mean wait: 9 s, against 39 s under fcfs."));
        EXPECT_THAT(ask("--rank-by meanWiat").errors, testing::HasSubstr("meanWait"));
        EXPECT_THAT(ask("--rank-by cost").errors, testing::HasSubstr("prices"));
        folder.write("late.json", R"({"clusterloom": 1, "workload": {"tasks": [{"id": "a", "work": 10e9, "estimate": 5}]}})");
        EXPECT_THAT(clusterloom(command + " late.json --schedulers fcfs,fifo --csv", folder.path()).errors,
                    testing::HasSubstr("different work"));
    }
    const std::string frozen = "tournament '" + sourcePath("tests/fuzz/corpus/tournament/ranked.json") + "'";
    EXPECT_THAT(clusterloom(frozen).output, testing::StartsWith("sjf leads in missed deadlines"));
    EXPECT_THAT(clusterloom(frozen + " --verify").output, testing::StartsWith("10 of 10 runs came out as recorded"));
}

// The log's eight nodes run its two jobs of 100 s together. The default of four nodes would take 200 s.
TEST(TournamentCommand, ASettingChangesTheOwnClusterOfALog) {
    const ScratchFolder folder;
    const std::string job = " 0 0 100 4 -1 -1 4 100 -1 1 1 -1 -1 1 -1 -1 -1\n";
    folder.write("log.swf", "; MaxProcs: 8\n1" + job + "2" + job);
    const std::string options = " log.swf --schedulers fcfs,sjf --rank-by makespan --set platform.latency=0";
    EXPECT_THAT(clusterloom("compare" + options, folder.path()).output,
                testing::StartsWith("All 2 are equal in makespan: 100 s, and no scheduler can be faster."));
    EXPECT_THAT(clusterloom("tournament" + options + " --csv", folder.path()).output,
                testing::HasSubstr("log,own,fcfs,1,100.0,"));
}

TEST(TournamentCommand, WorkersKeepTheFirstNodesAndNameThem) {
    const ScratchFolder folder;
    folder.write("s.json", R"({"clusterloom": 1, "workload": {"tasks": [{"id": "a", "work": 10e9}]},
        "platform": {"nodes": [{"id": "slow"}, {"id": "fast", "speed": 2e9}], "links": {"star": {"bandwidth": 1e9}}}})");
    const std::string command = "tournament s.json --schedulers heft,fifo --csv --workers 1";
    const CommandResult first = clusterloom(command, folder.path());
    EXPECT_THAT(first.output, testing::HasSubstr(",heft,1,10.0,"));
    EXPECT_THAT(first.errors, testing::HasSubstr("keeps slow"));
    EXPECT_THAT(clusterloom(command + " --set cluster.add=-slowest", folder.path()).output, testing::HasSubstr(",heft,1,5.0,"));
}

TEST(CompareCommand, SaysWhichClusterALogGetsAndThatNobodyWaitsThere) {
    const ScratchFolder folder;
    const std::string job = " 0 100 4 -1 -1 4 100 -1 1 1 -1 -1 1 -1 -1 -1\n";
    folder.write("log.swf", "1 0" + job + "2 5" + job);
    const CommandResult idle = clusterloom("compare log.swf", folder.path());
    EXPECT_THAT(idle.output, testing::HasSubstr("No job waits on this cluster; fewer --nodes"));
    EXPECT_THAT(idle.errors, testing::HasSubstr("the log is taken to have run with --platform 'star["));
    const CommandResult full = clusterloom("compare log.swf --platform 'star[nodes=4]'", folder.path());
    EXPECT_THAT(full.output + full.errors, testing::Not(testing::ContainsRegex("No job waits|is taken to have run")));
}

// The scenario and the sentences are those of the page Compare in test_compare_page.cpp. min-min ties with fifo for last.
TEST(CompareCommand, SetsTheBestAgainstTheScenariosOwnScheduler) {
    const ScratchFolder folder;
    folder.write("chain.json", R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=2,latency=0]",
        "workload": {"tasks": [{"id": "s1", "work": 2e9}, {"id": "s2", "work": 2e9}, {"id": "long", "work": 10e9},
                               {"id": "tail", "work": 1e9}], "edges": [{"from": "long", "to": "tail"}]}})");
    EXPECT_THAT(
        clusterloom("compare chain.json", folder.path()).output,
        testing::AllOf(testing::StartsWith("heft ends after 11 s, and no scheduler can be faster. fifo needs 2 s more."),
                       testing::HasSubstr("Under fifo, long starts at 2 s instead of 0 s, behind other tasks, and runs alone.")));
    EXPECT_THAT(clusterloom("compare chain.json --schedulers fastest-node,fifo,heft", folder.path()).output,
                testing::HasSubstr("fifo needs 2 s more."));
}

// Release 1.9 recorded 141 s for genetic, and named no start. Today's default start gives 80 s.
TEST(TournamentCommand, VerifiesTheSearchesOfAnEarlierRelease) {
    const ScratchFolder folder;
    clusterloom("tournament '" + sourcePath("tests/cases/schedulers/files/wide-gather.json") +
                    "' --schedulers 'genetic[start=basic],heft' --repeat 1 --out t.json",
                folder.path());
    const std::string path = (folder.path() / "t.json").string();
    Tournament earlier = loadTournament(path).value();
    EXPECT_EQ(earlier.results.front().makespan, 141);
    earlier.question.schedulers.front() = {"genetic", {}};
    ASSERT_TRUE(saveTournament(earlier, path));
    EXPECT_THAT(clusterloom("tournament t.json --verify", folder.path()).output,
                testing::StartsWith("2 of 2 runs came out as recorded"));
    EXPECT_THAT(clusterloom("tournament --verify '" + sourcePath("tests/fuzz/corpus/tournament/searches-1.9.json") + "'").output,
                testing::StartsWith("10 of 10 runs came out as recorded"));
}

TEST(TournamentCommand, TakesTheSavedSchedulersAsCompareDoes) {
    const ScratchFolder folder;
    folder.write("s.json",
                 R"({"clusterloom": 1, "workload": "montage", "comparison": {"schedulers": ["olb", "met", "system spark"]}})");
    for (const char* command : {"tournament s.json --repeat 1", "compare s.json --network max-min"}) {
        const auto said = clusterloom(command, folder.path());
        EXPECT_THAT(said.output, testing::AllOf(testing::HasSubstr("olb"), testing::Not(testing::HasSubstr("cpop"))));
        EXPECT_THAT(said.errors, testing::HasSubstr("system spark"));
    }
}

TEST(TournamentCommand, WritesOneFileThatMovesVerifiesAndKeepsItsInputs) {
    const ScratchFolder folder, elsewhere;
    const std::string script = readFile(sourcePath("examples/10-write-your-own/fifo.lua"));
    folder.write("my.lua", script);
    const std::string ask =
        "tournament 'cholesky[tiles=3]' --platforms 'own,star[nodes=2]' --schedulers heft,random,my.lua --repeat 5 --json ";
    const CommandResult one = clusterloom(ask + "--jobs 1 --out a.json", folder.path());
    ASSERT_EQ(one.status, 0) << one.errors;
    EXPECT_EQ(clusterloom(ask + "--jobs 4 --out b.json", folder.path()).output, one.output);
    const std::string file = readFile(folder.path() / "a.json");
    EXPECT_EQ(readFile(folder.path() / "b.json"), file);
    for (const char* refused : {"--out my.lua", "--seed 2 --out a.json"})
        EXPECT_THAT(clusterloom(ask + refused, folder.path()).errors, testing::HasSubstr("would be lost"));
    EXPECT_EQ(readFile(folder.path() / "a.json"), file);

    elsewhere.write("my.lua", script);
    const std::string moved = "tournament '" + elsewhere.write("a.json", "\xEF\xBB\xBF" + file).string() + "' ";
    EXPECT_EQ(clusterloom(moved + "--again --json").output, one.output);
    EXPECT_THAT(clusterloom(moved + "--verify").output, testing::StartsWith("30 of 30 runs came out as recorded"));
    EXPECT_THAT(clusterloom(moved + "--csv").output,
                testing::StartsWith("workflow,cluster,scheduler,seed,makespan,fingerprint,failure\n"));
    elsewhere.write("my.lua", script + "-- changed\n");
    const CommandResult changed = clusterloom(moved + "--verify");
    EXPECT_EQ(changed.status, 1);
    EXPECT_THAT(changed.errors, testing::HasSubstr("my.lua: has changed"));
}

using testing::HasSubstr;

// A task of 6 flop takes 2 s on the first node and 6 s on the second.
constexpr const char* kOneTask = " 'chain[tasks=1,work=6]' --platform 'star[nodes=2,speeds=3;1]' ";

TEST(TournamentCommand, AnEditedScriptIsNoticedAndRunsAgain) {
    const ScratchFolder folder;
    const auto call = [&](const std::string& words) { return clusterloom("tournament " + words, folder.path()); };
    const std::string ask = std::string(kOneTask) + "--scheduler heft --scheduler my.lua --seeds 5 --compute slots --out ";
    folder.write("my.lua", "function plan() schedule.place(1, 1) end");
    EXPECT_THAT(call(ask + "t.json").output,
                testing::AllOf(HasSubstr("change nothing for 2 of 2"), HasSubstr("t.json --verify")));
    folder.write("my.lua", "function plan() schedule.place(1, 2) end");
    EXPECT_THAT(call("t.json").errors, HasSubstr("my.lua: has changed"));
    EXPECT_THAT(call(ask + "t.json").errors, testing::AllOf(HasSubstr("my.lua: has changed"), HasSubstr("--replace")));
    EXPECT_EQ(call(ask + "my.lua --replace").status, 2);
    EXPECT_THAT(call(ask + "t.json --replace").output, HasSubstr("heft is best here: the next, my.lua, takes 200.0 % longer."));
    EXPECT_THAT(call("t.json --table ranks").output, HasSubstr("\nmy.lua,2,2,"));
    EXPECT_THAT(call("t.json --table cases").output,
                testing::StartsWith("workflow,cluster,scheduler,bestRank,worstRank,makespan,"));
    folder.write("my.lua", "function plan() schedule.place(1, 1) end");
    EXPECT_EQ(call("t.json --again --replace").status, 0);
    EXPECT_EQ(call("t.json --verify").status, 0);
}

TEST(TournamentCommand, NoOtherCommandWritesOverItsFile) {
    const ScratchFolder folder;
    ASSERT_EQ(clusterloom("tournament chain --seeds 1 --out t.json", folder.path()).status, 0);
    const std::string file = readFile(folder.path() / "t.json");
    for (const std::string command : {"adversary heft cpop --evaluations 9 --out", "generate chain", "convert chain",
                                      "run chain --save", "run chain --trace", "run chain --report", "run chain --player"}) {
        const CommandResult result = clusterloom(command + " t.json", folder.path());
        EXPECT_EQ(result.status, 2) << command;
        EXPECT_THAT(result.errors, HasSubstr("is a saved tournament")) << command;
    }
    EXPECT_EQ(readFile(folder.path() / "t.json"), file);
}

TEST(TournamentCommand, ACsvFileGetsTheTable) {
    const ScratchFolder folder;
    const auto call = [&](const std::string& words) { return clusterloom("tournament " + words, folder.path()); };
    ASSERT_EQ(call("chain --seeds 2 --out t.json").status, 0);
    for (const std::string table : {"--table ranks", "--csv"}) {
        EXPECT_EQ(call("t.json --out r.csv " + table).status, 0);
        EXPECT_EQ(readFile(folder.path() / "r.csv"), call("t.json " + table).output);
    }
    EXPECT_THAT(call("t.json --table ranks").output,
                testing::StartsWith("scheduler,bestRank,worstRank,makespan,ratio,ratioLow,ratioHigh,fastest,failures,failure\n"));
    folder.write("w.csv", "task,runtime\na,1\n");
    EXPECT_THAT(call("w.csv --csv --out w.csv").errors, HasSubstr("would be lost"));
}

TEST(TournamentCommand, SaysWhoIsAheadByWhichTestAndWhereSeedsChangeNothing) {
    const ScratchFolder folder;
    folder.write("slow.lua", "function plan() schedule.place(1, 2) end");
    const std::string ask = std::string("tournament --schedulers heft,cpop,slow.lua --seeds 5") + kOneTask;
    EXPECT_THAT(clusterloom(ask, folder.path()).output,
                testing::AllOf(HasSubstr("paired t-test"), testing::ContainsRegex("heft .* 0  slow.lua\n"),
                               testing::ContainsRegex("cpop .* 0  all below\n"), testing::Not(HasSubstr("own cluster"))));
    EXPECT_THAT(clusterloom(ask + "--json", folder.path()).output,
                testing::ContainsRegex("\"aheadOf\": \\[\\s*\"slow.lua\"\\s*\\]"));
    EXPECT_THAT(clusterloom("tournament chain montage --seeds 5").output,
                testing::AllOf(HasSubstr("change nothing in 1 of 2 cases:"), HasSubstr("own cluster: star[nodes=4]\n")));
}

// Programs rely on these. In a comparison one bad script leaves the rows of the others; in a tournament a failure is a result.
TEST(AllCommands, ABadScriptIsNamedAndKeepsItsExitStatus) {
    const ScratchFolder folder;
    for (const auto& [command, failing, unloadable] : {std::tuple<std::string, int, int>("run", 2, 2),
                                                       {"schedule", 2, 2},
                                                       {"answers", 2, 2},
                                                       {"ties", 1, 2},
                                                       {"compare", 1, 1},
                                                       {"sweep", 1, 2},
                                                       {"tournament --scheduler heft", 0, 2}}) {
        for (const auto& [script, status] :
             {std::pair("function plan() error('no') end", failing), {"function plan(", unloadable}}) {
            folder.write("my.lua", script);
            const CommandResult result = clusterloom(command + kOneTask + "--scheduler my.lua", folder.path());
            EXPECT_EQ(result.status, status) << command;
            EXPECT_THAT(result.errors, HasSubstr("my.lua:1"));
            EXPECT_THAT(result.output, testing::Not(HasSubstr("0 B")));
        }
    }
}

TEST(AllCommands, ShareHelpSpellingsAndWarnings) {
    const ScratchFolder folder;
    folder.write("w.dot", "digraph { a -> b }");
    for (const std::string command : {"compare", "sweep", "tournament"}) {
        EXPECT_THAT(clusterloom(command + " --help").output, HasSubstr("Which of the three"));
        EXPECT_THAT(clusterloom(command + " w.dot", folder.path()).errors, HasSubstr("warning: w")) << command;
        EXPECT_THAT(clusterloom(command + " w.dot --assume runtime=7s --seeds 2 --csv", folder.path()).output,
                    HasSubstr(",14.0,"));
    }
    EXPECT_THAT(clusterloom(std::string("tournament --csv --set workload.work=21") + kOneTask).output, HasSubstr(",heft,1,7.0,"));
    EXPECT_EQ(clusterloom("tournament chain --set seed=2").status, 2);
    EXPECT_EQ(clusterloom("run chain --lang zh_CN").status, 0);
}

TEST(DivergeCommand, SeesSecondAttemptsAndOtherStarts) {
    const ScratchFolder folder;
    const std::string fifo = readFile(sourcePath("examples/10-write-your-own/fifo.lua"));
    folder.write("a.lua", fifo);
    folder.write("b.lua", fifo + "function second_attempt() end");
    EXPECT_THAT(
        clusterloom("diverge '" + sourcePath("examples/16-backup-copies/scenario.json") + "' a.lua b.lua", folder.path()).output,
        HasSubstr("a.lua: a speculative attempt at"));
    // c fits into the gap before b, or is appended.
    folder.write("w.dot", "digraph { a -> b; c }");
    const std::string plan = "function plan() schedule.place(1, 1) schedule.place(2, 2) schedule.place(3, 2) end";
    folder.write("a.lua", plan);
    folder.write("b.lua", plan + " insertion = false");
    EXPECT_THAT(clusterloom("diverge w.dot a.lua b.lua --assume runtime=1s", folder.path()).output,
                HasSubstr("the first 2 decisions"));
}

}  // namespace
}  // namespace loom::test
