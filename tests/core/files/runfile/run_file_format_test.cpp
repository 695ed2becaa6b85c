// The documented face of saved runs: the queries people copy, the older format, and the same rows as CSV.
#include <sstream>

#include <gtest/gtest.h>

#include "core/io/archive/run_schema.h"
#include "core/features/formats/export/csv.h"
#include "core/files/runfile/run_file.h"
#include "core/files/runfile/run_file_parts.h"
#include "core/results/trace/metrics/metrics.h"
#include "sim/session/session.h"
#include "tests/core/files/runfile/run_file_support.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"
#include "tests/support/trace_text.h"

namespace loom::test {
namespace {

namespace fs = std::filesystem;

class SavedRun : public ::testing::Test {
protected:
    ScratchFolder folder_;
    fs::path path_ = folder_.path() / "F.loom";
    RunPtr run_ = troubledRun(7, Spec{"portfolio", {{"of", "met+heft"}}});
    void SetUp() override { ASSERT_TRUE(saveRun(*run_, path_.string()).ok()); }
};

TEST_F(SavedRun, EveryDocumentedQueryHasAnAnswer) {
    std::istringstream lines(readFile(sourceFolder() / "resources/manual/reference/saved-runs.md"));
    const std::string before = "    sqlite3 F.loom \"";
    std::size_t queries = 0;
    for (std::string line; std::getline(lines, line);) {
        if (!line.starts_with(before)) continue;
        const std::string sql = line.substr(before.size(), line.rfind('"') - before.size());
        SCOPED_TRACE(sql);
        EXPECT_GT(askSql(path_, "SELECT count(*) FROM (" + sql + ")"), 0);
        ++queries;
    }
    EXPECT_GE(queries, 6u);
}

TEST_F(SavedRun, EveryDocumentedTableAndColumnIsThere) {
    std::istringstream lines(readFile(sourceFolder() / "resources/manual/reference/saved-runs.md"));
    std::size_t tables = 0;
    for (std::string line; std::getline(lines, line);) {
        if (!line.starts_with("| `")) continue;
        const std::size_t name = line.find('`', 3), columns = line.find("| ", name);
        const std::string table = line.substr(3, name - 3),
                          list = line.substr(columns + 2, line.find(" |", columns + 2) - columns - 2);
        SCOPED_TRACE(table);
        ++tables;
        if (table == "messages") continue;  // of runs with programs: saved_programs_test
        if (table == "parts" || table == "workloads" || table == "additions")
            continue;  // of format 6: saved_parts_test, shapes_cli_test
        if (table == "bill" || table == "payers") continue;  // of format 7: saved_bill_test
        const fs::path file = table == "shown" ? sourceFolder() / "tests/cli/saved/format-12-lua.loom" : path_;
        const double count = askSql(file, "SELECT count(*) FROM pragma_table_info('" + table + "')");
        EXPECT_EQ(count, 1 + static_cast<double>(std::count(list.begin(), list.end(), ',')));
    }
    EXPECT_EQ(tables, runTables(kRunFileVersion).size());
}

// The records as they stood before format 4: every column of a chunk a blob of its own.
void writePlainRecords(SqliteFile& file, const Trace& trace) {
    Result<SqliteStatement> row = file.prepare("INSERT INTO records VALUES(?, ?, ?, ?, ?, ?, ?, ?)");
    ASSERT_TRUE(row.ok()) << row.error().text();
    for (std::size_t first = 0; first < trace.size(); first += Trace::kChunkRecords) {
        const std::size_t end = std::min(first + Trace::kChunkRecords, trace.size());
        const auto column = [&](auto value) {
            std::string bytes;
            for (std::size_t i = first; i < end; ++i)
                for (std::size_t byte = 0; byte < sizeof(value(trace[i])); ++byte)
                    bytes += static_cast<char>(static_cast<std::uint64_t>(value(trace[i])) >> (8 * byte));
            return bytes;
        };
        const std::string columns[] = {column([](const Record& r) { return r.time.nanoseconds(); }),
                                       column([](const Record& r) { return static_cast<std::uint8_t>(r.kind); }),
                                       column([](const Record& r) { return r.extra; }),
                                       column([](const Record& r) { return r.subject; }),
                                       column([](const Record& r) { return r.a; }),
                                       column([](const Record& r) { return r.b; })};
        row->integer(static_cast<std::int64_t>(first / Trace::kChunkRecords)).integer(static_cast<std::int64_t>(end - first));
        for (const std::string& bytes : columns) row->blob(bytes);
        ASSERT_TRUE(row->insert().ok());
    }
}

class FormerRun : public SavedRun {
protected:
    FormerRun() { run_ = troubledRun(); }

    // The same run as a version of those days wrote it; tables that nothing reads stay empty.
    void writeAs(std::uint32_t version) {
        const fs::path former = folder_.path() / "former.loom";
        const std::vector<RunFileTable> today = runTables(kPlainRuns);
        std::string sql = "PRAGMA page_size = 16384; PRAGMA application_id = " + std::to_string(kRunFileId) +
                          "; PRAGMA user_version = " + std::to_string(version) + "; ATTACH '" + path_.string() + "' AS today; ";
        for (const RunFileTable& table : runTables(version)) {
            sql += table.sql + "; ";
            const auto same = [&](const RunFileTable& other) { return other.sql == table.sql; };
            if (std::any_of(today.begin(), today.end(), same))
                sql += "INSERT INTO " + table.name + " SELECT * FROM today." + table.name + "; ";
        }
        runSql(former, sql);
        Result<SqliteFile> file = SqliteFile::create(former.string(), 16384);
        ASSERT_TRUE(file.ok()) << file.error().text();
        writePlainRecords(*file, *run_->trace);
        fs::rename(former, path_);
    }
};

TEST_F(FormerRun, OfEveryFormatIsRead) {
    for (const std::uint32_t version : {3u, 2u, 1u}) {
        SCOPED_TRACE(version);
        SetUp();
        writeAs(version);
        const Result<RunPtr> loaded = loadRun(path_.string());
        ASSERT_TRUE(loaded.ok()) << loaded.error().text();
        EXPECT_EQ(fingerprint(*(*loaded)->trace), fingerprint(*run_->trace));
        EXPECT_FALSE((*loaded)->search.has_value());
        EXPECT_EQ((*loaded)->totals.lastCommit, run_->totals.lastCommit);
        runSql(path_, "PRAGMA user_version = " + std::to_string(version == 3 ? 2 : version + 1));
        EXPECT_FALSE(loadRun(path_.string()).ok()) << "the tables of one format under the number of another";
    }
}

TEST_F(SavedRun, RegistryRowsThatFormat10LacksNeedFormat11) {
    for (const std::string keys :
         {R"("scheduler": "offload-local")", R"("scheduler": "device-eft")", R"("workload": "variational[iterations=1]", "platform": "quantum")",
          R"("system": "federated", "workload": "training[steps=1]")", R"("platform": "edge-fog-cloud[fogNodes=2]")",
          R"("platform": "edge-fog-cloud", "workloads": [{"name": "a", "workload": "requests[count=1]"}])",
          R"("scheduler": "kube-scheduler")", R"("scheduler": "easy-count[reserve=false]")", R"("scheduler": "fcfs[order=expansion]")",
          R"("workloads": [{"name": "a", "workload": "chain", "scheduler": "multifactor[fairshare=tree]"}])",
          R"("scheduler": "fcfs", "usable": 0.5)", R"("scheduler": "fifo", "autoscaler": "burst[nodes=n1]")", R"("platform": "star[gpuStreams=1]")",
          R"("system": "ray[firstPutRate=1GBps]")", R"("workload": "transformer[steps=1,slidingWindow=128]", "platform": "gpu-cluster")",
          R"("workload": {"tasks": [{"id": "a", "work": 1, "intensity": 2}]})"}) {
        SCOPED_TRACE(keys);
        const ScenarioFile file = parseScenario(R"({"clusterloom": 1, )" + keys + "}", "").value();
        RunControl control;
        ASSERT_TRUE(saveRun(*simulate(resolveScenario(file).value(), control).value(), path_.string()).ok());
        EXPECT_EQ(askSql(path_, "PRAGMA user_version"), 11);
    }
}

TEST_F(SavedRun, KeysRowsAndParametersNeedTheFormatOfTheirRelease) {
    for (const auto& [keys, format] :
         {std::pair(R"("scheduler": {"use": "fifo"}, "anonymise": false)", 4), {R"("until": 1000)", 5}, {R"("anonymise": true)", 7},
          {R"("scheduler": "sjf")", 7}, {R"("workload": "map-reduce[skew=1]")", 7}, {R"("platform": "star[disk=1GBps]")", 9},
          {R"("plan": {"spares": 1})", 10}, {R"("platform": "gpu-cluster")", 10},
          {R"("prices": {"currency": "USD", "storage": {"perPut": 1}})", 8}}) {
        const ScenarioFile file = parseScenario(std::string(R"({"clusterloom": 1, )") + keys + "}", "").value();
        ASSERT_TRUE(saveRun(*simulated(file), path_.string()).ok()) << keys;
        EXPECT_EQ(askSql(path_, "PRAGMA user_version"), format) << keys;
    }
}

TEST_F(SavedRun, AProgramNeedsFormat14OnlyIfItDeclaresPictures) {
    const std::string head = R"({"clusterloom": 1, "until": 1, "programs": [{"name": "p", "run": "my.lua", "source": [")";
    for (const auto& [source, format] : {std::pair("program {}", 12), {"program {pictures = {{name = 'v', as = 'set'}}}", 14}}) {
        const ScenarioFile file = parseScenario(head + source + "\"]}]}", "").value();
        RunControl control;
        ASSERT_TRUE(saveRun(*simulate(resolveScenario(file).value(), control).value(), path_.string()).ok());
        EXPECT_EQ(askSql(path_, "PRAGMA user_version"), format);
    }
}

TEST_F(SavedRun, StreamsNeedFormat14AndKeepTheirModelRevision) {
    const ScenarioFile file = parseScenario(R"({"clusterloom": 1, "workload": "stream[duration=1s]"})", "").value();
    RunControl control;
    ASSERT_TRUE(saveRun(*simulate(resolveScenario(file).value(), control).value(), path_.string()).ok());
    EXPECT_EQ(askSql(path_, "PRAGMA user_version"), 14);
    EXPECT_EQ(askSql(path_, "SELECT CAST(value AS INTEGER) FROM meta WHERE key = 'modelRevision'"), 7);
}

TEST_F(SavedRun, WhatVersion18WouldShowWithOtherNumbersNeedsFormat14) {
    const auto formatOf = [&](const std::string& keys) {
        const ScenarioFile file = parseScenario(R"({"clusterloom": 1, )" + keys + "}", "").value();
        RunControl control;
        EXPECT_TRUE(saveRun(*simulate(resolveScenario(file).value(), control).value(), path_.string()).ok());
        return askSql(path_, "PRAGMA user_version");
    };
    const std::string faster = R"(, "platform": "star[speed=2Gf]")";
    const std::string priced = R"(, "prices": {"currency": "USD", "nodes": [{"perHour": 1}]})";
    for (const auto& [keys, revised] : {std::pair(R"("workload": "training[steps=1]")", faster),
                                        {R"("system": "federated", "workload": "training[steps=1]")", faster},
                                        {R"("workload": "collective[compute=1s]")", faster},
                                        {R"("workload": "requests[count=1]")", priced},
                                        {R"("workload": "variational[iterations=1]")", priced},
                                        {R"("platform": "gpu-cluster")", priced}}) {
        EXPECT_LT(formatOf(keys), 14) << keys;
        EXPECT_EQ(formatOf(keys + revised), 14) << keys;
    }
}

TEST_F(SavedRun, OnlyWhatIsStatedRaisesTheFormat) {
    ScenarioFile file = parseScenario(R"({"clusterloom": 1, "scheduler": "easy-count[order=widest]"})", "").value();
    const auto format = [&] {
        RunControl control;
        EXPECT_TRUE(saveRun(*simulate(resolveScenario(file).value(), control).value(), path_.string()).ok());
        return askSql(path_, "PRAGMA user_version");
    };
    EXPECT_EQ(format(), 7);
    file.question = ScenarioQuestion{"How many?", "Two.", "Assumed.", "cluster.nodes", {"1", "2"}, {"makespan"}};
    EXPECT_EQ(format(), 11);
    file.question->goal = "makespan < 1 h";
    EXPECT_EQ(format(), 14);
}

TEST_F(SavedRun, ServingAndItsGpusNeedFormat13AndTheRevisedRoofline15) {
    const std::pair<std::string, int> cases[]{{R"("workload": "llm[count=1]", "system": "serving[stepTime=1ms]")", 13},
                                              {R"("platform": "gpu-cluster[gpu=l4]")", 13},
                                              {R"("workload": "llm[count=1]")", 15},
                                              {R"("platform": "gpu-cluster[gpu=a10g]")", 15}};
    for (const auto& [keys, format] : cases) {
        const ScenarioFile file = parseScenario(R"({"clusterloom": 1, )" + keys + "}", "").value();
        RunControl control;
        ASSERT_TRUE(saveRun(*simulate(resolveScenario(file).value(), control).value(), path_.string()).ok());
        EXPECT_EQ(askSql(path_, "PRAGMA user_version"), format) << keys;
    }
}

// Fields of CSV text as RFC 4180 defines them.
std::vector<std::vector<std::string>> parsedCsv(const std::string& text) {
    std::vector<std::vector<std::string>> rows(1, {""});
    bool quoted = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '"' && quoted && text[i + 1] == '"')
            rows.back().back() += text[i++];
        else if (text[i] == '"')
            quoted = !quoted;
        else if (text[i] == ',' && !quoted)
            rows.back().emplace_back();
        else if (text.compare(i, 2, "\r\n") == 0 && !quoted)
            rows.push_back({""}), ++i;
        else
            rows.back().back() += text[i];
    }
    rows.pop_back();  // behind the last line end
    return rows;
}

TEST_F(SavedRun, CsvHasTheRowsOfTheTables) {
    for (const RunTableDef& table : runTableDefs()) {
        SCOPED_TRACE(table.name);
        const auto rows = parsedCsv(csvTable(*run_, table).value());
        if (table.since > kPlainRuns) {
            EXPECT_EQ(rows.size(), 1u);
            continue;
        }
        const std::string name = table.name;
        // Without jobs, both keep the twelve columns that tasks had before format 7.
        for (const auto& row : rows) ASSERT_EQ(row.size(), name == "tasks" ? 12u : table.columns.size());
        const double expected =
            name == "records" ? static_cast<double>(run_->trace->size()) : askSql(path_, "SELECT count(*) FROM " + name);
        EXPECT_EQ(static_cast<double>(rows.size() - 1), expected);
    }
    const auto attempts = parsedCsv(csvTable(*run_, *findRunTable("attempts")).value());
    EXPECT_EQ(attempts[0],
              (std::vector<std::string>{"task", "attempt", "node", "lane", "lanes", "begin [s]", "end [s]", "outcome"}));
    double last = 0;
    for (std::size_t i = 1; i < attempts.size(); ++i)
        if (attempts[i][7] == "committed") last = std::max(last, std::stod(attempts[i][6]));
    EXPECT_EQ(last, computeMetrics(*run_).makespan);
}

TEST(Csv, NamesAreQuotedAndNoValueIsEmpty) {
    const loom::Run run =
        runFromText("node a,b ; task x\"y 1", "0 ready x\"y ; 0 refuse x\"y a,b ; 1 begin x\"y a,b:0 ; 2 over stuck");
    const auto tasks = parsedCsv(csvTable(run, *findRunTable("tasks")).value());
    EXPECT_EQ(tasks[1][1], "x\"y");
    EXPECT_EQ(tasks[1][9], "");  // it did not finish
    EXPECT_EQ(parsedCsv(csvTable(run, *findRunTable("nodes")).value())[1][1], "a,b");
    const auto decisions = parsedCsv(csvTable(run, *findRunTable("decisions")).value());
    ASSERT_EQ(decisions.size(), 2u);
    EXPECT_EQ(decisions[1][5], "refused");
}

}  // namespace
}  // namespace loom::test
