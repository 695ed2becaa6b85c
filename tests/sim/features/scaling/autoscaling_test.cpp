// Whole runs under each rule, against steps worked out by hand.
#include <gmock/gmock.h>

#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/timeline.h"
#include "sim/real/real_scenario.h"
#include "tests/sim/features/scaling/scaled_run.h"

namespace loom::test {
namespace {

using testing::HasSubstr;

// Keeps a run going, and needs no core until then.
std::string lastTaskAt(int seconds) { return R"(, {"id": "last", "work": 1, "release": )" + std::to_string(seconds) + "}"; }
double endOf(const RunPtr& run) { return run->outcome == Outcome::finished ? run->totals.lastCommit.seconds() : -1; }

TEST(Autoscaling, HpaFollowsUseAndCountsStartingNodesAsIdle) {
    const RunPtr run =
        runScaled(scaledCluster(8, "hpa[target=50,startup=30s]") + scaledBag(4, R"("work": 600)", lastTaskAt(2000)));
    const Sizes sizes = sizesOf(run);
    ASSERT_GE(sizes.size(), 4U);
    EXPECT_EQ(Sizes(sizes.begin(), sizes.begin() + 3), (Sizes{{15, 2}, {60, 4}, {105, 8}}));
    EXPECT_EQ(sizes[3].first, 900);  // the first task ends at 600 s, and the window is 300 s
    EXPECT_EQ(sizes.back().second, 1U);
}

TEST(Autoscaling, HpaWalksDownByItsPolicies) {
    const RunPtr run =
        runScaled(scaledCluster(80, "hpa[min=10,initial=80,downPods=4,downPercent=10,downPeriod=60s,downWindow=0s]") +
                  scaledBag(1, R"("work": 1, "release": 3600)"));
    Sizes expected;
    for (const std::uint32_t nodes : {72, 64, 57, 51, 45, 40, 36, 32, 28, 24, 20, 16, 12, 10})
        expected.emplace_back(15 + 60 * static_cast<double>(expected.size()), nodes);
    EXPECT_EQ(sizesOf(run), expected);
}

TEST(Autoscaling, SparkDoublesEverySecondAndLetsIdleNodesGo) {
    const std::string never = ", \"until\": 100";
    EXPECT_EQ(sizesOf(runScaled(scaledCluster(12, "spark[min=1,max=10,startup=1h]") + scaledBag(50, R"("work": 500)") + never)),
              (Sizes{{1, 2}, {2, 4}, {3, 8}, {4, 10}}));
    EXPECT_EQ(sizesOf(runScaled(scaledCluster(10, "spark[startup=1h]") + scaledBag(5, R"("work": 500)") + never)),
              (Sizes{{1, 1}, {2, 3}, {3, 5}}));
    EXPECT_EQ(sizesOf(runScaled(scaledCluster(10, "spark[min=5,initial=10]") + scaledBag(1, R"("work": 500)"))),
              (Sizes{{60, 5}}));
}

TEST(Autoscaling, SparkWithdrawsOrdersThatAreNotNeededAnyMore) {
    const RunPtr run = runScaled(scaledCluster(4, "spark[min=1,startup=1h]") + scaledBag(2, R"("work": 10)"));
    EXPECT_EQ(sizesOf(run), (Sizes{{1, 2}, {10, 1}}));
    EXPECT_EQ(endOf(run), 20);
}

TEST(Autoscaling, DaskAsksForTheWorkOverItsTargetAndClosesAtTheThirdLook) {
    const RunPtr run = runScaled(scaledCluster(8, "dask[startup=2s]") + scaledBag(3, R"("work": 100)", lastTaskAt(500)));
    EXPECT_EQ(sizesOf(run), (Sizes{{0, 3}, {104, 0}, {500, 1}}));
}

TEST(Autoscaling, ClusterAutoscalerPacksByMemoryAndWaitsTenMinutes) {
    const RunPtr run = runScaled(scaledCluster(8, "cluster-autoscaler", R"(, "cores": 4, "memory": 2000)") +
                                 scaledBag(10, R"("work": 100, "memory": 1000)", lastTaskAt(5000)));
    EXPECT_EQ(sizesOf(run), (Sizes{{0, 5}, {760, 0}, {5000, 1}}));
}

TEST(Autoscaling, ClusterAutoscalerEvictsUnlessItMustNot) {
    const auto evicted = [](const std::string& evict) {
        const RunPtr run =
            runScaled(scaledCluster(2, "cluster-autoscaler[initial=2,evict=" + evict + "]", R"(, "cores": 4)") +
                      scaledBag(1, R"("work": 2000)", R"(, {"id": "s", "work": 5, "cores": 3}, {"id": "z", "work": 2000})"));
        EXPECT_EQ(run->outcome, Outcome::finished);
        return scalingHistoryOf(*run->trace).evicted;
    };
    EXPECT_EQ(evicted("true"), 1U);
    EXPECT_EQ(evicted("false"), 0U);
}

TEST(Autoscaling, ExpandersChooseAmongPools) {
    const auto firstOrdered = [](const std::string& expander) {
        const RunPtr run = runScaled(
            R"("scheduler": "fifo", "platform": {"nodes": [{"id": "a", "cores": 2}, {"id": "b", "cores": 16}],
            "links": {"star": {"bandwidth": 1}}},
            "autoscaler": {"use": "cluster-autoscaler[expander=)" +
            expander + R"(]", "pools": [{"nodes": "a"}, {"nodes": "b", "priority": 1}]},)" + scaledBag(2, R"("work": 1)"));
        std::size_t i = 0;
        while ((*run->trace)[i].kind != RecordKind::nodeOrdered) ++i;
        return (*run->trace)[i].subject;
    };
    EXPECT_EQ(firstOrdered("least-waste"), 0U);
    EXPECT_EQ(firstOrdered("priority"), 1U);
}

TEST(Autoscaling, QueueOrdersBesideFixedNodes) {
    const RunPtr run =
        runScaled(scaledCluster(8, "queue[nodes=n2..n7,length=2,idle=1min]") + scaledBag(6, R"("work": 100)", lastTaskAt(900)));
    EXPECT_EQ(sizesOf(run).front(), (std::pair<double, std::uint32_t>(0, 2)));
    EXPECT_EQ(sizesOf(run).back().second, 0U);
}

TEST(Autoscaling, TimetableWaitsForMondayAndDrainsAtNight) {
    const RunPtr run = runScaled(scaledCluster(4, "timetable[hours=Mon-Fri 08:00-18:00 2,startup=0s]") +
                                 R"("begins": "Sun 08:00", )" + scaledBag(3, R"("work": 39600)"));
    EXPECT_EQ(sizesOf(run), (Sizes{{24 * 3600, 2}, {34 * 3600, 0}, {48 * 3600, 2}, {58 * 3600, 0}}));
    EXPECT_EQ(endOf(run), 59 * 3600);
    EXPECT_EQ(run->totals.failedAttempts, 0U);
}

TEST(Autoscaling, ANodeStaysUntilItsResultsAreFetched) {
    const RunPtr run = runScaled(scaledCluster(2, "spark[idle=1s]") + R"("workload": {"tasks": [{"id": "a", "work": 5},
        {"id": "b", "work": 5, "release": 900}], "edges": [{"from": "a", "to": "b", "bytes": 1}]})");
    EXPECT_EQ(run->totals.attempts, 2U);
    EXPECT_EQ(endOf(run), 905);
}

TEST(Autoscaling, AWideJobGetsItsNodesUnderARuleThatSeesNoUse) {
    const RunPtr run = runScaled(scaledCluster(8, "hpa[startup=10min]") + scaledBag(1, R"("work": 100, "parts": 6)"));
    EXPECT_EQ(endOf(run), 700);
    EXPECT_EQ(scaleReasonText(scalingHistoryOf(*run->trace).steps.at(0).reason),
              "a waiting task cannot begin with fewer than 6 nodes");
}

TEST(Autoscaling, AJobWiderThanTheMaximumIsStuckAndSaysSo) {
    for (const std::string rule : {"hpa", "cluster-autoscaler", "spark", "dask", "queue", "timetable"}) {
        const RunPtr run = runScaled(scaledCluster(8, rule + "[max=3]") + scaledBag(1, R"("work": 100, "parts": 6)"));
        EXPECT_EQ(run->outcome, Outcome::stuck) << rule;
        EXPECT_THAT(run->failure, HasSubstr("needs more than the live nodes have"));
        EXPECT_LT(run->totals.events, 500U) << rule;
    }
}

TEST(Autoscaling, AQuietMonthCostsNoLooks) {
    for (const std::string rule : {"hpa", "cluster-autoscaler", "spark", "dask", "queue"})
        EXPECT_LT(runScaled(scaledCluster(4, rule) + scaledBag(2, R"("work": 1e6)", lastTaskAt(2'592'000)))->totals.events, 500U)
            << rule;
}

TEST(Autoscaling, AFailedNodeIsReplacedAndOnlyItCountsAsDown) {
    const RunPtr run = runScaled(scaledCluster(3, "queue[min=1,max=1]") + scaledBag(1, R"("work": 100)") +
                                 R"(, "failures": {"crashes": [{"node": "n0", "at": 50, "repair": 20}]})");
    EXPECT_EQ(endOf(run), 220);  // ordered at the look at 60 s
    const Metrics metrics = computeMetrics(*run);
    EXPECT_DOUBLE_EQ(metrics.downSeconds, 20);
    EXPECT_DOUBLE_EQ(metrics.utilisationOfUp, 100.0 / 150);
    Timeline timeline(*run->scenario->graph, *run->scenario->platform, *run->trace);
    timeline.update();
    std::vector<DownCause> causes;
    for (const Bar& bar : timeline.bars())
        if (bar.kind == BarKind::down && bar.node != NodeId(2U)) causes.push_back(bar.down);
    EXPECT_EQ(causes, (std::vector{DownCause::off, DownCause::failed, DownCause::starting, DownCause::off}));
}

TEST(Spot, TakesNoNewWorkDuringItsNoticeAndComesBack) {
    const RunPtr run =
        runScaled(scaledCluster(1, "none") + scaledBag(2, R"("work": 100)") + R"(, "failures": {"spot": [{"at": [150]}]})");
    EXPECT_EQ(endOf(run), 550);
    EXPECT_EQ(run->totals.failedAttempts, 0U);
}

TEST(Spot, IsReplacedFromItsNoticeOn) {
    const RunPtr run = runScaled(scaledCluster(2, "queue[min=1]") + scaledBag(1, R"("work": 1000)") +
                                 R"(, "failures": {"spot": [{"nodes": "n0", "at": [300], "back": "never"}]})");
    EXPECT_EQ(sizesOf(run), (Sizes{{180, 1}}));
    EXPECT_EQ(endOf(run), 1300);
    EXPECT_EQ(scalingHistoryOf(*run->trace).cutOffByReclaims, 1U);
}

TEST(Spot, ComesAtItsMeanRate) {
    const RunPtr run = runScaled(scaledCluster(10, "none") + scaledBag(1, R"("work": 1, "release": 100000)") +
                                 R"(, "failures": {"spot": [{"every": 1000, "notice": 0, "back": 0}]})");
    EXPECT_NEAR(static_cast<double>(scalingHistoryOf(*run->trace).reclaimed), 1000, 3 * 31.7);
}

TEST(Autoscaling, SaysWhatItCannotDo) {
    const std::string bag = scaledBag(1, R"("work": 1)");
    for (const auto& [rule, cause] : {std::pair("hap", "known: hpa"),
                                      {"hpa[min=9]", "can have only 4"},
                                      {"queue[min=3,max=2]", "more than max"},
                                      {"queue[nodes=gpu]", "'gpu'"},
                                      {"timetable[hours=always]", "days, times and nodes"}})
        EXPECT_THAT(tryScaled(scaledCluster(4, rule) + bag).error().text(), HasSubstr(cause));
    EXPECT_THAT(tryScaled(R"("autoscaler": "hpa", "scheduler": "heft")").error().text(), HasSubstr("such as fifo"));
    EXPECT_THAT(tryScaled(R"("autoscaler": {"use": "hpa", "max": 3})").error().text(), HasSubstr("hpa[max=...]"));
    EXPECT_THAT(checkRunsForReal(*runScaled(scaledCluster(4, "hpa") + bag)->scenario).error().text(), HasSubstr("an autoscaler"));
}

TEST(Autoscaling, TheCheckerMindsStartUpTimes) {
    loom::Run run = *runScaled(scaledCluster(2, "queue[startup=10s]") + scaledBag(1, R"("work": 1)"));
    auto slower = std::make_shared<Scenario>(*run.scenario);
    slower->file.autoscaling.rule = Spec{"queue", {}};
    run.scenario = slower;
    EXPECT_THAT(checkTrace(run).at(0).text, HasSubstr("before its start-up time is over"));
}

}  // namespace
}  // namespace loom::test
