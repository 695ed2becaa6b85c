// When alerts fire, whom they tell, and how they are judged.
#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include "core/features/alerts/scenario/alert_sentence.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "tests/core/scenario/any_monitoring.h"
#include "tests/sim/features/alerts/watched_run.h"

namespace loom::test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

RC_GTEST_PROP(MonitoringKeys, ReadBackAsTheyWereWritten, ()) {
    ScenarioFile file;
    file.of<MonitoringSettings>() = anyMonitoring();
    const Result<ScenarioFile> back = parseScenario(formatScenario(file), "");
    RC_ASSERT(back.ok());
    RC_ASSERT((back->of<MonitoringSettings>() == file.of<MonitoringSettings>()));
}

RC_GTEST_PROP(MonitoringKeys, ASentenceReadsBackAsItsRule, ()) {
    const AlertRuleSpec rule = anyAlertRule();
    const Result<AlertRuleSpec> back = parseAlertSentence(alertSentence(rule));
    RC_ASSERT(back.ok());
    RC_ASSERT((*back == rule));
}

TEST(MonitoringKeys, SentencesTakeWords) {
    EXPECT_EQ(
        alertSentence(*parseAlertSentence(
            "Too hot: WHEN utilization > 90% for 5 minutes, keep firing for 1m clear below 70 % then scale by 2 and fail over")),
        "Too hot: when utilization > 90% for 5 min keep firing 1 min clear at 0.7 then scale[by=2], fail-over");
}

TEST(MonitoringKeys, NoWordOfASentenceIsPassedOver) {
    for (const char* text : {"up < 1 for 5m for 10m", "utilisation > 0.9 clear above 0.5", "up < 1 clear below 2",
                             "up < 1 then fail", "up < 1 severity page severity ticket"})
        EXPECT_FALSE(parseAlertSentence(text).ok()) << text;
}

TEST(MonitoringKeys, ErrorsNamePlaceAndCause) {
    const auto error = [](const std::string& rule) {
        return tryScaled(quietHour(R"({"rules": [)" + rule + "]}")).error().text();
    };
    EXPECT_EQ(error(R"("when utilisaton > 1")"),
              "monitoring.rules[0].when: column 1: a run has no series 'utilisaton'; did you mean 'utilisation'?");
    EXPECT_THAT(error(R"("up == 0 for ever")"),
                HasSubstr("monitoring.rules[0]: column 13: expected a time such as 30s or 5m, not 'ever'"));
    EXPECT_THAT(error(R"("up{job='a'} == 0")"), HasSubstr("'up' has no label 'job'; it has these: node rack"));
    EXPECT_THAT(error(R"("utilisation > 0.5 clear at 0.6")"), HasSubstr("clear: must not be above the threshold, 0.5"));
    EXPECT_THAT(error(R"("up == 0 then scale")"), HasSubstr("'scale' needs an autoscaler"));
    EXPECT_THAT(error(R"("up == 0 then scale[by=many]")"), HasSubstr("'by' must be a whole number"));
    EXPECT_THAT(error(R"("sum(up) == 0 then drain")"), HasSubstr("about no node"));
    EXPECT_THAT(error(R"("fault > 0")"), HasSubstr("no monitor can see"));
    EXPECT_THAT(error(R"("A: up == 0", "A: up == 1")"), HasSubstr("another rule is called 'A'"));
}

TEST(Alerts, ACrashIsDetectedAndResolvedAtScrapes) {
    const WatchedRun watched = runWatched(quietHour(R"({"rules": ["Down: up == 0 for 1m"]})", R"({"crashes": [
        {"node": "n1", "at": 7, "repair": 200}, {"node": "n2", "at": 1000, "repair": 20}, {"node": "n3", "at": 2000, "repair": 1}]})"));
    EXPECT_THAT(alertLines(watched),
                ElementsAre("15 Down n1 is pending, value 0", "75 Down n1 fires, value 0", "105 Down n1 notifies: 1 firing",
                            "210 Down n1 is resolved", "405 Down n1 notifies: all resolved", "1005 Down n2 is pending, value 0",
                            "1020 Down n2 is over before it fired"));
    const RuleQuality& quality = watched.analysis.rules[0];
    EXPECT_EQ(quality.timeToDetect, 68);
    EXPECT_EQ(quality.timeToResolve, 3);
    EXPECT_EQ(quality.missed, 2U);
    EXPECT_EQ(quality.precision(), 1);
    EXPECT_EQ(quality.recall(), 1.0 / 3);
}

TEST(Alerts, ANodeThatIsCutOffLooksDeadAndIsAFalseAlarm) {
    for (const char* failures : {R"({"partitions": [{"groups": [["n3"], ["n0", "n1", "n2"]], "at": 100, "duration": 100}]})",
                                 R"({"cuts": [{"link": "n3.up", "at": 100, "repair": 100}]})"}) {
        const WatchedRun watched = runWatched(quietHour(R"({"rules": ["up == 0"]})", failures));
        EXPECT_THAT(alertLines(watched, "fires"), ElementsAre("105 rule1 n3 fires, value 0"));
        EXPECT_EQ(watched.analysis.rules[0].falseAlarms, 1U);
        EXPECT_THAT(valuesAt(watched, "count(node_cores)", 150), ElementsAre(3));
        EXPECT_EQ(runWatched(quietHour(R"({"on": "n3", "rules": ["up == 0"]})", failures)).analysis.rules[0].falseAlarms, 3U);
    }
}

TEST(Alerts, AMonitorOnADeadNodeSeesNothing) {
    const WatchedRun watched = runWatched(
        quietHour(R"({"on": "n1", "rules": ["up == 0"]})", R"({"crashes": [{"node": "n1", "at": 7, "repair": 200}]})"));
    EXPECT_THAT(alertLines(watched), IsEmpty());
    EXPECT_EQ(watched.analysis.rules[0].missed, 1U);
}

TEST(Alerts, HysteresisAndKeepFiringCureFlaps) {
    const WatchedRun watched = runWatched(quietHour(
        R"({"rules": ["node_speed < 0.5", "node_speed < 0.5 clear at 0.9", "node_speed < 0.5 keep firing 90 s"]})",
        R"({"slowdowns": [{"node": "n1", "at": 60, "duration": 60, "factor": 4}, {"node": "n1", "at": 120, "duration": 60, "factor": 1.25},
                          {"node": "n1", "at": 180, "duration": 60, "factor": 4}]})"));
    EXPECT_THAT(alertLines(watched, "is resolved"), ElementsAre("120 rule1 n1 is resolved", "240 rule1 n1 is resolved",
                                                                "240 rule2 n1 is resolved", "330 rule3 n1 is resolved"));
    EXPECT_EQ(watched.analysis.rules[0].flaps, 1U);
    EXPECT_EQ(watched.analysis.rules[1].flaps + watched.analysis.rules[2].flaps, 0U);
}

TEST(Alerts, AnAverageFiresWhenAllIsOver) {
    const WatchedRun watched = runWatched(quietHour(R"({"rules": ["avg_over_time(up[10m]) < 0.9 for 5m"]})",
                                                    R"({"crashes": [{"node": "n1", "at": 900, "repair": 120}]})"));
    ASSERT_EQ(watched.analysis.episodes.size(), 1U);
    EXPECT_EQ(watched.analysis.episodes[0].verdict, AlertVerdict::late);
    EXPECT_EQ(watched.analysis.rules[0].truth, "fault");
    EXPECT_EQ(watched.analysis.rules[0].timeToDetect, 360);
}

TEST(Alerts, NotificationsAreGroupedInhibitedSilencedAndRepeated) {
    const std::string crashes = R"({"crashes": [{"node": "n1", "at": 60}, {"node": "n2", "at": 75}, {"node": "n3", "at": 100}]})";
    const auto told = [&](const std::string& notify) {
        return alertLines(
            runWatched(quietHour(R"({"rules": ["A: up == 0", "B: nodes_down > 1 severity ticket"], "notify": )" + notify + "}",
                                 crashes)),
            "notifies");
    };
    EXPECT_THAT(told("{}"), ElementsAre("90 A n1 notifies: 2 firing", "105 B notifies: 1 firing", "390 A n1 notifies: 3 firing"));
    EXPECT_THAT(told(R"({"groupBy": [], "wait": 60, "repeat": "30m"})"),
                ElementsAre("120 A n1 notifies: 4 firing", "1920 A n1 notifies: 4 firing"));
    EXPECT_THAT(told(R"({"inhibit": [{"source": "{severity='ticket'}", "target": "A"}]})"),
                ElementsAre("105 B notifies: 1 firing"));
    EXPECT_THAT(
        told(
            R"({"inhibit": [{"source": "A", "target": "B", "equal": ["node"]}], "silences": [{"match": "A", "duration": "10m"}]})"),
        ElementsAre("105 B notifies: 1 firing", "690 A n1 notifies: 3 firing"));
}

TEST(Alerts, DefaultRulesAreThoseWhoseSeriesThereAre) {
    const WatchedRun watched = runWatched(quietHour("{}", R"({"crashes": [{"node": "n1", "at": 60}]})"));
    EXPECT_THAT(alertLines(watched, "fires"), ElementsAre("90 NodeDown n1 fires, value 0", "300 CpuSaturated n0 fires, value 1"));
    const WatchedRun raft = runWatched(
        R"("platform": "star[nodes=3]", "programs": [{"name": "log", "run": "raft"}], "until": 20, "monitoring": {"scrape": 1},
                                          "failures": {"partitions": [{"groups": [["n0"], ["n1"], ["n2"]], "at": 0, "duration": 10}]})");
    EXPECT_THAT(alertLines(raft, "fires"), ElementsAre("5 NoLeader log fires, value 0"));
    EXPECT_THAT(valuesAt(raft, "sum(process_state{state='follower'})", 20), ElementsAre(2));
}

TEST(Alerts, ADipBetweenTwoScrapesDoesNotEndAnIncident) {
    const WatchedRun watched =
        runWatched(scaledCluster(1, "none") + scaledBag(1, R"("work": 200)", R"(, {"id": "next", "work": 200, "release": 202})") +
                   R"(, "monitoring": {})");
    ASSERT_EQ(watched.analysis.episodes.size(), 1U);
    EXPECT_EQ(watched.analysis.episodes[0].verdict, AlertVerdict::right);
}

TEST(Alerts, AGoalCountsEveryEvent) {
    const WatchedRun watched =
        runWatched(scaledCluster(1, "none") + scaledBag(10, R"("work": 10)") + R"(, "monitoring": {"goals": [
        {"name": "quick", "objective": "90 %", "latency": 80, "period": 1000, "alerts": [{"burn": 2, "long": 30, "short": 15}]}]})");
    const ServiceOutcome& goal = watched.analysis.goals[0];
    EXPECT_EQ(goal.events, 10);
    EXPECT_EQ(goal.bad, 2);
    EXPECT_EQ(goal.burn, 2);
    EXPECT_EQ(goal.spent, 0.2);
    EXPECT_THAT(alertLines(watched, "fires"), ElementsAre("90 quick_30s fires, value 3.333"));
}

TEST(Series, OfQueuesNodesAndMemory) {
    const WatchedRun watched =
        runWatched(scaledCluster(2, "none", R"(, "cores": 2, "memory": 100)") + scaledBag(6, R"("work": 40, "memory": 30)") +
                   R"(, "monitoring": {"scrape": 10}, "failures": {"crashes": [{"node": "n1", "at": 25, "repair": 10}]})");
    for (const auto& [query, at, value] : {std::tuple("queue_length", 10, 2.0),
                                           {"queue_oldest_seconds", 20, 20},
                                           {"tasks_running", 10, 4},
                                           {"utilisation", 30, 1},
                                           {"memory_utilisation", 10, 0.6},
                                           {"node_memory_used_bytes{node='n0'}", 10, 60},
                                           {"node_cpu_seconds_total{node='n1'}", 20, 40},
                                           {"node_cpu_seconds_total{node='n1'}", 40, 10},
                                           {"increase(node_cpu_seconds_total{node='n1'}[40s] anchored)", 40, 50},
                                           {"task_errors_total", 30, 2},
                                           {"task_retries_total", 40, 2},
                                           {"tasks_completed_total", 80, 6},
                                           {"task_latency_seconds_bucket{le='60'}", 80, 2},
                                           {"task_duration_seconds_sum", 80, 240},
                                           {"nodes_down", 30, 1}})
        EXPECT_THAT(valuesAt(watched, query, at), ElementsAre(value)) << query << " at " << at;
    EXPECT_THAT(valuesAt(watched, "node_cores{node='n1'}", 30), IsEmpty());
}

TEST(Series, OfBlocksPausesAndShedTasks) {
    const WatchedRun stored = runWatched(R"("platform": "two-tier[racks=2,nodes=3]", "until": "30 min", "monitoring": {},
        "storage": {"use": "hdfs[capacity=10GB]", "files": [{"name": "logs", "size": "100 MB", "count": 20}]}, "failures": {"crashes": [{"node": "n1", "at": 10}]})");
    const double held = valuesAt(stored, "node_disk_used_bytes{node='n1'}", 0).at(0);
    EXPECT_THAT(valuesAt(stored, "node_disk_free_bytes{node='n1'}", 0), ElementsAre(10e9 - held));
    EXPECT_THAT(valuesAt(stored, "storage_under_replicated_blocks", 15), ElementsAre(held / 100e6));
    EXPECT_THAT(alertLines(stored, "fires"), testing::Contains(HasSubstr("615 UnderReplicated fires")));

    const WatchedRun paused =
        runWatched(quietHour(R"({"rules": ["up == 0"]})", R"({"pauses": [{"node": "n1", "at": 10, "duration": 10}]})"));
    EXPECT_EQ(paused.analysis.rules[0].falseAlarms, 1U);

    const WatchedRun shed = runWatched(scaledCluster(1, "none") + scaledBag(10, R"("work": 10)") +
                                       R"(, "shedding": {"wait": 25}, "monitoring": {"scrape": 10})");
    for (const char* query : {"tasks_shed_total", "tasks_dropped_total", "task_errors_total"})
        EXPECT_THAT(valuesAt(shed, query, 30), ElementsAre(7)) << query;
    EXPECT_THAT(valuesAt(shed, "queue_length", 30), ElementsAre(0));
}

TEST(Series, OfLinksAndDisks) {
    const WatchedRun watched =
        runWatched(scaledCluster(3, "none") + R"("network": "fair-share", "monitoring": {"scrape": 1}, "workload": {
        "tasks": [{"id": "a", "work": 1, "on": ["n0"]}, {"id": "b", "work": 1, "on": ["n1"]}, {"id": "c", "work": 5, "on": ["n2"]}],
        "edges": [{"from": "a", "to": "c", "bytes": 10}, {"from": "b", "to": "c", "bytes": 10}]})");
    for (const auto& [query, at, value] : {std::tuple("link_utilisation{link='n0.up'}", 5, 0.5),
                                           {"link_utilisation{link='n2.down'}", 5, 1},
                                           {"link_transfers{link='n2.down'}", 5, 2},
                                           {"sum(link_bytes_total)", 22, 40},
                                           {"node_receive_bytes_total{node='n2'}", 22, 20},
                                           {"node_disk_used_bytes{node='n2'}", 22, 20}})
        EXPECT_THAT(valuesAt(watched, query, at), ElementsAre(value)) << query;
}

}  // namespace
}  // namespace loom::test
