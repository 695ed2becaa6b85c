// A measure does not depend on how much of a run is recorded.
#include <gtest/gtest.h>

#include <cmath>

#include "sim/session/measured_run.h"
#include "tests/support/environment.h"
#include "tests/support/random_scenario.h"
#include "tests/support/random_shapes.h"
#include "tests/support/random_trouble.h"

namespace loom::test {
namespace {

Result<ScenarioPtr> scenarioOfAnyKind(std::uint64_t seed) {
    if (seed % 4 == 0) return resolveScenario(randomScenario(seed));
    if (seed % 4 == 1) return randomShapes(seed);
    return seed % 4 == 2 ? randomTrouble(seed) : randomSystemTrouble(seed);
}

// LOOM_SWARM_FIRST sets the first seed, LOOM_SWARM_COUNT how many.
TEST(RecordDetail, AMeasureIsTheSameOrAbsent) {
    const std::uint64_t first = numberFrom("LOOM_SWARM_FIRST", 0), count = numberFrom("LOOM_SWARM_COUNT", 60);
    std::uint64_t compared = 0;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const Result<ScenarioPtr> scenario = scenarioOfAnyKind(seed);
        ASSERT_TRUE(scenario.ok()) << seed;
        RunControl control;
        const Result<MeasuredRun> full = simulateMeasured(*scenario, control);
        if (!full) continue;  // a scheduler may refuse its scenario
        for (const RecordDetail detail : {RecordDetail::tasks, RecordDetail::none}) {
            const Result<MeasuredRun> less = simulateMeasured(*scenario, control, detail);
            ASSERT_TRUE(less.ok()) << seed;
            for (const std::string& name : less->measures.names()) {
                const Result<MeasureValue> found = less->measures.value(name);
                if (!found) continue;
                const Result<MeasureValue> right = full->measures.value(name);
                const double expected = right ? right->value : NAN;
                if (right && std::isnan(expected) && std::isnan(found->value)) continue;  // both say that it has no value
                EXPECT_TRUE(found->value == expected || std::fabs(found->value - expected) <= 1e-9 * (1 + std::fabs(expected)))
                    << "seed " << seed << " with " << wordOf(detail) << ": " << name << " is " << found->value << ", not "
                    << expected;
                ++compared;
            }
        }
    }
    EXPECT_GT(compared, 40 * count);
}

}  // namespace
}  // namespace loom::test
