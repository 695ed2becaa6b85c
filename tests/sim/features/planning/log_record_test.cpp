// What plans learn from a log of jobs, and how its record corrects them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <nlohmann/json.hpp>
#include <string>

#include "sim/features/planning/subject/calibrate/log_record.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class LogRecordPlan : public testing::Test {
protected:
    // `who` is user|account|QOS; times are in minutes, and every job runs for an hour.
    void add(const std::string& who, int submit, int wait, const std::string& resources = "cpu=1") {
        log_ += std::to_string(++jobs_) + "|" + who;
        for (const int minutes : {submit, submit + wait, submit + wait + 60})
            log_ += "|" + std::to_string(1772442000 + 60 * minutes);
        log_ += "|" + resources + ",node=1\n";
    }
    // Four GPUs at a time, in jobs whose number and cores vary. The users take turns.
    void addRoundsOfFourGpus(const std::string& first, const std::string& second, int offset) {
        for (int round = 0; round < 12; ++round)
            for (int job = 0, gpus = 1 << (round % 3); job < 12 / gpus; ++job)
                add(job % 2 == 0 ? first : second, 600 * round + offset, job * gpus / 4 * 60,
                    "cpu=" + std::to_string(gpus * (1 + round % 2)) + ",gres/gpu=" + std::to_string(gpus));
    }
    // On eight nodes of 8 cores and 4 GPUs.
    nlohmann::json plan(const std::string& options) {
        folder_.write("log.txt", log_);
        folder_.write("slurm.conf", "NodeName=n[1-8] CPUs=8 Gres=gpu:4\nPartitionName=all Nodes=n[1-8]\n");
        const CommandResult result =
            clusterloom("plan log.txt --platform slurm.conf --no-assumptions --json " + options, folder_.path());
        EXPECT_LT(result.status, 2) << result.errors;
        return nlohmann::json::parse(result.output);
    }
    std::string learnt(const std::string& options = {}) {
        return plan("--goal 'mean(wait) < 1 d' --vary nodes=8 " + options)["evidence"].dump();
    }

    ScratchFolder folder_;
    std::string log_ = "JobID|User|Account|QOS|Submit|Start|End|AllocTRES\n";
    int jobs_ = 0;
};

TEST_F(LogRecordPlan, EqualLimitsOfUsersBecomeOneThatMoreNodesDoNotLift) {
    addRoundsOfFourGpus("ann|a|normal", "ann|a|normal", 0);
    addRoundsOfFourGpus("bob|a|normal", "bob|a|normal", 30);
    EXPECT_THAT(learnt(), HasSubstr("(4 GPUs for each user)"));
    EXPECT_EQ(plan("--goal 'mean(wait) < 1 d' --vary nodes=16")["cells"][0]["mean(wait)"], 3600);
}

TEST_F(LogRecordPlan, TheLimitOfAnAccountIsNotTakenForThatOfItsUsers) {
    addRoundsOfFourGpus("ann|a|normal", "bob|a|normal", 0);
    add("cyd|b|normal", 10, 0, "cpu=1,gres/gpu=1");
    EXPECT_THAT(learnt(), HasSubstr("(4 GPUs for account 'a')"));
}

TEST_F(LogRecordPlan, ALimitWithinAQosLeavesTheUsersOtherJobsFree) {
    addRoundsOfFourGpus("ann|a|low", "ann|a|low", 0);
    for (int job = 0; job < 3; ++job) add("ann|a|high", 10, 0, "cpu=4,gres/gpu=4");
    EXPECT_THAT(learnt(), HasSubstr("(4 GPUs for each user in QOS 'low')"));
}

TEST_F(LogRecordPlan, NeitherOtherLimitsNorPseudonymsHideALimit) {
    addRoundsOfFourGpus("ann|a|normal", "ann|a|normal", 0);
    addRoundsOfFourGpus("bob|a|normal", "bob|a|normal", 30);
    folder_.write("qos.txt", "Name|MaxJobsPU\nnormal|500\n");
    for (const char* options : {"--limits qos.txt", "--anonymise"})
        EXPECT_THAT(learnt(options), HasSubstr("(4 GPUs for each user)")) << options;
    EXPECT_THAT(learnt("--anonymise"), HasSubstr("With pseudonyms, only the highest limit"));
}

TEST_F(LogRecordPlan, TheWaitsOfALimitThatTheLogExceedsAreNotScaledAway) {
    addRoundsOfFourGpus("ann|a|normal", "ann|a|normal", 0);
    folder_.write("qos.txt", "Name|MaxTRESPU\nnormal|gres/gpu=4\n");
    EXPECT_THAT(learnt("--limits qos.txt"), Not(HasSubstr("limit")));
    folder_.write("qos.txt", "Name|MaxTRESPU\nnormal|gres/gpu=2\n");
    const nlohmann::json answer = plan("--goal 'mean(wait) < 1 d' --vary nodes=8 --limits qos.txt");
    EXPECT_THAT(answer["evidence"].dump(), HasSubstr("often exceeds the limit of 2 GPUs"));
    EXPECT_GT(answer["cells"][0]["mean(wait)"], 2 * 3600);
}

TEST_F(LogRecordPlan, ALimitThatTheLogExceedsIsNoCauseButMayBeRaised) {
    for (int job = 0; job < 160; ++job) add("ann|a|normal", job / 16 * 150, job % 16 / 8 * 60, "cpu=4,gres/gpu=4");
    const nlohmann::json answer = plan(R"(--goal 'mean(wait) < 1 h' --set 'users=[{"name":"*","gpus":16}]')");
    EXPECT_EQ(answer["waiting"]["shares"]["full"], 1);
    EXPECT_THAT(answer["sentence"], HasSubstr("raise the limit of 16 GPUs for each user to 32"));
}

TEST_F(LogRecordPlan, ALearntLimitCanBeVaried) {
    addRoundsOfFourGpus("ann|a|normal", "ann|a|normal", 0);
    addRoundsOfFourGpus("bob|a|normal", "bob|a|normal", 30);
    const nlohmann::json cells = plan("--goal 'mean(wait) < 1 d' --vary users.0.gpus=4,12")["cells"];
    EXPECT_EQ(cells[0]["mean(wait)"], 3600);
    EXPECT_EQ(cells[1]["mean(wait)"], 0);
}

TEST_F(LogRecordPlan, ALimitOnOneTypeOfGpuLeavesTheOthersFree) {
    for (const char* who : {"ann|a|normal", "bob|a|normal"}) {
        for (int job = 0; job < 36; ++job) add(who, job / 3 * 600, job % 3 * 60, "cpu=2,gres/gpu=2,gres/gpu:a100=2");
        for (int job = 0; job < 3; ++job) add(who, 300, 0, "cpu=4,gres/gpu=4,gres/gpu:v100=4");
    }
    EXPECT_THAT(learnt(), HasSubstr("(2 a100 GPUs for each user)"));
}

// Policies are tried on the first 15,000 jobs, which never compete. Later, small jobs pass one that needs the whole cluster.
TEST_F(LogRecordPlan, ALongLogLosesReservationsThatItsLaterJobsContradict) {
    while (jobs_ < 15'000) add("ann|a|normal", 10 * jobs_, jobs_ == 0 ? 100 : 0);
    add("ann|a|normal", 160'000, 0);
    add("ann|a|normal", 160'001, 61, "cpu=64");
    for (int job = 0; job < 50; ++job) add("ann|a|normal", 160'002, 0);
    EXPECT_THAT(learnt(), HasSubstr("EASY backfilling (overrun: allow, order: expansion, reserve: false)"));
}

TEST_F(LogRecordPlan, AUserWhoFillsAllGpusHasNoLimit) {
    for (int job = 0; job < 160; ++job) add("ann|a|normal", 0, job / 8 * 61, "cpu=4,gres/gpu=4");
    EXPECT_THAT(learnt(), Not(HasSubstr("limits")));
}

TEST_F(LogRecordPlan, AFewLongWaitsCountInAnyLogAndScenario) {
    for (const int jobs : {10, 100}) {
        while (jobs_ < jobs) add("ann|a|normal", 100 * jobs_, jobs_ % 50 == 5 ? 1000 : 0);
        for (const std::string options : {"", "--scheduler fifo", "--set cluster.speed=2Gf", "--assume demand=1.5"})
            EXPECT_EQ(plan("--goal 'mean(wait) < 15 min' --vary nodes=4,8 " + options)["met"], false) << jobs << options;
    }
}

TEST_F(LogRecordPlan, UseAboveTheStatedCoresKeepsTheRecord) {
    for (int job = 0; job < 16; ++job) add("bob|a|normal", 0, 0, "cpu=8");
    for (int job = 0; job < 30; ++job) add("ann|a|normal", 200 + 100 * job, 420);
    const nlohmann::json cells = plan("--goal 'p95(wait) < 5 h' --vary nodes=6,8")["cells"];
    EXPECT_GE(cells[0]["low p95(wait)"], 7 * 3600);
    EXPECT_EQ(cells[1]["p95(wait)"], 7 * 3600);
}

TEST_F(LogRecordPlan, TheTimeBeforeAnExtractIsNeitherDowntimeNorPaidFor) {
    add("bob|a|normal", -30 * 1440, 32 * 1440);
    for (int job = 0; job < 24; ++job) add("ann|a|normal", 60 * job, 0);
    const nlohmann::json answer = plan("--goal 'median(wait) < 1 h' --vary nodes=8");
    EXPECT_TRUE(answer["past"]["idle"].empty());
    EXPECT_NEAR(answer["answer"]["cost"].get<double>(), 8 * 24, 1e-6);
}

TEST_F(LogRecordPlan, TheForecastIgnoresTheLaterStartsAndHasARangeOfItsOwn) {
    const auto addDays = [this](int wait) {
        for (int job = 0; job < 60; ++job) add(job % 2 == 0 ? "ann|a|normal" : "bob|a|normal", 1440 * jobs_, job % 2 * wait);
    };
    const std::string options = "--goal 'mean(wait) < 9 d' --vary nodes=8";
    addDays(120);
    const nlohmann::json cell = plan(options)["cells"][0];
    addDays(900);
    const nlohmann::json forecast = plan(options + " --fit")["fit"]["forecast"]["meanWait"];
    EXPECT_EQ(cell["mean(wait)"], 3600);
    EXPECT_EQ(cell["high mean(wait)"], 3600);
    EXPECT_EQ(forecast, (nlohmann::json{{"value", 3600}, {"low", 450}, {"high", 10800}}));
}

// All waiting is for room, although the simulation has only a tenth of it.
TEST(LogRecordError, AGroupStartsAtItsOwnRecordAndItsRangeWidensWithTheDistance) {
    const LogRecord record{{{TaskId(0), 1, {0, 0, 10}, {0, 0, 10}, true}, {TaskId(1), 1, {0, 600, 610}, {0, 60, 70}, true}}, 4};
    EXPECT_EQ(record.errorOf("mean(wait)").recorded, 300);
    const ModelError error = record.errorOf("mean(wait)", {false, true});
    const Prediction today = error.predict(60, 4), near = error.predict(30, 5), far = error.predict(10, 8);
    EXPECT_THAT((std::array{today.low, today.value, today.high}), testing::Each(600));
    EXPECT_LT(near.value, 600);
    EXPECT_GT(near.high / near.low, 1);
    EXPECT_GT(far.high / far.low, near.high / near.low);
    EXPECT_LT(error.predict(0, 64).value, 1);
    EXPECT_EQ(error.predict(0, 64).low, 0);
}

// Nothing runs from minute 1000 to 1600. Of 40 jobs, ten arrive at its beginning and wait 10 h on any cluster.
TEST_F(LogRecordPlan, DowntimeIsReplayedOnAnySize) {
    for (int job = 0; job < 30; ++job) add("ann|a|normal", job < 15 ? 60 * job : 1700 + 60 * job, 0);
    for (int job = 0; job < 10; ++job) add("bob|a|normal", 1000, 600);
    const nlohmann::json answer = plan("--goal 'mean(wait) < 1 h' --vary nodes=8,64");
    EXPECT_EQ(answer["cells"][1]["mean(wait)"], 9000);
    EXPECT_THAT(answer["sentence"], testing::StartsWith("More nodes alone will not keep mean(wait) below 1 h"));
}

TEST_F(LogRecordPlan, OneLineTellsHowTheWeeksVaried) {
    for (int day = 0; day <= 28; ++day)
        for (int job = 0; job < 4; ++job) add("ann|a|normal", 1440 * day + job, day / 7 == 2 ? 300 : 60);
    EXPECT_THAT(learnt(), HasSubstr("from week to week, the p95 wait varied between 60 min and 5 h."));
}

TEST(LogRecordError, ARecordWithoutWaitsDoesNotScaleAwayThoseOfFewerNodes) {
    const ModelError error{.factor = 2, .recorded = 0, .replayed = 10, .recordedNodes = 4};
    EXPECT_EQ(error.predict(10, 4).value, 0);
    EXPECT_EQ(error.predict(3610, 2).value, 3600);
}

}  // namespace
}  // namespace loom::test
