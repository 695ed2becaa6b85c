// Failures in everyday words are read as a person means them, or refused with the words that were not understood.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>

#include "core/features/sentences/typed_failure.h"
#include "tests/core/scenario/said_failures.h"

namespace loom {
namespace everyday_failures_test {
namespace {

ScenarioFile fileOf(const std::string& keys) { return parseScenario("{\"clusterloom\": 1, " + keys + "}", "").value(); }

// The failures as a file writes them, or the cause of the refusal.
std::string understood(const std::string& said, const std::string& moreKeys = {}) {
    static const ScenarioPtr resolved = resolveScenario(fileOf(test::kScenarioOfSaidFailures)).value();
    Scenario scenario = *resolved;
    if (!moreKeys.empty()) scenario.file.begins = fileOf(moreKeys).begins;
    const Result<TypedFailure> read = readFailureSentence(said, scenario);
    if (!read) return read.error().cause.english();
    ScenarioFile alone;
    read->addTo(alone);
    return formatScenario(alone);
}

std::string written(const std::string& failures) { return formatScenario(fileOf("\"failures\": {" + failures + "}")); }

TEST(EverydayFailures, StandardTermsMeanTheSame) {
    constexpr std::pair<const char*, const char*> kSynonyms[]{
        {"a node has an interruption every 3 hours", "a node fails every 3 hours"},
        {"n1 is interrupted at 5 s for 2 s", "n1 crashes at 5 s for 2 s"},
        {"n1 fail-stops at 5 s", "n1 crashes at 5 s"},
        {"spot instances are interrupted every 1 h", "spot nodes are taken back every 1 h"},
        {"nodes are evicted every 1 h", "spot nodes are taken back every 1 h"},
        {"mean time to failure 3 days, mean time to repair 1 h", "MTTF 3 days, MTTR 1 h"},
        {"retry 3 times with exponential backoff 1 s", "retry 3 times with backoff 1 s"},
        {"max 3 attempts", "retry 2 times"},
        {"5 % of tasks fail transiently", "5 % of tasks fail"},
        {"n1 and n2 are unreachable at 5 s for 2 s", "n1 and n2 are isolated at 5 s for 2 s"},
        {"n0 and n1 share a failure domain", "n0 and n1 share a power feed"},
        {"计算机每 3 天中断一次", "a node fails every 3 days"},
        {"平均故障间隔 3 天", "MTBF 3 days"}};
    for (const auto& [standard, everyday] : kSynonyms) {
        EXPECT_THAT(understood(standard), testing::StartsWith("{")) << standard;
        EXPECT_EQ(understood(standard), understood(everyday)) << standard;
    }
}

constexpr std::pair<const char*, const char*> kMeanings[]{
    {"a node fails every day, back after a quarter of an hour", R"("random": [{"mttf": "1 d", "mttr": 900}])"},
    {"a node fails every day, back after 1 hour and 30 minutes", R"("random": [{"mttf": "1 d", "mttr": 5400}])"},
    {"a node fails every day, back after an hour and a half", R"("random": [{"mttf": "1 d", "mttr": 5400}])"},
    {"a node fails every second day, back after 1 h", R"("random": [{"mttf": "2 d", "mttr": 3600}])"},
    {"a node fails every second", R"("random": [{"mttf": 1}])"},
    {"a disk dies every other year", R"("random": [{"disks": "*", "mttf": "2 y"}])"},
    {"a node fails every day and is repaired immediately", R"("random": [{"mttf": "1 d", "mttr": 1e-9}])"},
    {"a server crashes every two and a half days", R"("random": [{"mttf": "60 h"}])"},
    {"each machine fails every thirty days and comes back after forty-five minutes",
     R"("random": [{"mttf": "30 d", "mttr": 2700}])"},
    {"nodes fail at random, on average once a week, and stay down", R"("random": [{"mttf": "1 w"}])"},
    {"n1 fails 3 times a day", R"("random": [{"nodes": "n1", "mttf": "8 h"}])"},
    {"n1 is down 2 h every day", R"("random": [{"nodes": "n1", "mttf": "1 d", "mttr": 7200}])"},
    {"MTBF 1000 h, MTTR 4 h", R"("random": [{"mttf": "1000 h", "mttr": "4 h"}])"},
    {"n1 to n3 crash at 2 s", R"("crashes": [{"node": "n1", "at": 2}, {"node": "n2", "at": 2}, {"node": "n3", "at": 2}])"},
    {"n0-n2 go down at 2 s", R"("crashes": [{"node": "n0", "at": 2}, {"node": "n1", "at": 2}, {"node": "n2", "at": 2}])"},
    {"one node crashes at 5 s", R"("crashes": [{"node": "n0", "at": 5}])"},
    {"the first node suddenly dies 10 s into the run", R"("crashes": [{"node": "n0", "at": 10}])"},
    {"n1 crashes at 5 s and never comes back", R"("crashes": [{"node": "n1", "at": 5}])"},
    {"n1 crashes at 5 s and comes back up 20 s later", R"("crashes": [{"node": "n1", "at": 5, "repair": 20}])"},
    {"n1 is down for the first 10 min", R"("crashes": [{"node": "n1", "at": 0, "repair": 600}])"},
    {"n1's disk fails at 5 s", R"("crashes": [{"disk": "n1", "at": 5}])"},
    {"n1 crashes tomorrow at 9:00", R"("crashes": [{"node": "n1", "at": "Tue 09:00"}])"},
    {"n1 crashes at 9:00 on Thursday", R"("crashes": [{"node": "n1", "at": "Thu 09:00"}])"},
    {"n1 crashes at 3:00 in the afternoon", R"("crashes": [{"node": "n1", "at": "15:00"}])"},
    {"n1 crashes tonight at 11:30", R"("crashes": [{"node": "n1", "at": "Mon 23:30"}])"},
    {"n1 crashes on Tuesday night at 2:00", R"("crashes": [{"node": "n1", "at": "Wed 02:00"}])"},
    {"n1 is down from 2 pm to 5:00", R"("crashes": [{"node": "n1", "at": "14:00", "repair": "3 h"}])"},
    {"n1 is down from 22:00 on Friday until 6:00 on Monday",
     R"("crashes": [{"node": "n1", "at": "Fri 22:00", "repair": "56 h"}])"},
    {"n1 crashes at 9:00 and is back tomorrow at 10:00", R"("crashes": [{"node": "n1", "at": "09:00", "repair": "25 h"}])"},
    {"n1 is down from 9:00 to 17:00 on Wednesdays",
     R"("crashes": [{"node": "n1", "at": "Wed 09:00", "repair": "8 h", "repeat": "1 w"}])"},
    {"n1 is down every morning at 7:00 for 5 min",
     R"("crashes": [{"node": "n1", "at": "07:00", "repair": 300, "repeat": "1 d"}])"},
    {"n1 is down every midnight for 5 min", R"("crashes": [{"node": "n1", "at": "00:00", "repair": 300, "repeat": "1 d"}])"},
    {"n1 is down every weekend from 9:00 to 17:00",
     R"("crashes": [{"node": "n1", "at": "Sat 09:00", "repair": "8 h", "repeat": "1 w"},
                    {"node": "n1", "at": "Sun 09:00", "repair": "8 h", "repeat": "1 w"}])"},
    {"n1 pauses at 5 s and resumes after 3 s", R"("pauses": [{"node": "n1", "at": 5, "duration": 3}])"},
    {"n0 slows down by a factor of 3 at 10 s", R"("slowdowns": [{"node": "n0", "factor": 3, "at": 10}])"},
    {"n0 runs at 2/3 of its speed for a minute", R"("slowdowns": [{"node": "n0", "factor": 1.5, "duration": 60}])"},
    {"n0 and n1 cannot reach each other for 5 s", R"("partitions": [{"groups": [["n0"], ["n1"]], "duration": 5}])"},
    {"n0 is cut off from the rest of the cluster at 5 s", R"("partitions": [{"groups": [["n0"], ["*"]], "at": 5}])"},
    {"1 in 10k attempts fails", R"("taskErrors": [{"chance": 0.0001}])"},
    {"3 out of 1,000 tasks fail", R"("taskErrors": [{"chance": 0.003}])"},
    {"1/4 of the attempts fail", R"("taskErrors": [{"chance": 0.25}])"},
    {"tasks fail with a probability of 2 %", R"("taskErrors": [{"chance": 0.02}])"},
    {"5 % of tasks take 3 times as long", R"("stragglers": [{"chance": 0.05, "factor": "fixed[factor=3]"}])"},
    {"spot nodes are reclaimed at 5 min and 10 min", R"("spot": [{"at": [300, 600]}])"},
    {"节点每两天故障一次，一刻钟后恢复", R"("random": [{"mttf": "2 d", "mttr": 900}])"},
    {"每台机器平均每周宕机一次，立即恢复", R"("random": [{"mttf": "1 w", "mttr": 1e-9}])"},
    {"节点每天故障三次", R"("random": [{"mttf": "8 h"}])"},
    {"n1 到 n3 在 2 秒时崩溃", R"("crashes": [{"node": "n1", "at": 2}, {"node": "n2", "at": 2}, {"node": "n3", "at": 2}])"},
    {"n1 明天上午九点宕机", R"("crashes": [{"node": "n1", "at": "Tue 09:00"}])"},
    {"n1 后天中午一点宕机", R"("crashes": [{"node": "n1", "at": "Wed 13:00"}])"},
    {"n1 晚上十二点宕机", R"("crashes": [{"node": "n1", "at": "00:00"}])"},
    {"n1 每晚两点宕机十分钟", R"("crashes": [{"node": "n1", "at": "02:00", "repair": 600, "repeat": "1 d"}])"},
    {"n1 下午两点到五点停电", R"("crashes": [{"node": "n1", "at": "14:00", "repair": "3 h"}])"},
    {"n1 在第 10 秒挂掉，不再恢复", R"("crashes": [{"node": "n1", "at": 10}])"},
    {"两个节点在 5 秒时同时崩溃", R"("crashes": [{"node": "n0", "at": 5}, {"node": "n1", "at": 5}])"},
    {"n1 在 5 秒时挂起 3 秒", R"("pauses": [{"node": "n1", "at": 5, "duration": 3}])"},
    {"n0 速度减半，持续 1 分钟", R"("slowdowns": [{"node": "n0", "factor": 2, "duration": 60}])"},
    {"四分之一的任务失败", R"("taskErrors": [{"chance": 0.25}])"},
    {"n1 下午 02:30 宕机", R"("crashes": [{"node": "n1", "at": "14:30"}])"},
    {"n1 晚上五点半宕机", R"("crashes": [{"node": "n1", "at": "17:30"}])"},
    {"n1 crashes at 11:55 in the morning", R"("crashes": [{"node": "n1", "at": "11:55"}])"},
    {"n1 is down from 2:00 to 4:00 pm", R"("crashes": [{"node": "n1", "at": "14:00", "repair": "2 h"}])"},
    {"n1 is down from 9:00 to 11:00 at night", R"("crashes": [{"node": "n1", "at": "21:00", "repair": "2 h"}])"},
    {"n1 is down from 9:00 to 5:00", R"("crashes": [{"node": "n1", "at": "09:00", "repair": "8 h"}])"},
    {"n1 is down from 22:00 to 6:00", R"("crashes": [{"node": "n1", "at": "22:00", "repair": "8 h"}])"},
    {"n1 is down from 2 pm to 4 pm on Friday", R"("crashes": [{"node": "n1", "at": "Fri 14:00", "repair": "2 h"}])"},
    {"rack0 is down for maintenance every Saturday 22:00 for 3 hours",
     R"("crashes": [{"rack": "rack0", "at": "Sat 22:00", "repair": "3 h", "repeat": "1 w"}])"},
    {"n1 is 2 times slower 10 s later", R"("slowdowns": [{"node": "n1", "factor": 2, "at": 10}])"},
    {"restart all nodes two at once at 1 h", R"("restarts": [{"at": 3600, "batch": 2}])"},
    {"n1 慢了一倍", R"("slowdowns": [{"node": "n1", "factor": 2}])"},
    {"a node fails once in 3 days", R"("random": [{"mttf": "3 d"}])"},
    {"节点三天故障一次", R"("random": [{"mttf": "3 d"}])"},
    {"节点每周两次故障", R"("random": [{"mttf": "84 h"}])"},
    {"每块硬盘平均五年坏一次", R"("random": [{"disks": "*", "mttf": "5 y"}])"},
    {"n1 在一百五秒时宕机一次", R"("crashes": [{"node": "n1", "at": 150}])"},
    {"map1 fails three times and then succeeds", R"("taskErrors": [{"tasks": "map1", "times": 3}])"},
    {"task a fails on its first attempt", R"("taskErrors": [{"tasks": "a", "times": 1}])"},
    {"任务 map1 第一次执行失败", R"("taskErrors": [{"tasks": "map1", "times": 1}])"},
    {"tasks on n3 fail 20% of the time", R"("taskErrors": [{"chance": 0.2, "nodes": "n3"}])"},
    {"千分之一的结果出错", R"("corruption": [{"chance": 0.001}])"},
    {"messages are delayed by up to 50 ms", R"("messages": [{"jitter": 0.05}])"},
    {"5% 的消息丢失", R"("messages": [{"loss": 0.05}])"}};

// Each with what its refusal must name.
constexpr std::pair<const char*, const char*> kRefusals[]{
    {"a node fails every day, back after a few minutes", "few minutes"},
    {"a node fails every day, back soon", "back soon"},
    {"a node fails every day and is repaired", "repaired"},
    {"a node fails every fortnight", "fortnight"},
    {"a node fails every third day", "third day"},
    {"a node fails every hour at night", "night"},
    {"a node fails every day during office hours", "during office hours"},
    {"a node fails less than once a day", "less than"},
    {"one node fails every day", "'1'"},
    {"a random node fails every 3 hours for 20 minutes", "random node"},
    {"随机一个节点每 3 小时宕机", "random node"},
    {"the cluster has a node failure every day", "cluster"},
    {"n1 fails every hour, 3 times", "'3'"},
    {"a random node crashes at 5 s", "random"},
    {"the busiest node crashes at 5 s", "busiest"},
    {"every other node crashes at 5 s", "other"},
    {"a node in every rack fails at 5 s", "rack"},
    {"the rack of n1 fails at 5 s", "rack"},
    {"the fan of n1 fails at 5 s", "fan"},
    {"n1 or n2 crashes at 5 s", "'or'"},
    {"n1 might crash at 5 s", "might"},
    {"n1 does not crash at 5 s", "'not'"},
    {"n1 crashes before 5 s", "before"},
    {"n1 crashes 5 s after n2", "after"},
    {"n1 crashes at 5 s and n2 is back at 9 s", "n2"},
    {"n1 crashes at 5 s, recovers and crashes again after 10 s", "recovers"},
    {"n1 crashes at 5 s for good, back after 3 s", "good"},
    {"n1 crashes and n2 pauses for 20 s at 5 min", "crashes"},
    {"n1 crashes next Tuesday at 9:00", "next"},
    {"n1 is down every Monday and Thursday at 2:00 for 1 h", "Monday"},
    {"n1 is down from 22:00 until 6:00 on Saturday", "Saturday"},
    {"n1 is down every 2:30 for 1 min", "2:30"},
    {"n0 is 2x faster", "faster"},
    {"n0 runs at 2x speed", "2x"},
    {"the link between n1 and n2 is cut at 5 s", "No link joins n1 and n2"},
    {"n0, n1 and n2 cannot reach each other", "other"},
    {"a node restarts at 5 s", "which node"},
    {"n1 is taken back at 5 s and n2 at 9 s", "n2"},
    {"messages are lost and delayed by 20 ms", "how many"},
    {"5 % of the long tasks fail", "long"},
    {"节点每天故障一次，几分钟后恢复", "几分钟"},
    {"节点每天故障一次，很快恢复", "很快"},
    {"每天有一个节点故障", "有"},
    {"节点每隔几天故障一次", "几天"},
    {"n1 下周二两点宕机", "下"},
    {"n1 或 n2 在 5 秒时崩溃", "或"},
    {"n1 在 5 秒之前崩溃", "之前"},
    {"n1 所在的机架在 5 秒时断电", "机架"},
    {"n0 速度提高 2 倍", "提高"},
    {"n1 of rack0 crashes at 5 s", "rack0"},
    {"rack0 的 n1 在 5 秒时宕机", "n1"},
    {"n1 and its disk fail at 5 s", "disk"},
    {"all the disks of a node fail at 5 s", "which node"},
    {"restart all nodes at once at 10 s", "simultaneously"},
    {"all nodes fail at once every 3 days", "simultaneously"},
    {"all nodes fail at once every day", "simultaneously"},
    {"map1 fails every 3 attempts", "'3'"},
    {"map1 fails after running for 5 s", "running"},
    {"n1 is down every day on Tuesday at 2 pm for 1 h", "every week"},
    {"n1 is down every second Tuesday at 2 am for 1 h", "other"},
    {"n1 slows down by 1/4 of its speed", "by"},
    {"n1 crashes at 5 s and comes back for 10 s", "back for"},
    {"retry 3 times for 10 s", "10 s"},
    {"n1 在两三秒后宕机", "两三"},
    {"最慢的节点在 5 秒时崩溃", "最"}};

TEST(EverydayFailures, AreReadAsTheyAreMeant) {
    for (const auto& [said, failures] : kMeanings) EXPECT_EQ(understood(said), written(failures)) << said;
}

TEST(EverydayFailures, RefusalsNameTheWords) {
    for (const auto& [said, words] : kRefusals) {
        EXPECT_THAT(understood(said), testing::Not(testing::HasSubstr("clusterloom"))) << said;
        EXPECT_THAT(understood(said), testing::HasSubstr(words)) << said;
    }
}

TEST(EverydayFailures, RetriesAreOneFewerThanAttempts) {
    for (const auto& [said, retry] : {std::pair("retry once after 5 s", RetryPolicy{2, 5}),
                                      {"no retries", RetryPolicy{1}},
                                      {"give up after 3 attempts", RetryPolicy{3}},
                                      {"retry twice, waiting 10 seconds between attempts", RetryPolicy{3, 10}},
                                      {"失败后最多重试 5 次", RetryPolicy{6}},
                                      {"重试两次，每次间隔 10 秒", RetryPolicy{3, 10}}}) {
        ScenarioFile expected;
        expected.retry = retry;
        EXPECT_EQ(understood(said), formatScenario(expected)) << said;
    }
}

TEST(EverydayFailures, WeekdaysAreFiveWeeklyEntries) {
    std::string crashes;
    for (const std::string day : {"Mon", "Tue", "Wed", "Thu", "Fri"})
        crashes.append(crashes.empty() ? "" : ",")
            .append(R"({"node": "n1", "repair": "8 h", "repeat": "1 w", "at": ")" + day + " 09:00\"}");
    for (const char* said : {"n1 is down every weekday from 9:00 to 17:00", "n1 is down from 9 am to 5 pm on weekdays",
                             "n1 每个工作日上午九点到下午五点停电"})
        EXPECT_EQ(understood(said), written("\"crashes\": [" + crashes + "]")) << said;
}

TEST(EverydayFailures, TodayAndTomorrowGoByTheScenariosClock) {
    const std::string begins = R"("begins": "Sun 15:00")";
    EXPECT_EQ(understood("n1 crashes tomorrow at 16:00", begins), written(R"("crashes": [{"node": "n1", "at": "Mon 16:00"}])"));
    EXPECT_EQ(understood("n1 crashes today at 16:00", begins), written(R"("crashes": [{"node": "n1", "at": "Sun 16:00"}])"));
    EXPECT_THAT(understood("n1 crashes today at 9:00", begins), testing::HasSubstr("'today'"));
}

TEST(EverydayFailures, NoUnknownWordIsPassedOver) {
    for (const auto& [said, failures] : test::kSaidFailures)
        for (const std::string word : {"seldom", "偶尔"}) {
            EXPECT_THAT(understood(word + " " + said), testing::HasSubstr(word)) << said;
            EXPECT_THAT(understood(said + (" " + word)), testing::HasSubstr(word)) << said;
        }
}

}  // namespace
}  // namespace everyday_failures_test
}  // namespace loom
