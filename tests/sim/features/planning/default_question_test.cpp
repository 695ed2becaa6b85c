// What a plan asks where the user does not say, and what it says of the run that it recommends.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"

namespace loom::test::default_question_test {

using testing::HasSubstr;
using testing::Not;

class OwnQuestion : public testing::Test {
protected:
    CommandResult command(const std::string& verb, const std::string& members, const std::string& options) {
        folder_.write("s.json", R"({"clusterloom": 1, )" + members + "}");
        return clusterloom(verb + " s.json " + options, folder_.path());
    }
    nlohmann::json plan(const std::string& members, const std::string& options = {}) {
        const CommandResult result = command("plan", members, "--no-assumptions --json " + options);
        EXPECT_FALSE(result.output.empty()) << result.errors;
        return nlohmann::json::parse(result.output);
    }
    std::string sentence(const std::string& members, const std::string& options) { return plan(members, options)["sentence"]; }

private:
    ScratchFolder folder_;
};

// A job of 2.5 s arrives each second, so three nodes keep up.
std::string queue(const std::string& ofJob = {}) {
    std::string tasks;
    for (int i = 0; i < 40; ++i)
        tasks += (i > 0 ? ",{" : "{") + ofJob + R"("work": 2.5, "id": "j)" + std::to_string(i) + R"(", "release": )" +
                 std::to_string(i) + "}";
    return R"("scheduler": "fifo", "platform": "star[nodes=2,speed=1]", "workload": {"tasks": [)" + tasks + "]}";
}

// A camera gets 1 MB from the cloud each second, which makes 2,628 GB a month.
constexpr const char* kCamera = R"("scheduler": "offload-fastest",
    "platform": {"sites": [{"name": "west"}, {"name": "cam", "tier": "device", "via": "west", "speed": "1 Mf", "bandwidth": "1 Gbps"}]},
    "workload": "requests[prefix=cam-,devices=1,gap=1s,input=1kB,output=1MB,work=1Gflop]")";

TEST_F(OwnQuestion, DeadlinesAreTheGoal) {
    const nlohmann::json answer = plan(queue(R"("deadline": 3, )"));
    ASSERT_EQ(answer["goals"].size(), 1u);
    EXPECT_EQ(answer["goals"][0]["measure"], "missedDeadlines");
    EXPECT_EQ(answer["answer"]["nodes"], 3);
    EXPECT_THAT(answer["notes"][0].get<std::string>(), HasSubstr("assumes"));
    EXPECT_TRUE(answer["shortcomings"].empty());
    EXPECT_EQ(answer["answer"]["p95(wait)"], 0);
}

TEST_F(OwnQuestion, SheddingDoesNotPassForShortWaits) {
    EXPECT_EQ(plan(queue() + R"(, "shedding": 0)", "--vary nodes=1..4")["answer"]["nodes"], 3);
}

TEST_F(OwnQuestion, WhatAnotherGoalOverlooksStandsInTheSentence) {
    const std::string late = queue(R"("deadline": 3, )");
    EXPECT_THAT(sentence(late, "--deadline 1h --vary nodes=1"), HasSubstr("In that run, 39 of 40 deadlines are missed."));
    EXPECT_THAT(sentence(late, "--deadline 1h --vary nodes=3"), Not(HasSubstr("missed")));
    EXPECT_THAT(sentence(late + R"(, "giveUp": "late")", "--deadline 1h --vary nodes=1"), HasSubstr("tasks are dropped"));
    EXPECT_THAT(sentence(kCamera, "--deadline 1h --network unshared --vary platform.sites.cam.bandwidth=1Mbps"),
                testing::ContainsRegex("faster than its links allow: .* need 160 s to cross the link"));
}

TEST_F(OwnQuestion, ACheaperAndFasterSizeIsNamed) {
    const std::string twelve =
        R"("scheduler": "fifo", "workload": "fork-join[width=12,stages=1,work=3600Gflop,join-work=1,bytes=0]")";
    const std::string options = "--deadline 5h --minimise nodes --price 1EUR --vary nodes=";
    EXPECT_THAT(sentence(twelve, options + "5,6"),
                HasSubstr("for 15.00 EUR. With 6 nodes, it costs 20 % less and takes no longer."));
    EXPECT_THAT(sentence(twelve, options + "4,6"), Not(HasSubstr("less")));
}

TEST_F(OwnQuestion, TheCostOfAMonthDoesNotDependOnTheSample) {
    const std::string priced = kCamera + std::string(R"(, "prices": {"currency": "USD",
        "nodes": [{"on": "west", "perHour": 1, "minimum": "1 h", "perStart": 5}],
        "traffic": [{"from": "west-0", "tiers": [{"size": "100 GB", "perGigabyte": 0}, {"perGigabyte": 0.1}]}]})");
    for (const std::string count : {"--set workload.count=5", "--set workload.count=500"}) {
        const nlohmann::json answer = plan(priced, count + " --vary platform.sites.west.cores=1")["answer"];
        EXPECT_NEAR(answer["monthlyCost"].get<double>(), 730 + 252.8, 1e-6);
        EXPECT_NEAR(answer["cost"].get<double>(), 6, 1e-9);
        EXPECT_NEAR(std::stod(command("run", priced, count + " --metric monthlyCost").output), 730 + 252.8, 1e-6);
    }
}

TEST_F(OwnQuestion, OnlyTheDefaultObjectiveOfASteadyLoadIsTheMonthlyCost) {
    const std::string vary = "--vary platform.sites.west.cores=1,2";
    EXPECT_EQ(plan(kCamera, vary)["minimise"], "monthlyCost");
    for (const nlohmann::json& named :
         {plan(kCamera, vary + " --minimise cost"), plan(kCamera + std::string(R"(, "plan": {"minimise": "cost"})"), vary)}) {
        EXPECT_EQ(named["minimise"], "cost");
        EXPECT_EQ(named["answer"]["objective"], named["answer"]["cost"]);
    }
}

TEST_F(OwnQuestion, AKeptCostMeansWhatItsReleaseMeant) {
    const auto objective = [&](const std::string& version, const std::string& options) {
        const std::string kept = R"(, "plan": {"minimise": "cost", "version": ")" + version + R"("})";
        return plan(kCamera + kept, "--vary platform.sites.west.cores=1,2" + options)["minimise"];
    };
    EXPECT_EQ(objective("1.8.0", ""), "cost");
    EXPECT_EQ(objective("1.9.0 (39a9e016a3)", ""), "monthlyCost");
    EXPECT_EQ(objective("1.9.0 (39a9e016a3)", " --minimise cost"), "cost");
}

TEST_F(OwnQuestion, WithoutAPriceServersCountInNodeHours) {
    EXPECT_THAT(sentence(kCamera, "--vary platform.sites.west.cores=1"), HasSubstr("for 730 node-hours a month"));
    EXPECT_THAT(command("plan", R"("workload": "chain")", "--goal 'monthlyCost < 5 node-hours'").errors, HasSubstr("use 'cost'"));
}

TEST_F(OwnQuestion, AStatedNeedIsMetByTheSlider) {
    const std::string asked =
        queue() + R"(, "question": {"text": "Cores?", "slider": "platform.cores", "values": [1, 2, 4], "goal": )";
    const nlohmann::json answer = plan(asked + R"("meanWait < 1 s"})");
    EXPECT_EQ(answer["answer"]["platform.cores"], 2);
    EXPECT_TRUE(answer["notes"].empty());
    EXPECT_EQ(plan(asked + R"("meanWait < 1 s"})", "--deadline 1h")["answer"]["platform.cores"], 1);
    EXPECT_EQ(plan(asked + R"("meanWait < 1 s"})", "--goal 'meanWait < 1 h'")["answer"]["platform.cores"],
              2);  // one falls behind
    EXPECT_THAT(command("plan", asked + R"("soon"})", "").errors, HasSubstr("question.goal"));
}

}  // namespace loom::test::default_question_test
