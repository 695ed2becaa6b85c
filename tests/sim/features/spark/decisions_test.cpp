// Outcomes of Spark's TaskSetManagerSuite, TaskSchedulerImplSuite, PoolSuite and ShufflePartitionsUtilSuite, values only.
#include <gtest/gtest.h>

#include <deque>
#include <vector>

#include "core/features/spark/system/adaptive_reads.h"
#include "sim/features/spark/spark_pools.h"

namespace loom {
namespace {

constexpr int kNoLaunch = -1;
constexpr SparkLevel kProcess = SparkLevel::process, kNode = SparkLevel::node, kNoPreference = SparkLevel::noPreference,
                     kAny = SparkLevel::any;
const Time kThreeSeconds = Time::fromSeconds(3);

SparkPlaces onHost(std::uint32_t node) { return {{NodeId(node)}}; }
SparkPlaces inExecutor(std::uint32_t node) { return {{NodeId(node)}, true}; }

// Four nodes with executors, in no rack unless one is given.
struct OfferBench {
    explicit OfferBench(std::vector<SparkPlaces> places, bool legacy = false,
                        std::vector<std::uint32_t> racks = std::vector(4, SparkSites::kNoRack))
        : sites{std::move(racks), std::vector(4, true), {2, 2}},
          set({}, std::move(places), sites, {{kThreeSeconds, kThreeSeconds, kThreeSeconds}, legacy}, now) {}

    int offer(std::uint32_t node, SparkLevel level = kAny) {
        last = set.offer(NodeId(node), level, now);
        return last.launch ? static_cast<int>(last.launch->index) : kNoLaunch;
    }
    void wait() { now += kThreeSeconds; }

    Time now;
    SparkSites sites;
    SparkTaskSet set;
    SparkTaskSet::Answer last;
};

TEST(SparkTaskSet, TasksWithoutPreferenceStartAtOnceAndInOrder) {
    OfferBench bench(std::vector<SparkPlaces>(3));
    for (const int index : {0, 1, 2, kNoLaunch}) EXPECT_EQ(bench.offer(1, kNoPreference), index);
}

TEST(SparkTaskSet, BasicDelayScheduling) {
    OfferBench bench({inExecutor(1), inExecutor(2), {{NodeId(1), NodeId(2)}}, {}});
    EXPECT_EQ(bench.offer(1), 0);
    EXPECT_EQ(bench.offer(1, kProcess), kNoLaunch);
    bench.wait();
    EXPECT_EQ(bench.offer(1, kNode), 2);
    EXPECT_EQ(bench.offer(2, kNode), 1);
    EXPECT_EQ(bench.offer(2, kNode), kNoLaunch);
    bench.wait();
    EXPECT_EQ(bench.offer(2, kNoPreference), 3);
}

TEST(SparkTaskSet, DelaySchedulingWithFallback) {
    OfferBench bench({onHost(1), onHost(2), onHost(2), onHost(3), onHost(2)}, true);
    EXPECT_EQ(bench.offer(1), 0);
    EXPECT_EQ(bench.offer(1), kNoLaunch);
    EXPECT_TRUE(bench.last.rejected);
    bench.wait();
    EXPECT_EQ(bench.offer(1), 1);
    EXPECT_EQ(bench.offer(1), 2);
    EXPECT_EQ(bench.offer(2), 4);
    EXPECT_EQ(bench.offer(2), kNoLaunch);
    bench.wait();
    EXPECT_EQ(bench.offer(2), 3);
    EXPECT_EQ(bench.offer(2), kNoLaunch);
    EXPECT_FALSE(bench.last.rejected);
}

TEST(SparkTaskSet, DelaySchedulingWithFailedHosts) {
    OfferBench bench({onHost(1), onHost(2), onHost(3)});
    EXPECT_EQ(bench.offer(1), 0);
    EXPECT_EQ(bench.offer(1), kNoLaunch);
    bench.sites.alive[2] = false;
    bench.set.executorLost(NodeId(2));
    EXPECT_EQ(bench.offer(1), kNoLaunch);
    bench.wait();
    bench.wait();
    for (const int index : {1, 2, kNoLaunch}) EXPECT_EQ(bench.offer(1), index);
}

TEST(SparkTaskSet, LevelsThatNoExecutorCanServeAreNotWaitedAt) {
    OfferBench bench({inExecutor(1)});
    bench.sites.alive[1] = false;
    bench.set.executorLost(NodeId(1));
    EXPECT_EQ(bench.offer(2), 0);
}

TEST(SparkTaskSet, EveryLevelHasItsOwnWait) {
    OfferBench bench({inExecutor(0), inExecutor(0), inExecutor(0)}, false, {0, 0, 1, 1});
    bench.wait();
    EXPECT_EQ(bench.offer(1), kNoLaunch);
    bench.wait();
    EXPECT_EQ(bench.offer(2), kNoLaunch);
    EXPECT_EQ(bench.offer(1), 0);
    EXPECT_EQ(bench.last.launch.value_or(SparkTaskSet::Launch{}).level, SparkLevel::rack);
    bench.wait();
    EXPECT_EQ(bench.offer(2), 1);
    EXPECT_EQ(bench.last.launch.value_or(SparkTaskSet::Launch{}).patience, Time::fromSeconds(9));
}

// SPARK-18886: after a rejection, only a full round without one restarts the clock.
TEST(SparkTaskSet, ALocalLaunchAfterARejectionKeepsTheClockSince31) {
    for (const bool fullRound : {false, true}) {
        OfferBench bench({onHost(1), onHost(1), onHost(1)});
        EXPECT_EQ(bench.offer(2), kNoLaunch);
        bench.set.roundEnded(std::nullopt, true, true, bench.now);
        bench.wait();
        EXPECT_EQ(bench.offer(1), 0);
        bench.set.roundEnded(kNode, false, fullRound, bench.now);
        EXPECT_EQ(bench.offer(2), fullRound ? kNoLaunch : 1);
    }
}

TEST(SparkTaskSet, AFailedTaskIsNextAndACopyGoesLastAndElsewhere) {
    OfferBench bench(std::vector<SparkPlaces>(3));
    EXPECT_EQ(bench.offer(1), 0);
    EXPECT_EQ(bench.offer(1), 1);
    bench.set.ended(1, bench.now);
    bench.set.markSpeculatable(0);
    for (const int index : {1, 2}) EXPECT_EQ(bench.offer(2), index);
    EXPECT_EQ(bench.offer(1), kNoLaunch);
    EXPECT_EQ(bench.offer(2), 0);
    EXPECT_FALSE(bench.set.mayBeMarked(0));
}

// Starts one task at a time, and returns their stages.
std::vector<std::uint32_t> stagesServed(SparkPools& pools, const std::vector<std::pair<const char*, std::size_t>>& stages) {
    const SparkSites sites{{SparkSites::kNoRack}, {true}, {}};
    std::deque<SparkTaskSet> sets;
    for (const auto& [pool, tasks] : stages) {
        const SparkSetName name{static_cast<std::uint32_t>(sets.size()), 0, 0, pools.poolOf(pool)};
        pools.review(sets.emplace_back(name, std::vector<SparkPlaces>(tasks), sites, SparkTaskSet::Rules{}, Time::zero()));
    }
    std::vector<std::uint32_t> served;
    while (!pools.empty()) {
        pools.inOrder([&](const SparkTurn& turn) {
            served.push_back(turn.set->name().stage);
            return false;
        });
        SparkTaskSet& set = sets[served.back()];
        set.offer(NodeId(0), kAny, Time::zero());
        pools.taskStarted(set);
        pools.review(set);
    }
    return served;
}

TEST(SparkPools, FirstInFirstOut) {
    SparkPools pools(false, {});
    EXPECT_EQ(stagesServed(pools, {{"", 2}, {"a", 2}, {"", 2}}), (std::vector<std::uint32_t>{0, 0, 1, 1, 2, 2}));
}

TEST(SparkPools, FairByMinShareThenWeight) {
    SparkPools pools(true, {{"1", 1, 2}, {"2", 1, 3}, {"3"}});
    EXPECT_EQ(stagesServed(pools, {{"1", 1}, {"1", 1}, {"1", 2}, {"2", 2}, {"2", 2}}),
              (std::vector<std::uint32_t>{0, 3, 3, 1, 4, 2, 2, 4}));
}

TEST(SparkPools, FairWithinAPool) {
    SparkPools pools(true, {{"a", 1, 0, true}});
    EXPECT_EQ(stagesServed(pools, {{"a", 2}, {"a", 2}}), (std::vector<std::uint32_t>{0, 1, 0, 1}));
}

std::vector<std::uint32_t> firstsOf(const std::vector<SparkRange>& ranges) {
    std::vector<std::uint32_t> firsts;
    firsts.reserve(ranges.size());
    for (const SparkRange& range : ranges) firsts.push_back(range.first);
    return firsts;
}

TEST(SparkAdaptive, SplitsSizeListsByTargetSize) {
    using Firsts = std::vector<std::uint32_t>;
    EXPECT_EQ(firstsOf(splitSparkMaps(std::vector<double>{15, 90, 15, 15, 15, 90, 15}, 100)), (Firsts{0, 2, 5}));
    EXPECT_EQ(firstsOf(splitSparkMaps(std::vector<double>{30, 15, 90, 10, 90, 15, 30}, 100)), (Firsts{0, 2, 4, 5}));
    EXPECT_EQ(firstsOf(splitSparkMaps(std::vector<double>{15, 1000, 15, 1000}, 100)), (Firsts{0, 3}));
}

TEST(SparkAdaptive, CoalescesNeighbours) {
    using Ranges = std::vector<SparkRange>;
    EXPECT_EQ(coalescedSparkRanges(std::vector<double>{110, 30, 170, 15, 35}, {0, 5}, 128, 0),
              (Ranges{{0, 1}, {1, 2}, {2, 3}, {3, 5}}));
    EXPECT_EQ(coalescedSparkRanges(std::vector<double>{300, 0, 300, 0, 0}, {0, 5}, 100, 0), (Ranges{{0, 1}, {2, 3}}));
    EXPECT_EQ(coalescedSparkRanges(std::vector<double>{64, 0.5, 70}, {0, 3}, 64, 1), (Ranges{{0, 2}, {2, 3}}));
    const std::vector<SparkShuffleSizes> empty{{{0, 0, 0, 0, 0}, {}}};
    EXPECT_EQ(adaptiveSparkReads(empty, {true, true, 100}).at(0).reducers, (SparkRange{0, 5}));
}

// The example in the comment of OptimizeSkewedJoin: L2, L4, R3 and R4 in two parts each make nine tasks of four.
TEST(SparkAdaptive, JoinsEveryPartWithEveryPart) {
    const auto sideOf = [](const std::vector<double>& sizes) {
        return SparkShuffleSizes{sizes, [sizes](std::uint32_t reducer) { return std::vector(2, sizes[reducer] / 2); }};
    };
    const std::vector sides{sideOf({10, 200, 10, 200}), sideOf({10, 10, 200, 200})};
    EXPECT_EQ(adaptiveSparkReads(sides, {false, true, 100, 0, 1, 1, 150}).size(), 9U);
}

}  // namespace
}  // namespace loom
