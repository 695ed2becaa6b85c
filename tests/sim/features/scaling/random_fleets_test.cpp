// Random scenarios of every shape, under every rule and every scheduler that can take it.
#include <rapidcheck.h>

#include <array>
#include <cstdlib>
#include <numeric>

#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/scheduler.h"
#include "tests/core/scenario/any_scaling.h"
#include "tests/sim/features/scaling/scaled_run.h"
#include "tests/support/random_scenario.h"
#include "tests/support/random_shapes.h"

namespace loom::test {
namespace {

// LOOM_FLEET_SEEDS asks for more.
std::uint64_t fleetSeeds() {
    const char* stated = std::getenv("LOOM_FLEET_SEEDS");  // NOLINT(concurrency-mt-unsafe): nothing sets it
    return stated != nullptr ? std::strtoull(stated, nullptr, 10) : 150;
}

ScenarioFile fleetBase(std::uint64_t seed) { return seed % 2 == 0 ? randomScenario(seed) : randomShapes(seed).value()->file; }

// Null where it is refused.
RunPtr checkedFleetRun(const ScenarioFile& file, RecordDetail detail = RecordDetail::full) {
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    if (!scenario) return nullptr;
    RunControl control;
    const Result<RunPtr> run = simulate(*scenario, control, {}, detail);
    if (!run) return nullptr;
    for (const Violation& violation : checkTrace(**run, 2)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return *run;
}

void useOnlineSchedulers(ScenarioFile& file, std::uint64_t seed) {
    std::vector<std::string> online;
    for (const RegistryEntry& entry : schedulerRegistry())
        if (!makeScheduler(Spec{entry.name, {}}).value()->isStatic()) online.push_back(entry.name);
    forEachScheduler(file, [&](Spec& spec, const SchedulerHost&, const std::string&) {
        spec = {online[seed++ % online.size()], {}};
    });
}

TEST(RandomFleets, WhatEndsOnTheWholeClusterEndsUnderAnAutoscaler) {
    constexpr std::array kRules{"hpa[period=1s,startup=2s,downWindow=2s,initial=1]",
                                "cluster-autoscaler[period=1s,startup=3s,unneeded=2s,afterAdd=1s,evict=false]",
                                "cluster-autoscaler[period=500ms,startup=0s,unneeded=1s,afterAdd=0s,threshold=100]",
                                "spark[startup=2s,idle=500ms]",
                                "dask[startup=1s,period=100ms]",
                                "queue[period=1s,startup=1s,idle=0s,length=3]",
                                "timetable[hours=00:00-00:00:04 99; 00:00:07-00:00:09 1; 00:00:12-24:00 99,startup=1s]"};
    std::size_t ran = 0;
    std::vector<std::uint64_t> seeds(fleetSeeds());
    std::iota(seeds.begin(), seeds.end(), 0);
    seeds.push_back(613);  // a workload is refused in every round of an instant
    for (const std::uint64_t seed : seeds) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        ScenarioFile file = fleetBase(seed);
        useOnlineSchedulers(file, seed / 2);
        const RunPtr fixed = checkedFleetRun(file);
        file.autoscaling.rule = parseSpec(kRules[seed % kRules.size()]).value();
        const RunPtr run = checkedFleetRun(file);
        if (!fixed || !run) continue;
        ++ran;
        EXPECT_EQ(checkedFleetRun(file, RecordDetail::none)->totals, run->totals);
        if (fixed->outcome != Outcome::finished || !file.failures.empty() || !file.until.isNever()) continue;
        EXPECT_EQ(run->outcome, Outcome::finished) << run->failure << formatScenario(file);
    }
    EXPECT_GT(ran, fleetSeeds() / 2);
}

TEST(RandomFleets, SpotNodesKeepTheRulesUnderEveryScheduler) {
    for (std::uint64_t seed = 0; seed < fleetSeeds(); ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        ScenarioFile file = fleetBase(seed);
        if (seed % 3 != 0) useOnlineSchedulers(file, seed / 2);
        const RunPtr fixed = checkedFleetRun(file);
        if (!fixed) continue;
        const double span = std::max(1.0, fixed->totals.lastCommit.seconds());
        if (seed % 3 == 1) file.autoscaling.rule = parseSpec("queue[period=1s,startup=1s,idle=1s]").value();
        const bool calm = fixed->outcome == Outcome::finished && file.failures.empty() && file.until.isNever();
        file.failures.spot = {{"*", 2 * span, {}, span / 5, Time::fromSeconds(span / 10)}};
        const RunPtr run = checkedFleetRun(file);
        if (run && calm) {
            EXPECT_NE(run->outcome, Outcome::stuck) << run->failure << formatScenario(file);
        }
    }
}

TEST(RandomFleets, KeysAreWrittenAsTheyAreRead) {
    EXPECT_TRUE(rc::check([] {
        ScenarioFile file;
        file.autoscaling = anyAutoscaling();
        file.failures.spot = anySpotReclaims();
        RC_ASSERT(parseScenario(formatScenario(file), "").value() == file);
    }));
}

}  // namespace
}  // namespace loom::test
