// MapReduce against the reference cases and vectors.
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <vector>

#include "core/base/units.h"
#include "core/io/report/report.h"
#include "core/systems/system_figures.h"
#include "tests/sim/features/mapreduce/mapreduce_run.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

nlohmann::json mapReduceReference(const std::string& file) { return nlohmann::json::parse(std::ifstream(referencePath(file))); }

nlohmann::json mapReduceVector(const std::string& id) {
    const nlohmann::json all = mapReduceReference("laws.json");
    for (const nlohmann::json& each : all.at("vectors"))
        if (each.at("id") == id) return each;
    throw std::invalid_argument(id);
}

TEST(MapReduceTruth, ShufflesAloneTakeWhatMaxMinSays) {
    const nlohmann::json reference = mapReduceReference("programs/mapreduce.json");
    int cases = 0;
    for (const nlohmann::json& each : reference.at("cases")) {
        const nlohmann::json& setup = each.at("setup");
        if (!setup.contains("partition_weights")) continue;
        SCOPED_TRACE(each.at("id").get<std::string>());
        std::string weights;
        for (const nlohmann::json& weight : setup.at("partition_weights"))
            weights += (weights.empty() ? "" : ":") + weight.dump();
        const int nodes = setup.at("nodes"), racks = setup.at("racks");
        const MapReduceRun run("version=ideal",
                               "two-tier[latency=0,uplinkLatency=0,racks=" + std::to_string(racks) +
                                   ",nodes=" + std::to_string(nodes / racks) + ",bandwidth=" + setup.at("host_Bps").dump() +
                                   ",oversubscription=" + setup.at("oversubscription").dump() + "]",
                               "shuffle[maps=" + std::to_string(nodes) + ",output=" + setup.at("map_output_bytes").dump() +
                                   ",weights=" + weights + "]");
        const double right = each.at("expected").at(0).at("value");
        EXPECT_NEAR(run["shuffleTime"], right, right * 1e-6);
        EXPECT_NEAR(run.makespan(), right, right * 1e-6);
        EXPECT_NEAR(run.law("shuffleTime"), right, right * 1e-6);
        ++cases;
    }
    EXPECT_GE(cases, 4);
}

TEST(MapReduceTruth, ATerabyteIsMappedInNineWaves) {
    const nlohmann::json vector = mapReduceVector("MR_SPLITS");
    const nlohmann::json &in = vector.at("inputs"), &right = vector.at("expected");
    const double maps = right.at("M"), seconds = in.at("t");
    const MapReduceRun run("version=ideal", "full[nodes=1,cores=" + in.at("slots").dump() + "]",
                           "{'datasets': [{'name': 'map', 'bytes': " + in.at("S").dump() + ", 'split': " + in.at("split").dump() +
                               ", 'work': " + exactNumber(maps * seconds * 1e9) +
                               "}], 'actions': [{'dataset': 'map', 'output': 'discard'}]}");
    EXPECT_EQ(run["maps"], maps);
    EXPECT_EQ(run["mapWaves"], right.at("waves").get<double>());
    EXPECT_EQ(run.law("mapWaves"), right.at("waves").get<double>());
    // The last split is short, and the others take that much more of the work.
    EXPECT_NEAR(run["mapTime"], right.at("T").get<double>(), 0.01);
    EXPECT_NEAR(run.law("mapTime"), right.at("T").get<double>(), 1e-6);
}

// A long job leaves k nodes free, and jobs of one map follow each other on them.
TEST(MapReduceTruth, ASplitFindsAFreeNodeAsOftenAsTheFormulaSays) {
    const nlohmann::json vector = mapReduceVector("LOCALITY");
    const int nodes = vector.at("inputs").at("N"), jobs = 300;
    for (const std::size_t which : {2U, 3U}) {
        const int busy = nodes - vector.at("inputs").at("k").at(which).get<int>();
        std::string datasets =
            "{'name': 'long', 'generated': true, 'bytes': 0, 'work': 1e15, 'partitions': " + std::to_string(busy) + "}";
        std::string actions = "{'dataset': 'long', 'output': 'discard'}";
        for (int j = 1; j <= jobs; ++j) {
            datasets += ", {'name': 's" + std::to_string(j) + "', 'bytes': 1000}";
            actions += ", {'dataset': 's" + std::to_string(j) + "', 'output': 'discard', 'submit': " + std::to_string(j) + "}";
        }
        const MapReduceRun run("version=ideal", "star[nodes=" + std::to_string(nodes) + "]",
                               "{'datasets': [" + datasets + "], 'actions': [" + actions + "]}");
        const double chance = vector.at("expected").at("P").at(which);
        EXPECT_NEAR(run["dataLocalShare"], chance, 3 * std::sqrt(chance * (1 - chance) / jobs));
    }
}

// The example's file, with `from` replaced by `to`.
RunPtr paperRun(const std::string& file, int seed, const std::string& from, const std::string& to) {
    nlohmann::json scenario = nlohmann::json::parse(std::ifstream(sourceFolder() / "examples/28-mapreduce" / file));
    scenario["seed"] = seed;
    std::string text = scenario.dump();
    text.replace(text.find(from), from.size(), to);
    return checkedRun(text);
}

TEST(MapReduceTruth, ThePapersGrepHasItsLandmarks) {
    const Result<ScenarioFile> file = parseScenario(readFile(sourceFolder() / "examples/28-mapreduce/paper-grep.json"), "grep");
    const ScenarioPtr scenario = resolveScenario(file.value()).value();
    const std::vector<ReportTable> tables = scenario->system->tables(SystemTally(*scenario->system).totals());
    ASSERT_EQ(tables.size(), 1U);
    EXPECT_EQ(tables[0].nameOf(tables[0].size() - 1), "job ends");
    EXPECT_GT(tables[0].number(tables[0].size() - 1, "time"), 0);
}

TEST(MapReduceTruth, ThePapersSortTakesWhatItTookInAllThreeRuns) {
    if (std::getenv("LOOM_MAPREDUCE_PAPER") == nullptr)
        GTEST_SKIP() << "27 sorts of a terabyte take minutes: set LOOM_MAPREDUCE_PAPER";
    const auto median = [](const std::string& file, const std::string& version) {
        std::vector<double> seconds;
        for (int seed = 1; seed <= 9; ++seed)
            seconds.push_back(paperRun(file, seed, "version=google", version)->trace->end().seconds());
        std::sort(seconds.begin(), seconds.end());
        return seconds[4];
    };
    const nlohmann::json bands = mapReduceVector("MR2004").at("expected");
    const auto within = [&](double value, const char* band) {
        EXPECT_GE(value, bands.at(band).at(0).get<double>()) << band;
        EXPECT_LE(value, bands.at(band).at(1).get<double>()) << band;
    };
    const double normal = median("paper-sort.json", "version=google");
    within(normal, "accept_normal");
    within(median("paper-sort.json", "version=google,speculation=false") / normal, "accept_ratio_no_backup");
    within(median("paper-killed.json", "version=google") / normal, "accept_ratio_killed");
}

}  // namespace
}  // namespace loom::test
