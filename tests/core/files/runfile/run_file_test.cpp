#include "core/files/runfile/run_file.h"

#include <sys/resource.h>

#include <csignal>
#include <filesystem>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "core/base/file.h"
#include "core/model/graph/graph_builder.h"
#include "core/files/runfile/run_file_parts.h"
#include "core/scenario/inline_form.h"
#include "core/features/checker/checker.h"
#include "core/results/trace/metrics/metrics.h"
#include "sim/session/session.h"
#include "tests/core/files/runfile/run_file_support.h"
#include "tests/support/run_command.h"
#include "tests/support/trace_text.h"

namespace loom::test {
namespace {

namespace fs = std::filesystem;

std::size_t filesIn(const fs::path& folder) {
    return static_cast<std::size_t>(std::distance(fs::directory_iterator(folder), fs::directory_iterator()));
}

// One sentence that begins with the file's name.
void expectRefusal(const fs::path& path, const std::string& word) {
    const Result<RunPtr> run = loadRun(path.string());
    ASSERT_FALSE(run.ok()) << "loaded, but should not for: " << word;
    EXPECT_EQ(run.error().text().rfind(path.string(), 0), 0u) << run.error().text();
    EXPECT_NE(run.error().text().find(word), std::string::npos) << run.error().text();
    EXPECT_EQ(run.error().text().find('\n'), std::string::npos) << run.error().text();
}

class RunFile : public ::testing::Test {
protected:
    ScratchFolder folder_;
    fs::path path_ = folder_.path() / "a ?#% run.loom";  // characters that mean something in URIs
    RunPtr saved_ = troubledRun();
    void SetUp() override {
        const Status status = saveRun(*saved_, path_.string());
        ASSERT_TRUE(status.ok()) << status.error().text();
    }
};

// As an imported workload's, whose graph is written into the file.
TEST_F(RunFile, KeepsTheTermsOfTasksAndTheLabelsOfNodes) {
    GraphBuilder builder;
    TaskAttributes first;
    first.work = 1e9;
    first.terms.together = "ring";
    const TaskId maker = builder.addTask(first);
    TaskAttributes second = first;
    second.terms = {2, true, {"ssd", "n0"}, "model", "copies", "", {60, 2, 1e9, "n1"}};
    builder.addInput(builder.addTask(second), builder.addData("model", 5, maker));
    ScenarioFile file;
    InlinePlatform platform;
    for (const char* name : {"n0", "n1"}) platform.nodes.emplace_back().id = name;
    for (InlineNode& node : platform.nodes) node.group = "rack";
    platform.nodes[1].labels = {"ssd"};
    platform.bandwidth = {1e9};
    platform.latency = {0};
    file.platform = platform;
    file.workload = inlineWorkload(builder.build().value());
    file.scheduler = Spec{"fifo", {}};
    const RunPtr run = simulated(file);
    const fs::path path = folder_.path() / "terms.loom";
    ASSERT_TRUE(saveRun(*run, path.string()).ok());
    const Result<RunPtr> loaded = loadRun(path.string());
    ASSERT_TRUE(loaded.ok()) << loaded.error().text();
    EXPECT_EQ((*loaded)->scenario->graph->terms(TaskId(1)), second.terms);
    EXPECT_EQ((*loaded)->scenario->platform->node(NodeId(1)).labels, std::vector<std::string>{"ssd"});
    EXPECT_NE(workloadHash(*run->scenario->graph), workloadHash([&] {
                  GraphBuilder other;
                  const TaskId alone = other.addTask(first);
                  other.addInput(other.addTask(first), other.addData("model", 5, alone));
                  return other.build().value();
              }()));
}

TEST_F(RunFile, GivesTheRunBack) {
    const Result<RunPtr> loaded = loadRun(path_.string());
    ASSERT_TRUE(loaded.ok()) << loaded.error().text();
    expectSameRun(*saved_, **loaded);
    ScenarioFile expected = saved_->scenario->file;
    expected.baseFolder = folder_.path().string();
    EXPECT_EQ((*loaded)->scenario->file, expected);
    EXPECT_GT((*loaded)->plan.size(), 0u);
    EXPECT_TRUE(checkTrace(**loaded).empty());
    EXPECT_EQ(filesIn(folder_.path()), 1u);
}

class SearchedRunFile : public RunFile {
protected:
    SearchedRunFile() { saved_ = troubledRun(7, Spec{"portfolio", {{"of", "met+heft"}}}); }
};

TEST_F(SearchedRunFile, GivesTheSearchBack) {
    ASSERT_GE(saved_->search->incumbents.size(), 2u) << "nothing was found that could be lost";
    const Result<RunPtr> loaded = loadRun(path_.string());
    ASSERT_TRUE(loaded.ok()) << loaded.error().text();
    expectSameRun(*saved_, **loaded);
    const std::string first = readFile(path_);
    ASSERT_TRUE(saveRun(**loaded, path_.string()).ok());
    EXPECT_TRUE(readFile(path_) == first);
}

TEST_F(SearchedRunFile, RefusesAnotherSearch) {
    const std::pair<const char*, const char*> changes[] = {
        {"UPDATE incumbents SET evaluations = evaluations + 1", "checksum"},
        {"UPDATE incumbents SET evaluations = evaluations - 1, bound = bound + 1", "row 0 of the table 'incumbents'"},
        {"UPDATE incumbents SET bound = bound - 1; UPDATE incumbents SET makespan = 1 WHERE id = 1", "row 1 of the table 'incumbents'"}};
    for (const auto& [sql, word] : changes) {
        runSql(path_, sql);
        sealAgain(path_);
        expectRefusal(path_, word);
    }
}

TEST_F(RunFile, SavingAgainGivesTheSameBytes) {
    const std::string first = readFile(path_);
    ASSERT_TRUE(saveRun(**loadRun(path_.string()), path_.string()).ok());
    EXPECT_TRUE(readFile(path_) == first);
}

TEST_F(RunFile, TablesTellWhatTheMetricsTell) {
    const Metrics metrics = computeMetrics(*saved_);
    EXPECT_EQ(askSql(path_, "SELECT count(*) FROM tasks WHERE state = 'done'"), static_cast<double>(metrics.committed));
    EXPECT_EQ(askSql(path_, "SELECT max(finish) FROM tasks"), metrics.makespan);
    EXPECT_EQ(askSql(path_, "SELECT sum(attempts) FROM tasks"), static_cast<double>(metrics.attempts));
    EXPECT_EQ(askSql(path_, "SELECT count(*) FROM attempts"), static_cast<double>(metrics.attempts));
    EXPECT_EQ(askSql(path_, "SELECT count(*) FROM attempts WHERE outcome <> 'committed'"),
              static_cast<double>(metrics.failedAttempts));
    EXPECT_GT(metrics.failedAttempts, 0u);
    EXPECT_EQ(askSql(path_, "SELECT count(*) FROM transfers WHERE outcome = 'arrived'"), static_cast<double>(metrics.transfers));
    EXPECT_NEAR(askSql(path_, "SELECT sum(bytes) FROM transfers WHERE outcome = 'arrived'"), metrics.bytesMoved,
                1e-9 * metrics.bytesMoved);
    EXPECT_NEAR(askSql(path_, "SELECT sum(\"end\" - begin) FROM attempts WHERE outcome = 'committed'"), metrics.busySeconds,
                1e-6);
    EXPECT_EQ(askSql(path_, "SELECT count(*) FROM nodes"), static_cast<double>(saved_->scenario->platform->nodeCount()));
    EXPECT_EQ(askSql(path_, "SELECT value FROM metrics WHERE name = 'utilisation'"), metrics.utilisation);
    EXPECT_NEAR(askSql(path_, "SELECT avg(utilisation) FROM nodes"), metrics.utilisation, 1e-12);
    EXPECT_GE(askSql(path_, "SELECT count(*) FROM decisions WHERE outcome = 'placed'"), static_cast<double>(metrics.attempts));
    EXPECT_EQ(askSql(path_, "SELECT count(*) FROM decisions WHERE planned_start IS NULL"), 0);
    EXPECT_EQ(askSql(path_, "SELECT count(*) FROM tasks WHERE ready IS NULL OR ready > begin"), 0);
    EXPECT_NEAR(askSql(path_, "SELECT sum(bytes) FROM links WHERE name LIKE '%.up'"), metrics.bytesMoved, 1e-9 * metrics.bytesMoved);
    EXPECT_EQ(askSql(path_, "SELECT json_extract(json, '$.seed') FROM scenario"), 7);
}

TEST_F(RunFile, RefusesWhatIsNoSavedRun) {
    expectRefusal(folder_.path() / "missing.loom", "no such file");
    expectRefusal(folder_.path(), "not a file");
    expectRefusal(folder_.write("empty.loom", ""), "not an SQLite file");
    expectRefusal(folder_.write("text.loom", std::string(5000, 'x')), "not an SQLite file");
    const fs::path foreign = folder_.path() / "foreign.loom";
    runSql(foreign, "CREATE TABLE t(a)");
    expectRefusal(foreign, "another program");
}

TEST_F(RunFile, RefusesOtherVersions) {
    runSql(path_, "PRAGMA user_version = 18");
    expectRefusal(path_, "newer Clusterloom: format 18");
    runSql(path_, "PRAGMA user_version = 0");
    expectRefusal(path_, "unknown format");
}

TEST_F(RunFile, RefusesEveryTruncation) {
    const std::string whole = readFile(path_);
    for (std::size_t size = 0; size < whole.size(); size += whole.size() / 50) {
        fs::resize_file(path_, size);
        expectRefusal(path_, size < 100 ? "not an SQLite file" : "cut off");
        ASSERT_TRUE(writeFileAtomically(path_.string(), whole).ok());
    }
}

// What somebody may write with sqlite3 itself, so that the file's structure is sound.
TEST_F(RunFile, RefusesChangedContent) {
    const std::string whole = readFile(path_);
    const std::vector<std::pair<std::string, std::string>> changes{
        {"DROP TABLE plan", "not the one of this format"},
        {"DROP TABLE plan; CREATE VIEW plan AS SELECT 1", "not"},
        {"CREATE TABLE more(a)", "not of this format"},
        {"CREATE TRIGGER t AFTER INSERT ON meta BEGIN SELECT 1; END", "not of this format"},
        {"UPDATE meta SET value = 'failed' WHERE key = 'outcome'", "checksum"},
        {"UPDATE meta SET value = 'x' WHERE key = 'checksum'", "checksum"},
        {"DELETE FROM plan WHERE id = 3", "checksum"},
        {"UPDATE plan SET node = 'n' WHERE id = 3", "plan"},
        {"UPDATE plan SET task = -1 WHERE id = 3", "plan"},
        {"INSERT INTO warnings(text) VALUES ('more')", "checksum"},
        {"UPDATE scenario SET json = replace(json, 'layered', 'chain')", "checksum"},
        {"INSERT INTO scenario VALUES ('{}')", "too many rows"},
        {"DELETE FROM scenario", "checksum"},
        {"WITH RECURSIVE c(x) AS (SELECT 1 UNION ALL SELECT x + 1 FROM c WHERE x < 100) INSERT INTO meta SELECT 'k' || x, '' "
         "FROM c",
         "too many rows"},
        {"DELETE FROM records", "missing"},
        {"INSERT INTO records SELECT 1 + max(chunk), count, data FROM records", "more records"},
        {"UPDATE records SET chunk = 7 WHERE chunk = 0", "chunk"},
        {"UPDATE records SET count = count - 1", "chunk"},
        {"UPDATE records SET data = zeroblob(1)", "size"},
        {"UPDATE records SET data = zeroblob(100000000)", ""},
        {"UPDATE records SET data = zeroblob(23 * count)", "record 0"},
        {"UPDATE records SET data = NULL", "size"},
        {"UPDATE records SET data = CAST(substr(data, 1, 100) || x'ffffffff' || substr(data, 105) AS BLOB)", "record"},
    };
    for (const auto& [sql, word] : changes) {
        runSql(path_, sql);
        SCOPED_TRACE(sql);
        expectRefusal(path_, "");
        sealAgain(path_);
        expectRefusal(path_, word);
        ASSERT_TRUE(writeFileAtomically(path_.string(), whole).ok());
    }
}

TEST_F(RunFile, RefusesEveryChangedByte) {
    const std::string whole = readFile(path_);
    std::mt19937_64 random(11);
    for (int i = 0; i < 500; ++i) {
        std::string changed = whole;
        // Half of them in the first page: header and schema. Every other one a single bit.
        const std::size_t at = random() % (i % 2 == 0 ? 4096 : whole.size());
        const auto bits = i % 4 < 2 ? 1u << (random() % 8) : 1 + static_cast<unsigned>(random() % 255);
        changed[at] = static_cast<char>(static_cast<unsigned char>(changed[at]) ^ bits);
        SCOPED_TRACE("byte " + std::to_string(at));
        expectRefusal(folder_.write("changed.loom", changed), "");
        ASSERT_FALSE(HasFailure());
    }
}

// Who changes a file on purpose seals it anew: what lies behind the seal trusts nothing either.
TEST_F(RunFile, ChangedBytesUnderANewSealAreRefusedOrDoNotMatter) {
    const std::string whole = readFile(path_);
    std::mt19937_64 random(12);
    std::size_t refused = 0;
    for (int i = 0; i < 500; ++i) {
        std::string changed = whole.substr(0, whole.size() - kSealBytes);
        const std::size_t at = random() % (i % 2 == 0 ? 4096 : changed.size());
        changed[at] = static_cast<char>(static_cast<unsigned char>(changed[at]) ^ (1 + random() % 255));
        const std::string path = folder_.write("changed.loom", changed).string();
        ASSERT_TRUE(sealFile(path).ok());
        const Result<RunPtr> run = loadRun(path);
        if (run.ok()) {
            expectSameRecords(*saved_->trace, *(*run)->trace);
            EXPECT_EQ((*run)->scenario->file.workload, saved_->scenario->file.workload);
        } else {
            ++refused;
            EXPECT_EQ(run.error().text().find('\n'), std::string::npos);
        }
        ASSERT_FALSE(HasFatalFailure()) << "byte " << at;
    }
    EXPECT_GT(refused, 50u);
}

TEST_F(RunFile, AFailedSaveLeavesTheOldFile) {
    const std::string whole = readFile(path_);
    rlimit old{};
    ASSERT_EQ(getrlimit(RLIMIT_FSIZE, &old), 0);
    const auto ignored = std::signal(SIGXFSZ, SIG_IGN);
    rlimit small = old;
    small.rlim_cur = 20'000;
    ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &small), 0);
    const Status status = saveRun(*saved_, path_.string());
    setrlimit(RLIMIT_FSIZE, &old);
    std::signal(SIGXFSZ, ignored);
    ASSERT_FALSE(status.ok());
    EXPECT_EQ(status.error().file, path_.string());
    EXPECT_TRUE(readFile(path_) == whole);
    EXPECT_EQ(filesIn(folder_.path()), 1u);
    EXPECT_FALSE(saveRun(*saved_, (folder_.path() / "no/such/folder/r.loom").string()).ok());
}

TEST_F(RunFile, OnlyEndedRunsAreSaved) {
    loom::Run open = *saved_;
    open.trace = std::make_shared<Trace>();
    EXPECT_FALSE(saveRun(open, path_.string()).ok());
    open.trace->append((*saved_->trace)[0]);
    EXPECT_FALSE(saveRun(open, path_.string()).ok());
    EXPECT_TRUE(loadRun(path_.string()).ok());
}

// Nothing of this world stands in its scenario file, and its data objects come in every form an inline workload has.
TEST(RunFileScenario, WorldsWithoutAFileAreStoredInline) {
    loom::Run run = runFromText(R"(
        storage S ; node P1 cores=2 memory=1e9 ; node P2 speed=3 gpu=1
        task t1 14,16,0 ; task t2 6 ; task t3 2 cores=2 memory=5 ; task t4 1 accelerator=gpu
        file a 10 t1 -> t2 t3 ; file in 5 -> t1 ; file out 0 t4 -> ; edge t1 -> t4 ; edge t2 -> t4
    )",
                                R"(
        0 initial in S ; 0 ready t1 ; 0 place t1 P1:1 ; 0 send in S P1 ; 1 arrive in S P1 ; 1 begin t1 P1:1
        2 fail t1 P1:1 ; 2 retry t1 error ; 3 speed P1 0.5 ; 3 gone in P1 ; 4 over failed
    )");
    run.outcome = Outcome::failed;
    run.failure = Message("task t1 failed: 'no'\xF0\x9F\x98\x80");
    run.world = WorldKind::real;
    run.wallSeconds = 0.1;
    const ScratchFolder folder;
    const std::string path = (folder.path() / "r.loom").string();
    const Status status = saveRun(run, path);
    ASSERT_TRUE(status.ok()) << status.error().text();
    const Result<RunPtr> loaded = loadRun(path);
    ASSERT_TRUE(loaded.ok()) << loaded.error().text();
    expectSameRun(run, **loaded);
}

}  // namespace
}  // namespace loom::test
