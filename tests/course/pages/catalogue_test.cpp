#include "app/features/lessons/course/catalogue/catalogue.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/paths.h"

namespace loom {

TEST(Catalogue, FindsALessonByNumberOrName) {
    for (const char* word : {"1", "01", "fifth-computer", "01-fifth-computer", "01-fifth-computer.en.md"})
        EXPECT_EQ(*findLesson(word), "course:/01-fifth-computer.en.md");
    EXPECT_EQ(*findLesson("1.zh"), *findLesson("1", "zh_CN"));
    EXPECT_EQ(*lessonBytes(*findLesson("1.zh")), *lessonBytes(test::sourcePath("resources/lessons/01-fifth-computer.zh.md")));
    EXPECT_THAT(findLesson("fith-computer").error().cause, testing::HasSubstr("did you mean 'fifth-computer'"));
    EXPECT_FALSE(lessonBytes("course:/none.md"));
}

TEST(Catalogue, AFileTakesThePlaceOfWhatWasToCome) {
    const EmbeddedFile files[]{{"02-b.en.md"}, {"course.txt", "unit|1|1|A|甲\nunit|3|2|B|乙\nlesson|2|b|二\nlesson|3|c|三\n"}};
    const std::vector<CourseUnit> plan = coursePlan("zh", files);
    ASSERT_EQ(plan.size(), 2U);
    EXPECT_THAT(plan[0].entries, testing::ElementsAre(testing::FieldsAre(2, "course:/02-b.en.md", "")));
    EXPECT_THAT(plan[1].entries, testing::ElementsAre(testing::FieldsAre(3, "", "三")));
}

}  // namespace loom
