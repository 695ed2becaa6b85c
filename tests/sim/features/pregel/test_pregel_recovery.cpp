// Pregel when things fail, and the rules by which its runs are checked.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <cstdlib>
#include <functional>
#include <set>

#include "core/base/rng.h"
#include "core/features/checker/checker.h"
#include "core/features/pregel/system/pregel_messages.h"
#include "tests/sim/features/pregel/pregel_runs.h"

namespace loom::test {
namespace {

using ::testing::HasSubstr;

// Ten supersteps of 1 s on four workers; nothing else takes time.
constexpr const char* kSteadyJob =
    "pagerank[graph=ring,vertices=48,iterations=9,vertex-work=1Gflop,message-work=0flop,message-bytes=0B,vertex-bytes=0B,edge-"
    "bytes=0B]";
constexpr const char* kSteadyPlatform = "star[nodes=4,speed=12Gflops,latency=0s]";
constexpr const char* kLateCrash = R"({"crashes": [{"node": "n3", "at": 6.5}]})";

RunPtr steadyRun(const std::string& settings, const std::string& failures = kLateCrash) {
    return pregelRun(kSteadyJob, "barrier=0s,timeout=2s," + settings, failures, kSteadyPlatform);
}

TEST(PregelRecovery, BasicGoesBackWithEverybody) {
    // Noticed at 8.5 s; supersteps 4 to 9 then take 4/3 s on three workers.
    const RunPtr run = steadyRun("checkpointEvery=4,partitions=12");
    EXPECT_NEAR(pregelSeconds(run), 8.5 + 6 * 4.0 / 3, 1e-6);
    EXPECT_NEAR(systemFigure(*run, "recoveryTime"), 2 * 4.0 / 3, 1e-6);
    EXPECT_EQ(systemFigure(*run, "supersteps"), 10);
    EXPECT_EQ(systemFigure(*run, "checkpoints"), 2);
    EXPECT_THAT(pregelStory(*run), HasSubstr("All partitions (12) go back from superstep 6 to the checkpoint of superstep 4."));
}

TEST(PregelRecovery, ConfinedSpreadsOnlyTheLostPartitions) {
    const RunPtr run = steadyRun("checkpointEvery=4,partitions=12,recovery=confined");
    EXPECT_NEAR(systemFigure(*run, "recoveryTime"), 2 * 1.0 / 3, 1e-6);
    EXPECT_NEAR(pregelSeconds(run), 8.5 + 2.0 / 3 + 4 * 4.0 / 3, 1e-6);
}

TEST(PregelRecovery, OnePartitionAWorkerDoublesSomebodysLoad) {
    EXPECT_NEAR(pregelSeconds(steadyRun("checkpointEvery=4")), 8.5 + 6 * 2, 1e-6);
}

TEST(PregelRecovery, AWorkerMovesToASpareNodeOrComesBack) {
    EXPECT_NEAR(pregelSeconds(steadyRun("checkpointEvery=4,workers=3", R"({"crashes": [{"node": "n0", "at": 6}]})")),
                8 + 6 * 4.0 / 3, 1e-6);
    const RunPtr back = steadyRun("checkpointEvery=4", R"({"crashes": [{"node": "n3", "at": 6.5, "repair": 3}]})");
    EXPECT_NEAR(pregelSeconds(back), 8.5 + 2 + 5, 1e-6);
    EXPECT_THAT(pregelStory(*back), HasSubstr("Worker 3 has a node again"));
}

TEST(PregelRecovery, WithoutASavePointItBeginsAgainOrFails) {
    EXPECT_NEAR(pregelSeconds(steadyRun("partitions=12")), 8.5 + 10 * 4.0 / 3, 1e-6);
    EXPECT_THAT(steadyRun("version=giraph")->failure, HasSubstr("there is no checkpoint"));
    EXPECT_THAT(pregelStory(*steadyRun("checkpointEvery=4,replicas=1,load=false")),
                HasSubstr("checkpoint of superstep 4 cannot be used"));
    EXPECT_THAT(steadyRun("maxRecoveries=3", R"({"taskErrors": [{"chance": 1}]})")->failure, HasSubstr("3 recoveries"));
    EXPECT_THAT(steadyRun("load=false", R"({"crashes": [{"node": "*", "at": 1.5}]})")->failure, HasSubstr("no node is left"));
}

TEST(PregelRecovery, AShortPauseOnlyHoldsUpTheBarrier) {
    const RunPtr run = steadyRun("checkpointEvery=4", R"({"pauses": [{"node": "n1", "at": 2.5, "duration": 1.5}]})");
    EXPECT_NEAR(pregelSeconds(run), 11.5, 1e-6);
    EXPECT_EQ(systemFigure(*run, "recoveries"), 0);
}

TEST(PregelRecovery, LogsAreWrittenAndLostWithTheirDisk) {
    const std::string job = "pagerank[iterations=9,vertex-work=4Mflop]";
    const RunPtr whole = pregelRun(job, "recovery=confined", "{}", "star[nodes=4,disk=100MBps]");
    EXPECT_DOUBLE_EQ(systemFigure(*whole, "messageLogBytes"), 16 * systemFigure(*whole, "combinedMessages"));
    const RunPtr broken =
        pregelRun(job, "recovery=confined", R"({"crashes": [{"disk": "n1", "at": 2.5}, {"node": "n3", "at": 4.5}]})",
                  "star[nodes=4,disk=100MBps]");
    EXPECT_THAT(pregelStory(*broken), HasSubstr("Recovery cannot be confined"));
    EXPECT_TRUE(broken->complete());
}

TEST(PregelRecovery, SavesByYoungsInterval) {
    // A worker writes 250 MB in 0.25 s, so the interval is sqrt(2 x 0.25 x 12) = 2.45 s: every third superstep.
    const RunPtr run = pregelRun("pagerank[graph=ring,iterations=9,vertex-work=4Mflop,vertex-bytes=1MB]",
                                 "checkpointRule=young,mtbf=12s,replicas=1,load=false", "{}", "star[nodes=4,disk=1GBps]");
    EXPECT_EQ(systemFigure(*run, "checkpoints"), 3);
    EXPECT_NEAR(systemFigure(*run, "checkpointTime"), 0.75, 1e-3);
    EXPECT_THAT(pregelStory(*run), HasSubstr("the best interval is 2.45"));
}

std::string anyPregelScenario(std::uint64_t seed) {
    RandomStream stream(seed, Purpose::test, 0);
    const auto one = [&](std::initializer_list<const char*> choices) {
        return std::string(choices.begin()[stream.below(choices.size())]);
    };
    std::string job = one({"bfs[graph=road", "sssp[graph=road", "wcc[graph=tree", "pagerank[iterations=8", "cdlp[graph=random",
                           "pagerank[iterations=6,synthetic=true"});
    job += ",vertices=60,vertex-work=30Mflop,message-work=5Mflop,message-bytes=200kB,edge-bytes=500kB]";
    std::string settings = "timeout=2s,maxRecoveries=40";
    for (const auto& choices : std::initializer_list<std::initializer_list<const char*>>{
             {"", ",workers=3", ",partitions=17", ",threads=2"},
             {"", ",recovery=confined"},
             {"", ",overlap=true"},
             {"", "", ",load=false"},
             {"", ",checkpointEvery=1", ",checkpointEvery=3", ",checkpointRule=daly"},
             {"", ",replicas=1"},
             {"", ",combiner=true,barrier=0.3s"}})
        settings += one(choices);
    std::string failures = R"({"need": 1)";
    for (const auto& choices : std::initializer_list<std::initializer_list<const char*>>{
             {"", R"(,"random": [{"nodes": "*", "mttf": 40, "mttr": 4}])",
              R"(,"random": [{"disks": "*", "mttf": 30, "mttr": 1}, {"nodes": "n0..n1", "mttf": 9}])"},
             {"", "", R"(,"crashes": [{"node": "n1", "at": 0, "repair": 3}])",
              R"(,"crashes": [{"rack": "rack1", "at": 3, "repair": 5}])"},
             {"", "", R"(,"pauses": [{"node": "*", "every": 25, "duration": 2}])"},
             {"", "", R"(,"taskErrors": [{"chance": 0.01, "after": 0.5}])"},
             {"", "", R"(,"stragglers": [{"chance": 0.2, "factor": 3}])"},
             {"", "", R"(,"randomCuts": [{"links": "n2", "mttf": 10, "mttr": 40}])"},
             {"", "", "", R"(,"spot": [{"nodes": "n2..n3", "every": 15, "notice": 4, "back": 5}])"}})
        failures += one(choices);
    const std::string more =
        one({"", "", "", R"(,"autoscaler": "queue[nodes=n1..n3,startup=2s,idle=5s]")", R"(,"storage": "hdfs")"});
    return pregelScenario(job, settings, failures + "}", "two-tier[nodes=2,racks=2,cores=2,bandwidth=1Gbps,disk=200MBps]",
                          more + R"(, "seed": )" + std::to_string(seed));
}

// LOOM_PREGEL_PLANS=5000 tries more.
TEST(PregelRecovery, EveryRunEndsSoundlyUnderAnyFailures) {
    const char* asked = std::getenv("LOOM_PREGEL_PLANS");
    const std::uint64_t plans = asked != nullptr ? std::strtoull(asked, nullptr, 10) : 40;
    std::uint64_t finished = 0;
    for (std::uint64_t seed = 1; seed <= plans && !HasFailure(); ++seed) {
        const std::string scenario = anyPregelScenario(seed);
        const RunPtr run = checkedRun(scenario);
        ASSERT_TRUE(run);
        finished += run->complete() ? 1 : 0;
        if (!run->complete())
            EXPECT_THAT(run->failure.english(), ::testing::ContainsRegex("recoveries|replica|no node is left|ten minutes"))
                << scenario;
        EXPECT_EQ(pregelStory(*run, seed % 2 == 0).find_first_of("?{"), std::string::npos) << scenario;
    }
    EXPECT_GT(finished, plans / 2);
}

// The rules that the checker names when `doctor` has changed the records; it returns false to leave one out.
std::set<std::string> rulesBrokenBy(const RunPtr& run, const std::function<bool(Record&)>& doctor) {
    loom::Run doctored = *run;
    doctored.trace = std::make_shared<Trace>();
    for (std::size_t index = 0; index < run->trace->size(); ++index)
        if (Record record = (*run->trace)[index]; doctor(record)) doctored.trace->append(record);
    std::set<std::string> rules;
    for (const Violation& violation : checkTrace(doctored, 200)) rules.insert(violation.rule);
    return rules;
}

TEST(PregelRules, FindDoctoredTraces) {
    using ::testing::Contains;
    const RunPtr plain = pregelRun("pagerank[iterations=2]", "load=false");
    const auto completes = [](const Record& record, std::uint32_t superstep) {
        return record.kind == RecordKind::stageChanged && record.subject == superstep &&
               record.extra == static_cast<std::uint16_t>(StageChange::completed);
    };
    EXPECT_THAT(rulesBrokenBy(plain, [&](Record& record) { return !completes(record, 0); }), Contains("barrier"));
    EXPECT_THAT(rulesBrokenBy(plain, [](Record& record) { return record.kind != RecordKind::flowEnd; }), Contains("barrier"));
    EXPECT_THAT(rulesBrokenBy(plain, [&](Record& record) { return !completes(record, 2); }), Contains("termination"));
    const auto halve = [](Record& record) {
        if (record.kind == RecordKind::flowSize) record.b -= 1U << 20U;  // the exponent of its bytes
        return true;
    };
    EXPECT_THAT(rulesBrokenBy(plain, halve), Contains("messages"));
    const RunPtr recovered = steadyRun("checkpointEvery=4");
    for (const PregelRule hidden : {PregelRule::saved, PregelRule::basicRecovery}) {
        const auto hide = [&](Record& record) {
            return record.kind != RecordKind::ruleApplied || record.extra != static_cast<std::uint16_t>(hidden);
        };
        EXPECT_THAT(rulesBrokenBy(recovered, hide), Contains("superstep"));
    }
}

}  // namespace
}  // namespace loom::test
