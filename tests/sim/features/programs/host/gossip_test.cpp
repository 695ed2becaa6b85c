// Gossip against rounds and rumours that other programs and papers report (reference/programs/08-gossip.json).
#include <gtest/gtest.h>

#include <cmath>
#include <cstdlib>
#include <fstream>
#include <nlohmann/json.hpp>

#include "tests/sim/features/programs/host/program_run.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using Json = nlohmann::json;

struct Outcomes {
    double mean = 0, deviation = 0;
};

// Of one figure over `runs` seeds.
Outcomes over(const std::string& program, std::size_t members, const char* figure, std::size_t runs) {
    const ScenarioPtr base = scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=)" + std::to_string(members) +
                                        R"(,latency=1ms]", "programs": [{"name": "news", "run": ")" + program + R"("}]})");
    double sum = 0, squares = 0;
    for (std::size_t seed = 1; seed <= runs; ++seed) {
        ScenarioFile file = base->file;
        file.seed = seed;
        const RunPtr run = played(*resolveScenario(std::move(file), *base), RecordDetail::none);
        const double value = figureOf(*run, figure);
        sum += value;
        squares += value * value;
    }
    const double mean = sum / static_cast<double>(runs);
    return {mean, std::sqrt(std::max(0.0, squares / static_cast<double>(runs) - mean * mean))};
}

// As many runs as the case's tolerance was made for would take minutes: a tenth of them here, with three standard errors more
// room.
double runsFactor() {
    const char* text = std::getenv("LOOM_SWARM_COUNT");
    return text != nullptr ? 1 : 0.1;
}

TEST(Gossip, RoundsUntilAllKnowAreThoseOfTheReference) {
    std::ifstream file(referencePath("programs/gossip.json"));
    const Json cases = Json::parse(file)["cases"];
    int checked = 0;
    for (const Json& each : cases) {
        const Json& expected = each["expected"][0];
        if (expected["what"] != "mean rounds") continue;
        const auto members = each["setup"]["n"].get<std::size_t>();
        const double full = members <= 100 ? 500 : members <= 1000 ? 100 : 10;
        const auto runs = static_cast<std::size_t>(std::max(5.0, full * runsFactor()));
        const Outcomes found = over("gossip[mode=" + each["setup"]["mode"].get<std::string>() + "]", members, "rounds", runs);
        const double deviation = each["expected"][1]["value"];
        EXPECT_NEAR(found.mean, expected["value"].get<double>(),
                    expected["tolerance"]["abs"].get<double>() + 3 * deviation / std::sqrt(static_cast<double>(runs)))
            << each["id"];
        ++checked;
    }
    EXPECT_GE(checked, 8);
}

TEST(Gossip, RumoursThatStopLeaveAsManyUntoldAsDemersCounted) {
    const double residue[] = {0.18, 0.037, 0.011}, traffic[] = {1.7, 3.3, 4.5};
    for (int k = 1; k <= 3; ++k) {
        const std::string program = "gossip[mode=push,stop=counter,k=" + std::to_string(k) + "]";
        EXPECT_NEAR(over(program, 1000, "never told", 10).mean, residue[k - 1], 0.25 * residue[k - 1] + 0.004) << k;
        EXPECT_NEAR(over(program, 1000, "news a member", 10).mean, traffic[k - 1], 0.08 * traffic[k - 1]) << k;
    }
}

TEST(Gossip, PulledRumoursStopAsTheReferenceSays) {
    const double residue[] = {0.0325, 0.00057}, traffic[] = {2.69, 4.48};
    for (int k = 1; k <= 2; ++k) {
        const std::string program = "gossip[mode=pull,stop=counter,k=" + std::to_string(k) + "]";
        EXPECT_NEAR(over(program, 1000, "never told", 10).mean, residue[k - 1], 0.5 * residue[k - 1] + 0.001) << k;
        EXPECT_NEAR(over(program, 1000, "news a member", 10).mean, traffic[k - 1], 0.06 * traffic[k - 1]) << k;
    }
}

// Each round divides the variance by 2 sqrt(e) when pairs meet one after the other (Jelasity et al. 2005, section 4).
TEST(Gossip, AveragingAgreesOnTheMean) {
    const double twenty = over("gossip[mode=average,rounds=20,jitter=1s]", 1000, "deviation", 3).mean;
    const double mean = over("gossip[mode=average,rounds=20,jitter=1s]", 1000, "mean", 3).mean;
    EXPECT_LT(twenty, 1e-5);
    EXPECT_NEAR(mean, 0.5, 0.03);
    const double five = over("gossip[mode=average,rounds=5,jitter=1s]", 1000, "deviation", 10).mean;
    const double factor = std::pow(std::sqrt(1.0 / 12) / five, 2.0 / 5);
    EXPECT_GT(factor, 2.4);
    EXPECT_LT(factor, 4.5);
}

TEST(Gossip, APartitionThatNeverHealsEndsTheRunEarly) {
    const RunPtr run =
        played(scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=8]", "programs": [{"name": "news", "run": "gossip"}],
                                             "failures": {"partitions": [{"groups": [["n5", "n6"], ["*"]]}]}})"),
               RecordDetail::none);
    EXPECT_NE(run->failure.english().find("partitioned permanently"), std::string::npos) << run->failure;
}

}  // namespace
}  // namespace loom::test
