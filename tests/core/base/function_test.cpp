#include "core/base/function.h"

#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <type_traits>
#include <utility>

namespace loom::function_test {

static_assert(std::is_nothrow_move_constructible_v<Function<void()>>);
static_assert(!std::is_convertible_v<int (*)(std::string), Function<int(int)>>);
static_assert(!std::is_convertible_v<void (*)(), Function<int()>>);
static_assert(std::is_convertible_v<int (*)(), Function<void()>>);
static_assert(std::is_convertible_v<int (*)(), Function<double()>>);
static_assert(!std::is_convertible_v<int* (*)(), Function<std::unique_ptr<int>()>>, "that conversion is explicit");
static_assert(!std::is_convertible_v<int std::pair<int, int>::*, Function<int(std::string)>>);

TEST(Function, IsEmptyWithoutATarget) {
    EXPECT_FALSE(Function<int()>());
    EXPECT_FALSE(Function<int()>(nullptr));
    EXPECT_FALSE(Function<int()>(static_cast<int (*)()>(nullptr)));
    EXPECT_FALSE(Function<int()>(std::function<int()>()));
    EXPECT_FALSE(Function<void()>(Function<int()>()));
    EXPECT_THROW(Function<int()>()(), std::bad_function_call);
}

TEST(Function, ACopyHasItsOwnState) {
    const Function<int()> small = [calls = 0]() mutable { return ++calls; };
    const Function<int()> large = [calls = std::string()]() mutable { return static_cast<int>(calls.append("x").size()); };
    for (const Function<int()>* original : {&small, &large}) {
        EXPECT_EQ((*original)(), 1);
        Function<int()> copy;
        copy = *original;
        EXPECT_EQ(copy(), 2);
        EXPECT_EQ(copy(), 3);
        EXPECT_EQ((*original)(), 2);
    }
}

TEST(Function, ReleasesItsTargetOnce) {
    const auto shared = std::make_shared<int>(7);
    Function<int()> first = [shared] { return *shared; };
    {
        const Function<int()> copy = first;
        Function<int()> moved = std::move(first);
        EXPECT_EQ(shared.use_count(), 3);
        EXPECT_EQ(moved() + copy(), 14);
        moved = nullptr;
        EXPECT_EQ(shared.use_count(), 2);
    }
    EXPECT_EQ(shared.use_count(), 1);
}

TEST(Function, PassesReferencesAndValuesThatOnlyMove) {
    const Function<int&(int&, std::unique_ptr<int>)> add = [](int& sum, std::unique_ptr<int> more) -> int& {
        return sum += *more;
    };
    int sum = 1;
    EXPECT_EQ(&add(sum, std::make_unique<int>(2)), &sum);
    EXPECT_EQ(sum, 3);
}

TEST(Function, TakesAPointerToAMember) {
    struct Job {
        int cores;
        [[nodiscard]] int twice() const { return 2 * cores; }
    };
    const Function<double(const Job&)> cores = &Job::cores, twice = &Job::twice;
    EXPECT_EQ(cores({4}), 4);
    EXPECT_EQ(twice({4}), 8);
}

}  // namespace loom::function_test
