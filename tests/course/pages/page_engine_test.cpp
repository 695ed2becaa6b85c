#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>

#include "app/common/version.h"
#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/course/format/student_copy.h"
#include "app/features/lessons/course/pages/lesson_pages.h"
#include "app/features/lessons/course/play/lesson_stops.h"
#include "core/base/file.h"
#include "core/base/os/fresh_folder.h"

namespace loom {

namespace {

// tests/player drives pages with the real engine.
class PageEngine : public testing::Test {
protected:
    void SetUp() override {
        ASSERT_TRUE(folder_.create());
        setenv("CLUSTERLOOM_ENGINE", folder_.path().c_str(), 1);
        for (const char* name : {"engine.js", "engine.wasm.gz", "licenses.txt"}) write(name, "ENGINE");
        write("version.txt", programVersion());
        write("s.json", R"({"clusterloom": 1, "workload": "layered[tasks=3]"})");
    }
    void TearDown() override { unsetenv("CLUSTERLOOM_ENGINE"); }

    void write(const std::string& name, const std::string& text) const { EXPECT_TRUE(writeFileAtomically(pathOf(name), text)); }
    [[nodiscard]] std::string pathOf(const std::string& name) const { return folder_.path() + '/' + name; }
    [[nodiscard]] ExportedLesson exported(const std::string& scenario = "file: s.json") const {
        const std::string text =
            "---\ntitle: <u>\nCures: SECRET\n# SECRET\n---\nText <!-- SECRET -->\n<!--\nSECRET\n-->\n```scenario s\n" + scenario +
            "\n```\n```run r\ns\n```\n```view\nopen: r\n```\n```do\nWatch. <!-- SECRET -->\nuntil: shown.watched\nplay: r\n```\n";
        return *exportedLesson(*PlayedLesson::play(*parseLesson(text, pathOf("a.md"))), {});
    }
    static void expectRecorded(const ExportedLesson& page, const char* reason) {
        EXPECT_FALSE(page.isLive);
        EXPECT_EQ(page.html.find("ENGINE"), std::string::npos);
        EXPECT_THAT(page.note.english(), testing::HasSubstr(reason));
    }

private:
    FreshFolder folder_;
};

TEST_F(PageEngine, ALivePageNamesItsFilesAndHidesTheTeachersNotes) {
    const ExportedLesson page = exported();
    EXPECT_TRUE(page.isLive);
    EXPECT_EQ(page.note.english(), "The page holds copies of these files: s.json.");
    EXPECT_NE(page.html.find("ENGINE"), std::string::npos);
    for (const char* word : {"SECRET", "<u>"}) EXPECT_EQ(page.html.find(word), std::string::npos) << word;
}

TEST_F(PageEngine, ARecordedPageSaysWhy) {
    expectRecorded(exported("file: " + pathOf("s.json")), "absolute path");
    expectRecorded(exported(R"({"clusterloom": 1, "workload": "layered[tasks=3]", "monitoring": {}})"), "no monitoring");
    write("engine.wasm.gz", std::string(6'000'000, ' '));
    expectRecorded(exported(), "larger than 8 MB");
    write("version.txt", "0.1");
    expectRecorded(exported(), "is of version 0.1");
    setenv("CLUSTERLOOM_ENGINE", pathOf("absent").c_str(), 1);
    expectRecorded(exported(), "build.sh builds it");
}

TEST(StudentCopy, HasTheStopsOfEveryLesson) {
    const auto outline = [](const Lesson& lesson) {
        std::string text;
        for (const LessonStop& stop : lessonStops(lesson)) {
            text += '\n' + std::to_string(stop.end);
            for (const StopRun& run : stop.runs)
                text += ' ' + run.name + std::to_string(static_cast<int>(run.sight)) + (run.introduced ? "+" : "");
        }
        return text;
    };
    for (const std::string& path : shippedLessons()) {
        const Lesson lesson = *readLesson(path);
        EXPECT_EQ(outline(*parseLesson(studentCopyOf(lesson), path)), outline(lesson)) << path;
    }
}

}  // namespace

}  // namespace loom
