#include "core/base/ranges.h"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <list>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace loom::ranges_test {

// Few different numbers, so that ties and hits are common.
std::vector<int> drawNumbers() { return *rc::gen::container<std::vector<int>>(rc::gen::inRange(0, 9)); }

RC_GTEST_PROP(Ranges, SearchesAgreeWithTheStandardLibrary, ()) {
    std::vector<int> numbers = drawNumbers();
    const int wanted = *rc::gen::inRange(-1, 6);
    const auto half = [](int number) { return number / 2; };
    const auto isLarger = [wanted](int number) { return number > wanted; };
    RC_ASSERT(ranges::any_of(numbers, isLarger, half) == std::ranges::any_of(numbers, isLarger, half));
    RC_ASSERT(ranges::all_of(numbers, isLarger, half) == std::ranges::all_of(numbers, isLarger, half));
    RC_ASSERT(ranges::none_of(numbers, isLarger, half) == std::ranges::none_of(numbers, isLarger, half));
    RC_ASSERT(ranges::count_if(numbers, isLarger, half) == std::ranges::count_if(numbers, isLarger, half));
    RC_ASSERT(ranges::count(numbers, wanted, half) == std::ranges::count(numbers, wanted, half));
    RC_ASSERT(ranges::find_if(numbers, isLarger, half) - std::ranges::find_if(numbers, isLarger, half) == 0);
    RC_ASSERT(ranges::find(numbers, wanted, half) - std::ranges::find(numbers, wanted, half) == 0);
    const std::greater<> falling;
    std::sort(numbers.begin(), numbers.end(), falling);
    RC_ASSERT(ranges::lower_bound(numbers, wanted, falling, half) - std::ranges::lower_bound(numbers, wanted, falling, half) ==
              0);
    RC_ASSERT(ranges::upper_bound(numbers, wanted, falling, half) - std::ranges::upper_bound(numbers, wanted, falling, half) ==
              0);
}

RC_GTEST_PROP(Ranges, ErasingAgreesWithTheStandardLibrary, ()) {
    const auto isOdd = [](int number) { return number % 2 == 1; };
    std::vector<int> list = drawNumbers(), expectedList = list;
    std::set<int> set(list.begin(), list.end()), expectedSet = set;
    const std::size_t erased = ranges::erase_if(list, isOdd) + ranges::erase_if(set, isOdd);
    RC_ASSERT(erased == std::erase_if(expectedList, isOdd) + std::erase_if(expectedSet, isOdd));
    RC_ASSERT(list == expectedList);
    RC_ASSERT(set == expectedSet);
}

TEST(Ranges, ErasingFromAListLeavesTheOtherNodesInPlace) {
    std::list<int> list{1, 2};
    const int* second = &list.back();
    ranges::erase_if(list, [](int number) { return number == 1; });
    EXPECT_EQ(&list.front(), second);
}

TEST(Ranges, AMemberIsReadFromAnElementOrThroughAPointer) {
    struct Node {
        std::string name;
        [[nodiscard]] bool isNamed() const { return !name.empty(); }
    };
    const Node nodes[]{{""}, {"b"}};
    const std::vector<std::shared_ptr<const Node>> pointers{std::make_shared<Node>(nodes[0]), std::make_shared<Node>(nodes[1])};
    EXPECT_EQ(ranges::find(nodes, "b", &Node::name), &nodes[1]);
    EXPECT_EQ(ranges::find_if(nodes, &Node::isNamed), &nodes[1]);
    EXPECT_EQ(ranges::find(pointers, "b", &Node::name), pointers.begin() + 1);
    EXPECT_EQ(ranges::count_if(pointers, &Node::isNamed), 1);
}

}  // namespace loom::ranges_test
