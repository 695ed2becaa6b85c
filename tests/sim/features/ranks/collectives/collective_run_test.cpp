#include "sim/features/ranks/collectives/collective_run.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <limits>
#include <map>
#include <optional>

#include "core/features/ranks/collectives/collective_choice.h"
#include "core/features/ranks/collectives/collective_formula.h"
#include "tests/sim/features/systems/system_bench.h"

namespace loom::test {
namespace {

// One collective among a rank on each of the first nodes.
struct CollectiveTrial {
    std::string members;  // of a scenario file
    std::uint32_t ranks = 0;
    CollectiveOrder order;
    std::map<std::uint32_t, double> entries = {};  // s, of those that are late
    std::optional<double> destroyedAt = {};
    std::string network = "max-min";

    // What comes of it.
    std::vector<double> left = {};  // s; -1: it has not
    std::vector<std::string> broken = {};
    CollectiveFormula formula = {};
    bool folded = false;
    RunPtr result = {};

    // Until the last rank has left.
    double run() {
        GraphBuilder tasks;
        for (std::uint32_t rank = 0; rank < ranks; ++rank) tasks.addTask({});
        left.assign(ranks, -1);
        std::unique_ptr<CollectiveRun> collective;
        const auto script = [&](SystemRuntime& runtime) { start(runtime, collective); };
        const auto scenario = std::make_shared<Scenario>(*benchScenario(members, std::move(tasks)));
        scenario->file.network = benchValue(parseSpec(network));
        result = benchRun(scenario, [&](SystemRuntime& runtime) { return std::make_unique<Owner>(runtime, script, collective); });
        return *std::max_element(left.begin(), left.end());
    }

    // A collective must not outlive its runtime.
    struct Owner final : SystemDriver {
        // NOLINTNEXTLINE(performance-unnecessary-value-param): `script` is moved
        Owner(SystemRuntime& runtime, std::function<void(SystemRuntime&)> script, std::unique_ptr<CollectiveRun>& owned)
            : begin([&runtime, script] { script(runtime); }), collective(owned) {}
        ~Owner() override { collective.reset(); }
        void start() override { begin(); }
        void schedule() override {}
        void attemptFailed(AttemptId, Reason) override {}
        void nodeLost(NodeId, Reason) override {}
        void nodeJoined(NodeId) override {}
        void diskLost(NodeId) override {}
        [[nodiscard]] Time expiry() const override { return Time::fromSeconds(10); }
        [[nodiscard]] Message waitsFor() const override { return Message("the collective"); }
        std::function<void()> begin;
        std::unique_ptr<CollectiveRun>& collective;
    };

    void start(SystemRuntime& runtime, std::unique_ptr<CollectiveRun>& collective) {
        std::vector<TaskId> tasks;
        std::vector<NodeId> nodes;
        for (std::uint32_t rank = 0; rank < ranks; ++rank) {
            tasks.emplace_back(rank);
            nodes.emplace_back(rank);
        }
        const auto team = collectiveMembers(runtime, tasks, nodes);
        formula = collectiveFormula(order.collective, team->group, order.costs);
        collective = std::make_unique<CollectiveRun>(runtime, team, order, [this](std::uint32_t from, std::uint32_t to, Reason) {
            broken.push_back(std::to_string(from) + " to " + std::to_string(to));
        });
        folded = collective->isFolded();
        if (destroyedAt) runtime.after(Time::fromSeconds(*destroyedAt), [&collective] { collective.reset(); });
        for (std::uint32_t rank = 0; rank < ranks; ++rank) {
            runtime.ready(tasks[rank]);
            const AttemptId attempt = runtime.begin(tasks[rank], nodes[rank], {});
            const auto leave = [this, &runtime, &collective, rank, attempt] {
                left[rank] = runtime.now().seconds();
                runtime.commit(attempt);
                if (!collective->isOver()) return;
                collective.reset();
                runtime.finish();
            };
            runtime.pause(attempt, Time::fromSeconds(entries[rank]),
                          [&collective, rank, attempt, leave] { collective->enter(rank, attempt, leave); });
        }
    }
};

constexpr double kNeverFold = std::numeric_limits<double>::infinity();

// Ports of 1.25 GB/s and 10 us from node to node.
std::string starOfRanks(std::uint32_t ranks) {
    return R"("platform": "star[bandwidth=10Gbps,latency=5us,nodes=)" + std::to_string(ranks) + "]\"";
}
std::string racksOfRanks(std::uint32_t racks, std::uint32_t nodes, int oversubscription) {
    return R"("platform": "two-tier[bandwidth=10Gbps,latency=5us,uplinkLatency=0,racks=)" + std::to_string(racks) +
           ",nodes=" + std::to_string(nodes) + ",oversubscription=" + std::to_string(oversubscription) + "]\"";
}
std::string serversOfRanks(std::uint32_t servers, const std::string& latencies = "insideLatency=0,latency=0") {
    return R"("platform": "gpu-cluster[gpus=8,inside=300GBps,port=50GBps,servers=)" + std::to_string(servers) + "," + latencies +
           "]\"";
}
CollectiveOrder orderOf(CollectiveKind kind, CollectiveAlgorithm algorithm, double bytes = 1e8, double foldAbove = kNeverFold) {
    return {.collective = {kind, algorithm, 0, 5, bytes}, .foldAbove = foldAbove};
}

TEST(CollectiveRun, EveryAlgorithmMeetsItsFormulaOnAStar) {
    for (std::size_t kind = 0; kind < collectiveKindNames().size(); ++kind) {
        for (const CollectiveAlgorithm algorithm : algorithmsOf(static_cast<CollectiveKind>(kind))) {
            for (const std::uint32_t ranks : {1U, 2U, 7U, 8U, 12U}) {
                CollectiveTrial trial{starOfRanks(ranks), ranks, orderOf(static_cast<CollectiveKind>(kind), algorithm)};
                trial.order.collective.root = ranks / 3;
                trial.order.costs = {.gamma = 1e-10, .start = 2e-5, .overhead = 3e-6, .switchEfficiency = 0.8};
                trial.order.eagerBelow = 1e9;
                SCOPED_TRACE(collectiveKindNames()[kind] + " by " + collectiveNamesOf(algorithm).name + " on " +
                             std::to_string(ranks));
                const double seconds = trial.run();
                EXPECT_EQ(trial.result->outcome, Outcome::finished);
                if (trial.formula.fit == FormulaFit::exact)
                    EXPECT_NEAR(seconds / trial.formula.seconds, 1, 1e-6);
                else
                    EXPECT_TRUE(algorithm == CollectiveAlgorithm::binary && seconds <= trial.formula.seconds * (1 + 1e-6));
            }
        }
    }
}

TEST(CollectiveRun, FoldingIsExactOnAStar) {
    using enum CollectiveKind;
    using enum CollectiveAlgorithm;
    for (const auto& [kind, algorithm] : std::vector<std::pair<CollectiveKind, CollectiveAlgorithm>>{{allReduce, ring},
                                                                                                     {allToAll, pairwise},
                                                                                                     {allToAll, flat},
                                                                                                     {reduceScatter, pairwise},
                                                                                                     {broadcast, scatterRing},
                                                                                                     {broadcast, chain},
                                                                                                     {reduce, chain},
                                                                                                     {scan, chain},
                                                                                                     {broadcast, binary},
                                                                                                     {reduce, binary}}) {
        CollectiveTrial trial{starOfRanks(31), 31, orderOf(kind, algorithm, 1e8, 0)};
        trial.order.costs = {.gamma = 1e-10, .overhead = 3e-6};
        EXPECT_NEAR(trial.run() / trial.formula.seconds, 1, 1e-6) << collectiveNamesOf(algorithm).name;
        EXPECT_TRUE(trial.folded);
    }
}

TEST(CollectiveRun, FoldingIsNearOnRacks) {
    for (const auto& [kind, algorithm] : {std::pair(CollectiveKind::allReduce, CollectiveAlgorithm::ring),
                                          std::pair(CollectiveKind::allToAll, CollectiveAlgorithm::flat)}) {
        const double exact = CollectiveTrial{racksOfRanks(4, 6, 4), 24, orderOf(kind, algorithm)}.run();
        EXPECT_NEAR((CollectiveTrial{racksOfRanks(4, 6, 4), 24, orderOf(kind, algorithm, 1e8, 0)}.run()) / exact, 1, 0.05);
    }
}

// From an independent program with max-min sharing: 100 MB on 12 ranks in two racks, at 2:1 and 4:1.
TEST(CollectiveRun, MeetsAnIndependentSimulationOnTwoRacks) {
    struct Row {
        CollectiveKind kind;
        CollectiveAlgorithm algorithm;
        double halved, quartered;
    };
    using enum CollectiveKind;
    using enum CollectiveAlgorithm;
    for (const Row& row : {Row{broadcast, flat, 0.88001, 0.88001}, Row{broadcast, binomial, 0.346706667, 0.48003},
                           Row{allReduce, ring, 0.146886667, 0.146886667}, Row{allGather, ring, 0.073443333, 0.073443333},
                           Row{allReduce, doubling, 0.40005, 0.48005}}) {
        EXPECT_NEAR((CollectiveTrial{racksOfRanks(2, 6, 2), 12, orderOf(row.kind, row.algorithm)}.run()) / row.halved, 1, 1e-5);
        EXPECT_NEAR((CollectiveTrial{racksOfRanks(2, 6, 4), 12, orderOf(row.kind, row.algorithm)}.run()) / row.quartered, 1,
                    1e-5);
    }
}

TEST(CollectiveRun, RabenseifnerSuffersFromAThinUplinkUnlessItBeginsNearby) {
    const auto seconds = [](CollectiveAlgorithm algorithm) {
        return CollectiveTrial{racksOfRanks(2, 8, 4), 16, orderOf(CollectiveKind::allReduce, algorithm)}.run();
    };
    EXPECT_NEAR(seconds(CollectiveAlgorithm::rabenseifner), 8e-5 + 2 * 0.08 * (4.0 / 2 + 7.0 / 16), 1e-7);
    EXPECT_NEAR(seconds(CollectiveAlgorithm::rabenseifnerNear), 8e-5 + 2 * 0.08 * (7.0 / 8 + 4.0 / 16), 1e-7);
}

// 2(g-1)/g n/B1 + 2(k-1)/k n/(g B2), against one ring at the pace of the ports.
TEST(CollectiveRun, TwoLevelsBeatOneRingOverServers) {
    for (const double foldAbove : {kNeverFold, 0.0}) {
        CollectiveTrial levels{serversOfRanks(2), 16,
                               orderOf(CollectiveKind::allReduce, CollectiveAlgorithm::hierarchical, 1e9, foldAbove)};
        EXPECT_NEAR(levels.run() / 0.008333333, 1, 1e-6);
        EXPECT_NEAR(levels.formula.seconds / 0.008333333, 1, 1e-6);
        CollectiveTrial ring{serversOfRanks(2), 16,
                             orderOf(CollectiveKind::allReduce, CollectiveAlgorithm::ring, 1e9, foldAbove)};
        EXPECT_NEAR(ring.run() / 0.0375, 1, 1e-6);
    }
}

TEST(CollectiveRun, TheFormulaKnowsTheNetworkModel) {
    for (const double foldAbove : {kNeverFold, 0.0}) {
        CollectiveTrial trial{starOfRanks(4), 4, orderOf(CollectiveKind::allReduce, CollectiveAlgorithm::ring, 1e8, foldAbove)};
        trial.network = "max-min[tcp=lv08,cross-traffic=0,startup=1ms]";
        EXPECT_NEAR(trial.run() / trial.formula.seconds, 1, 1e-6);
    }
}

TEST(CollectiveRun, ALateRankHoldsOnlyThoseWhoNeedIt) {
    CollectiveTrial trial{starOfRanks(4), 4, orderOf(CollectiveKind::broadcast, CollectiveAlgorithm::binomial), {{3, 1.0}}};
    trial.run();
    EXPECT_EQ(trial.left, (std::vector{0.16002, 1.08001, 0.16002, 1.08001}));
    trial.order.eagerBelow = 1e9;
    trial.run();
    EXPECT_EQ(trial.left, (std::vector{0.16002, 0.16002, 0.16002, 1.0}));
    trial.order = orderOf(CollectiveKind::allGather, CollectiveAlgorithm::ring, 1e8, 0);
    trial.run();
    EXPECT_EQ(trial.left, std::vector(4, 1.06003));
}

TEST(CollectiveRun, ABrokenFlowIsReportedOnceAndEndsIt) {
    for (const double foldAbove : {kNeverFold, 0.0}) {
        CollectiveTrial trial{starOfRanks(4), 4, orderOf(CollectiveKind::allReduce, CollectiveAlgorithm::ring, 1e8, foldAbove)};
        trial.members += R"(, "failures": {"crashes": [{"node": "n2", "at": 0.03}]})";
        EXPECT_EQ(trial.run(), -1);
        EXPECT_EQ(trial.broken, std::vector<std::string>{"1 to 2"});
    }
}

TEST(CollectiveRun, DestroyedItMovesNothingMore) {
    CollectiveTrial trial{starOfRanks(4), 4, orderOf(CollectiveKind::allReduce, CollectiveAlgorithm::ring)};
    trial.destroyedAt = 0.03;
    EXPECT_EQ(trial.run(), -1);
    EXPECT_EQ(trial.result->totals.transfers, 4U);
}

}  // namespace
}  // namespace loom::test
