// --prices and --power, and the bill in run, replay, sweep, compare and the report.
#include <gmock/gmock.h>

#include <cmath>
#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

// Two steps of an hour on the first of two nodes.
class BillCli : public testing::Test {
protected:
    BillCli() {
        folder_.write("s.json", R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=2]",
                                    "workload": "chain[tasks=2,work=3600Gflop,bytes=0]"})");
        folder_.write("p.json", R"({"date": "2026-03", "currency": "EUR", "nodes": [{"name": "<b>", "perHour": 1.5}]})");
    }
    CommandResult call(const std::string& words) const { return clusterloom(words, folder_.path()); }
    nlohmann::json jsonOf(const std::string& words) const { return nlohmann::json::parse(call(words + " --json").output); }
    ScratchFolder folder_;
};

TEST_F(BillCli, RunAndReplayItemise) {
    EXPECT_FALSE(jsonOf("run s.json").contains("bill") || jsonOf("run s.json")["metrics"].contains("nodeSeconds"));
    const nlohmann::json run =
        jsonOf("run s.json --prices p.json --power example:hp-ml110-g5 --save r.loom --report r.html --lang zh");
    EXPECT_EQ(run["metrics"]["cost"], 6);
    EXPECT_NEAR(run["metrics"]["energy"].get<double>(), 7200 * (135 + 93.7), 1e-6);
    EXPECT_EQ(run["bill"]["prices"]["example"], false);
    EXPECT_EQ(jsonOf("replay r.loom")["bill"], run["bill"]);
    EXPECT_THAT(call("replay r.loom").output,
                testing::AllOf(testing::HasSubstr("6.00"), testing::HasSubstr("(an example): HP ProLiant")));
    EXPECT_THAT(
        readFile(folder_.path() / "r.html"),
        testing::AllOf(testing::HasSubstr("6.00 EUR"), testing::HasSubstr("功率数据仅为示例"), testing::HasSubstr("&lt;b&gt;")));
    EXPECT_FALSE(jsonOf("run r.loom --prices none")["metrics"].contains("cost"));
}

TEST_F(BillCli, AGpuIsPaidForOrNamedAsFree) {
    const std::string training = "run 'transformer[model=llama3-8b,steps=20]' --prices example:cloud --platform ";
    const nlohmann::json run = jsonOf(training + "'gpu-cluster[servers=2,gpu=h100]'");
    EXPECT_NEAR(run["metrics"]["cost"].get<double>() / 16 / run["makespan"].get<double>() * 3600, 3.93, 0.02);
    EXPECT_THAT(call(training + "'gpu-cluster[servers=2,gpu=b200]'").errors, testing::HasSubstr("assumes 2.21 USD an hour"));
    folder_.write("cores.json", R"({"date": "2026-03", "currency": "EUR", "nodes": [{"perCoreHour": 1}]})");
    EXPECT_THAT(call("run s.json --platform 'star[gpus=1]' --prices cores.json").errors,
                testing::HasSubstr("no price for its GPUs"));
    folder_.write("gpus.json", R"({"date": "2026-03", "currency": "EUR", "nodes": [{"perDeviceHour": 1}]})");
    EXPECT_THAT(call("run s.json --prices gpus.json").errors, testing::HasSubstr("so it costs nothing"));
}

TEST_F(BillCli, TheGpusOfAServerDrawTheirOwnPowerAndShareItsHost) {
    const nlohmann::json run =
        jsonOf("run 'transformer[model=llama3-8b,steps=2]' --platform 'gpu-cluster[servers=1]' --power example:server");
    EXPECT_NEAR(run["metrics"]["peakPower"].get<double>(), 1.4 * (350 + 8 * 700), 1e-6);
}

TEST_F(BillCli, SaysWhatIsMissing) {
    EXPECT_THAT(call("run s.json --measure cost").errors, testing::HasSubstr("--prices"));
    EXPECT_THAT(call("run s.json --prices example:clod").errors, testing::HasSubstr("example:cloud"));
    EXPECT_THAT(call("run s.json --prices p.json --report p.json").errors, testing::HasSubstr("would be lost"));
    EXPECT_THAT(call("run s.json --power example:server --record none").output, testing::HasSubstr("needs --record tasks"));
    EXPECT_THAT(call("sweep s.json --measure cots").errors, testing::HasSubstr("--metric: unknown metric"));
    EXPECT_EQ(call("sweep s.json --measure energy").status, 2);
    EXPECT_EQ(call("sweep s.json --prices p.json --deadline 3h --price 1").status, 2);
}

TEST_F(BillCli, SweepsGiveTheMeanOfTheirRunsWithAnInterval) {
    const std::string drawn = " s.json --prices p.json --power example:server --set 'workload=arrivals[tasks=20]'";
    const nlohmann::json row = jsonOf("sweep" + drawn + " --repeat 2 --measure p95Wait")["rows"][0];
    const std::string asked = "run" + drawn + " --measure cost --measure carbon --measure p95Wait --seed ";
    const nlohmann::json first = jsonOf(asked + "1"), second = jsonOf(asked + "2");
    for (const std::string name : {"cost", "carbon", "p95Wait"}) {
        const double a = first[name], b = second[name];
        EXPECT_NEAR(row[name].get<double>(), (a + b) / 2, 1e-12 * a);
        EXPECT_NEAR(row[name + ".ci95"].get<double>(), 12.706 * std::fabs(a - b) / 2, 1e-3 * std::fabs(a - b));
    }
    EXPECT_EQ(row["example"], true);
    EXPECT_THAT(call("compare s.json --prices p.json --schedulers fifo,heft --csv").output,
                testing::HasSubstr(",cost,cost.ci95,"));
    EXPECT_THAT(call("compare s.json --prices p.json --platforms 'star[nodes=1],star[nodes=3]'").output,
                testing::HasSubstr("9.00 EUR"));
}

TEST_F(BillCli, NoneRemovesPricesWhereverItIsWritten) {
    EXPECT_FALSE(jsonOf("run s.json --set prices=none --set power=none")["metrics"].contains("cost"));
    EXPECT_EQ(call("sweep s.json --vary prices=p.json,none").status, 0);
}

TEST_F(BillCli, APlanCountsInOneCurrencyAndRepeatsTheBudget) {
    const std::string said =
        call("plan s.json --prices p.json --goal 'cost <= 20.4 EUR' --vary prices=p.json,example:cloud --verbose").output;
    EXPECT_THAT(said, testing::StartsWith("2 nodes with prices set to p.json keep cost at most 20.4 EUR, for 6.00 EUR"));
    EXPECT_THAT(said, testing::HasSubstr("With prices=example:cloud: the prices are in USD, and the plan counts in EUR"));
}

TEST_F(BillCli, ValidateRefusesWhatAnAutoscalerCannotRunWith) {
    EXPECT_EQ(call("validate s.json --set autoscaler=hpa --set scheduler=fifo").status, 0);
    EXPECT_EQ(call("validate s.json --set autoscaler=hpa --set scheduler=heft").status, 2);
    EXPECT_EQ(call("validate s.json --set 'autoscaler=cluster-autoscaler[expander=price]' --set scheduler=fifo").status, 2);
}

TEST_F(BillCli, DeadlinesAndAutoscalersHaveTheirMeasures) {
    folder_.write("j.json", R"({"clusterloom": 1, "scheduler": "fcfs", "platform": "star[nodes=1]", "workload": {"tasks": [
        {"id": "a", "work": 9e9, "estimate": 5}, {"id": "b", "work": 1e9, "deadline": 2}, {"id": "c", "work": 1e9, "deadline": 99}]}})");
    const nlohmann::json metrics = jsonOf("run j.json")["metrics"];
    EXPECT_EQ(metrics["missedDeadlines"], 0.5);
    EXPECT_EQ(metrics["killedJobs"], 1);
    EXPECT_FALSE(metrics.contains("preemptions"));
    EXPECT_EQ(jsonOf("compare j.json --schedulers fcfs --repeat 2")["rows"][0]["missedDeadlines"], 0.5);
    const nlohmann::json scaled = jsonOf("run s.json --prices p.json --set autoscaler=dask")["metrics"];
    EXPECT_LT(scaled["cost"], 4);
    EXPECT_GE(scaled["scaleSteps"], 1);
}

}  // namespace
}  // namespace loom::test
