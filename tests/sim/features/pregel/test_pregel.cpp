// Pregel while nothing fails: the truth cases, the closed form, the reasons and the scenario's keys.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <fstream>
#include <nlohmann/json.hpp>

#include "core/io/report/report.h"
#include "core/systems/system_figures.h"
#include "tests/sim/features/pregel/pregel_runs.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using ::testing::HasSubstr;
using Values = std::vector<double>;

Values pregelColumn(const loom::Run& run, const std::string& name, const std::string& column) {
    Values cells;
    for (const ReportTable& table : systemTables(*run.scenario->system, systemTotals(*run.scenario->system, *run.trace)))
        for (std::size_t c = 1; table.name == name && c < table.columns.size(); ++c)
            for (std::size_t row = 0; table.columns[c].key == column && row < table.size(); ++row)
                cells.push_back(table.number(row, c));
    return cells;
}

double pregelLaw(const loom::Run& run, const std::string& name) {
    for (const ExpectedFigure& law : run.scenario->system->laws())
        if (law.figure.name == name) return law.figure.value;
    return std::nan("");
}

nlohmann::json pregelVector(const std::string& id) {
    const nlohmann::json all = nlohmann::json::parse(std::ifstream(referencePath("laws.json")));
    for (const nlohmann::json& each : all.is_array() ? all : all["vectors"])
        if (each["id"] == id) return each;
    return {};
}

TEST(Pregel, KeepsTheLabelsOfLongIdsApart) {
    const RunPtr run = checkedRun(R"({"clusterloom": 1, "system": "pregel", "workload": {"algorithm": "wcc", "graph": {"edges":
        [[1152921504606846977, 1152921504606846978], [1152921504606846979, 1152921504606846980]]}}})");
    ASSERT_TRUE(run);
    EXPECT_EQ(pregelColumn(*run, "vertices", "value"), (Values{1, 1, 3, 3}));
}

TEST(Pregel, MeetsTheCasesOfGraphalytics) {
    LOOM_NEEDS_SHARED("reference/programs/02-pregel.json");
    const nlohmann::json file = nlohmann::json::parse(std::ifstream(sharedFolder() / "reference/programs/02-pregel.json"));
    for (const nlohmann::json& each : file["cases"]) {
        const nlohmann::json& setup = each["setup"];
        const std::string title = each["title"];
        nlohmann::json job{{"algorithm", title.starts_with("PR") ? "pagerank" : title.substr(0, title.find(' '))}};
        job["graph"] = {
            {"directed", setup["directed"]}, {"vertices", setup["vertices"]}, {"edges", setup["edges_from_to_weight"]}};
        for (const char* key : {"source", "iterations"})
            if (!setup[key].is_null()) job[key] = setup[key];
        for (const char* system : {"pregel", "pregel[combiner=true,partitioner=greedy,version=giraph]"}) {
            SCOPED_TRACE(title + " under " + system);
            const RunPtr run = checkedRun(R"({"clusterloom": 1, "platform": "star[nodes=3]", "system": ")" + std::string(system) +
                                          R"(", "workload": )" + job.dump() + "}");
            ASSERT_TRUE(run);
            const Values values = pregelColumn(*run, "vertices", "value");
            ASSERT_EQ(values.size(), setup["vertices"].size());
            for (std::size_t vertex = 0; vertex < values.size(); ++vertex) {
                const nlohmann::json& right = each["expected"][0]["value"][setup["vertices"][vertex].dump()];
                EXPECT_TRUE(right.is_null() ? std::isnan(values[vertex])
                                            : std::abs(values[vertex] - right.get<double>()) <= 1e-12);
            }
            EXPECT_EQ(systemFigure(*run, "supersteps"), each["expected"][1]["value"].get<double>());
            EXPECT_EQ(pregelColumn(*run, "supersteps", "messages"), each["expected"][2]["value"].get<Values>());
        }
    }
}

TEST(Pregel, SpreadsTheMaximumAsThePaperDoes) {
    const nlohmann::json vector = pregelVector("PREGEL_MAX");
    const auto messages = [](const nlohmann::json& graph) {
        return pregelColumn(*checkedRun(R"({"clusterloom": 1, "platform": "star[nodes=2]", "system": "pregel",
                                            "workload": {"algorithm": "max-value", "graph": )" +
                                        graph.dump() + "}}"),
                            "supersteps", "messages");
    };
    EXPECT_EQ(
        messages(
            {{"vertices", {0, 1, 2, 3}}, {"values", vector["inputs"]["g4_values"]}, {"edges", vector["inputs"]["g4_edges"]}}),
        vector["expected"]["g4_messages"].get<Values>());
    EXPECT_EQ(messages({{"directed", false},
                        {"vertices", {0, 1, 2, 3, 4, 5}},
                        {"values", vector["inputs"]["path_values"]},
                        {"edges", {{0, 1}, {1, 2}, {2, 3}, {3, 4}, {4, 5}}}}),
              vector["expected"]["path_messages"].get<Values>());
}

// The preset is fitted to the first two, so only the third is a prediction.
TEST(Pregel, TakesTheTimesOfThePapersFitOnItsTrees) {
    const nlohmann::json vector = pregelVector("PREGEL_FIT");
    const auto seconds = [](const std::string& vertices, const std::string& workers) {
        return pregelSeconds(pregelRun("sssp[graph=tree,vertices=" + vertices + "]", "version=2010,workers=" + workers, "{}",
                                       "star[nodes=25,cores=32,bandwidth=10Gbps]"));
    };
    EXPECT_NEAR(seconds("1e9", "50") / vector["inputs"]["T50"].get<double>(), 1, 0.02);
    EXPECT_NEAR(seconds("1e9", "800") / vector["inputs"]["T800"].get<double>(), 1, 0.02);
    EXPECT_NEAR(seconds("50e9", "800") / vector["expected"]["predicted_50e9_at_800"].get<double>(), 1, 0.02);
}

TEST(Pregel, MeetsTheClosedFormOfBsp) {
    // A worker computes for 0.1 s and sends 3 of its 4 M messages, 48 MB; then it computes for 0.3 s.
    const RunPtr even =
        pregelRun("frontiers[active=4e6:4e6,messages=16e6:0]", "load=false", "{}", "star[nodes=4,bandwidth=1GBps,latency=0s]");
    EXPECT_NEAR(pregelSeconds(even), 0.1 + 0.048 + 0.3 + 2 * 0.005, 1e-6);
    EXPECT_NEAR(pregelLaw(*even, "makespan"), pregelSeconds(even), 1e-6);
    const RunPtr skewed = pregelRun("pagerank[iterations=3,message-bytes=16kB]", "partitioner=range");
    EXPECT_NEAR(systemFigure(*skewed, "superstepTime") / pregelLaw(*skewed, "superstepTime"), 1, 0.02);
    EXPECT_NEAR(systemFigure(*skewed, "barrierWait"), pregelLaw(*skewed, "barrierWait"), 1e-8);
}

// A vertex takes 0.1 s and a message has 50 MB, so the workers have the vector's w, and h = 4, 2, 6 and 3 messages.
TEST(Pregel, TakesTheTimeOfValiantsSuperstep) {
    const nlohmann::json vector = pregelVector("BSP");
    nlohmann::json graph{{"edges", {{2, 0}, {2, 4}, {2, 8}, {2, 12}, {2, 1}, {2, 5}, {3, 2}, {3, 6}, {3, 10}}}};
    for (int worker = 0; worker < 4; ++worker)
        for (int vertex = 0; vertex < std::lround(10 * vector["inputs"]["w"][worker].get<double>()); ++vertex)
            graph["vertices"].push_back(4 * vertex + worker);
    const RunPtr run =
        checkedRun(R"({"clusterloom": 1, "platform": "star[nodes=4,bandwidth=1GBps,latency=0s]", "system": "pregel[load=false]",
        "workload": {"algorithm": "max-value[vertex-work=100Mflop,message-bytes=50MB]", "graph": )" +
                   graph.dump() + "}}");
    EXPECT_NEAR(pregelColumn(*run, "stages", "duration").at(0), vector["expected"]["T"].get<double>(), 1e-6);
}

TEST(Pregel, HidesMessagesBehindComputingWhereTheyOverlap) {
    const RunPtr run =
        pregelRun("frontiers[active=4e6:4e6,messages=16e6:0]", "load=false,overlap=true", "{}", "star[nodes=4,bandwidth=1GBps]");
    EXPECT_NEAR(pregelSeconds(run), 0.1 + 0.3 + 2 * 0.005, 1e-6);
}

TEST(Pregel, ACombinerSavesBytesAndKeepsTheAnswer) {
    const RunPtr plain = pregelRun("pagerank[iterations=2]", "combiner=false");
    const RunPtr combined = pregelRun("pagerank[iterations=2]", "combiner=true");
    EXPECT_EQ(pregelColumn(*plain, "vertices", "value"), pregelColumn(*combined, "vertices", "value"));
    EXPECT_EQ(systemFigure(*plain, "messages"), systemFigure(*combined, "messages"));
    EXPECT_LE(systemFigure(*combined, "combinedMessages"), 2 * 4 * 1000);
    EXPECT_DOUBLE_EQ(systemFigure(*combined, "messagesBytes"), 16 * systemFigure(*combined, "remoteMessages"));
}

TEST(Pregel, SaysWhoEveryBarrierWaitedFor) {
    const std::string job = "pagerank[iterations=1]";
    EXPECT_THAT(pregelStory(*pregelRun(job, "partitioner=range")),
                HasSubstr("Superstep 1 waited for s1.w0 on n0, which has more to do"));
    EXPECT_THAT(pregelStory(*pregelRun(job, "partitioner=range")), HasSubstr("In superstep 0 no worker waited"));
    EXPECT_THAT(pregelStory(*pregelRun(job, "partitioner=range")), HasSubstr("n0 had the most to move"));
    const RunPtr slow = pregelRun(job, "partitioner=balanced", R"({"slowdowns": [{"node": "n2", "at": 0, "factor": 3}]})");
    EXPECT_THAT(pregelStory(*slow), HasSubstr("Superstep 1 waited for s1.w2 on n2, which ran slowly"));
    EXPECT_GT(systemFigure(*slow, "waitingSeconds"), 0);
}

TEST(Pregel, ThreadsShareAWorkersPartitions) {
    const auto seconds = [](const char* settings) {
        return pregelSeconds(pregelRun("frontiers[active=12e6,messages=0]", std::string("load=false,barrier=0s,") + settings,
                                       "{}", "star[nodes=1,cores=4]"));
    };
    EXPECT_NEAR(seconds("threads=4"), 0.3, 1e-9);
    EXPECT_NEAR(seconds("threads=4,partitions=6"), 0.4, 1e-9);
    EXPECT_NEAR(seconds("workers=1"), 1.2, 1e-9);
}

TEST(Pregel, RefusesWhatItCannotRun) {
    const auto refusal = [](const std::string& job, const std::string& settings) {
        return resolveScenario(parseScenario(pregelScenario(job, settings), "s").value()).error().text();
    };
    EXPECT_THAT(refusal("bfs", "workers=5"), HasSubstr("has the cores for 4"));
    EXPECT_THAT(refusal("bfs", "workers=4,partitions=2"), HasSubstr("at least as many partitions"));
    EXPECT_THAT(refusal("bfs", "threads=2"), HasSubstr("no node has the 2 cores"));
    EXPECT_THAT(refusal("chain", "version=bsp"), HasSubstr("pregel"));
}

TEST(VertexScenarios, AreWrittenAsTheyAreRead) {
    for (const char* workload :
         {R"({"algorithm": "sssp", "source": "a", "graph": {"directed": false, "edges": [["a", 7, 0.5], [7, "007"]]}})",
          R"({"algorithm": "max-value", "graph": {"vertices": [1, -2], "values": [3, 4.5], "edges": []}})",
          R"({"algorithm": "pagerank[damping=0.9]", "graph": "road", "vertices": 50, "iterations": 2})"}) {
        const ScenarioFile file =
            parseScenario(std::string(R"({"clusterloom": 1, "platform": "star[nodes=2]", "workload": )") + workload + "}", "s")
                .value();
        EXPECT_EQ(formatScenario(parseScenario(formatScenario(file), "s").value()), formatScenario(file));
        const RunPtr underAScheduler = checkedRun(formatScenario(file));
        EXPECT_TRUE(underAScheduler && underAScheduler->complete());
    }
    const Result<ScenarioFile> wrong =
        parseScenario(R"({"clusterloom": 1, "workload": {"algorithm": "bfs", "graph": {"edges": [[1]]}}})", "s");
    EXPECT_THAT(wrong.error().text(), HasSubstr("workload.graph.edges[0]: expected [from, to]"));
}

}  // namespace
}  // namespace loom::test
