// The rows of a report as the columns of the library.
#include <gmock/gmock.h>

#include <cmath>

#include "sim/api/json_table.h"

namespace loom {
namespace {

template <class Value>
std::vector<Value> libraryColumnOf(const ReportValue& first, const ReportValue& second) {
    const clusterloom::Table table =
        clusterloom::tableOfRows(ReportValue::list({ReportValue::object({{"x", first}}), ReportValue::object({{"x", second}})}));
    return std::get<std::vector<Value>>(table.columns.at(0).values);
}

TEST(LibraryTable, AColumnHasTheTypeThatLosesNothing) {
    using testing::ElementsAre;
    EXPECT_THAT(libraryColumnOf<std::int64_t>(INT64_MAX, -1), ElementsAre(INT64_MAX, -1));
    EXPECT_THAT(libraryColumnOf<std::string>(UINT64_MAX, 1), ElementsAre("18446744073709551615", "1"));
    EXPECT_THAT(libraryColumnOf<double>(HUGE_VAL, 1), ElementsAre(HUGE_VAL, 1));
    EXPECT_THAT(libraryColumnOf<double>(1, nullptr), ElementsAre(1, testing::IsNan()));
    EXPECT_THAT(libraryColumnOf<std::uint8_t>(true, false), ElementsAre(1, 0));
    EXPECT_THAT(libraryColumnOf<double>(true, nullptr), ElementsAre(1, testing::IsNan()));
    EXPECT_THAT(libraryColumnOf<std::string>(ReportValue::list({1, "a"}), nullptr), ElementsAre(R"([1,"a"])", ""));
}

}  // namespace
}  // namespace loom
