// Parts of the rules, against figures worked out by hand.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/features/scaling/cluster_autoscaler.h"
#include "core/features/scaling/expanders.h"
#include "core/features/scaling/hpa.h"
#include "core/features/scaling/spark_allocation.h"
#include "core/features/scaling/weekly_hours.h"

namespace loom {
namespace {

Time ruleTime(double seconds) { return Time::fromSeconds(seconds); }

TEST(Hpa, UseIsAWholePerCent) {
    const std::vector<ReplicaMetric> replicas(10, {ReplicaMetric::State::ready, 559});
    EXPECT_EQ(hpaReplicas(10, replicas, 51).value_or(ReplicaAdvice()).replicas,
              10U);  // 55 / 51 is within a tenth, 55.9 / 50 is not
    EXPECT_FALSE(hpaReplicas(1, {{{ReplicaMetric::State::unready}}}, 50));
}

TEST(Hpa, GrowsByFourOrDoublesInFifteenSeconds) {
    HpaBehaviour behaviour;
    EXPECT_EQ(behaviour.step(ruleTime(0), 1, 100, 1, 30).replicas, 5U);
    EXPECT_EQ(behaviour.step(ruleTime(10), 5, 100, 1, 30).replicas, 5U);
    EXPECT_EQ(behaviour.step(ruleTime(15), 5, 100, 1, 30).replicas, 10U);
    EXPECT_EQ(behaviour.step(ruleTime(30), 10, 100, 1, 30).limit, ScaleLimit::rate);
    EXPECT_EQ(behaviour.step(ruleTime(45), 20, 100, 1, 30).limit, ScaleLimit::most);
}

TEST(Hpa, ShrinksToTheHighestOfItsWindow) {
    HpaBehaviour behaviour;
    behaviour.remember(ruleTime(0), 10);
    EXPECT_EQ(behaviour.step(ruleTime(100), 10, 6, 1, 30).replicas, 10U);
    EXPECT_EQ(behaviour.step(ruleTime(299), 10, 2, 1, 30).replicas, 10U);
    EXPECT_EQ(behaviour.step(ruleTime(300), 10, 2, 1, 30).replicas, 6U);
    EXPECT_EQ(behaviour.step(ruleTime(400), 6, 2, 3, 30).replicas, 3U);
}

TEST(Hpa, SelectsTheSmallerStepOrNone) {
    const HpaRules down{4, 10, ruleTime(60), {}, HpaRules::Select::min};
    EXPECT_EQ(HpaBehaviour(HpaBehaviour::kUp, down).step({}, 80, 10, 1, 100).replicas, 76U);
    EXPECT_EQ(HpaBehaviour({4, 100, ruleTime(15), {}, HpaRules::Select::disabled}).step({}, 2, 9, 1, 100).replicas, 2U);
}

TEST(SparkTarget, CountsFromTheExecutorsThatAreThereAndFalls) {
    ExecutorTarget executors(1, 20, 1);
    EXPECT_EQ(executors.add(100, 4), 4U);
    EXPECT_EQ(executors.nextRequest(), 1U);
    EXPECT_FALSE(executors.mayRemove(5));
    executors.lower(0);
    EXPECT_EQ(executors.target(), 1U);
    EXPECT_TRUE(executors.mayRemove(2));
}

TEST(BinPacking, LargePodsGoFirstAndLimitsHold) {
    const PodGroup small{{1}, false, {4}}, large{{3}, false, {1}};
    const std::vector<PendingPods> pods{{&small, 3}, {&large, 3}};
    EXPECT_EQ(estimateNodes(pods, {0, {4, 1}, 110}, 10).nodes, 3U);
    EXPECT_EQ(estimateNodes(pods, {0, {4, 1}, 1}, 10).nodes, 6U);
    EXPECT_EQ(estimateNodes(pods, {0, {4, 1}, 110}, 2).pods, 4U);
}

// Nodes of four cores, each with so many pods of one core.
struct SmallPods {
    explicit SmallPods(const std::vector<std::size_t>& counts) {
        view.kinds = {{.room = {4, 1}, .removable = 99}};
        view.nodes = FleetNodes(counts.size(), 1);
        for (const std::size_t count : counts)
            view.nodes.put({.id = NodeId(view.nodes.size()),
                            .idleSince = count == 0 ? Time::zero() : Time::never(),
                            .free = {4 - static_cast<double>(count), 1},
                            .pods = {pods.data(), count}});
    }
    void setStarting(NodeId id) { view.nodes.put({.id = id, .starting = true, .free = {4, 1}}); }

    PodGroup group{{1}, false, {4}};
    std::vector<RunningPod> pods{4, RunningPod{&group, {}, 0, 1}};
    FleetView view;
};

// The large pod fits only if the small one takes the node with one free core.
TEST(ScaleUp, PodsTryUnmanagedNodesKindByKind) {
    const PodGroup small{{1}, false, {4, 4, 4}, 1}, large{{2}, false, {2, 2, 2}, 1};
    const std::vector<const PodGroup*> groups{&small, &large};
    const auto added = [&](std::uint32_t kindOfFullerNode) {
        FleetView view;
        view.most = 1;
        view.kinds = {{.room = {4, 1}, .managed = false}, {.room = {4, 1}, .managed = false}, {.room = {4, 1}, .addable = 1}};
        view.nodes = view.fixed = FleetNodes(3, 3);
        view.fixed.put({.id = NodeId(0), .kind = 1 - kindOfFullerNode, .free = {2, 1}});
        view.fixed.put({.id = NodeId(1), .kind = kindOfFullerNode, .free = {1, 1}});
        view.groups = view.unbegun = groups;
        return ClusterAutoscaler({Expander::leastWaste, 110, 50, {}, {}, 10}, 1).decide(view).add;
    };
    EXPECT_EQ(added(0), 0U);
    EXPECT_EQ(added(1), 1U);
}

TEST(ScaleDown, EmptyNodesAndOneWithPodsShareABudget) {
    const SmallPods cluster({2, 1, 1, 0, 0});
    const auto removed = [&](std::uint32_t budget) {
        return ClusterAutoscaler({Expander::leastWaste, 110, 50, {}, {}, budget}, 1).decide(cluster.view).remove;
    };
    EXPECT_THAT(removed(10), testing::ElementsAre(NodeId(4U), NodeId(3U), NodeId(2U)));
    EXPECT_THAT(removed(2), testing::ElementsAre(NodeId(4U), NodeId(3U)));
}

TEST(ScaleDown, ANodeThatStartsIsNoPlaceForRunningPods) {
    SmallPods cluster({1, 0});
    cluster.setStarting(NodeId(1));
    EXPECT_TRUE(ClusterAutoscaler({Expander::leastWaste, 110, 50, {}, {}, 10}, 1).decide(cluster.view).remove.empty());
}

TEST(ScaleDown, ANodeThatWasUnneededKeepsItsTurn) {
    ClusterAutoscaler rule({Expander::leastWaste, 110, 50, ruleTime(600), {}, 10}, 1);
    EXPECT_EQ(rule.decide(SmallPods({2, 1}).view).lookAgain, ruleTime(600));
    SmallPods later({1, 1});
    later.view.now = ruleTime(600);
    EXPECT_THAT(rule.decide(later.view).remove, testing::ElementsAre(NodeId(1U)));
}

TEST(LeastMissed, StartingThenIdleThenByWorkThenPinned) {
    SmallPods cluster({0, 0, 3, 1, 0, 0});
    cluster.setStarting(NodeId(0));
    cluster.view.nodes.put({.id = NodeId(5), .pinned = true, .idleSince = Time::zero(), .free = {4, 1}});
    EXPECT_THAT(nodesToRemove(cluster.view, 9),
                testing::ElementsAre(NodeId(0U), NodeId(4U), NodeId(1U), NodeId(3U), NodeId(2U), NodeId(5U)));
    cluster.view.kinds[0].removable = 2;
    EXPECT_EQ(nodesToRemove(cluster.view, 9).size(), 2U);
}

TEST(Expanders, EachHasItsFavourite) {
    FleetView view;
    view.kinds = {{.room = {2, 8}, .priority = 1, .price = 4}, {.room = {16, 64}, .price = 16}, {.room = {2, 8}, .price = 1}};
    const std::vector<NodeEstimate> options{{0, 3, 6, {6, 24}}, {1, 1, 9, {9, 36}}, {2, 4, 7, {7, 28}}};
    RandomStream draws(1, Purpose::test, 0);
    const auto chosen = [&](Expander expander) { return expand(expander, options, view, draws).kind; };
    EXPECT_EQ(chosen(Expander::leastWaste), 0U);
    EXPECT_EQ(chosen(Expander::priority), 0U);
    EXPECT_EQ(chosen(Expander::mostPods), 1U);
    EXPECT_EQ(chosen(Expander::leastNodes), 1U);
    EXPECT_EQ(chosen(Expander::price), 2U);
}

TEST(WeeklyHours, ReachOverMidnightAndIntoTheNextWeek) {
    const auto nodesAt = [](const char* clock) {
        return TimetableRule(parseWeeklyHours("Sat-Sun 22:00-02:00 4; 01:00-03:00 2").value(), parseWallTime(clock).value(), {})
            .initial();
    };
    EXPECT_EQ(nodesAt("Mon 01:30"), 4U);
    EXPECT_EQ(nodesAt("Mon 02:00"), 2U);
    EXPECT_EQ(nodesAt("Fri 23:00"), 0U);
    for (const char* wrong : {"", "Mon 8", "Mo-Xx 08:00-09:00 1", "08:00 3", "08:00-25:00 3", "08:00-09:00 -1"})
        EXPECT_FALSE(parseWeeklyHours(wrong).ok()) << wrong;
}

TEST(ScaleSteps, KeepTheirFiguresInARecordAndSayWhy) {
    const ScaleStep step = scaleStepOf(recordOf({ruleTime(5), 3, 6, {ScaleCause::use, 92, 50, ScaleLimit::most}}));
    EXPECT_EQ(scaleStepText(step), "3 -> 6 nodes: utilisation is 92 % against a target of 50 %; no more are available");
    EXPECT_EQ(scaleStepText(step).render({Language::chinese}), "3 → 6 个节点：利用率为 92%，目标为 50%；已达上限");
    for (unsigned cause = 0; cause < 20; ++cause) {
        const Record record{{}, RecordKind::scaleStep, 0, static_cast<std::uint16_t>(cause << 8U | cause), 1, 7, 9};
        for (const bool chinese : {false, true})
            EXPECT_THAT(scaleStepText(scaleStepOf(record)).render({chinese ? Language::chinese : Language::english}),
                        testing::Not(testing::ContainsRegex("%[12]")));
    }
}

}  // namespace
}  // namespace loom
