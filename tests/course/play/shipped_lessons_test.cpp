// Every shipped lesson holds in both languages, and its right answers are those in right_answers/, so that a change of the engine
// that turns an answer round fails here. With LOOM_UPDATE_LESSONS=1 those files are written anew; read the lesson's text again
// before you commit a difference.
#include <cstdlib>
#include <fstream>
#include <set>

#include <gtest/gtest.h>

#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/course/pages/lesson_pages.h"
#include "app/features/lessons/course/play/check_lesson.h"
#include "core/base/units.h"
#include "tests/support/paths.h"
#include "tests/support/run_command.h"
#include "tests/support/sample.h"

namespace loom::test {
namespace {

SweepSample shippedLessonSample;

class ShippedLessonAnswers : public testing::TestWithParam<std::string> {
public:
    static void SetUpTestSuite() { shippedLessonSample.print("lessons"); }
};

std::set<std::string> shippedIds() {
    std::set<std::string> ids;
    for (const std::string& file : shippedLessons()) ids.insert(lessonNamed(file).id);
    std::erase_if(ids, [](const std::string&) { return !shippedLessonSample.takesNext(); });
    return ids;
}

TEST_P(ShippedLessonAnswers, HoldAndAreThePinnedOnes) {
    const std::string pinned = sourcePath("tests/course/play/right_answers/") + GetParam() + ".txt";
    RealRunCache realRuns;
    for (const char* language : {".en.md", ".zh.md"}) {
        const std::string file = std::string(kShippedLessonFolder) + GetParam() + language;
        const Result<std::string> bytes = lessonBytes(file);
        ASSERT_TRUE(bytes) << file;
        EXPECT_NE(draftLesson(*bytes, file).lesson.conceptName, "") << file;
        const LessonCheck check = checkLesson(*bytes, file, 0, &realRuns, worksheetFaults);
        for (const Error& fault : check.faults) ADD_FAILURE() << fault.text();
        std::string answers;
        for (const CheckedAnswer& answer : check.answers)
            answers += answer.ask + ": " +
                       (answer.measured ? "measured" : (answer.choice ? "choice " : "") + formatNumber(answer.right, 3)) + "\n";
        if (std::getenv("LOOM_UPDATE_LESSONS") != nullptr && !HasFailure()) std::ofstream(pinned) << answers;
        EXPECT_NE(answers, "");
        EXPECT_EQ(answers, readFile(pinned)) << file << "; LOOM_UPDATE_LESSONS=1 writes " << pinned;
    }
}

INSTANTIATE_TEST_SUITE_P(Course, ShippedLessonAnswers, testing::ValuesIn(shippedIds()),
                         [](const auto& each) { return "lesson" + each.param.substr(0, each.param.find('-')); });

}  // namespace
}  // namespace loom::test
