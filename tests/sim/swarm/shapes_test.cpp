// Random scenarios that mix work of every shape. Every run must end, satisfy the checker and be the same again. A failing seed is
// printed with its scenario. LOOM_SWARM_FIRST sets the first seed, LOOM_SWARM_COUNT how many.
#include <gtest/gtest.h>

#include <iostream>
#include <map>
#include <set>
#include <string>

#include "core/record/record_kinds.h"
#include "sim/session/session.h"
#include "tests/support/directed_run.h"
#include "tests/support/environment.h"
#include "tests/support/random_shapes.h"

namespace loom::test {
namespace {

// Where nodes fail faster than work gets done, a run rightly gives up.
bool gaveUpRightly(const Run& run) {
    return run.outcome == Outcome::failed && !run.scenario->file.failures.random.empty() &&
           run.failure.find("failing nodes cut off task") != std::string::npos;
}

std::string faultsOfShapes(const Run& run) {
    std::string faults = violations(run);
    if (run.outcome != Outcome::finished && !gaveUpRightly(run)) faults += run.failure + "\n";
    RunControl control;
    const ScenarioPtr again = resolveScenario(parseScenario(formatScenario(run.scenario->file), "again").value()).value();
    if (fingerprint(*simulate(again, control).value()->trace) != fingerprint(*run.trace))
        faults += "saved and read, it runs differently\n";
    return faults;
}

// Lanes kept from a task that fetched ahead (680), kept for ever (3482, 4059), ties of `ray` broken by addresses (17644), and a
// queue whose node came back at once (19542).
TEST(ShapesSwarm, RareCasesEndWellToo) {
    for (const std::uint64_t seed : {680, 3482, 4059, 17644, 17644, 17644, 19542}) {
        RunControl control;
        EXPECT_EQ(faultsOfShapes(*simulate(randomShapes(seed).value(), control).value()), "") << seed;
    }
}

TEST(ShapesSwarm, RunsEndSatisfyTheCheckerAndAreTheSameAgain) {
    const std::uint64_t first = numberFrom("LOOM_SWARM_FIRST", 0);
    const std::uint64_t count = numberFrom("LOOM_SWARM_COUNT", 200);
    std::map<RecordKind, std::uint64_t> runsWith;
    std::uint64_t gaveUp = 0;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const Result<ScenarioPtr> scenario = randomShapes(seed);
        ASSERT_TRUE(scenario.ok()) << "seed " << seed << ": " << scenario.error().text();
        RunControl control;
        const RunPtr run = simulate(*scenario, control).value();
        const std::string faults = faultsOfShapes(*run);
        EXPECT_TRUE(faults.empty()) << "seed " << seed << ": " << faults << formatScenario((*scenario)->file);
        gaveUp += gaveUpRightly(*run) ? 1 : 0;
        std::set<RecordKind> kinds;
        for (std::size_t i = 0; i < run->trace->size(); ++i) kinds.insert((*run->trace)[i].kind);
        for (const RecordKind kind : kinds) ++runsWith[kind];
    }
    std::cout << count << " runs, " << gaveUp << " gave up under failures that never stop\n";
    for (auto kind = static_cast<int>(RecordKind::partHeld); kind <= static_cast<int>(RecordKind::stateRestored); ++kind) {
        std::cout << runsWith[RecordKind(kind)] << " with " << recordWord(RecordKind(kind)) << "\n";
        EXPECT_GE(runsWith[RecordKind(kind)], count / 50) << recordWord(RecordKind(kind));
    }
}

}  // namespace
}  // namespace loom::test
