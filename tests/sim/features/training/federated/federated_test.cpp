// Federated learning beside arithmetic, gradient descent on pooled data, failures and residency rules.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "core/features/training/federated/federated_plan.h"
#include "core/scenario/scenario.h"
#include "tests/support/system_run.h"

namespace loom::test::federated_test {

using ::testing::HasSubstr;

// A step takes 0.3 s, and the model has 1 MB. The server n0 and the sites n1 to n4 have links of 1 MB/s.
std::string federationText(const std::string& system, const std::string& job = "steps=30", const std::string& more = "") {
    return R"({"clusterloom": 1, "platform": "star[nodes=5,bandwidth=8Mbps,latency=0s]", "system": "federated[)" + system +
           R"(]", "workload": "training[weights=250000,forward=0.1s,samples=8,width=8,)" + job + "]\"" + more + "}";
}

std::string refusalOf(const std::string& text) {
    const Result<ScenarioPtr> scenario = resolveScenario(parseScenario(text, "").value());
    return scenario ? "" : scenario.error().text();
}

TEST(Federated, TimeAndTrafficFollowFromTheRounds) {
    struct Case {
        const char* system;
        double seconds, bytes;
    };
    // Download, local steps, upload and averaging; or the records and then batches of four times the size.
    for (const Case& each : {Case{"localSteps=10", 3 * (4 + 3 + 4 + 0.002), 24e6},
                             {"localSteps=20", 2 * (4 + 4 + 0.002) + 9, 16e6},
                             {"participation=0.5", 3 * (2 + 3 + 2 + 0.001), 12e6},
                             {"secure=true", 3 * (4 + 3 + 8 + 0.002), 36e6},
                             {"mode=pooled,dataset=150MB,imbalance=8", 150 + 30 * 1.2, 150e6}}) {
        const RunPtr run = checkedRun(federationText(each.system));
        EXPECT_NEAR(run->trace->end().seconds(), each.seconds, 1e-5) << each.system;
        EXPECT_NEAR(run->scenario->system->laws().front().figure.value, each.seconds, 1e-5) << each.system;
        EXPECT_NEAR(systemFigure(*run, "traffic"), each.bytes, 4) << each.system;
    }
}

// McMahan et al. 2017 call this case FedSGD. It holds for any division of the data, but only with the right weights.
TEST(Federated, OneLocalStepOnAllRecordsIsGradientDescentOnThePooledData) {
    const RunPtr run = checkedRun(federationText("localSteps=1,skew=1,imbalance=20", "steps=4,batch=8000,learn=digits"));
    const auto learner = makeLearner({.width = 8});
    EXPECT_NEAR(systemFigure(*run, "finalLoss"), learner->assess(trainAlone(*learner, 4, 1347, 0.5)).loss, 1e-6);
}

TEST(Federated, SkewedSitesGainFromTheFederationAndLoseByLongRounds) {
    const auto trained = [](const char* system) { return checkedRun(federationText(system, "steps=100,learn=digits,rate=0.3")); };
    const RunPtr often = trained("skew=1,localSteps=4"), once = trained("skew=1,localSteps=100");
    EXPECT_LT(systemFigure(*often, "aloneAccuracy"), 0.4);  // no site has more than four of the ten classes
    EXPECT_GT(systemFigure(*often, "finalAccuracy"), systemFigure(*once, "finalAccuracy") + 0.1);
    EXPECT_GT(systemFigure(*often, "finalAccuracy"), 0.6);
    EXPECT_EQ(systemFigure(*trained("mode=pooled"), "finalAccuracy"), systemFigure(*often, "pooledAccuracy"));
    EXPECT_EQ(systemFigure(*trained("skew=1,localSteps=100,secure=true"), "finalLoss"), systemFigure(*once, "finalLoss"));
}

TEST(Federated, ARoundOutlivesSitesWhileItHasAQuorum) {
    const std::string two = R"(, "failures": {"crashes": [{"node": "n1", "at": 5}, {"node": "n2", "at": 5}]})";
    const RunPtr plain = checkedRun(federationText("timeout=20s", "steps=30", two));
    EXPECT_EQ(systemFigure(*plain, "missedUpdates"), 6);
    EXPECT_NEAR(plain->trace->end().seconds(), 20 + 2 * (2 + 3 + 2) + 0.006, 1e-5);
    const RunPtr secure = checkedRun(federationText("secure=true", "steps=30", two));
    EXPECT_EQ(systemFigure(*secure, "abandonedRounds"), 1);
    EXPECT_EQ(systemFigure(*secure, "rounds"), 2);
    EXPECT_THAT(checkedRun(federationText("minSites=3", "steps=30", two))->failure.english(), HasSubstr("no round received"));
    EXPECT_THAT(checkedRun(federationText("mode=pooled", "steps=30", two))->failure.english(), HasSubstr("without n1"));
}

TEST(Federated, TheServerGoesOnAfterItsRepair) {
    const RunPtr run = checkedRun(
        federationText("timeout=20s", "steps=30", R"(, "failures": {"crashes": [{"node": "n0", "at": 12, "repair": 88}]})"));
    EXPECT_EQ(systemFigure(*run, "rounds"), 2);
    EXPECT_NEAR(run->trace->end().seconds(), 100 + 11.004, 1e-5);
}

TEST(Federated, ResidencyAllowsTheFederationAndForbidsPooling) {
    const auto rule = [](const std::string& rest) { return R"(, "privacy": {"rules": [{"data": "records-n1", )" + rest + "}"; };
    EXPECT_TRUE(checkedRun(federationText("mode=fedavg", "steps=30", rule(R"("regions": "n1"}])")))->complete());
    EXPECT_THAT(refusalOf(federationText("mode=pooled", "steps=30", rule(R"("regions": "n1"}])"))), HasSubstr("privacy"));
    EXPECT_THAT(refusalOf(federationText("mode=fedavg", "steps=30", rule(R"("regions": "n2"}])"))), HasSubstr("privacy"));
    EXPECT_THAT(refusalOf(federationText("mode=pooled", "steps=30", rule(R"("regions": "n0"}])"))), HasSubstr("privacy"));
    const RunPtr enclave =
        checkedRun(federationText("mode=fedavg", "steps=30", rule(R"("enclave": true}], "enclaves": {"slowdown": 1.5})")));
    EXPECT_NEAR(systemFigure(*enclave, "computingSeconds"), 3 * (3 * 3 + 4.5 + 0.002), 1e-5);
}

TEST(Federated, OnlyTheDefaultTimeoutAllowsForEnclaves) {
    const std::string slow = R"(, "privacy": {"rules": [{"data": "records-n1", "enclave": true}], "enclaves": {"slowdown": 20}})";
    EXPECT_NEAR(checkedRun(federationText("mode=fedavg", "steps=30", slow))->trace->end().seconds(), 3 * (4 + 60 + 1.002), 1e-5);
    EXPECT_EQ(systemFigure(*checkedRun(federationText("timeout=33s", "steps=30", slow)), "missedUpdates"), 3);
}

TEST(Federated, AbandonedRoundsAndUnusedAcceleratorsAreNamed) {
    std::string text = federationText("mode=fedavg");
    text.insert(text.find("nodes=5"), "gpus=1,");
    text.erase(text.find("width=8,"), 8);  // nothing is learnt here, so it would get a warning of its own
    const ScenarioPtr scenario = resolveScenario(parseScenario(text, "").value()).value();
    ASSERT_EQ(scenario->warnings.size(), 1U);
    EXPECT_THAT(scenario->warnings[0].english(), HasSubstr("ignores accelerators"));
    const Figure figures[]{{"abandonedRounds", 2}};
    EXPECT_THAT(scenario->system->summary(figures, 1).english(), HasSubstr("abandons 2 of its 3 rounds"));
}

TEST(Federated, KeysWithoutEffectAreNamed) {
    const std::string text = federationText("expansion=3", "steps=30", R"(, "storage": {"use": "hdfs"})");
    const ScenarioPtr scenario = resolveScenario(parseScenario(text, "").value()).value();
    const std::string warnings = joinSentences(scenario->warnings).english();
    EXPECT_THAT(warnings, HasSubstr("`expansion` has no effect"));
    EXPECT_THAT(warnings, HasSubstr("does not use 'storage'"));
}

TEST(Federated, AnotherNetworkGetsAnotherPlan) {
    const ScenarioPtr first = resolveScenario(parseScenario(federationText("mode=fedavg"), "").value()).value();
    ScenarioFile file = first->file;
    file.network = Spec{"max-min", {{"tcp", "lv08"}}};
    const ScenarioPtr second = resolveScenario(file, *first).value();
    EXPECT_GT(second->system->laws().front().figure.value, first->system->laws().front().figure.value);
}

TEST(Federated, TheCheckerNoticesAnUpdateThatNeverArrived) {
    const RunPtr run = checkedRun(federationText("localSteps=30"));
    const std::unique_ptr<RuleFold> rules = run->scenario->system->rules();
    for (std::size_t i = 0; i < run->trace->size(); ++i)
        if (const Record& record = (*run->trace)[i]; record.kind != RecordKind::computeEnd || record.subject != 0)
            rules->read(i, record);
    ASSERT_EQ(rules->breaches.size(), 1U);
    EXPECT_EQ(rules->breaches[0].rule, "quorum");
}

TEST(Federated, ImpossibleSettingsAreExplained) {
    for (const auto& [system, cause] : {std::pair("server=hub", "`server` names no node"),
                                        {"sites=n0", "no site beside the server"},
                                        {"minSites=5", "needs 5 updates because of `minSites`"},
                                        {"secure=true,participation=0.1", "needs 2 updates because of `secure`"},
                                        {"skew=0.5", "learn=digits"}})
        EXPECT_THAT(refusalOf(federationText(system)), HasSubstr(cause));
    EXPECT_THAT(refusalOf(federationText("localSteps=1", "steps=1000000000")), HasSubstr("rounds are too many"));
}

}  // namespace loom::test::federated_test
