// `alerts`, and monitoring in `run`, against the reference cases.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/cli/command_results.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

// The vectors of Prometheus's own tests are not in the repository.
constexpr const char* kPrometheusCases = "reference/programs/18-monitoring.json";

nlohmann::json monitoringReference(const std::filesystem::path& file, const char* list, const std::string& id) {
    const nlohmann::json all = nlohmann::json::parse(readFile(file));
    for (const nlohmann::json& each : all.is_array() ? all : all.at(list))
        if (each.at("id") == id) return each;
    return {};
}
nlohmann::json monitoringCase(const std::string& id) {
    return monitoringReference(referencePath("programs/monitoring.json"), "cases", id);
}
nlohmann::json monitoringVector(const std::string& id) { return monitoringReference(referencePath("laws.json"), "vectors", id); }
nlohmann::json alertsAnswer(const std::string& arguments) { return jsonOf(clusterloom("alerts --json " + arguments)); }

TEST(AlertsCommand, BurnRatesOfTheWorkbook) {
    const nlohmann::json expected = monitoringCase("MO-1")["expected"], burn = monitoringVector("BURN")["expected"];
    const nlohmann::json alerts = alertsAnswer("--goal 99.9%")["goals"][0]["alerts"];
    for (std::size_t i = 0; i < 3; ++i) {
        EXPECT_NEAR(alerts[i]["budgetSpent"], expected[0]["value"][i], 1e-9);
        EXPECT_NEAR(alerts[i]["errorRate"], expected[1]["value"][i], 1e-9);
        EXPECT_NEAR(alerts[i]["budgetLasts"].get<double>() / 86400, expected[2]["value"][i], 1e-3);
        EXPECT_NEAR(alerts[i]["budgetLasts"].get<double>() / 3600, burn["exhaust_h"][i], 1e-6);
    }
    EXPECT_NEAR(alerts[0]["detectsOutageIn"].get<double>() / 60, burn["detect_min_100pct_errors_1h_window"], 1e-6);
    const nlohmann::json goals = alertsAnswer("--goal 0.99 --goal 0.999 --goal 0.9999")["goals"],
                         minutes = monitoringVector("SLO")["expected"]["minutes"];
    for (std::size_t i = 0; i < 3; ++i) EXPECT_NEAR(goals[i]["budget"].get<double>() / 60, minutes[i], 1e-6);
}

TEST(AlertsCommand, SharesAndQuantilesOfBuckets) {
    LOOM_NEEDS_SHARED(kPrometheusCases);
    const nlohmann::json truth = monitoringReference(sharedFolder() / kPrometheusCases, "cases", "MO-3");
    std::string series;
    for (const nlohmann::json& bucket : truth["setup"]["buckets_le_cumulative"])
        series += " --series 'h{le=" + (bucket[0].is_string() ? bucket[0].dump() : '"' + bucket[0].dump() + '"') + "} " +
                  bucket[1].dump() + "'";
    const auto value = [&](const std::string& query) {
        return alertsAnswer(series + " --query '" + query + "'")["series"][0]["values"][0][1].get<double>();
    };
    for (std::size_t i = 0; i < 3; ++i) {
        const nlohmann::json& range = truth["setup"]["ranges"][i];
        EXPECT_NEAR(value("histogram_fraction(" + range[0].dump() + ", " + range[1].dump() + ", h)"),
                    truth["expected"][0]["value"][i], 1e-12);
        EXPECT_NEAR(value("histogram_quantile(" + std::to_string(2 * i + 1) + "/6, h)"), truth["expected"][1]["value"][i], 1e-12);
    }
}

TEST(AlertsCommand, ForFiveMinutes) {
    const nlohmann::json expected = monitoringCase("MO-5")["expected"];
    const nlohmann::json answer = alertsAnswer(
        R"(--series 'up{job="prometheus"} 0x14' --series 'up{job="node_exporter"} 1+0x6 0x7' --rule 'up == 0 for 5 minutes' --at 10m)");
    for (const auto& [state, index] : {std::pair("firing", 0), {"pending", 1}}) {
        ASSERT_EQ(answer["at"][state].size(), 1U);
        EXPECT_EQ(answer["at"][state][0]["labels"]["job"], expected[index]["value"][0]);
    }
    EXPECT_EQ(answer["alerts"][1]["firing"].get<double>() / 60, expected[2]["value"]);
}

TEST(AlertsCommand, TwoShapesOfTheSameHour) {
    const nlohmann::json expected = monitoringCase("MO-6")["expected"];
    for (const auto& [bad, hour] : {std::pair("0+1x60", 0), {"0x29 60x30", 1}, {"0 60x59", 1}}) {
        const nlohmann::json goal = alertsAnswer(
            std::string("--goal 0.99 --bad bad --total all --series 'all 0+100x60' --series 'bad ") + bad + "'")["goals"][0];
        EXPECT_NEAR(goal["burnRate"], expected[0]["value"][hour], 1e-9);
        EXPECT_NEAR(goal["largestBurnRate"]["5m"], expected[1]["value"][hour], 1e-9);
    }
}

constexpr const char* kBreachAtSeven = R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=1,speed=1f]",
    "workload": {"tasks": [{"id": "t", "work": 100, "release": 7}]}, "monitoring": {"rules": ["Hot: when utilisation > 0.9 for 60 s"]}})";

TEST(AlertsCommand, ABreachBetweenTwoScrapes) {
    const ScratchFolder folder;
    folder.write("s.json", kBreachAtSeven);
    const nlohmann::json expected = monitoringVector("ALERT_FOR")["expected"],
                         told = jsonOf(clusterloom("run s.json --json", folder.path()))["monitoring"];
    EXPECT_EQ(told["alerts"][0]["pending"], expected["pending_at"]);
    EXPECT_EQ(told["alerts"][0]["firing"], expected["firing_at"]);
    EXPECT_EQ(told["rules"][0]["timeToDetect"], 68);
}

TEST(AlertsCommand, SavedRunsSweepsAndExports) {
    const ScratchFolder folder;
    folder.write("s.json", kBreachAtSeven);
    const auto command = [&](const std::string& arguments) { return clusterloom(arguments, folder.path()); };
    EXPECT_EQ(command("run s.json --save r.loom --set monitoring.rules.Hot.for=30s --measure Hot.timeToDetect").output, "38.0\n");
    EXPECT_THAT(command("replay r.loom --check").output, testing::HasSubstr("38 s after it began"));
    EXPECT_EQ(jsonOf(command("alerts r.loom --rule 'tasks_running > 0' --json"))["rules"][1]["timeToDetect"], 8);
    EXPECT_THAT(command("sweep s.json --vary monitoring.rules.Hot.threshold=0.5,1 --measure alertsFired --csv").output,
                testing::HasSubstr("alertsFired"));
    ASSERT_EQ(command("convert r.loom r.om").status, 0);
    const std::string text = readFile(folder.path() / "r.om");
    for (const char* piece :
         {"# TYPE node_cpu_seconds counter\n", "node_cpu_seconds_total{node=\"n0\"} 8 15\n",
          "# TYPE task_wait_seconds histogram\n", "ALERTS{alertname=\"Hot\",alertstate=\"firing\",severity=\"warning\"} 1 45\n"})
        EXPECT_THAT(text, testing::HasSubstr(piece));
    const nlohmann::json pair = jsonOf(command("alerts s.json --query utilisation --recorded r.om --json"))["pairs"][0];
    EXPECT_EQ(pair["samples"], 8);
    EXPECT_EQ(pair["largestDifference"], 0);
    EXPECT_EQ(jsonOf(command("alerts r.om --rule 'utilisation > 0.9 for 1m' --json"))["alerts"][0]["firing"], 75);
    EXPECT_EQ(command("alerts r.om --export r.om").status, 2);
}

}  // namespace
}  // namespace loom::test
