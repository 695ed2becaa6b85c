// Words on the command line that are not what they should be: what is said about them, and that nothing else happens.
#include <sys/stat.h>

#include <algorithm>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "tests/cli/command_results.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using nlohmann::json;

std::string canonical() { return "'" + (sourceFolder() / "examples/01-canonical-graph/scenario.json").string() + "'"; }

TEST(Arguments, MistakesAreNamedInOneLine) {
    const std::pair<std::string, std::string> mistakes[] = {
        {"run --schedular heft S", "unknown option '--schedular'; did you mean '--scheduler'? (see 'clusterloom run --help')"},
        {"run --out F S", "did you mean '--save'?"},
        {"compare --out F S", "--csv > FILE"},
        {"tournament --networks all S", "write --network MODEL"},
        {"run --jsn S", "did you mean '--json'?"},
        {"run ''", "INPUT: needs a value"},
        {"info ''", "FILE: needs a value"},
        {"run S --scheduler ''", "--scheduler: needs a value"},
        {"run S --seed -1", "--seed: must be a whole number from 0 to 2^64 - 1, not '-1'"},
        {"run S --seed 99999999999999999999", "--seed: must be a whole number"},
        {"run S --seed 1.5", "--seed: must be a whole number"},
        {"compare S --repeat 0", "--repeat: must be a whole number from 1 to 100000, not '0'"},
        {"run S --scheduler hefd", "error: --scheduler: unknown scheduler 'hefd'; did you mean 'heft'?"},
        {"run S --platform 'str[nodes=2]'", "error: --platform: unknown platform 'str'; did you mean 'star'?"},
        {"compare S --schedulers fifo,hefd", "error: --schedulers: unknown scheduler 'hefd'; did you mean 'heft'?"},
        {"route 'star[nodes=3]' n0 n1 --bytes '1 parsec'", "--bytes: unknown unit 'parsec'"},
        {"route 'star[nodes=3]' n0 m1", "no node is called 'm1'; did you mean 'n1'?"},
        {"schedulers hefd", "unknown scheduler 'hefd'; did you mean 'heft'?"},
    };
    for (auto [command, said] : mistakes) {
        if (const std::size_t at = command.find(" S"); at != std::string::npos) command.replace(at + 1, 1, canonical());
        const CommandResult result = clusterloom(command);
        EXPECT_EQ(result.status, 2) << command;
        EXPECT_EQ(result.output, "") << command;
        EXPECT_EQ(result.errors.rfind("error: ", 0), 0u) << result.errors;
        EXPECT_EQ(std::count(result.errors.begin(), result.errors.end(), '\n'), 1) << result.errors;
        EXPECT_NE(result.errors.find(said), std::string::npos) << command << " says: " << result.errors;
    }
}

TEST(Arguments, AScenarioWithoutItsKeyIsToldSo) {
    const ScratchFolder folder;
    folder.write("s.json", R"({"workload": "chain[tasks=3]"})");
    const CommandResult result = clusterloom("run s.json", folder.path());
    EXPECT_EQ(result.status, 2);
    EXPECT_EQ(result.errors, "error: s.json:clusterloom: the key is missing: a scenario begins with \"clusterloom\": 1\n");
}

TEST(Arguments, OneSchedulerOrSeveralUnderEitherName) {
    EXPECT_EQ(jsonOf(clusterloom("compare --json --scheduler heft " + canonical()))["rows"].size(), 1u);
    EXPECT_EQ(jsonOf(clusterloom("compare --json --scheduler heft,cpop --network unshared,max-min " + canonical()))["rows"].size(), 4u);
    const json rows = jsonOf(clusterloom("sweep --json --scheduler heft --vary scheduler.insertion=true,false " + canonical()))["rows"];
    ASSERT_EQ(rows.size(), 2u);
    EXPECT_EQ(rows[1]["scheduler"], "heft[insertion=false]");
}

TEST(Arguments, QuantitiesHaveUnits) {
    const std::string route = "route --json 'star[nodes=3,bandwidth=8Gbps,latency=0]' n0 n2 --bytes ";
    EXPECT_EQ(jsonOf(clusterloom(route + "'1 GB'")), jsonOf(clusterloom(route + "1e9")));
}

TEST(Arguments, ValidateTakesPlatforms) {
    const ScratchFolder folder;
    folder.write("p.json", R"({"nodes": [{"id": "a"}, {"id": "b"}], "links": {"full": {"bandwidth": "1 Gbps"}}})");
    const json files = jsonOf(clusterloom("validate --json p.json " + canonical(), folder.path()))["files"];
    EXPECT_EQ(files[0]["nodes"], 2);
    EXPECT_FALSE(files[0].contains("tasks"));
    EXPECT_EQ(files[1]["tasks"], 10);
    EXPECT_EQ(clusterloom("validate p.json", folder.path()).output, "p.json: valid, a platform of 2 nodes\n");
}

TEST(Arguments, RegistriesShowASingleEntry) {
    const json one = jsonOf(clusterloom("schedulers heft --json"))["schedulers"];
    ASSERT_EQ(one.size(), 1u);
    EXPECT_EQ(one[0]["name"], "heft");
    EXPECT_EQ(jsonOf(clusterloom("networks max-min --json"))["networks"].size(), 1u);
}

// What is written to standard output can be read by the next program: nothing else is there. Through links of its own, so that
// a mistake cannot rename a file over /dev/stdout.
TEST(Arguments, StandardOutputIsAFileToo) {
    const ScratchFolder folder;
    std::filesystem::create_symlink("/proc/self/fd/1", folder.path() / "out");
    const CommandResult dot = clusterloom("convert --to dot " + canonical() + " out", folder.path());
    EXPECT_EQ(dot.status, 0) << dot.errors;
    EXPECT_EQ(dot.output.rfind("digraph", 0), 0u) << dot.output;
    EXPECT_EQ(dot.output.substr(dot.output.size() - 2), "}\n");
    EXPECT_EQ(jsonOf(clusterloom("generate 'chain[tasks=3]' out", folder.path()))["clusterloom"], 1);
    const CommandResult save = clusterloom("run --save out " + canonical(), folder.path());
    EXPECT_EQ(save.status, 2);
    EXPECT_NE(save.errors.find("error: out: is a device, a pipe or standard output"), std::string::npos) << save.errors;
    EXPECT_TRUE(std::filesystem::is_symlink(folder.path() / "out"));
}

// JSON stays alone on standard output.
TEST(Arguments, FilesTakeNothingFromWhatIsPrinted) {
    for (const std::string& command : std::vector<std::string>{"generate chain - --json", "convert --to dot --json " + canonical() + " -", "run --json --trace - " + canonical()}) {
        const CommandResult both = clusterloom(command);
        EXPECT_EQ(both.status, 2) << command;
        EXPECT_EQ(both.output, "") << command;
    }
}

TEST(Arguments, ANamedPipeIsNeverWaitedForInVain) {
    const ScratchFolder folder;
    ASSERT_EQ(::mkfifo((folder.path() / "pipe").c_str(), 0600), 0);
    EXPECT_EQ(clusterloom("run pipe", folder.path()).errors, "error: pipe: is a pipe into which nothing is written\n");
}

}  // namespace
}  // namespace loom::test
