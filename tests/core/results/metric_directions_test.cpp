#include <gtest/gtest.h>

#include <map>
#include <string>

#include "core/features/programs/protocols/registry.h"
#include "core/features/studies/rank_metric.h"
#include "core/results/measures/measures.h"
#include "core/systems/system.h"

namespace loom {
namespace {

TEST(MetricDirections, EveryMetricOfRunsAndProgramsHasOne) {
    for (const MeasureDef& metric : measureTable()) EXPECT_NE(metric.better, Better::unstated) << metric.name;
    for (const Program& program : programRegistry())
        for (const MeasureDef& metric : program.words.figures)
            EXPECT_NE(metric.better, Better::unstated) << program.entry.name << ": " << metric.name;
}

// Rivals are ranked by one name, so it must have one direction in all systems.
TEST(MetricDirections, EveryMetricOfSystemsHasTheSameInAll) {
    std::map<std::string, Better> directions;
    for (const System& system : systemRegistry()) {
        std::vector<MeasureDef> metrics = system.words.figures;
        for (const RuleText& rule : system.words.rules) metrics.push_back(rule.counted);
        for (const GaugeText& gauge : system.words.gauges) metrics.push_back(gauge.peak);
        for (const MeasureDef& metric : metrics) {
            if (*metric.name == 0) continue;
            EXPECT_NE(metric.better, Better::unstated) << system.entry.name << ": " << metric.name;
            EXPECT_EQ(metric.better, directions.try_emplace(metric.name, metric.better).first->second) << metric.name;
        }
    }
    EXPECT_GT(directions.size(), 200U);
}

TEST(MetricDirections, RankingsFollowTheDeclaration) {
    for (const char* gain : {"system.sloAttainment", "system.mfu", "system.tokensPerSecond", "system.prefixHitRate", "right"})
        EXPECT_TRUE(RankMetric(gain).prefersMore && RankMetric(gain).assumption.empty()) << gain;
    for (const char* cost : {"makespan", "p95(wait)", "system.p99Latency", "system.shuffleBytes"})
        EXPECT_TRUE(!RankMetric(cost).prefersMore && RankMetric(cost).assumption.empty()) << cost;
    EXPECT_TRUE(RankMetric("tasks").assumption.english().starts_with("Neither more nor less"));
    EXPECT_TRUE(RankMetric("mine.throughput").assumption.english().starts_with("It is assumed that more"));
    EXPECT_TRUE(RankMetric("mine.votes").assumption.english().starts_with("It is assumed that less"));
}

}  // namespace
}  // namespace loom
