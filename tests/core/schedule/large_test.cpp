// What large graphs must not do to a scheduler: take minutes in silence.
#include <gtest/gtest.h>

#include "core/base/rng.h"
#include "core/features/schedulers/search/bandit_policy.h"
#include "core/schedule/planning/priority_order.h"
#include "core/schedule/search_budget.h"
#include "core/schedule/search_report.h"
#include "tests/core/schedule/plan_checker.h"
#include "tests/support/reference_instance.h"

namespace loom::test {

namespace {

// Tasks without dependencies; of equal work, or of 1 to 9.
std::unique_ptr<Instance> bag(std::size_t tasks, std::size_t nodes, bool equal) {
    RandomStream random(1, Purpose::test, 0);
    std::vector<double> work(tasks, 1);
    for (double& value : work)
        if (!equal) value = static_cast<double>(1 + random.below(9));
    return related(work, std::vector<double>(nodes, 1), {});
}

struct Planned {
    std::vector<Placement> placements;
    std::string error;
    SearchReport report;
};
Planned plan(const std::string& form, const Estimator& estimate, const SearchWatch& watch = {}) {
    const std::unique_ptr<Scheduler> scheduler = std::move(*makeScheduler(*parseSpec(form)));
    watchSearch(*scheduler, watch);
    Planned out;
    scheduler->plan(View{estimate, Time::zero(), {}, {}, nullptr, 1}, out.placements, nullptr);
    if (scheduler->failure() != nullptr) out.error = scheduler->failure()->text();
    if (const SearchReport* report = searchReport(*scheduler)) out.report = *report;
    return out;
}

TEST(LargeGraphs, ArePlannedByThoseThatChooseAmongAllReadyTasks) {
    const auto problem = bag(20'000, 16, false);
    for (const char* name : {"etf", "dls", "mcp", "min-min", "sufferage", "gdl", "bil"})
        EXPECT_EQ(plan(name, problem->estimate).placements.size(), 20'000u) << name;
}

// In layers of equal tasks MCP compares the descendants of all of them.
TEST(LargeGraphs, OfEqualTasksDoNotExhaustMcp) {
    constexpr std::uint32_t kWidth = 2000;
    std::vector<EdgeOf> edges;
    for (std::uint32_t t = 0; t < 9 * kWidth; ++t)
        for (const std::uint32_t step : {0u, 1u, 7u}) edges.push_back({t, (t / kWidth + 1) * kWidth + (t + step) % kWidth, 0});
    const auto problem = related(std::vector<double>(10 * kWidth, 1), std::vector<double>(4, 1), edges);
    EXPECT_EQ(plan("mcp", problem->estimate).placements.size(), 10 * kWidth);
}

TEST(Searches, DecodeFewerPlansOfLargeGraphsUnlessToldHowMany) {
    const auto large = bag(40'000, 3, false);
    EXPECT_LT(plan("annealing", large->estimate).report.evaluations, 2000u);
    const auto small = related({3, 3, 3, 2, 2, 2, 2}, {1, 1, 1}, {});
    const SearchReport& report = plan("annealing", small->estimate).report;
    EXPECT_TRUE(report.evaluations == 2000 || report.isOptimal());
}

// Tasks that are alike are looked at once.
TEST(LargeGraphs, OfEqualTasksArePlannedByWba) {
    const auto problem = bag(50'000, 16, true);
    EXPECT_EQ(plan("wba", problem->estimate).placements.size(), 50'000u);
}

TEST(Searches, BanditTriesLargeGraphsLessOftenButEveryCandidateOnce) {
    EXPECT_EQ(trialPlans(100, 8, 1000, 64), 100u);
    EXPECT_EQ(trialPlans(100, 8, 10'000, 64), 31u);
    EXPECT_EQ(trialPlans(100, 8, 1'000'000, 64), 8u);
    EXPECT_EQ(trialPlans(3, 8, 1'000'000, 64), 3u);
}

double ticks = 0;
double clockThatTicks() { return ticks += 0.001; }

TEST(Searches, EndWhenTheirTimeIsOver) {
    const auto problem = related({3, 3, 2, 2, 2}, {1, 1}, {{0, 2, 0}, {1, 3, 0}});  // 7 is the least, 6 the bound
    for (const char* name : {"annealing", "tabu", "genetic", "grasp"}) {
        ticks = 0;
        Progress progress;
        const Planned planned = plan(std::string(name) + "[time=0.5s]", problem->estimate, {clockThatTicks, &progress});
        if (planned.report.isOptimal()) continue;
        EXPECT_GE(ticks, 0.5) << name;
        EXPECT_LT(ticks, 0.51) << name;
        EXPECT_GT(planned.report.evaluations, 10u) << name;
        EXPECT_EQ(progress.done(), progress.total()) << name;
        EXPECT_EQ(planned.placements.size(), 5u) << name;
    }
}

}  // namespace

}  // namespace loom::test
