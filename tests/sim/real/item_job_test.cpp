#include "sim/real/item_job.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <numeric>

#include "core/base/rng.h"
#include "core/workloads/registry.h"

namespace loom {
namespace {

using testing::HasSubstr;

// 400 files of lognormal sizes, whose time is 50 ms and 0.1 s for each MB, with noise. Two workers take a quarter longer.
ItemSample sampleOfKnownTimes(std::uint64_t seed, double& total) {
    RandomStream random(seed, Purpose::test, 0);
    ItemSample sample{.workers = 2};
    std::vector<double> times;
    for (int i = 0; i < 400; ++i) {
        sample.sizes.push_back(1e6 * random.logNormal(0, 1));
        times.push_back((0.05 + 1e-7 * sample.sizes.back()) * random.uniform(0.8, 1.2));
    }
    total = std::accumulate(times.begin(), times.end(), 0.0);
    for (const std::uint32_t item : sampleOfInputs(sample.sizes, 30, seed)) {
        sample.together.push_back({item, times[item], times[item], 1e6});
        sample.alone.push_back({item, times[item] / 1.25, times[item] / 1.25, 1e6});
    }
    return sample;
}

TEST(ItemJob, TheRangeHoldsTheTruthOnOneAndTwoWorkers) {
    int within = 0;
    for (std::uint64_t seed = 1; seed <= 20; ++seed) {
        double total = 0;
        const ItemJob job = itemJobOf(sampleOfKnownTimes(seed, total), {});
        const ItemPrediction one = *predictItems(job.file, 1), two = *predictItems(job.file, 2);
        EXPECT_NEAR(two.serial / one.serial, 1.25, 0.005);
        within += one.low <= total / 1.25 && total / 1.25 <= one.high && two.low <= total / 2 && total / 2 <= two.high ? 1 : 0;
    }
    EXPECT_GE(within, 18);
}

TEST(ItemJob, AColdStartIsNoTimeOfAnInput) {
    double total = 0;
    ItemSample sample = sampleOfKnownTimes(1, total);
    const Spec warm = std::get<Spec>(itemJobOf(sample, {}).file.workload);
    sample.together[0].elapsed += 20;
    EXPECT_EQ(std::get<Spec>(itemJobOf(sample, {}).file.workload), warm);
}

// Four workers take turns at a lock, which each input holds for 0.1 s.
TEST(ItemJob, TheFirstInputsDoNotHideAQueue) {
    ItemSample sample{std::vector<double>(1000, 1), 4};
    for (std::uint32_t item = 0; item < 12; ++item) {
        sample.together.push_back({item, 0.1 * std::min(item + 1, 4U)});
        sample.alone.push_back({item, 0.1});
    }
    const ItemJob job = itemJobOf(sample, {});
    EXPECT_NEAR(predictItems(job.file, 4)->bound, 100, 0.1);
    EXPECT_THAT(joinSentences(job.findings).english(), HasSubstr("the effect of the size is not known"));
}

TEST(ItemJob, SaysWhatMayMislead) {
    double total = 0;
    ItemSample sample = sampleOfKnownTimes(1, total);
    sample.otherCores = 1000;
    for (ItemRun& run : sample.alone) run.elapsed = 0.001;
    const ItemJob job = itemJobOf(sample, {});
    EXPECT_THAT(joinSentences(job.warnings).english(), testing::AllOf(HasSubstr("was busy"), HasSubstr("may have skipped work")));
    EXPECT_EQ(job.file.taskChanges.contention, TaskContention());
}

TEST(ItemJob, TheGeneratorKeepsTheWorkAndTheLongestItem) {
    for (const auto& [items, longest] : {std::pair(3, 2.9), {100, 60.0}, {100, 1.0}, {5000, 60.0}}) {
        const Spec spec{"items", {{"items", std::to_string(items)}, {"spread", "2"}, {"longest", formatNumber(longest)}}};
        const Result<TaskGraph> graph = buildWorkload(spec, 1, {});
        ASSERT_TRUE(graph.ok());
        double work = 0, most = 0;
        for (TaskId task(0); task.index() < graph->taskCount(); ++task.value) {
            work += graph->work(task) / 1e9;
            most = std::max(most, graph->work(task) / 1e9);
        }
        EXPECT_NEAR(work, items, 1e-5 * items) << spec.text();
        // Beyond 2,000 items the last partition has the longest one and one other, which gives up its share of the excess.
        EXPECT_NEAR(most, items > 2000 ? longest - 1 + 2 * (1 - (longest - 1) / items) : longest, 1e-5) << spec.text();
    }
}

}  // namespace
}  // namespace loom
