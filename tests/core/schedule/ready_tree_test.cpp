// What the tree finds by bounds is what looking at every task finds.
#include "core/features/schedulers/heuristics/ready_tree.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <limits>
#include <map>

#include "core/base/rng.h"

namespace loom::test {

namespace {

constexpr double kFar = std::numeric_limits<double>::infinity();

// The task whose least worth on any worker is greatest; ties go to the lowest index.
struct GreatestLeast {
    double offer(const std::vector<double>&, const std::vector<double>& high, TaskId first) const {
        const double most = *std::min_element(high.begin(), high.end());
        return beats(most, first) ? most : -kFar;
    }
    void take(const std::vector<double>& worth, TaskId task) {
        const double own = *std::min_element(worth.begin(), worth.end());
        ++looks;
        if (!beats(own, task)) return;
        best = task;
        value = own;
    }
    [[nodiscard]] bool beats(double other, TaskId task) const {
        return !best.valid() || other > value || (other == value && task < best);
    }
    TaskId best;
    double value = 0;
    std::size_t looks = 0;
};

struct TreeRows {
    std::vector<double> after, least;
};

TEST(ScoreTree, FindsWhatLookingAtEveryTaskFinds) {
    constexpr std::size_t kWorkers = 5;
    RandomStream random(7, Purpose::test, 0);
    ScoreTree tree(kWorkers);
    std::map<TaskId, TreeRows> all;
    std::vector<double> idle(kWorkers, 0);
    std::uint32_t next = 0;
    for (int step = 0; step < 600; ++step) {
        const std::size_t more = step % 200 == 0 ? 150 : random.below(3);
        for (std::size_t i = 0; i < more; ++i) {
            TreeRows rows;
            const auto work = static_cast<double>(1 + random.below(20));  // few values, so that many are equal
            for (std::size_t p = 0; p < kWorkers; ++p) {
                rows.after.push_back(random.below(20) == 0 ? kFar : work * static_cast<double>(1 + p % 3));
                rows.least.push_back(random.below(4) == 0 ? static_cast<double>(step) : -kFar);
            }
            tree.add(TaskId(next), rows.after, rows.least, work);
            all.emplace(TaskId(next++), rows);
        }
        if (all.empty()) continue;
        GreatestLeast found;
        tree.search(idle, found);
        GreatestLeast expected;
        std::vector<double> worth(kWorkers);
        for (const auto& [task, rows] : all) {
            for (std::size_t p = 0; p < kWorkers; ++p) worth[p] = std::max(idle[p] + rows.after[p], rows.least[p]);
            expected.take(worth, task);
        }
        ASSERT_EQ(found.best, expected.best) << "at step " << step;
        tree.remove(found.best);
        all.erase(found.best);
        idle[random.below(kWorkers)] += static_cast<double>(random.below(5));
    }
}

TEST(ScoreTree, LooksAtFewOfManyLikeTasks) {
    ScoreTree tree(2);
    for (std::uint32_t i = 0; i < 10'000; ++i) {
        const double work = i * 37 % 10'000;
        tree.add(TaskId(i), {work, 2 * work}, {0, 0}, work);
    }
    GreatestLeast found;
    tree.search({3, 1}, found);
    EXPECT_EQ(found.value, 10'002);
    EXPECT_LT(found.looks, 100u);
}

}  // namespace

}  // namespace loom::test
