#include "core/features/durability/durability.h"

#include <gtest/gtest.h>

#include <cmath>
#include <fstream>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/features/durability/durability_text.h"
#include "core/model/laws/numerics.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

constexpr double kHour = 3600;

Result<DurabilityQuestion> asked(const std::string& keys) {
    return readDurabilityQuestion(*parseSpec("durability[" + keys + "]"));
}

DurabilityAnswer assessed(const std::string& keys, const char* layout) {
    return *assessLayout(*asked(keys), *parseDataLayout(layout));
}

testing::AssertionResult withinErrors(double errors, const std::optional<TrialEstimate>& tried, double truth) {
    if (!tried) return testing::AssertionFailure() << "nothing was simulated";
    if (std::fabs(tried->value - truth) <= errors * tried->error + 1e-9 * truth) return testing::AssertionSuccess();
    return testing::AssertionFailure() << tried->value << " +- " << tried->error << " is not " << truth;
}

LossTrials triedEvent(const DurabilityAnswer& answer) { return answer.events.front().tried.value_or(LossTrials{}); }

// `expected` of the entry with this id.
nlohmann::json truthIn(const char* file, const std::string& id) {
    const nlohmann::json all = nlohmann::json::parse(std::ifstream(test::referencePath(file)));
    for (const nlohmann::json& list : all)
        for (const nlohmann::json& entry : list)
            if (entry.is_object() && entry.value("id", "") == id) return entry["expected"];
    return {};
}

constexpr const char* kStorageCases = "programs/storage.json";
constexpr const char* kLawVectors = "laws.json";

// No three of `dead` nodes on a ring lie within window + 1 in a row: no two neighbouring gaps add up to `window` or less. The
// ring is cut behind a gap that is longer than the window; of those there are many, and more than 14 short ones are too rare to
// count.
double exactWindowLoss(int nodes, int dead, int window) {
    // By the number of short gaps so far, their sum, and the last gap (0: a long one): the ways, each gap weighted as a chance.
    const double weight = static_cast<double>(dead) / nodes;
    using Ways = std::vector<std::vector<std::vector<double>>>;
    constexpr int kMaxShort = 14;
    const Ways none(kMaxShort + 1, std::vector(kMaxShort * window + 1, std::vector<double>(window + 1)));
    Ways ways = none;
    ways[0][0][0] = 1;
    for (int gap = 1; gap < dead; ++gap) {
        Ways next = none;
        for (int count = 0; count <= kMaxShort; ++count)
            for (int sum = 0; sum <= count * window; ++sum)
                for (int last = 0; last <= window; ++last) {
                    const double here = ways[count][sum][last];
                    if (here == 0) continue;
                    next[count][sum][0] += here;
                    for (int length = last == 0 ? 1 : window + 1 - last; length <= window && count < kMaxShort; ++length)
                        next[count + 1][sum + length][length] += here * weight;
                }
        ways = std::move(next);
    }
    double safe = 0;
    for (int count = 0; count <= kMaxShort; ++count)
        for (int sum = 0; sum <= count * window; ++sum)
            for (const double here : ways[count][sum]) {
                const int longGaps = dead - count;
                safe += here / std::pow(weight, count) * dead / longGaps *
                        laws::binomial(nodes - sum - longGaps * window - 1, longGaps - 1);
            }
    return 1 - safe / laws::binomial(nodes - 1, dead - 1);
}

TEST(DurabilityTruth, APowerCutWithCopiesInAWindow) {
    const DurabilityAnswer answer = assessed("nodes=5000,lose-nodes=1%,trials=0", "3@window[size=11]");
    EXPECT_NEAR(answer.events[0].odds.chance, truthIn(kStorageCases, "FS-1")[0]["value"], 0.003);
    // The published formula takes overlapping groups as independent; the simulation is held against the exact count.
    const DurabilityQuestion question = *asked("nodes=5000,lose-nodes=50");
    const BlockPlacer placer = *placerOfLayout(question, answer.layout);
    const double exact = exactWindowLoss(5000, 50, 11);
    EXPECT_LT(exact, answer.events[0].odds.chance);
    EXPECT_TRUE(
        withinErrors(3, simulateLosses(LossFormula(placer, question.blocks), question.events, {1, 2048})[0].chance, exact));
}

TEST(DurabilityTruth, APowerCutWithCopysets) {
    const double truth = truthIn(kStorageCases, "FS-2")[0]["value"];
    const DurabilityAnswer answer = assessed("nodes=5000,lose-nodes=50", "3@copysets[scatter=10]");
    EXPECT_NEAR(answer.events[0].odds.chance, truth, 0.03 * truth);
    EXPECT_TRUE(withinErrors(3, triedEvent(answer).chance, truth));
    EXPECT_FALSE(answer.triedTooFewBlocks);
}

TEST(DurabilityShares, AHundredPerCentAreAllNodes) {
    EXPECT_EQ(asked("nodes=40,cut-nodes=100%")->cutNodes, 40U);
    EXPECT_EQ(asked("nodes=40,cut-nodes=1")->cutNodes, 1U);
    EXPECT_FALSE(asked("nodes=40,lose-nodes=200%"));
}

TEST(DurabilityTruth, ElevenNines) {
    const nlohmann::json truth = truthIn(kStorageCases, "FS-4");
    const DurabilityAnswer answer = assessed("nodes=20,blocks=17,afr=0.41%,repair=6.5d,period=365d", "17+3");
    EXPECT_NEAR(answer.blockWindows.failures / truth[0]["value"].get<double>(), 1, 1e-6);
    EXPECT_NEAR(answer.blockWindows.windowLoss / truth[1]["value"].get<double>(), 1, 1e-6);
    EXPECT_NEAR(1 - answer.blockWindows.loss, truth[2]["value"], 2e-12);
    EXPECT_TRUE(withinErrors(3, answer.triedChance, answer.blockChance));
}

TEST(DurabilityTruth, ARackAndOneMoreNode) {
    const double truth = truthIn(kStorageCases, "FS-6")[0]["value"];
    const DurabilityAnswer answer = assessed("nodes=100,racks=10,blocks=100k,lose-racks=1,lose-nodes=1,trials=1024", "3");
    EXPECT_NEAR(answer.events[0].odds.share, truth, 1e-12);
    EXPECT_TRUE(withinErrors(3, triedEvent(answer).share, truth));
}

TEST(DurabilityTruth, MeanTimesToDataLoss) {
    const auto expect = [](const char* keys, const char* layout, double hours) {
        const DurabilityAnswer answer = assessed(std::string("blocks=1,mttf=1000h,repair=10h,") + keys, layout);
        EXPECT_NEAR(answer.meanTimeToLoss / kHour / hours, 1, 1e-9);
        EXPECT_NEAR(answer.blockMeanTimeToLoss / kHour / hours, 1, 1e-9);
        EXPECT_TRUE(withinErrors(3, answer.triedMeanTimeToLoss, hours * kHour));
        EXPECT_LT(answer.triedMeanTimeToLoss.value_or(TrialEstimate{}).error, 0.01 * hours * kHour);
    };
    expect("nodes=3,serial=true", "3", truthIn(kLawVectors, "MTTDL3")["serial_repair"]);
    expect("nodes=3", "3", truthIn(kLawVectors, "MTTDL3")["parallel_repair"]);
    expect("nodes=9,serial=true", "rs(6,3)", truthIn(kLawVectors, "MTTDL_RS63")["serial_repair"]);
}

TEST(DurabilityTruth, UnavailabilityOfCopiesAndCodes) {
    const nlohmann::json truth = truthIn(kLawVectors, "EC_UNAVAIL");
    for (const auto& [key, layout] : {std::pair<std::string, const char*>{"rep3", "3x"}, {"rs63", "6+3"}, {"rs104", "10+4"}}) {
        const DurabilityAnswer answer = assessed("nodes=20,blocks=100,down=1%,trials=64", layout);
        EXPECT_NEAR(answer.unavailability / truth[key].get<double>(), 1, 1e-9);
        EXPECT_TRUE(withinErrors(3, answer.triedUnavailability, truth[key]));
        EXPECT_DOUBLE_EQ(answer.space, truth["overhead_" + key]);
        EXPECT_DOUBLE_EQ(answer.repairBytes / answer.nodeBytes, truth["repair_read_" + key]);
    }
}

TEST(DurabilityTruth, WholeRacks) {
    const nlohmann::json truth = truthIn(kLawVectors, "RACK");
    for (const auto& [policy, layout] : {std::pair<std::string, const char*>{"random", "3@random"}, {"hdfs", "3@rack"}})
        for (const auto& [racks, word] : {std::pair{"1", "_one_rack"}, {"2", "_two_racks"}}) {
            const DurabilityAnswer answer = assessed(std::string("blocks=5000,trials=256,lose-racks=") + racks, layout);
            EXPECT_NEAR(answer.events[0].odds.share, truth[policy + word], 1e-12);
            EXPECT_TRUE(withinErrors(3, triedEvent(answer).share, truth[policy + word]));
        }
}

TEST(DurabilityTruth, TenOfAThousandWithCopiesAnywhere) {
    const nlohmann::json truth = truthIn(kLawVectors, "COPYSET")["P"];
    for (const auto& [place, blocks] : {std::pair{0, "10k"}, {1, "1M"}, {2, "10M"}})
        EXPECT_NEAR(assessed(std::string("nodes=1000,lose-nodes=10,trials=0,blocks=") + blocks, "3@random").events[0].odds.chance,
                    truth[place], 1e-9);
    EXPECT_TRUE(withinErrors(3, triedEvent(assessed("nodes=1000,lose-nodes=10,blocks=10k", "3@random")).chance, truth[0]));
}

TEST(DurabilityTruth, RepairOfAFullNode) {
    const nlohmann::json truth = truthIn(kLawVectors, "REREPL");
    EXPECT_NEAR(assessed("data=400TB,trials=0", "3").repairTime, truth["T"].get<double>() + truth["detect"].get<double>(), 0.01);
}

// Forty comparisons, so under one seed in ten some would be beyond three standard errors by chance.
TEST(Durability, FormulaAndTrialsAgreeOnSharesUnderEveryPolicy) {
    const DurabilityQuestion question = *asked("nodes=36,racks=6");
    const LossEvent events[]{{0, 9}, {2, 3}, {1, 0, 0.2}};
    for (const char* layout : {"2", "3", "5", "3@spread", "6+3", "4+2@random", "3@window[size=8]", "3+2@window",
                               "3@copysets[racks=false]", "4+2@copysets"}) {
        const BlockPlacer placer = *placerOfLayout(question, *parseDataLayout(layout));
        const LossFormula formula(placer, 500);
        const std::vector<LossTrials> tried = simulateLosses(formula, events, {1, 2048});
        for (std::size_t event = 0; event < tried.size(); ++event)
            EXPECT_TRUE(withinErrors(4, tried[event].share, formula.odds(events[event]).share)) << layout << ", event " << event;
        EXPECT_TRUE(withinErrors(4, simulateUnavailability(placer, 0.01, 0.003, {}), formula.unavailability(0.01, 0.003)))
            << layout;
    }
}

// Three dead nodes in three racks hold no block, however many blocks there are.
TEST(Durability, ByRackTheChanceCountsWhereTheDeadNodesStand) {
    for (const char* keys : {"nodes=200,racks=40,lose-nodes=8,blocks=100k", "nodes=200,racks=40,lose-nodes=8,blocks=20k"}) {
        const DurabilityAnswer answer = assessed(std::string(keys) + ",trials=4096", "3");
        EXPECT_TRUE(withinErrors(3, triedEvent(answer).chance, answer.events[0].odds.chance)) << keys;
    }
}

TEST(Durability, TheChainOfAClusterMeetsItsSimulation) {
    for (const char* layout : {"3", "3@copysets[scatter=2]", "4+2@random"})
        for (const char* repair : {"1h", "30d"}) {
            const DurabilityAnswer answer = assessed(std::string("nodes=90,blocks=2000,trials=512,repair=") + repair, layout);
            EXPECT_TRUE(withinErrors(3, answer.triedMeanTimeToLoss, answer.meanTimeToLoss)) << layout << ", " << repair;
        }
}

TEST(Durability, FewBlocksOnFewNodesMeetTheirSimulation) {
    for (const char* layout : {"2", "3", "3@random", "3@copysets", "3@window[size=3]", "4+2@random"}) {
        const DurabilityAnswer answer = assessed("nodes=8,racks=2,blocks=80,mttf=30d,trials=256", layout);
        EXPECT_TRUE(withinErrors(3, answer.triedChance, answer.chance)) << layout;
    }
}

TEST(Durability, RacksAndPowerCutsAddTheirRates) {
    const DurabilityAnswer answer =
        assessed("nodes=40,racks=4,blocks=300,rack-mttf=20y,cut-every=10y,cut-nodes=4,repair=1d", "3");
    ASSERT_EQ(answer.causes.size(), 4U);
    for (const CauseOfLoss& cause : answer.causes) {
        EXPECT_GT(cause.rate, 0);
        EXPECT_TRUE(withinErrors(3, cause.triedRate, cause.rate));
    }
    EXPECT_TRUE(withinErrors(3, answer.triedChance, answer.chance));
}

TEST(Durability, NamesTheCauseThatDominates) {
    const std::string cluster = "nodes=1000,racks=50,trials=0,";
    EXPECT_EQ(assessed(cluster + "cut-every=1y", "3").causes.front().cause, DataLossCause::powerCut);
    EXPECT_EQ(assessed(cluster + "rack-mttf=100y", "3@random").causes.front().cause, DataLossCause::rack);
    EXPECT_EQ(assessed(cluster + "burst=0.1%", "3").causes.front().cause, DataLossCause::burst);
    EXPECT_EQ(assessed(cluster + "rack-mttf=1000000y,mttf=30d", "3").causes.front().cause, DataLossCause::nodes);
    // Copysets lose seldom, and then much.
    const DurabilityAnswer both[]{assessed(cluster + "cut-every=1y", "3@random"),
                                  assessed(cluster + "cut-every=1y", "3@copysets[scatter=2]")};
    EXPECT_EQ(safestLayout(both), 1U);
    EXPECT_GT(both[1].shareWhenLost, 1000 * both[0].shareWhenLost);
}

TEST(Durability, TheSeedDecidesTheTrialsAndTooFewBlocksAreSaid) {
    const auto share = [](const char* seed) {
        return triedEvent(assessed(std::string("nodes=12,blocks=99,trials=64,lose-nodes=5,seed=") + seed, "3")).share.value;
    };
    EXPECT_EQ(share("1"), share("1"));
    EXPECT_NE(share("1"), share("2"));
    EXPECT_TRUE(assessed("nodes=20,place=100,trials=64", "3").triedTooFewBlocks);
    Progress progress;
    progress.cancel();
    EXPECT_FALSE(assessLayout(*asked("nodes=5000"), {}, &progress));
}

TEST(Durability, RefusesWhatCannotBe) {
    for (const char* keys : {"nodes=0", "nodes=5,racks=6", "lose-nodes=101", "lose-nodes=2.5", "lose-racks=11", "afr=1%,mttf=1y",
                             "blocks=1,data=1GB", "mtbf=1y"})
        EXPECT_FALSE(asked(keys)) << keys;
    for (const char* layout : {"", "0", "#", "x", "6+", "3@", "3@ring", "99999999999", "-3"})
        EXPECT_FALSE(parseDataLayout(layout)) << layout;
    EXPECT_EQ(parseDataLayout("RS(6, 3)@Random")->text(), "6+3@random");
    EXPECT_EQ(assessLayout(*asked("nodes=5"), {{6, 3}}).error().cause, "the layout 6+3@rack needs 9 nodes, and there are 5");
}

TEST(Durability, WritesSmallChancesAndLongTimes) {
    EXPECT_EQ(chanceTextBelow(0.22814, 0.22814), "22.8 %");
    EXPECT_EQ(chanceTextBelow(0.99927, 0.99927), "99.927 %");
    EXPECT_EQ(chanceTextBelow(1.06e-11, 1.06e-11), "1.06e-11");
    EXPECT_EQ(ninesText(1.06e-11), "11.0");
    EXPECT_EQ(longTimeText(1735166.7 * kHour), "198 y");
}

}  // namespace
}  // namespace loom
