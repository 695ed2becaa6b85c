#include "core/features/readers/column_matcher.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace loom {
namespace {

constexpr ColumnDef kMatcherColumns[]{
    {.synonyms = " worker rater ", .endings = " id name "},
    {.synonyms = " end finish ",
     .unitSuffix = UnitSuffix::word,
     .isQualifier = [](std::string_view word) { return word != "planned"; }},
    {.synonyms = " duration minutes 耗时 ", .unitSuffix = UnitSuffix::attached, .dimension = Dimension::time}};

// The place of the column and the unit, or "none".
std::string matchOfTitle(std::string_view title, const TitleSyntax& syntax = {}) {
    const std::optional<TitleMatch> match = ColumnTitle(title, syntax).match(kMatcherColumns);
    return match ? std::to_string(match->def) + match->unit : "none";
}

TEST(ColumnMatcher, CaseAndPunctuationDoNotCount) {
    for (const char* title : {"worker", "WORKER*", "Worker ID", "raterName", "ｗｏｒｋｅｒ", "worker #"})
        EXPECT_EQ(matchOfTitle(title), "0") << title;
    for (const char* title : {"", "id", "work", "workers", "worker rater", "duration id"})
        EXPECT_EQ(matchOfTitle(title), "none") << title;
    EXPECT_EQ(matchOfTitle("worker #", {.punctuation = "_"}), "none");
    EXPECT_EQ(matchOfTitle("worker" + std::string(kLongestColumnTitle, '_')), "none");
}

TEST(ColumnMatcher, AUnitStandsOnlyWhereTheColumnAllowsIt) {
    for (const auto& [title, match] : {std::pair("End [in ms]", "1ms"),
                                       {"end_UTC", "1utc"},
                                       {"End in minutes", "1minutes"},
                                       {"endms", "none"},
                                       {"durationmin", "2min"},
                                       {"耗时秒", "2秒"},
                                       {"Duration h:mm", "2h:mm"},
                                       {"durations", "2"},
                                       {"duration GB", "none"},
                                       {"Minutes", "2minutes"},
                                       {"worker hours", "none"}})
        EXPECT_EQ(matchOfTitle(title), match) << title;
}

TEST(ColumnMatcher, TheBestTitleWinsAndTheOthersAreListed) {
    const std::vector<std::string> titles{"actual end", "rater", "", "planned end", "finish (h)", "worker", "Worker"};
    const MatchedColumns matched = matchColumns(titles, kMatcherColumns);
    EXPECT_EQ(matched.columns[0].index, 5u);
    EXPECT_EQ(matched.columns[1].index, 4u);
    EXPECT_EQ(matched.columns[1].unit, "h");
    EXPECT_EQ(matched.columns[2].index, std::string::npos);
    EXPECT_THAT(matched.ignored, testing::ElementsAre("planned end", "actual end", "rater", "Worker"));
    EXPECT_EQ(matchOfTitle("actual end_s"), "1s");
}

}  // namespace
}  // namespace loom
