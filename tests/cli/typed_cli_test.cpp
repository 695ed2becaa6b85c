// What people type: names, units and brackets in other spellings, and what is said where they make no sense.
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using nlohmann::json;

class Typed : public testing::Test {
protected:
    Typed() {
        folder_.write("s.json", R"({"clusterloom": 1, "platform": "star[nodes=2]", "workload": {"tasks": [
            {"id": "a", "work": 1e9, "memory": 4e9}, {"id": "b", "work": 1e9}], "edges": [{"from": "a", "to": "b", "bytes": 1e9}]}})");
    }
    [[nodiscard]] CommandResult say(const std::string& arguments) const { return clusterloom(arguments, folder_.path()); }
    [[nodiscard]] std::string fingerprint(const std::string& arguments) const {
        const CommandResult result = say("run s.json --json " + arguments);
        return result.status == 0 ? json::parse(result.output)["fingerprint"].get<std::string>() : result.errors;
    }
    [[nodiscard]] std::string error(const std::string& arguments) const {
        const CommandResult result = say(arguments);
        EXPECT_NE(result.status, 0) << arguments;
        return result.errors;
    }
    ScratchFolder folder_;
};

TEST_F(Typed, OneMeaningInEverySpelling) {
    const std::string right =
        fingerprint("--scheduler 'round-robin' --network max-min --platform 'star[nodes=2,bandwidth=10Gbps,memory=8GB]'");
    for (const char* typed :
         {"--scheduler Round-Robin --network MAX-MIN --platform 'Star[Nodes=2, Bandwidth=10 gbit/s, memory=8Gb]'",
          "--scheduler ROUND-ROBIN --network max-min --platform 'star【nodes＝２，bandwidth=１０ Gbps，memory=8 GB】'",
          "--scheduler \"'round-robin'\" --network max-min --platform 'star[nodes=\"2\",bandwidth=\"10 GbE\",memory=8 gb]'"})
        EXPECT_EQ(fingerprint(typed), right) << typed;
}

TEST_F(Typed, TheCauseIsNamed) {
    const std::pair<const char*, const char*> cases[] = {
        {"run s.json --platform 'star[nodes=4'", "error: --platform: a closing bracket ']' is missing in 'star[nodes=4'"},
        {"run s.json --platform 'star[bandwidth=1,5Gbps]'", "write a decimal point, '1.5Gbps'"},
        {"run s.json --platform 'star[nodes=4 cores=2]'", "a comma is missing before 'cores'"},
        {"run s.json --platform 'star(nodes=4)'", "stand in brackets, as star[nodes="},
        {"run s.json --platform nothere.xml", "nothere.xml: cannot be opened"},
        {"run s.json heft", "'heft' was not expected; 'heft' names a scheduler: --scheduler heft"},
        {"run s.json -scheduler heft", "options begin with two hyphens: --scheduler"},
        {"run s.json --scheduler", "--scheduler needs a value after it"},
        {"compare s.json --schedulers heft fifo", "'fifo' names a scheduler"},
        {"sweep s.json --vary nodes=1..4", "its path is platform.nodes"},
    };
    for (const auto& [command, cause] : cases)
        EXPECT_NE(error(command).find(cause), std::string::npos) << command << ": " << error(command);
}

TEST_F(Typed, BrokenJsonIsNamedWithItsPlace) {
    folder_.write("comment.json", "// nightly\n{\"clusterloom\": 1}");
    folder_.write("quotes.json", "{'clusterloom': 1}");
    folder_.write("picture.json", "\x89PNG\r\n\x1a\n and so on");
    EXPECT_EQ(error("run comment.json"), "error: comment.json:1:1: invalid JSON: a comment; JSON has none\n");
    EXPECT_NE(error("run quotes.json").find("quotes.json:1:2: invalid JSON: single quotes"), std::string::npos);
    EXPECT_NE(error("run picture.json").find("no workload: this is a PNG picture"), std::string::npos);
    EXPECT_NE(error("run s.json --platform picture.json").find("no platform: this is a PNG picture"), std::string::npos);
}

TEST_F(Typed, EmptyWorkloadsAreToldByTheirFormat) {
    folder_.write("batsim.json", R"({"nb_res": 4, "jobs": [], "profiles": {}})");
    folder_.write("pegasus.yml", "name: flow\npegasus: '5.0'\njobs: []\n");
    folder_.write("argo.yml", "apiVersion: argoproj.io/v1alpha1\nkind: Workflow\n");
    EXPECT_NE(error("run batsim.json").find("there is no job in the file"), std::string::npos);
    EXPECT_NE(error("run pegasus.yml").find("there is no job in the file"), std::string::npos);
    EXPECT_NE(error("run argo.yml").find("holds no Workflow"), std::string::npos);
    folder_.write("prose.txt", "no workload at all\n");
    EXPECT_EQ(error("run prose.txt").find("DAGMan"), std::string::npos);
}

TEST_F(Typed, HelpAndVersionAreCommandsToo) {
    EXPECT_EQ(say("help run").output, say("run --help").output);
    EXPECT_EQ(say("version").output, say("--version").output);
    EXPECT_EQ(say("help").status, 0);
}

TEST_F(Typed, RangesAreTakenWithDotsAndWithADash) {
    const auto found = [&](const std::string& options) {
        const CommandResult result = say("adversary heft cpop --evaluations 20 --json " + options);
        EXPECT_EQ(result.status, 0) << result.errors;
        return result.output;
    };
    EXPECT_EQ(found("--tasks 3-6 --work 1e-3-5"), found("--tasks 3..6 --work 1e-3..5"));
    const CommandResult wrong = say("adversary heft cpop --tasks few");
    EXPECT_EQ(wrong.status, 2);
    EXPECT_NE(wrong.errors.find("LOWEST..HIGHEST, such as 3..6"), std::string::npos) << wrong.errors;
}

TEST_F(Typed, WhatTakesTooLongNamesTheTaskAndTheNode) {
    folder_.write("long.json",
                  R"({"clusterloom": 1, "platform": {"nodes": [{"id": "slow", "speed": "1 f"}, {"id": "fast", "speed": "2 f"}],
        "links": {"star": {"bandwidth": 1e9}}}, "workload": {"tasks": [{"id": "big", "work": 1e30}]}})");
    const CommandResult work = say("run long.json");
    EXPECT_EQ(work.status, 2);
    for (const char* word : {"'big'", "292 years", "its work is 1000000000000 Eflop", "'fast' does 2 f"})
        EXPECT_NE(work.errors.find(word), std::string::npos) << word << " in " << work.errors;
}

TEST_F(Typed, WhatMovesTooLongNamesTheDataAndTheBandwidth) {
    folder_.write("thin.json",
                  R"({"clusterloom": 1, "platform": {"nodes": [{"id": "a"}, {"id": "b"}], "links": {"star": {"bandwidth": 1e-9}}},
        "workload": {"tasks": [{"id": "x", "work": 1}, {"id": "y", "work": 1}], "edges": [{"from": "x", "to": "y", "bytes": 1e12}]}})");
    const std::string laws = say("laws thin.json --json").output;
    for (const char* word : {"beyond 292 years in total, above all 1 TB of 'x'", "(292 years): sum c_i"})
        EXPECT_NE(laws.find(word), std::string::npos) << word << " in " << laws;
}

// No node can run both tasks, so there is no time of the best single one.
TEST_F(Typed, WhatHasNoFigureShowsNone) {
    folder_.write("split.json", R"({"clusterloom": 1, "platform": {"nodes": [
        {"id": "a", "accelerators": [{"kind": "gpu", "speed": "1 Gf"}]}, {"id": "b", "accelerators": [{"kind": "tpu", "speed": "1 Gf"}]}],
        "links": {"star": {"bandwidth": 1e9}}}, "workload": {"tasks": [
        {"id": "x", "work": 1e9, "accelerator": "gpu"}, {"id": "y", "work": 1e9, "accelerator": "tpu"}]}})");
    for (const char* command :
         {"run split.json", "sweep split.json --vary seed=1..2", "sweep split.json --vary seed=1..2 --csv"}) {
        const CommandResult result = say(command);
        EXPECT_EQ(result.status, 0) << result.errors;
        for (const char* word : {"inf\n", "inf ", "nan", "-0 ", ",null", "292 y"})
            EXPECT_EQ(result.output.find(word), std::string::npos) << word << " in " << result.output;
    }
    EXPECT_TRUE(json::parse(say("run split.json --json").output)["metrics"]["speedup"].is_null());
}

TEST_F(Typed, AMeanAndItsIntervalShareAUnit) {
    const std::string table =
        say("sweep s.json --platform 'star[nodes=2,heterogeneity=uniform,spread=0.1,speed=0.1Gf]' --repeat 5").output;
    EXPECT_EQ(table.find(" ms"), std::string::npos) << table;
    EXPECT_NE(table.find(" s  "), std::string::npos) << table;
}

}  // namespace
}  // namespace loom::test
