// Every shipped lesson holds in both languages, and its right answers are those in right_answers/, so that a change of the engine
// that turns an answer round fails here. With LOOM_UPDATE_LESSONS=1 those files are written anew; read the lesson's text again
// before you commit a difference.
#include <cstdlib>
#include <fstream>

#include <gtest/gtest.h>

#include "core/base/units.h"
#include "course/catalogue/catalogue.h"
#include "course/play/check_lesson.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

class ShippedLessonAnswers : public testing::TestWithParam<std::string> {};

TEST_P(ShippedLessonAnswers, HoldAndAreThePinnedOnes) {
    const Lesson named = lessonNamed(GetParam());
    EXPECT_TRUE(lessonBytes(std::string(kShippedLessonFolder) + named.id + (named.language == "en" ? ".zh.md" : ".en.md")));
    const LessonCheck check = checkLesson(*lessonBytes(named.file), named.file, 0);
    for (const Error& fault : check.faults) ADD_FAILURE() << fault.text();
    std::string answers;
    for (const CheckedAnswer& answer : check.answers)
        answers += answer.ask + ": " +
                   (answer.measured ? "measured" : (answer.choice ? "choice " : "") + formatNumber(answer.right, 3)) + "\n";
    const std::string pinned = LOOM_SOURCE_DIR "/tests/course/play/right_answers/" + named.id + ".txt";
    if (std::getenv("LOOM_UPDATE_LESSONS") != nullptr && named.language == "en" && check.faults.empty())
        std::ofstream(pinned) << answers;
    EXPECT_NE(answers, "");
    EXPECT_EQ(answers, readFile(pinned)) << "LOOM_UPDATE_LESSONS=1 writes " << pinned;
}

INSTANTIATE_TEST_SUITE_P(Course, ShippedLessonAnswers, testing::ValuesIn(shippedLessons()), [](const auto& each) {
    const Lesson named = lessonNamed(each.param);
    return named.id.substr(0, named.id.find('-')) + "_" + named.language;
});

}  // namespace
}  // namespace loom::test
