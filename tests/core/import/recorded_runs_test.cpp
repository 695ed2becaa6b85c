// Records of builds, test suites and pipelines, with the files that state their dependencies.
#include <gmock/gmock.h>

#include <set>

#include "core/features/readers/tool_run.h"
#include "tests/core/import/job_text.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;

class RecordedFiles : public testing::Test {
protected:
    void write(const std::string& name, const std::string& content) const {
        std::filesystem::create_directories((folder_.path() / name).parent_path());
        folder_.write(name, content);
    }
    [[nodiscard]] Result<ImportedWorkload> open(const std::string& name, const Assumptions& assume = {}) const {
        return importWorkload((folder_.path() / name).string(), assume);
    }

    // The dependencies in alphabetical order, with a question mark if they are assumed; or the error.
    [[nodiscard]] std::string dependencies(const std::string& name, const Assumptions& assume = {}) const {
        const Result<ImportedWorkload> workload = open(name, assume);
        if (!workload) return workload.error().text();
        const TaskGraph& graph = *workload->graph;
        std::set<std::string> edges;
        for (std::size_t edge = 0; edge < graph.edgeCount(); ++edge)
            edges.insert(std::string(graph.name(graph.source(EdgeId(edge)))) + ">" +
                         std::string(graph.name(graph.target(EdgeId(edge)))));
        std::string text = replayOf(workload).missingDependencies.empty() ? "" : "?";
        for (const std::string& edge : edges) text += (text.empty() ? "" : ", ") + edge;
        return text;
    }

    static RecordedReplay replayOf(const Result<ImportedWorkload>& workload) {
        EXPECT_TRUE(workload && workload->report.replay);
        return workload ? workload->report.replay.value_or(RecordedReplay()) : RecordedReplay();
    }

    // Jobs of GitHub or GitLab that ran one after another, so that only a file can tell which waited for which.
    void writeJobs(const std::vector<std::string>& names, bool isGitlab) const {
        std::string jobs;
        for (std::size_t i = 0; i < names.size(); ++i) {
            const std::string minute = "'2026-03-02T08:" + std::to_string(10 + i);
            jobs += std::string(i > 0 ? "," : "") + "{'name': '" + names[i] + "', 'created_at': " + minute +
                    ":00Z', 'started_at': " + minute + ":00Z', " +
                    (isGitlab ? "'stage': 's', 'finished_at': " : "'completed_at': ") + minute + ":50Z'}";
        }
        write("jobs.json", quoted(isGitlab ? "[" + jobs + "]" : "{'jobs': [" + jobs + "]}"));
    }

private:
    ScratchFolder folder_;
};

constexpr const char* kSmallNinjaLog =
    "# ninja log v5\n0\t1000\t0\tgen.h\ta\n0\t1000\t0\tgen.c\ta\n0\t3000\t0\tmy "
    "b.o\tb\n1000\t3000\t0\ta.o\tc\n3500\t4500\t0\tapp\td\n";

TEST_F(RecordedFiles, NinjaFollowsIncludesPhonyTargetsAndEscapes) {
    write(".ninja_log", kSmallNinjaLog);
    write("rules.ninja", "ext = o\nrule cc\n  command = cc $in\n");
    write("build.ninja",
          "include rules.ninja\n# a comment $\nbuild gen.c | gen.h: gen\nbuild headers: phony gen.h\n"
          "build ./a.${ext}: cc a.c || $\n    headers\nbuild my$ b.$ext: cc b.c\nbuild app: link a.o my$ b.o\ndefault app\n");
    EXPECT_EQ(dependencies(""), "a.o>app, gen.c>a.o, my b.o>app");
    const auto build = open("");
    // No command ran for half a second, which stays as a fixed part.
    ASSERT_EQ(jobsOf(build), "gen.c@0.5+1x1 my b.o@0.5+3x1 a.o@0.5+2x1 app@0.5+1x1");
    EXPECT_EQ(replayOf(build).cores, 2U);
    EXPECT_EQ(build->recordedMakespan(), 4.5);
    EXPECT_EQ(build->graph->kindName(build->graph->kind(TaskId(1))), "cc");
}

TEST_F(RecordedFiles, WithoutItsBuildFileANinjaLogAssumesTheRecordedOrder) {
    write(".ninja_log", kSmallNinjaLog);
    EXPECT_EQ(dependencies(".ninja_log"), "?, a.o>app, gen.h>a.o, my b.o>app");
    Assumptions independent;
    independent.dependencies = kNoDependencies;
    EXPECT_EQ(dependencies(".ninja_log", independent), "");
}

TEST_F(RecordedFiles, ANinjaLogOfSeveralBuildsKeepsTheLastTimesAndHasNoRecordedTime) {
    write(".ninja_log", "# ninja log v6\n0\t2000\t0\ta.o\ta\n2000\t3000\t0\tapp\tb\n0\t9\t0\told.o\tc\n0\t5000\t0\ta.o\ta\n");
    write("build.ninja", "build a.o: cc a.c\nbuild app: link a.o\nbuild docs: doxygen\n");
    const auto build = open("");
    ASSERT_EQ(jobsOf(build), "a.o@0+5x1 app@0+1x1");
    EXPECT_FALSE(build->recordedMakespan());
    for (const char* line : {"the log is of several builds", "1 command of the log is no longer", "1 command of the default"})
        EXPECT_TRUE(says(build->warnings, line)) << line;
}

TEST_F(RecordedFiles, OneCommandThatIsBuiltAgainAddsNoWorker) {
    std::string log = "# ninja log v5\n";
    for (int i = 0; i < 20; ++i)
        log += std::to_string(10'000 * i) + "\t" + std::to_string(10'000 * (i + 1)) + "\t" +
               std::to_string(1'772'442'010 + 10 * i) + "000000000\t" + std::to_string(i) + ".o\tx\n";
    write(".ninja_log", log + "0\t10000\t1772450000000000000\t7.o\ty\n");
    EXPECT_EQ(replayOf(open("")).cores, 1U);
    EXPECT_FALSE(open("")->recordedMakespan());
    write(".ninja_log", log + "200000\t210000\t1772442210500000000\tlate.o\ty\n");
    EXPECT_EQ(open("")->recordedMakespan(), 210) << "half a second of skew is no other build";
}

TEST_F(RecordedFiles, DependenciesLeadThroughACommandOfAnotherBuild) {
    std::string log = "# ninja log v5\n", build = "default t0\nbuild old: cc t1\nbuild t2: cc old\n";
    for (int i = 0; i < 12; ++i) {
        log += std::to_string(10'000 * i) + "\t" + std::to_string(10'000 * (i + 1)) + "\t" +
               std::to_string(1'772'442'010 + 10 * i) + "000000000\tt" + std::to_string(i) + "\tx\n";
        if (i != 2) build += "build t" + std::to_string(i) + ": cc\n";
    }
    write(".ninja_log", log + "20000\t20000\t1772000000000000000\told\ty\n");
    write("build.ninja", build);
    EXPECT_EQ(dependencies(""), "t1>t2");
}

TEST_F(RecordedFiles, NinjaReadsDynamicDependencies) {
    write(".ninja_log", "# ninja log v5\n0\t1000\t0\tm.o\ta\n1000\t2000\t0\tuser.o\tb\n");
    write("build.ninja", "build m.o: cc\n  dyndep = all.dd\nbuild user.o: cc\n  dyndep = all.dd\n");
    EXPECT_TRUE(says(open("")->warnings, "1 dyndep file is missing"));
    write("all.dd", "ninja_dyndep_version = 1\nbuild m.o | m.gcm: dyndep\n  restat = 1\nbuild user.o: dyndep | m.gcm\n");
    EXPECT_EQ(dependencies(""), "m.o>user.o");
}

TEST_F(RecordedFiles, BadNinjaFilesAreRefusedWithTheirPlace) {
    write(".ninja_log", "# ninja log v5\n0\t1000\t0\ta.o\ta\n9\t1\t0\tb.o\tb\n");
    EXPECT_THAT(dependencies(""), HasSubstr(".ninja_log:3:1: expected start, end"));
    write(".ninja_log", kSmallNinjaLog);
    write("build.ninja", "rule cc\nbuild a.o cc\n");
    EXPECT_THAT(dependencies(""), HasSubstr("build.ninja:2:1: expected 'build OUTPUTS"));
    write("build.ninja", "include build.ninja\n");
    EXPECT_THAT(dependencies(""), HasSubstr("include each other without end"));
    write("build.ninja", "build other: cc\n");
    EXPECT_THAT(dependencies(""), HasSubstr("no output in the log is one of"));
}

TEST_F(RecordedFiles, CommandsOfGnuParallelAreIndependentAndTheLastAttemptCounts) {
    write("log",
          "Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand\n"
          "2\t:\t1772442000.000\t1.000\t0\t0\t1\t0\t/bin/gzip b\n1\t:\t1772442000.000\t4.000\t0\t0\t0\t0\t/bin/gzip a\n"
          "2\t:\t1772442001.000\t2.000\t0\t0\t0\t0\t/bin/gzip b\n3\t:\t1772442003.000\t2.000\t0\t0\t0\t0\txz\tc\n");
    const auto log = open("log");
    ASSERT_EQ(jobsOf(log), "/bin/gzip a@0+4x1 /bin/gzip b@0+2x1 xz c@0+2x1");
    EXPECT_EQ(dependencies("log"), "");
    EXPECT_EQ(replayOf(log).cores, 2U);
    EXPECT_TRUE(says(log->warnings, "1 row is replaced"));
}

TEST_F(RecordedFiles, ALogOfGnuParallelFromASpreadsheetIsNoTableOfJobs) {
    write("log.csv", "Command;Seq;Starttime;JobRuntime\na;1;1772442000;1,5\nb;2;1772442001,5;2\n");
    EXPECT_EQ(jobsOf(open("log.csv")), "a@0+1.5x1 b@0+2x1");
}

TEST_F(RecordedFiles, TheSleepOfGnuParallelOnOneWorkerIsNoFixedPart) {
    write("log",
          "Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand\n"
          "1\t:\t1772442000\t1\t0\t0\t0\t0\ta\n2\t:\t1772442001.5\t1.5\t0\t0\t0\t0\tb\n3\t:\t1772442008\t1\t0\t0\t0\t0\tc\n");
    EXPECT_EQ(jobsOf(open("log")), "a@5+1x1 b@5+1.5x1 c@5+1x1");
}

TEST_F(RecordedFiles, ARunThatIsAppendedADayLaterCountsWithoutThePause) {
    write("log",
          "Seq\tHost\tStarttime\tJobRuntime\tSend\tReceive\tExitval\tSignal\tCommand\n"
          "1\t:\t1772442000\t10\t0\t0\t0\t0\ta\n1\t:\t1772528410\t20\t0\t0\t0\t0\tb\n");
    ASSERT_EQ(jobsOf(open("log")), "a@0+10x1 b@0+20x1");
    EXPECT_TRUE(says(open("log")->warnings, "nothing was queued or running for "));
}

TEST_F(RecordedFiles, ASuiteKeepsItsInheritedTests) {
    write("a.xml", quoted("<testsuite name='A' time='10'><testcase classname='A' name='x' time='1'/>"
                          "<testcase classname='Base' name='y' time='1'/></testsuite>"));
    EXPECT_EQ(jobsOf(open("a.xml")), "A@0+10x1");
}

TEST_F(RecordedFiles, AFileThatIsLongerThanItsRunIsSpread) {
    write("a.xml", quoted("<testsuite name='pytest' time='10'><testcase classname='a' name='x' time='9'/>"
                          "<testcase classname='a' name='y' time='9'/></testsuite>"));
    EXPECT_EQ(replayOf(open("a.xml")).cores, 2U);
    EXPECT_EQ(jobsOf(open("a.xml")), "a.py::x@0+9x1 a.py::y@0+9x1");
}

TEST_F(RecordedFiles, TestsOfPytestCountByFileUnlessSplit) {
    write("junit.xml", quoted("<testsuites><testsuite name='pytest' time='8'><testcase classname='t.test_a.TestX' name='one' "
                              "time='1'/><testcase classname='t.test_a' name='two' time='2'/>"
                              "<testcase classname='t.test_b' name='one' time='4'/></testsuite></testsuites>"));
    EXPECT_EQ(jobsOf(open("junit.xml")), "t/test_a.py@1+3x1 t/test_b.py@1+4x1");
    Assumptions assume;
    assume.split = {"*_a.py"};
    EXPECT_EQ(jobsOf(open("junit.xml", assume)), "t/test_a.py::TestX::one@1+1x1 t/test_a.py::two@1+2x1 t/test_b.py@1+4x1");
    assume.split = {"c*"};
    EXPECT_THAT(jobsOf(open("junit.xml", assume)), HasSubstr("no test file or suite fits 'c*'"));
}

TEST_F(RecordedFiles, AFolderOfReportsCountsEachTestOnceAndEachSuiteWithItsSetUp) {
    const std::string first =
        quoted("<testsuite name='A' time='1,200.5'><testcase classname='A' name='x' time='0,5'/></testsuite>");
    write("a/TEST-A.xml", first);
    write("again/TEST-A.xml", first);
    write("b/TEST-B.xml", quoted("<testsuite name='B'><testcase classname='B' name='x' time='2'/></testsuite>"));
    write("pom.xml", "<project/>");
    const auto tests = open("");
    ASSERT_EQ(jobsOf(tests), "A@0+1200.5x1 B@0+2x1");
    EXPECT_TRUE(says(tests->warnings, "1 test is in several reports"));
    EXPECT_TRUE(says(tests->warnings, "1 file of the folder is no report"));
    write("b/TEST-B.xml", quoted("<testsuite name='B'>\n<testcase name='x' time='long'/></testsuite>"));
    EXPECT_TRUE(says(open("")->warnings, "1 test has no readable time and counts as 0 s"));
}

TEST_F(RecordedFiles, DurationsOfPytestSplitHaveTwoForms) {
    for (const char* text : {"{'a.py::x': 1, 'a.py::y[1::2]': 2, 'b.py::x': 4}", "[['a.py::x', 3], ['b.py::x', 4]]"}) {
        write(".test_durations", quoted(text));
        EXPECT_EQ(jobsOf(open(".test_durations")), "a.py@0+3x1 b.py@0+4x1");
    }
}

TEST_F(RecordedFiles, DbtBuildWaitsForTestsAndLooksThroughEphemeralModels) {
    const auto result = [](const std::string& id, int start) {
        return "{'unique_id': '" + id +
               "', 'status': 'success', 'thread_id': 'T1', 'execution_time': 1, 'timing': [{'started_at': " +
               "'2026-03-02T08:00:0" + std::to_string(start) + "Z', 'completed_at': '2026-03-02T08:00:0" +
               std::to_string(start + 1) + "Z'}]}";
    };
    const auto writeResults = [&](const std::string& command) {
        write("target/run_results.json",
              quoted("{'metadata': {'dbt_schema_version': 'https://schemas.getdbt.com/dbt/run-results/v6.json'}, 'results': [" +
                     result("model.p.a", 0) + "," + result("test.p.t", 1) + "," + result("model.p.b", 2) +
                     "], 'args': {'threads': 4, 'which': '" + command + "'}}"));
    };
    writeResults("build");
    EXPECT_EQ(dependencies(""), "?, model.p.a>test.p.t, test.p.t>model.p.b");
    write("target/manifest.json", quoted("{'nodes': {'model.p.a': {}, 'test.p.t': {'depends_on': {'nodes': ['model.p.a']}},"
                                         "'model.p.e': {'depends_on': {'nodes': ['model.p.a']}},"
                                         "'model.p.b': {'depends_on': {'nodes': ['model.p.e']}}}}"));
    EXPECT_EQ(dependencies(""), "model.p.a>model.p.b, model.p.a>test.p.t, test.p.t>model.p.b");
    EXPECT_EQ(replayOf(open("")).cores, 4U);
    writeResults("run");
    EXPECT_EQ(dependencies(""), "model.p.a>model.p.b, model.p.a>test.p.t");
}

TEST_F(RecordedFiles, GithubJobsFollowNeedsThroughMatricesAndCalledWorkflows) {
    writeJobs({"Build x64", "lint", "test (1)", "test (2)", "ship / push"}, false);
    write(
        ".github/workflows/ci.yml",
        "jobs:\n  build: {name: 'Build ${{ matrix.cpu }}'}\n  lint: {}\n  test: {needs: build, strategy: {matrix: {n: [1, 2]}}}\n"
        "  ship: {needs: [lint], uses: ./.github/workflows/ship.yml}\n");
    write(".github/workflows/ship.yml", "jobs:\n  push: {}\n");
    EXPECT_EQ(dependencies("jobs.json"), "Build x64>test (1), Build x64>test (2), lint>ship / push");
}

TEST_F(RecordedFiles, AWorkflowThatLacksAJobIsNotUsed) {
    writeJobs({"a", "b"}, false);
    write("ci.yml", "jobs:\n  a: {}\n");
    EXPECT_EQ(dependencies("jobs.json"), "?, a>b");
    EXPECT_THAT(inEnglish(open("jobs.json")->warnings), testing::Contains(HasSubstr("ci.yml' is not used, as it lacks 'b'")));
    Assumptions assume;
    assume.dependencies = "missing.yml";
    EXPECT_THAT(dependencies("jobs.json", assume), HasSubstr("missing.yml: "));
}

TEST_F(RecordedFiles, GitlabJobsFollowStagesUnlessTheyHaveNeeds) {
    writeJobs({"make", "docs", "unit 1/2", "unit 2/2", "lint"}, true);
    write(".gitlab-ci.yml",
          "stages: [one, two]\n.early: {stage: one}\nmake: {extends: .early}\ndocs: {stage: one}\n"
          "unit: {stage: two, parallel: 2, needs: [{job: make}]}\nlint: {stage: two}\n");
    EXPECT_EQ(dependencies("jobs.json"), "docs>lint, make>lint, make>unit 1/2, make>unit 2/2");
}

TEST_F(RecordedFiles, NextflowTasksWaitForTheirOwnSampleInEachFormOfTheDag) {
    write("trace.txt",
          "name\tsubmit\tcomplete\trealtime\nW:A (x)\t1772442000000\t1772442010000\t10000\n"
          "W:A (y)\t1772442010000\t1772442020000\t10000\nW:B (y)\t1772442020000\t1772442030000\t10000\n"
          "W:B (x)\t1772442020000\t1772442030000\t10000\nALL\t1772442030000\t1772442040000\t10000\n");
    for (const char* dag :
         {"digraph dag { v0 [label='W:A']; v1 [shape=point,label='']; v2 [label='W:B']; v3 [label='ALL']; v0->v1->v2; v0->v3 }",
          "flowchart TB\n subgraph W\n v0([A])\n v2([B])\n end\n v1(( ))\n v3([ALL])\n v0 --> v1\n v1 -->|x| v2\n v0 --> v3\n"}) {
        write("dag.mmd", quoted(dag));
        EXPECT_EQ(dependencies("trace.txt"), "W:A (x)>ALL, W:A (x)>W:B (x), W:A (y)>ALL, W:A (y)>W:B (y)") << dag;
    }
}

TEST_F(RecordedFiles, NextflowTasksWithOtherTagsWaitForAllWithAWarning) {
    write("trace.txt", "name\trealtime\nA (x)\t1s\nA (y)\t1s\nB (x1)\t1s\nB (y)\t1s\n");
    write("dag.dot", quoted("digraph dag { v0 [label='A']; v1 [label='B']; v0->v1 }"));
    EXPECT_EQ(dependencies("trace.txt"), "A (x)>B (x1), A (y)>B (x1), A (y)>B (y)");
    EXPECT_TRUE(says(open("trace.txt")->warnings, "1 task shares no tag"));
}

TEST_F(RecordedFiles, SeparateRunsOfAirflowKeepTheirArrivals) {
    write("tasks.csv",
          "task_id,dag_id,run_id,start_date,end_date\na,d,1,2026-03-02T08:00:00,2026-03-02T08:01:00\n"
          "b,d,1,2026-03-02T08:01:00,2026-03-02T08:02:00\nc,d,1,2026-03-02T08:02:00,2026-03-02T08:03:00\n"
          "a,d,2,2026-03-02T09:00:00,2026-03-02T09:01:00\n");
    write("d.dot", "INFO - Filling up the DagBag\ndigraph d {\n a -> b\n a -> c\n}\n");
    EXPECT_EQ(dependencies("tasks.csv"), "a>b, a>c");
    EXPECT_EQ(jobsOf(open("tasks.csv")), "a@0+60x1 b@0+60x1 c@0+60x1 a (2)@3600+60x1");
    EXPECT_EQ(replayOf(open("tasks.csv")).runs, 2U);
}

TEST_F(RecordedFiles, JobsWithTheIdOfOneRunAreOneRunWhateverTheirWorkflowIsCalled) {
    write("jobs.json", quoted("[{'run_id': 7, 'workflow_name': 'CI', 'name': 'a', 'started_at': '2026-03-02T08:00:00Z', "
                              "'completed_at': '2026-03-02T08:01:00Z'}, {'run_id': 7, 'workflow_name': 'ci', 'name': 'b', "
                              "'started_at': '2026-03-02T08:01:00Z', 'completed_at': '2026-03-02T08:02:00Z'}]"));
    EXPECT_EQ(replayOf(open("jobs.json")).runs, 1U);
}

TEST_F(RecordedFiles, AWorkflowOfAnotherNameIsNotUsedUnlessItIsNamed) {
    write("jobs.json", quoted("[{'workflow_name': 'CI', 'name': 'test 1', 'started_at': '2026-03-02T08:00:00Z', "
                              "'completed_at': '2026-03-02T08:01:00Z'}]"));
    write("night.yml", "name: Nightly\njobs:\n  a: {name: test 1}\n");
    const auto jobs = open("jobs.json");
    EXPECT_THAT(inEnglish(jobs->warnings), testing::Contains(HasSubstr("it is the workflow 'Nightly' and the jobs are of 'CI'")));
    EXPECT_EQ(jobs->graph->kindName(KindId(0)), "test");
    Assumptions assume;
    assume.dependencies = "night.yml";
    EXPECT_TRUE(open("jobs.json", assume)->warnings.empty());
}

TEST_F(RecordedFiles, ATableOfAirflowMayComeFromItsPagesOrASpreadsheet) {
    write("tasks.csv", "Task Id,Dag Id,Start Date,End Date\na,d,14/03/2026 08:00:00,14/03/2026 08:01:00\n");
    EXPECT_EQ(jobsOf(open("tasks.csv")), "a@0+60x1");
    write("tasks.csv", "task_id,dag_id,start_date,end_date\na,d,46095.25,46095.5\n");
    EXPECT_TRUE(says(open("tasks.csv")->warnings, "the times look like a spreadsheet's numbers of days"));
}

TEST(RecordedOrder, HasOnlyThePairsThatNoOthersImply) {
    const ToolRun run;
    RecordedTimes times(run);
    for (const auto& [start, finish] : {std::pair(0.0, 1.0), {1, 2}, {0, 3}, {2, 4}, {3, 5}})
        times.add({.start = start, .finish = finish}, 1, finish - start);
    std::set<std::pair<std::uint32_t, std::uint32_t>> pairs;
    EXPECT_TRUE(times.forEachEarlierTask([&](std::uint32_t earlier, std::uint32_t task) { pairs.emplace(earlier, task); }));
    EXPECT_EQ(pairs, (std::set<std::pair<std::uint32_t, std::uint32_t>>{{0, 1}, {1, 3}, {1, 4}, {2, 4}}));
    EXPECT_EQ(times.peakCores(), 2U);
}

}  // namespace
}  // namespace loom::test
