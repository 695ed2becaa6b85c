// Raft under random trouble in whole runs: crashes of 1 ms to 3 s, partitions, loss, repeated and overtaking messages, slow
// disks. The checker must accept every trace. LOOM_SWARM_FIRST draws other plans, LOOM_SWARM_COUNT more.
#include <gtest/gtest.h>

#include <sstream>

#include "core/base/rng.h"
#include "core/features/checker/checker.h"
#include "sim/session/session.h"
#include "tests/support/environment.h"

namespace loom::test {
namespace {

constexpr double kTrouble = 12;  // s
constexpr double kEnd = 16;      // s

std::string choose(RandomStream& draw, std::initializer_list<const char*> words) {
    return words.begin()[draw.below(words.size())];
}

ScenarioFile planOf(std::uint64_t seed) {
    RandomStream draw(seed, Purpose::test, 9);
    const std::uint64_t servers = 3 + draw.below(5), clients = 1 + draw.below(3);
    const auto time = [&](double from, double to) { return Time::fromSeconds(draw.uniform(from, to)); };
    std::vector<std::string> members, others;
    for (std::uint64_t i = 0; i < servers + clients; ++i) (i < servers ? members : others).push_back("n" + std::to_string(i));

    std::ostringstream run;
    const bool lease = draw.below(4) == 0;
    run << "raft[preset=" << choose(draw, {"etcd", "hashicorp", "paper"})
        << ",electionTimeout=150ms,heartbeat=40ms,sync=" << draw.below(40) << "ms,preVote=" << choose(draw, {"true", "false"})
        << ",checkQuorum=" << (lease ? "true" : choose(draw, {"true", "false"})) << ",reads=" << (lease ? "lease" : "index")
        << ",inflight=" << 1 + draw.below(20) << ",appendSize=" << 100 * (1 + draw.below(20))
        << "B,snapshotEvery=" << (draw.below(2) == 0 ? 0 : 5 + draw.below(40)) << ",trailing=" << draw.below(10) << "]";

    ScenarioFile file;
    file.seed = seed;
    file.workload = InlineWorkload{};
    file.platform =
        Spec{"star", {{"nodes", std::to_string(servers + clients)}, {"latency", std::to_string(1 + draw.below(15)) + "ms"}}};
    file.until = Time::fromSeconds(kEnd);
    file.programs.push_back({"log", *parseSpec(run.str()), members, {}});
    file.programs.push_back(
        {"client",
         *parseSpec("raft-client[to=log,count=1000,window=3,reads=0.4,registers=2,every=100ms,timeout=400ms]"),
         others,
         {}});

    for (std::uint64_t i = draw.below(24); i > 0; --i)
        file.failures.crashes.push_back(
            {members[draw.below(servers)], time(0, kTrouble), time(0.001, draw.below(2) == 0 ? 0.05 : 3)});
    for (std::uint64_t i = draw.below(5); i > 0; --i) {
        Partition parts{{{}, {}}, time(0, kTrouble), time(0.1, 4), draw.below(3) == 0};
        for (const auto* nodes : {&members, &others})
            for (const std::string& node : *nodes) parts.groups[draw.below(2)].push_back(node);
        if (!parts.groups[0].empty() && !parts.groups[1].empty()) file.failures.partitions.push_back(parts);
    }
    MessageFault fault;
    fault.duration = Time::fromSeconds(kTrouble);
    fault.loss = draw.uniform(0, 0.3);
    fault.duplicate = draw.uniform(0, 0.2);
    fault.jitter = draw.below(2) == 0 ? 0 : draw.uniform(0, 0.05);
    file.failures.messages.push_back(fault);
    return file;
}

TEST(RaftSwarm, SatisfiesTheCheckerWhateverGoesWrong) {
    const std::uint64_t first = numberFrom("LOOM_SWARM_FIRST", 0), count = numberFrom("LOOM_SWARM_COUNT", 40);
    std::uint64_t records = 0;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const ScenarioFile file = planOf(seed);
        const Result<ScenarioPtr> scenario = resolveScenario(file);
        ASSERT_TRUE(scenario.ok()) << scenario.error().text();
        RunControl control;
        const Result<RunPtr> run = simulate(*scenario, control);
        ASSERT_TRUE(run.ok()) << run.error().text();
        records += (*run)->trace->size();
        for (const Violation& each : checkTrace(**run, 3))
            ADD_FAILURE() << "record " << each.record << ", " << each.rule << ": " << each.text;
        ASSERT_FALSE(HasFailure()) << "plan " << seed << "\n" << formatScenario(file);
    }
    EXPECT_GT(records, 1000 * count);
}

}  // namespace
}  // namespace loom::test
