#include "core/base/stable_sort.h"

#include <algorithm>
#include <memory>
#include <vector>

#include <gtest/gtest.h>

namespace loom::stable_sort_test {

TEST(StableSort, AgreesWithTheStandardOnEveryShortList) {
    using Entry = std::pair<int, int>;  // one of four keys, and the first position
    for (int length = 0; length <= 6; ++length)
        for (int digits = 0; digits < 1 << (2 * length); ++digits) {
            std::vector<Entry> ours(length);
            for (int i = 0; i < length; ++i) ours[i] = {(digits >> (2 * i)) & 3, i};
            std::vector<Entry> standard = ours;
            stableSort(ours, std::greater<>(), &Entry::first);
            std::ranges::stable_sort(standard, std::greater<>(), &Entry::first);
            ASSERT_EQ(ours, standard);
        }
}

TEST(StableSort, MovesElementsThatCannotBeCopied) {
    std::vector<std::unique_ptr<int>> numbers(101);
    for (int i = 0; i < 101; ++i) numbers[i] = std::make_unique<int>(i * 37 % 101);
    stableSort(numbers, {}, [](const std::unique_ptr<int>& number) { return *number; });
    for (int i = 0; i < 101; ++i) EXPECT_EQ(*numbers[i], i);
}

}  // namespace loom::stable_sort_test
