#include "core/base/message.h"

#include <gtest/gtest.h>

namespace loom {
namespace {

std::string inChinese(const Message& message) { return message.render({Language::chinese}); }

TEST(Message, ArgumentsAreInsertedOnceAndAsTheyAre) {
    EXPECT_EQ(Message("%2 before %1, 50 % of %3", {"%2", std::string("b"), 7U}), "b before %2, 50 % of 7");
    EXPECT_EQ(Message("%1 %4 %name", {-3}), "-3 %4 %name");
    EXPECT_EQ(Message("%task on %node took %1", {"2 s"}).with("task", "t").with("node", "%task"), "t on %task took 2 s");
}

TEST(Message, ChoicesFollowTheirArgument) {
    constexpr Text kWaiting("%1 %plural{task waits|tasks wait}1%select{| for %3}2");
    EXPECT_EQ(Message(kWaiting, {1, false, "n0"}), "1 task waits");
    EXPECT_EQ(Message(kWaiting, {11, true, "n0"}), "11 tasks wait for n0");
    EXPECT_EQ(Message("%select{a|%plural{b|c}2}1", {1, 2}), "c");
    EXPECT_EQ(Message("%select{a|b}1", {2}), "?");
}

TEST(Message, TheLocaleDecidesOnHintsAndFlags) {
    const Message message("--fit-share needs %1%hint{; see --help}", {"--mine"});
    EXPECT_EQ(message, "--fit-share needs --mine; see --help");
    const auto spell = [](std::string_view flag) { return "<" + std::string(flag.substr(2)) + ">"; };
    EXPECT_EQ(message.render({.showsHints = false, .spellOption = spell}), "<fit-share> needs --mine");
}

TEST(Message, PatternsAreTranslatedAndNamesAreNot) {
    EXPECT_EQ(inChinese(Message("%1: %2", {Text("makespan"), "makespan"})), "完工时间：makespan");
    EXPECT_EQ(inChinese(Message::verbatim("makespan")), "makespan");
    EXPECT_EQ(inChinese(Message::ofRegistry("makespan")), "完工时间");
    EXPECT_EQ(inChinese(Message("no catalogue has %1", {Text("makespan")})), "no catalogue has 完工时间");
}

TEST(Message, ChineseHasSpacesOnlyBesideLatin) {
    const Message makespan = Text("makespan");
    EXPECT_EQ(inChinese(joinAsList({makespan, makespan, makespan})), "完工时间、完工时间和完工时间");
    EXPECT_EQ(inChinese(joinAsList({Message::verbatim("a"), Message::verbatim("b")})), "a 和 b");
}

TEST(Message, ListsLeaveOutWhatIsEmpty) {
    const Message a = Message::verbatim("a");
    EXPECT_EQ(joinMessages({{}, a, {}, a, a}, Text("%1; %2")), "a; a; a");
    EXPECT_EQ(joinAsList({a, a, a}), "a, a and a");
    EXPECT_TRUE(joinSentences({{}, {}}).empty());
    EXPECT_EQ(joinSentences(Messages(100'000, a)).english().size(), 199'999U);
    Message text = a;
    text += Message();
    EXPECT_EQ(text += Message(", %1", {2}), "a, 2");
    EXPECT_EQ(a, "a");
}

TEST(Message, StoredEnglishIsTranslatedAsItsMessageWas) {
    const Message cause("%1 has no live node to run on", {"makespan"});
    const Message failure("%1 of %2 tasks remain; %3", {1, 12, cause});
    ASSERT_NE(inChinese(cause), cause.english());
    const Message stored = Message::stored(failure.english());
    EXPECT_EQ(stored, failure);
    EXPECT_EQ(inChinese(stored), inChinese(failure));
    EXPECT_EQ(inChinese(Message::stored("xyzzy")), "xyzzy");
    EXPECT_FALSE(inChinese(Message::stored(std::string(20'000, ':') + std::string(20'000, ' '))).empty());
}

TEST(Message, IsKnownByItsPatternAlsoWhenStored) {
    constexpr Text kLate("job %1 is %2 %plural{day|days}2 late"), kEarly("job %1 is %2 %plural{day|days}2 early");
    Message late(kLate, {"a: b; c", 2});
    late += Text("; add nodes");
    for (const Message& each : {late, Message::stored(late.english())}) {
        EXPECT_TRUE(each.is(kLate) && each.contains(kLate));
        EXPECT_FALSE(each.is(kEarly) || each.contains(kEarly) || each.is(Text("; add nodes")));
    }
    const Message placed("%1: %2", {"log.swf", late});
    for (const Message& each : {placed, Message::stored(placed.english())}) {
        EXPECT_FALSE(each.is(kLate));
        EXPECT_TRUE(each.contains(kLate));
    }
    EXPECT_FALSE(late.is(Text(kLate.english, "another context")));
    EXPECT_FALSE(Message::verbatim(kLate.english).is(kLate));
    EXPECT_FALSE(Message().contains(kLate));
}

TEST(Message, ATagChangesOnlyTheCopyAndNotItsText) {
    const Message plain("%1 is idle", {"n0"}), tagged = plain.tagged(MessageTag::unusedSetting);
    EXPECT_EQ(plain.tag(), MessageTag::none);
    EXPECT_EQ(tagged.tag(), MessageTag::unusedSetting);
    EXPECT_EQ(tagged, plain);
}

}  // namespace
}  // namespace loom
