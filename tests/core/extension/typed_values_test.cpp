#include "core/extension/typed_values.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <utility>

namespace loom {
namespace {

TEST(TypedValues, AnAbsentValueReadsAndComparesAsItsDefault) {
    const TypedValues empty;
    EXPECT_EQ(empty.of<int>(), 0);
    TypedValues values;
    values.of<int>() = 0;
    EXPECT_TRUE(values == empty && empty == values);
    values.of<int>() = 1;
    EXPECT_FALSE(values == empty || empty == values);
    EXPECT_EQ(empty.of<int>(), 0);
}

TEST(TypedValues, TypesOfOneLayoutStayApartInAnyOrder) {
    TypedValues first, second;
    first.of<int>() = 1;
    first.of<unsigned>() = 2;
    second.of<unsigned>() = 2;
    second.of<int>() = 1;
    EXPECT_EQ(first.of<int>(), 1);
    EXPECT_TRUE(first == second);
}

TEST(TypedValues, CopiesAreDeepAndAssignmentReplacesAll) {
    TypedValues original, assigned;
    original.of<std::string>() = "before";
    const TypedValues copy = original;
    assigned.of<int>() = 7;
    assigned = original;
    original.of<std::string>() = "after";
    EXPECT_EQ(copy.of<std::string>(), "before");
    EXPECT_TRUE(assigned == copy);
}

TEST(TypedValues, AReferenceSurvivesAdditionsAndAMove) {
    TypedValues values;
    const int* kept = &values.of<int>();
    values.of<double>() = 1;
    values.of<std::string>() = "more";
    const TypedValues moved = std::move(values);
    EXPECT_EQ(&moved.of<int>(), kept);
}

TEST(TypedValues, ValuesAreReleased) {
    const auto counted = std::make_shared<int>();
    {
        TypedValues values;
        values.of<std::shared_ptr<int>>() = counted;
        TypedValues copy = values;
        EXPECT_EQ(counted.use_count(), 3);
        copy = TypedValues();
        EXPECT_EQ(counted.use_count(), 2);
    }
    EXPECT_EQ(counted.use_count(), 1);
}

}  // namespace
}  // namespace loom
