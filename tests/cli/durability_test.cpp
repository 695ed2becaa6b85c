// `clusterloom durability`, and the laws of failures, storage and alerts by name.
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

struct AskedLaw {
    const char* words;
    const char* figure;  // empty: the law's value
    const char* truth;   // a pointer into the vectors, by id
};

constexpr AskedLaw kAskedLaws[] = {
    {"replicated-write 128MiB 1Gbps 3 64KiB 0.2ms", "", "/PIPELINE/pipeline"},
    {"replicated-write 128MiB 1Gbps 3 64KiB 0.2ms", "all from the client", "/PIPELINE/star_from_client"},
    {"dead-node 5min 3", "", "/HDFS_DEAD/T"},
    {"repair-time 99 12TB 128MiB 50MB/s 2", "by bandwidth", "/REREPL/T_bandwidth"},
    {"data-loss 3 1 1000 10", "parallel repair", "/MTTDL3/parallel_repair"},
    {"data-loss 3 1 1000 10", "serial repair, leading term", "/MTTDL3/approx_mu2_over_6lam3"},
    {"data-loss 3 1 1000 10", "parallel repair, leading term", "/MTTDL3/approx_parallel_mu2_over_3lam3"},
    {"data-loss 9 6 1000 10", "", "/MTTDL_RS63/serial_repair"},
    {"unavailability 10 4 1%", "", "/EC_UNAVAIL/rs104"},
    {"rack-loss 10 10 2", "", "/RACK/hdfs_two_racks"},
    {"rack-loss 10 10 1", "copies at random", "/RACK/random_one_rack"},
    {"copysets 1000 10 1M", "", "/COPYSET/P/1"},
    {"weibull 0.7 1000", "", "/WEIBULL/mean"},
    {"weibull 0.7 1000 100 10", "fails within the span", "/WEIBULL/P_next10_given_100"},
    {"weibull 0.7 1000 0 0 0.3", "age that the share outlives", "/WEIBULL/sample_u03"},
    {"log-normal 60 1", "p99", "/LOGNORMAL/p99"},
    {"pareto 1 1.5 100 2", "", "/PARETO/Emax100_r2"},
    {"fan-out-tail 1% 100", "", "/TAIL_AT_SCALE/P/2"},
    {"barrier-exponential 100", "", "/FORKJOIN/Emax/2"},
    {"barrier-log-normal 100 0.5", "", "/FORKJOIN_LOGN/ratio/2"},
    {"retry 0.1 4 1000", "all tasks succeed", "/RETRY/P_job_ok_1000_tasks"},
    {"backoff 100ms 2 5 8", "mean with equal jitter", "/BACKOFF/mean_equal_jitter"},
    {"retry-amplification 4 3", "", "/RETRY_AMPLIFICATION/calls"},
    {"replicated-barrier 100 2", "", "/REPL_EXP/Ebarrier"},
    {"speculation 10 5 1.5", "reduction", "/SPEC_DET/reduction"},
    {"speculated-barrier 100 2% 10 5 1.5", "", "/SPEC_BARRIER/E_spec"},
    {"speculation-cost 120 13", "", "/GOODPUT_LOSS/overhead"},
    {"order-statistic 10 8", "", "/ORDERSTAT/E/1"},
    {"exact-interval 5min 24h", "", "/DALY/exact"},
    {"checkpoint-slowdown 2h 5min 24h 10min", "first-order waste", "/DALY/first_order_waste_young"},
    {"no-checkpoint 20h 10h 0", "", "/NO_CKPT/E_t2"},
    {"availability 1000 10 5", "k of n", "/AVAIL/raft5"},
    {"error-budget 99.9% 43200", "", "/SLO/minutes/1"},
    {"burn-rate 14.4 60 43200 99.9%", "fires after, if all fails", "/BURN/detect_min_100pct_errors_1h_window"},
    {"alert-time 7 15 15 60", "", "/ALERT_FOR/firing_at"},
};

nlohmann::json printedJsonOf(const std::string& words) {
    const CommandResult result = clusterloom(words + " --json");
    EXPECT_EQ(result.status, 0) << words << ": " << result.errors;
    return nlohmann::json::parse(result.output, nullptr, false);
}

TEST(LawsByName, MeetTheVectorsOfStorageFailuresAndAlerts) {
    const nlohmann::json file = nlohmann::json::parse(std::ifstream(referencePath("laws.json")));
    nlohmann::json truths;
    for (const nlohmann::json& vector : file["vectors"]) truths[vector["id"].get<std::string>()] = vector["expected"];
    for (const auto& [words, figure, truth] : kAskedLaws) {
        const nlohmann::json law = printedJsonOf(std::string("laws ") + words).front();
        const double value = *figure == 0 ? law.at("value") : law.at("figures").at(figure);
        EXPECT_NEAR(value / truths.at(nlohmann::json::json_pointer(truth)).get<double>(), 1, 1e-6) << words;
    }
}

TEST(LawsByName, SayWhichNumbersTheyTake) {
    EXPECT_NE(clusterloom("laws data-loss").errors.find("units, needed, MTTF, repair time"), std::string::npos);
    EXPECT_EQ(clusterloom("laws data-loss 3 4 1000 10").status, 2);
    EXPECT_NEAR(printedJsonOf("laws rack-loss 10 10 1 1")["rack-loss"]["value"], 1.0 / 900, 1e-12);
}

TEST(DurabilityCommand, CrossesLayoutsWithPlacements) {
    const std::string words =
        "durability --nodes 30 --blocks 500 --trials 64 --layout 3 --layout 4+2 --placement rack --placement random";
    const nlohmann::json json = printedJsonOf(words);
    ASSERT_EQ(json["layouts"].size(), 4U);
    EXPECT_EQ(json["layouts"][3]["layout"], "4+2@random");
    EXPECT_EQ(json["layouts"][3]["events"][1]["trials"], 64);
    EXPECT_GT(json["layouts"][0]["chance"]["simulated"]["standard_error"], 0);
    const std::string text = clusterloom(words).output;
    EXPECT_TRUE(text.starts_with(json["sentence"].get<std::string>())) << text;
    EXPECT_NE(text.find("Losing 1 rack and 1 more node at once"), std::string::npos) << text;
}

TEST(DurabilityCommand, TakesClusterDataAndFailuresFromAScenario) {
    const ScratchFolder folder;
    const std::string file = folder
                                 .write("s.json", R"({"clusterloom": 1, "platform": "two-tier[racks=4,nodes=5]", "until": 10,
        "storage": {"use": "hdfs[replicas=2,placement=random,dead=60s]", "files": [{"name": "f", "size": "1 GiB", "count": 10}]},
        "failures": {"crashes": [{"rack": "rack1", "at": 5}, {"node": "n0", "at": 5}, {"node": "n1", "at": 5, "repair": 1}],
                     "random": [{"nodes": "*", "mttf": "99 h", "mttr": "1 h"}, {"disks": "*", "mttf": "2 y", "mttr": "1 d"}]}})")
                                 .string();
    const nlohmann::json json = printedJsonOf("durability --trials 0 " + file), &own = json["layouts"][0];
    EXPECT_EQ(json["racks"], 4);
    EXPECT_EQ(json["blocks"], 80);
    EXPECT_NEAR(json["node_mttf_s"], 2 * 365.25 * 86400, 1);
    EXPECT_EQ(own["layout"], "2@random");
    EXPECT_NEAR(own["unavailability"]["formula"], 1e-4, 1e-12);
    EXPECT_NEAR(own["events"][0]["share_lost"]["formula"], 6.0 * 5 / (20 * 19), 1e-12);
    EXPECT_NEAR(printedJsonOf("durability --trials 0 --afr 100% " + file)["node_mttf_s"], 365 * 86400.0, 1e-6);
}

TEST(DurabilityCommand, RefusesBadOptions) {
    for (const char* words : {"--nodes 1e9", "--nodes 5 --layout 6+3", "--placement ring", "--afr 1% --mttf 1y", "--repair soon",
                              "--set a=1", "missing.json"}) {
        const CommandResult result = clusterloom(std::string("durability ") + words);
        EXPECT_EQ(result.status, 2) << words;
        EXPECT_EQ(result.output, "") << words;
    }
}

}  // namespace
}  // namespace loom::test
