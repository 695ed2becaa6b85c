// swim in random trouble over whole runs: crashes, partitions, loss, repeated and overtaking messages. The checker must accept
// every trace, and some minutes after the trouble nobody who is up is taken for anything else. LOOM_SWARM_FIRST draws other
// plans, LOOM_SWARM_COUNT more.
#include <gtest/gtest.h>

#include <cstdlib>

#include "core/base/rng.h"
#include "tests/sim/features/programs/host/doubts.h"
#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {
namespace {

struct SwimPlan {
    static constexpr double kTroubleEnds = 100, kEnd = 1000;  // s

    explicit SwimPlan(std::uint64_t seed) : draw(seed, Purpose::test, 10) {
        const std::uint64_t members = 3 + draw.below(30);
        const char* presets[] = {"lan", "wan", "local"};
        const std::string run = "swim[preset=" + std::string(presets[draw.below(3)]) +
                                ",helpers=" + std::to_string(draw.below(4)) + ",health=" + std::to_string(1 + draw.below(8)) +
                                ",packet=" + std::to_string(100 + draw.below(1400)) + "B]";
        file.seed = seed;
        file.workload = InlineWorkload{};
        file.platform =
            Spec{"star", {{"nodes", std::to_string(members)}, {"latency", std::to_string(1 + draw.below(50)) + "ms"}}};
        file.until = Time::fromSeconds(kEnd);
        file.programs.push_back({"members", *parseSpec(run), {}, {}});
        for (std::uint64_t i = draw.below(8); i > 0; --i) {
            const Time at = time(0, kTroubleEnds), repair = draw.below(4) == 0 ? Time::never() : time(0.01, kTroubleEnds);
            file.failures.crashes.push_back({"n" + std::to_string(draw.below(members)), at, repair});
        }
        for (std::uint64_t i = draw.below(3); i > 0; --i) {
            Partition parts{{{}, {}}, time(0, kTroubleEnds), time(1, 60), draw.below(3) == 0};
            for (std::uint64_t node = 0; node < members; ++node)
                parts.groups[draw.below(2)].push_back("n" + std::to_string(node));
            if (!parts.groups[0].empty() && !parts.groups[1].empty()) file.failures.partitions.push_back(parts);
        }
        MessageFault fault;
        fault.duration = Time::fromSeconds(kTroubleEnds);
        fault.loss = draw.uniform(0, 0.4);
        fault.duplicate = draw.uniform(0, 0.2);
        fault.jitter = draw.below(2) == 0 ? 0 : draw.uniform(0, 1);
        file.failures.messages.push_back(fault);
    }
    Time time(double from, double to) { return Time::fromSeconds(draw.uniform(from, to)); }

    RandomStream draw;
    ScenarioFile file;
};

TEST(MembershipSwarm, KeepsItsRulesAndAgreesAfterAnyTrouble) {
    const char* first = std::getenv("LOOM_SWARM_FIRST");
    const char* count = std::getenv("LOOM_SWARM_COUNT");
    const std::uint64_t begin = first != nullptr ? std::strtoull(first, nullptr, 10) : 0;
    const std::uint64_t end = begin + (count != nullptr ? std::strtoull(count, nullptr, 10) : 20);
    for (std::uint64_t seed = begin; seed < end; ++seed) {
        const SwimPlan plan(seed);
        const Result<ScenarioPtr> scenario = resolveScenario(plan.file);
        ASSERT_TRUE(scenario.ok()) << scenario.error().text();
        const RunPtr run = played(*scenario);
        EXPECT_EQ(violationsOf(*run), "");
        EXPECT_EQ(doubtedAtEnd(*run), "");
        ASSERT_FALSE(HasFailure()) << "plan " << seed << "\n" << formatScenario(plan.file);
    }
}

}  // namespace
}  // namespace loom::test
