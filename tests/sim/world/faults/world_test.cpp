// What a plan does to a simulated run: domains, pauses, disks, errors, stragglers, corruption.
#include <gmock/gmock.h>

#include <cmath>
#include <set>

#include "core/features/checker/failure_rules.h"
#include "core/results/measures/measures.h"
#include "core/scenario/failures/fault_targets.h"
#include "tests/sim/world/faults/planned.h"
#include "tests/sim/world/virtual/world_words.h"
#include "tests/support/environment.h"
#include "tests/support/random_scenario.h"
#include "tests/support/random_shapes.h"

namespace loom::test {
namespace faults_world_test {

using testing::ElementsAre;

const std::string kOneTask = R"("workload": {"tasks": [{"id": "a", "work": "10 Gf", "on": ["n0"]}]}, "scheduler": "fifo", )";

// Tasks of one second.
std::string bagOf(int tasks, const std::string& scheduler = "fifo") {
    std::string text = R"("retry": {"attempts": 100}, "platform": "star[nodes=4]", "scheduler": ")" + scheduler +
                       R"(", "workload": {"tasks": [)";
    for (int i = 0; i < tasks; ++i) text += (i > 0 ? "," : "") + (R"({"work": 1e9, "id": "t)" + std::to_string(i)) + "\"}";
    return text + "]}";
}

TEST(FaultDomains, ANodeIsUpOnlyWhenAllItBelongsToIs) {
    const RunPtr run =
        plannedRun(planned(R"("domains": [{"name": "feed", "nodes": "n0 n3"}], "crashes": [{"node": "n0", "at": 1, "repair": 2},
        {"rack": "rack0", "at": 2, "repair": 3}, {"domain": "feed", "at": 4, "repair": 3}])",
                           kOneTask + kTwoRacks));
    EXPECT_THAT(secondsOfRecords(*run, RecordKind::nodeDown), ElementsAre(1, 2, 4));
    EXPECT_THAT(secondsOfRecords(*run, RecordKind::nodeUp), ElementsAre(5, 7, 7));
    EXPECT_THAT(secondsOfRecords(*run, RecordKind::linkDown), testing::AllOf(testing::SizeIs(6), testing::Each(2)));
    const RunMeasures measures(*run);
    EXPECT_DOUBLE_EQ(measures.value("makespan")->value, 17);
    EXPECT_DOUBLE_EQ(measures.value("availability")->value, 1 - 12.0 / 68);
    EXPECT_DOUBLE_EQ(measures.value("serviceAvailability")->value, 1 - 5.0 / 17);
    EXPECT_DOUBLE_EQ(measures.value("mttr")->value, 4);
    EXPECT_DOUBLE_EQ(measures.value("mtbf")->value, 56.0 / 3);
}

TEST(Pauses, WorkStandsStillAndSlowDownsMultiply) {
    const RunPtr run =
        plannedRun(planned(R"("pauses": [{"node": "n0", "at": 1, "duration": 3}, {"rack": "rack0", "at": 2, "duration": 4}],
        "slowdowns": [{"node": "n0", "at": 6, "duration": 4, "factor": 2}, {"rack": "rack0", "at": 6, "duration": 4, "factor": 2}])",
                           kOneTask + kTwoRacks));
    EXPECT_THAT(secondsOfRecords(*run, RecordKind::computeEnd), ElementsAre(10 + 5 + 3));
    EXPECT_EQ(run->totals.attempts, 1u);
}

TEST(Pauses, TransfersMessagesAndTimersWaitAndNothingIsLost) {
    const Platform platform = pair();
    FailurePlan plan;
    plan.pauses.push_back({"P2", Time::fromSeconds(1), Time::fromSeconds(100)});
    for (const char* network : {"unshared", "fair-share", "max-min"}) {
        SimWorld world = worldOf(platform, plan, network);
        world.apply(kSelf, Transfer{ActivityId(0), DataId(0), NodeId(0), NodeId(1), 30});
        world.apply(kSelf, Timer{7, Time::fromSeconds(2), false, NodeId(1)});
        world.apply(kSelf, Timer{8, Time::fromSeconds(3), false, NodeId(0)});
        EXPECT_EQ(nextOf(world), "1000 ms: down 1, speed 1");
        world.apply(kSelf, SendMessage{kSelf, NodeId(0), NodeId(1), 1});
        world.apply(kSelf, SendMessage{kSelf, NodeId(1), NodeId(0), 2});
        EXPECT_EQ(nextOf(world), "3000 ms: timer 8");
        EXPECT_EQ(nextOf(world), "101000 ms: up 1, speed 1");
        EXPECT_EQ(nextOf(world), "101000 ms: received 1, received 2, timer 7");
        EXPECT_EQ(nextOf(world), "103000 ms: arrived 0") << network;
    }
}

TEST(Disks, OneThatFailsLosesItsDataWhileItsNodeGoesOn) {
    const RunPtr run =
        plannedRun(planned(R"("crashes": [{"disk": "n0", "at": 2, "repair": 1}])", R"("scheduler": "fifo", "workload": {"tasks": [
        {"id": "a", "work": 1e9, "on": ["n0"]}, {"id": "long", "work": 5e9, "on": ["n0"]}, {"id": "b", "work": 1e9, "on": ["n0"]}],
        "edges": [{"from": "a", "to": "b", "bytes": 1}, {"from": "long", "to": "b"}]})"));
    EXPECT_THAT(secondsOfRecords(*run, RecordKind::dataLost), ElementsAre(2));
    EXPECT_THAT(secondsOfRecords(*run, RecordKind::computeEnd), ElementsAre(1, 6, 7, 8));
    EXPECT_EQ(run->totals.failedAttempts, 0u);
}

TEST(Streams, UseTheDisksThatAreAskedForAndKeepTheirLimit) {
    std::vector<NodeInfo> nodes{{"P1"}, {"P2"}};
    nodes[0].disks = {{"d", 5, 5}};
    nodes[1].disks = {{"d", 2, 2}};
    const Platform platform = *fullPlatform(nodes, std::vector<double>(4, 10), std::vector<double>(4, 0), NodeId::none());
    DiskModel disks;
    disks.savedStates = true;
    for (const auto& [access, most, end] : {std::tuple(DiskAccess::streamRead, 0.0, "2000"),
                                            {DiskAccess::streamWrite, 0.0, "5000"},
                                            {DiskAccess::streamBoth, 1.0, "10000"},
                                            {DiskAccess::byModel, 4.0, "2500"}}) {
        SimWorld world(
            platform,
            std::move(*makeNetworkModel(Spec{"max-min", {}}, platform, SimWorld::capacitiesBeyondLinks(platform, disks, {}))), {},
            1, Disks(platform, disks, true));
        world.apply(kSelf, Transfer{ActivityId(0), DataId::none(), NodeId(0), NodeId(1), 10, Time::zero(), access, false, most});
        EXPECT_EQ(nextOf(world), end + std::string(" ms: arrived 0"));
    }
}

TEST(TaskErrors, ComeWhenAndAsOftenAsTheRuleSays) {
    const RunPtr early =
        plannedRun(planned(R"("taskErrors": [{"tasks": "a", "times": 2, "after": 0.25}])", kOneTask + kTwoRacks));
    EXPECT_THAT(secondsOfRecords(*early, RecordKind::computeFailed), ElementsAre(2.5, 5));
    const RunPtr window = plannedRun(planned(R"("taskErrors": [{"chance": 1, "at": 5, "duration": 20}])", kOneTask + kTwoRacks));
    EXPECT_THAT(secondsOfRecords(*window, RecordKind::computeFailed), ElementsAre(10, 20));
    EXPECT_TRUE(plannedRun(planned(R"("taskErrors": [{"chance": 1, "nodes": "rack1"}])", kOneTask + kTwoRacks))->complete());
    EXPECT_FALSE(plannedRun(planned(R"("taskErrors": [{"tasks": "a", "permanent": true}])", kOneTask + kTwoRacks))->complete());
}

TEST(TaskErrors, AttemptsAndStragglersMeetTheirMeans) {
    constexpr int kTasks = 2000;
    const double root = std::sqrt(kTasks);
    const RunPtr errors = plannedRun(planned(R"("taskErrors": [{"chance": 0.1}])", bagOf(kTasks)));
    EXPECT_NEAR(static_cast<double>(errors->totals.attempts) / kTasks, 1 / 0.9, 3 * std::sqrt(0.1) / 0.9 / root);
    for (const auto& [rule, mean, deviation] : {std::tuple(R"("factor": "pareto[shape=4]")", 4 / 3.0, 0.4714),
                                                {R"("factor": "exponential")", 1.0, 1.0},
                                                {R"("factor": "lognormal")", std::exp(0.125), 0.6039},
                                                {R"("factor": 11, "chance": 0.1)", 2.0, 3.0}})
        EXPECT_NEAR(
            plannedRun(planned(R"("stragglers": [{)" + std::string(rule) + "}]", bagOf(kTasks)))->totals.busySeconds / kTasks,
            mean, 3 * deviation / root)
            << rule;
}

TEST(SameFailures, HitEverySchedulerAndAreThoseThatThePlanLists) {
    const char* outages =
        R"("random": [{"mttf": "weibull[mean=8]", "mttr": "lognormal[mean=1]"}], "pauses": [{"node": "*", "every": 5, "duration": 0.5}])";
    const char* attempts = R"("taskErrors": [{"chance": 0.3}], "corruption": [{"chance": 0.2}])";
    std::set<std::set<std::tuple<RecordKind, std::uint32_t, std::uint16_t>>> hits;
    for (const char* scheduler : {"fifo", "heft", "round-robin"}) {
        const RunPtr run = plannedRun(planned(outages, bagOf(80, scheduler)));
        std::vector<double> crashes, pauses;
        for (const Outage& outage : outagesOf(*run->scenario, run->trace->end()).outages)
            (outage.kind == Outage::Kind::crash ? crashes : pauses).push_back(outage.begin.seconds());
        EXPECT_GT(crashes.size(), 3u);
        EXPECT_EQ(secondsOfRecords(*run, RecordKind::nodeDown), crashes);
        EXPECT_EQ(secondsOfRecords(*run, RecordKind::nodePaused), pauses);
        const RunPtr erring = plannedRun(planned(attempts, bagOf(80, scheduler)));
        std::set<std::tuple<RecordKind, std::uint32_t, std::uint16_t>> own;
        for (const RecordKind kind : {RecordKind::computeFailed, RecordKind::resultCorrupted})
            for (const Record& record : recordsOf(*erring, kind)) own.emplace(kind, record.subject, record.extra);
        EXPECT_GT(own.size(), 30u);
        hits.insert(own);
    }
    EXPECT_EQ(hits.size(), 1u);
}

TEST(FailureRules, BlameWhatCannotHaveHappened) {
    const ScenarioPtr scenario = planned(R"("crashes": [{"rack": "rack0", "at": 1}])");
    const auto broken = [&](const std::vector<Record>& records) {
        FailureRules rules(*scenario);
        for (const Record& record : records) rules.read(0, record);
        rules.finish();
        return rules.breaches.empty() ? "" : rules.breaches[0].rule;
    };
    const auto at = [](double seconds, RecordKind kind, std::uint32_t subject, std::uint32_t a) {
        return Record{Time::fromSeconds(seconds), kind, 0, 0, subject, a};
    };
    const auto rack = static_cast<std::uint32_t>(Reason::rackFailed);
    EXPECT_EQ(broken({at(1, RecordKind::nodePaused, 0, 0), at(2, RecordKind::computeEnd, 0, 0)}), "pause");
    EXPECT_EQ(broken({at(1, RecordKind::nodeResumed, 0, 0)}), "pause");
    EXPECT_EQ(broken({at(1, RecordKind::diskUp, 0, 0)}), "disk");
    EXPECT_EQ(broken({at(1, RecordKind::resultCorrupted, 0, 0)}), "corruption");
    EXPECT_EQ(broken({at(1, RecordKind::nodeDown, 0, rack)}), "shared fate");
    EXPECT_EQ(broken({at(1, RecordKind::nodeDown, 0, rack), at(1, RecordKind::nodeDown, 1, rack)}), "");
}

// Some of every kind, each about once in a run of `span` seconds.
void addTrouble(FailurePlan& plan, const Platform& platform, double span, std::uint64_t seed) {
    RandomStream dice(seed, Purpose::test, 24);
    const auto sometimes = [&] { return dice.below(3) == 0; };
    const auto part = [&] { return span * dice.uniform(0.02, 0.3); };
    const double apart = span * static_cast<double>(platform.nodeCount());
    const FaultDistributions shapes{Spec{"weibull", {}}, Spec{"lognormal", {}}};
    plan.domains.push_back({"rack-a", platform.node(NodeId(0)).name});
    if (sometimes()) plan.random.push_back({"*", 2 * apart, part(), FaultScope::node, shapes, sometimes(), {0.3, part()}});
    if (sometimes()) plan.random.push_back({"*", apart, part(), FaultScope::rack, shapes});
    if (sometimes()) plan.random.push_back({"*", apart, part(), FaultScope::disk});
    if (sometimes()) plan.pauses.push_back({"*", Time::zero(), Time::fromSeconds(part()), FaultScope::node, {}, span});
    if (sometimes()) plan.slowdowns.push_back({"*", Time::zero(), Time::fromSeconds(part()), 3, FaultScope::node, {}, span});
    if (sometimes()) plan.restarts.push_back({"*", Time::fromSeconds(part()), 2, part(), 0});
    if (sometimes())
        plan.partitions.push_back(
            {{{platform.node(NodeId(0)).name}, {"*"}}, Time::zero(), Time::fromSeconds(part()), false, {}, span});
    if (sometimes()) plan.taskErrors.push_back({0.1, false, sometimes() ? 0.5 : 1});
    if (sometimes() && !platform.sharesCores()) plan.stragglers.emplace_back();
    if (sometimes())
        plan.corruption = {{Corruption::Of::results, 0.1}, {Corruption::Of::transfers, 0.1}, {Corruption::Of::disks, 0, span}};
}

// LOOM_FAULT_PLANS says how many.
TEST(RandomPlans, EveryRunEndsAndTheCheckerAcceptsIt) {
    for (std::uint64_t seed = 1; seed <= numberFrom("LOOM_FAULT_PLANS", 60) && !HasFailure(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        const ScenarioPtr calm = (seed % 2 == 0 ? randomShapes(seed) : resolveScenario(randomScenario(seed))).value();
        RunControl control;
        const RunPtr before = simulate(calm, control, {}, RecordDetail::none).value();
        if (!before->complete()) continue;
        ScenarioFile file = calm->file;
        addTrouble(file.failures, *calm->platform, std::max(before->totals.lastCommit.seconds(), 1e-3), seed);
        const Result<ScenarioPtr> scenario = resolveScenario(file, *calm);
        ASSERT_TRUE(scenario.ok()) << scenario.error().text();
        const RunPtr run = plannedRun(*scenario);
        EXPECT_TRUE(run->complete() || run->outcome == Outcome::timeUp || !run->failure.empty());
        EXPECT_EQ(fingerprint(*plannedRun(*scenario)->trace), fingerprint(*run->trace));
        if (HasFailure()) ADD_FAILURE() << formatScenario(file);
    }
}

}  // namespace faults_world_test
}  // namespace loom::test
