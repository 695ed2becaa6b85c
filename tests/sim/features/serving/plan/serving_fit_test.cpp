#include "sim/features/serving/plan/serving_fit.h"

#include <gtest/gtest.h>

#include <fstream>

#include "core/features/serving/system/serving_plan.h"
#include "tests/support/paths.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

Result<ServingFit> fitOfWorkload(const std::string& workload, const std::string& system = "serving", double share = 1.0 / 3,
                                 const std::string& gpus = "gpus=1") {
    const std::string json = R"({"clusterloom": 1, "workload": ")" + workload + R"(", "system": ")" + system + "\"}";
    ScenarioFile file = *parseScenario(json, "benchmark.json");
    file.platform = *parseSpec("gpu-cluster[servers=1," + gpus + "]");
    return fitServing(file, share, Progress());
}

// 30 requests that never meet, on an engine with steps of 20 ms and 0.5 ms for each prompt token. The last 20 take `later` times
// as long.
std::string benchmarkOfLoneRequests(const std::string& name, double later) {
    const std::string path = test::buildPath() + "/" + name + ".jsonl";
    std::ofstream file(path);
    file.precision(12);
    for (int i = 0; i < 30; ++i) {
        const int prompt = 50 + i * 137 % 900, output = 5 + i % 7;
        const double factor = i < 10 ? 1 : later, arrival = 100 + 10.0 * i, first = arrival + factor * (0.02 + 0.0005 * prompt);
        file << R"({"input_toks": )" << prompt << R"(, "output_toks": )" << output << R"(, "queued_ts": )" << arrival
             << R"(, "first_token_ts": )" << first << R"(, "last_token_ts": )" << first + factor * 0.02 * (output - 1) << "}\n";
    }
    return "llm[requests=" + path + "]";
}

TEST(ServingFit, FindsAMeasuredStepAndNeverSeesTheHeldOutLatencies) {
    const ServingFit steady = *fitOfWorkload(benchmarkOfLoneRequests("steady-engine", 1), "serving[stepTime=3ms]");
    EXPECT_NEAR(std::stod(*steady.system.find("prefillTokenTime")), 0.0005, 0.00002);
    for (std::size_t metric = 0; metric < 3; ++metric)
        EXPECT_NEAR(steady.heldOut.after[metric] / steady.heldOut.recorded[metric], 1, 0.02);

    const ServingFit slowed = *fitOfWorkload(benchmarkOfLoneRequests("slowed-engine", 1.5), "serving[stepTime=3ms]");
    EXPECT_EQ(slowed.system.text(), steady.system.text());
    EXPECT_NEAR(slowed.speedError, 1.5, 0.03);
}

TEST(ServingFit, IsRejectedIfTheGivenConstantsPredictBetter) {
    const std::string given = "serving[stepTime=30ms,prefillTokenTime=0.75ms]";
    const ServingFit fit = *fitOfWorkload(benchmarkOfLoneRequests("engine-with-a-fast-start", 1.5), given);
    EXPECT_TRUE(fit.isRejected);
    EXPECT_EQ(fit.system.text(), given);
    EXPECT_NEAR(fit.heldOut.after[2] / fit.heldOut.recorded[2], 1, 0.01);
}

TEST(ServingFit, FitsASummaryAndHoldsNothingOut) {
    const std::string path = test::buildPath() + "/summary-of-engine.json";
    std::ofstream(path) << R"({"backend": "sglang", "duration": 3, "completed": 20, "request_rate": 8, "total_input_tokens": 4000,
        "total_output_tokens": 420, "mean_ttft_ms": 40, "mean_tpot_ms": 9, "mean_e2e_latency_ms": 220})";
    const ServingFit fit = *fitOfWorkload("llm[requests=" + path + "]");
    EXPECT_EQ(fit.heldOut.requests, 0U);
    EXPECT_NEAR(fit.all.after[1], 0.009, 0.0003);
    EXPECT_NEAR(fit.all.after[2], 0.22, 0.005);
    EXPECT_EQ(fit.speedError, 1.1);
}

TEST(ServingFit, SlowTokensDoNotDelayAnEarlyFirstToken) {
    const std::string path = test::buildPath() + "/summary-with-an-early-first-token.json";
    std::ofstream(path) << R"({"backend": "vllm", "completed": 40, "request_rate": "inf", "max_concurrency": 4,
        "total_input_tokens": 40000, "total_output_tokens": 4000, "mean_ttft_ms": 34, "mean_tpot_ms": 10})";
    const ServingFit fit = *fitOfWorkload("llm[requests=" + path + "]");
    EXPECT_GT(fit.all.before[0], 0.04);
    EXPECT_LT(fit.all.before[1], 0.008);
    EXPECT_LT(fit.all.after[0], fit.all.before[0]);
    EXPECT_NEAR(fit.all.after[1], 0.01, 0.0005);
}

TEST(ServingFit, ALightLoadFitsAFixedCostAndNarrowsTheRangeOnlyNearby) {
    const std::string path = test::buildPath() + "/summary-of-four-users.json";
    std::ofstream(path) << R"({"backend": "vllm", "completed": 20, "request_rate": "inf", "max_concurrency": 4,
        "total_input_tokens": 20000, "total_output_tokens": 2000, "mean_ttft_ms": 130, "mean_tpot_ms": 12})";
    const ServingFit fit = *fitOfWorkload("llm[requests=" + path + "]");
    EXPECT_NEAR(fit.all.after[1], 0.012, 0.0003);
    EXPECT_NEAR(std::stod(*fit.system.find("memoryEfficiency")), findGpu("h100")->memoryEfficiency, 0.02);

    const auto slowest = [](const ServingFit* with, const std::string& load, const std::string& gpu = "h100") {
        const std::string json = R"({"clusterloom": 1, "workload": "llm[count=400,output=100,)" + load +
                                 R"(]", "platform": "gpu-cluster[servers=1,gpus=1,gpu=)" + gpu + "]\"}";
        const ScenarioPtr scenario = *resolveScenario(*parseScenario(json, "fleet.json"));
        return servingRangeOf(static_cast<const ServingPlan&>(*scenario->system), with).slowest;
    };
    const double unfitted = slowest(nullptr, "concurrency=4");
    EXPECT_EQ(slowest(&fit, "concurrency=6"), 1.1);
    EXPECT_NEAR(slowest(&fit, "concurrency=12"), (1.1 + unfitted) / 2, 1e-9);
    EXPECT_EQ(slowest(&fit, "concurrency=100"), unfitted);
    EXPECT_EQ(slowest(&fit, "concurrency=4,prompt=8000"), unfitted);
    EXPECT_EQ(slowest(&fit, "concurrency=4", "h200"), unfitted);
}

TEST(ServingFit, ASummarysFirstTokenShowsWhetherItsUsersKeptInStep) {
    const auto unfittedFirstToken = [](int recordedMs) {
        const std::string path = test::buildPath() + "/summary-with-first-token-" + std::to_string(recordedMs) + ".json";
        std::ofstream(path) << R"({"backend": "vllm", "completed": 64, "request_rate": "inf", "max_concurrency": 8,
            "total_input_tokens": 64000, "total_output_tokens": 6400, "mean_tpot_ms": 8, "mean_ttft_ms": )"
                            << recordedMs << "}";
        return fitOfWorkload("llm[requests=" + path + "]")->all.before[0];
    };
    EXPECT_LT(unfittedFirstToken(60), 0.6 * unfittedFirstToken(200));
}

TEST(ServingFit, NeedsLatenciesAndRequestsToHoldOut) {
    EXPECT_NE(fitOfWorkload("llm[count=20]").error().text().find("measured latencies"), std::string::npos);
    EXPECT_NE(fitOfWorkload(benchmarkOfLoneRequests("whole-engine", 1), "serving", 0.99).error().text().find("30 of 30"),
              std::string::npos);
}

TEST(ServingFit, MeetsTheRecordedRunsOfVllm) {
    LOOM_NEEDS_SHARED("cases/serving/vllm");
    for (const auto& [name, gpus] : {std::pair("RTX4090-Llama-3.1-8B", "gpu=rtx4090,gpus=1"),
                                     {"RTXPRO6000-Llama-3.1-8B", "gpu=rtx-pro-6000,gpus=1"},
                                     {"RTXPRO6000-Qwen3-30B-A3B-Instruct-2507", "gpu=rtx-pro-6000,gpus=2"}}) {
        const ServingFit fit =
            *fitOfWorkload("llm[requests=" + (test::sharedFolder() / "cases/serving/vllm" / name).string() + ".requests.jsonl]",
                           "serving", 1.0 / 3, gpus);
        EXPECT_NEAR(fit.all.before[2] / fit.all.recorded[2], 1, 0.12) << name;
        EXPECT_NEAR(fit.heldOut.after[2] / fit.heldOut.recorded[2], 1, 0.04) << name;
        EXPECT_NEAR(fit.heldOut.after[0] / fit.heldOut.recorded[0], 1, 0.15) << name;
    }
}

}  // namespace
}  // namespace loom
