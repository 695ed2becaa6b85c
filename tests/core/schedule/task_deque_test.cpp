#include "core/schedule/online/task_deque.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <random>

namespace loom {
namespace {

// A task needs as much room as its index, and ten tasks form a class. Every third has no class.
TEST(TaskDeque, FindsWhatAScanFromEitherEndFinds) {
    std::mt19937 random(1);
    TaskDeque deque;
    std::vector<TaskId> plain;
    for (int step = 0; step < 2000; ++step) {
        const TaskId task(random() % 60);
        if (std::erase(plain, task) > 0) {
            deque.erase(task);
        } else {
            plain.push_back(task);
            deque.pushBottom(task, task.value % 3 == 0 ? TaskId::none() : TaskId(task.value / 10 * 10));
        }
        const auto fits = [room = random() % 60](TaskId each) { return each.value < room; };
        std::vector<TaskId> fitting;
        std::ranges::copy_if(plain, std::back_inserter(fitting), fits);
        ASSERT_EQ(deque.size(), plain.size());
        ASSERT_EQ(deque.top(fits), fitting.empty() ? TaskId::none() : fitting.front());
        ASSERT_EQ(deque.bottom(fits), fitting.empty() ? TaskId::none() : fitting.back());
    }
}

}  // namespace
}  // namespace loom
