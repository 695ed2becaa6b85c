// Every complaint of `lesson check`: one fault for one mistake, at its line.
#include "app/features/lessons/course/play/check_lesson.h"

#include <gmock/gmock.h>

#include "app/features/lessons/course/pages/lesson_pages.h"
#include "app/features/lessons/course/play/new_lesson.h"
#include "app/features/lessons/course/play/played_lesson.h"
#include "tests/course/play/small_lesson.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

std::vector<std::string> complaints(const std::string& text, const std::string& file = "none/a.en.md", double seconds = 0) {
    std::vector<std::string> said;
    for (const Error& fault : checkLesson(text, file, seconds).faults) said.push_back(fault.text());
    return said;
}

testing::Matcher<const std::string&> complaint(int line, const std::string& words) {
    return AllOf(HasSubstr(".md:" + std::to_string(line) + ": "), HasSubstr(words));
}

TEST(LessonCheck, AWorksheetHasThePictureThatItSpeaksOf) {
    const auto faults = [](const std::string& text) {
        return checkLesson(text, "none/a.en.md", 0, nullptr, worksheetFaults).faults;
    };
    EXPECT_THAT(faults(edited("Four need", "The picture shows that four need")), IsEmpty());
    EXPECT_THAT(faults(edited("## Numbers", "## Numbers\nThe picture shows it.")), testing::SizeIs(1));
}

TEST(LessonCheck, APictureBesideTheLessonIsEmbedded) {
    const ScratchFolder folder;
    folder.write("a b.png", "\x89PNG");
    const LessonDraft draft =
        draftLesson(edited("Four need", "![nodes](a%20b.png) Four need"), (folder.path() / "a.en.md").string());
    EXPECT_THAT(draft.objections, IsEmpty());
    EXPECT_THAT(std::get<ProseBlock>(draft.lesson.parts.at(1)).markdown, HasSubstr("![nodes](data:image/png;base64,iVBORw==)"));
}

struct LessonMistake {
    const char *from = "", *to = "";
    int line = 0;
    const char* words = "";
};

constexpr LessonMistake kMistakes[] = {
    {"And five?", "colour: red\nAnd five?", 24, "unknown key 'colour'"},
    {"Beat it.", "Beat it\ncolour: red", 39, "unknown key 'colour'"},
    {"show: timeline", "show: timeline, replicas", 18, "will be empty: it needs a file system"},
    {"show: timeline", "show: timeline\ncurves: memory", 18, "'curves' is for the view 'system'"},
    {"Four need", "` ![a [b]](<p (1).png> 'title') Four need", 22, "the picture 'p (1).png' is not shown"},
    {"Four need", "![nodes][below] Four need", 22, "in round brackets"},
    {"Four need", "![nodes](none.png) Four need", 22, "the picture 'none.png' is not shown"},
    {"Four need", "![nodes](../up.png) Four need", 22, "outside the lesson's folder"},
    {"play: jobs", "figure: Time | shown.makespn\nplay: jobs", 40, "did you mean 'makespan'"},
    {"width=12", "width=3000000", 8, "at most 500000 tasks"},
    {"seed = 2", "workload.width = 3000000", 14, "at most 500000 tasks"},
    {"jobs, platform.nodes = 6", "jobs\nseed = 2\nplatform.ndoes = 6", 42, "did you mean 'nodes'"},
    {"12 / 5 |", "four.makespan s |", 32, "too near"},
    {"title:", "titel:", 2, "did you mean 'title'"},
    {"revision: 1", "revision: one", 3, "whole number"},
    {"1\n---", "1\n", 1, "header is not closed"},
    {"Four need", "\xCB\xC4", 22, "not UTF-8"},
    {"latency=0s]\",", "latency=0s]\",,", 7, ""},
    {"\"platform\"", "\"platfrom\"", 7, "did you mean 'platform'"},
    {"width=", "widht=", 8, "did you mean 'width'"},
    {"bytes=0]\"", "bytes=0]\", \"failures\": {\"crashes\": [{\"node\": \"n0\", \"at\": 1},\n{\"node\": \"x\", \"at\": 1}]}", 9,
     "unknown node"},
    {"```run five", "```rnu five", 13, "did you mean 'run'"},
    {"```reveal", "```reveel", 28, "did you mean 'reveal'"},
    {"```ask more", "```question more", 23, "did you mean 'ask'"},
    {"= 5\n```", "= 5\n", 13, "not closed"},
    {"= 6\n```", "= 6\n", 37, "not closed"},
    {"ask long", "ask more", 32, "taken by the ask in line 23"},
    {"run five", "run", 13, "needs a name"},
    {"= 6", "= 6\nchange: retyr.attempts | Tries", 41, "did you mean 'retry'"},
    {"ask long", "ask", 32, "needs a name"},
    {"## Numbers", "```run four\njobs\n```", 31, "taken by the run in line 10"},
    {"## Numbers", "```run a-b\njobs\n```\n?<!--a-b.makespan-->", 31, "cannot use the name"},
    {"four\njobs", "four\njbos", 11, "did you mean 'jobs'"},
    {"four\njobs", "four\nfive", 11, "further up"},
    {"nodes = 5", "ndoes = 5", 16, "did you mean 'nodes'"},
    {"seed = 2", "seed 2", 15, "PATH = VALUE"},
    {"seed = 2", "repeat = 0", 15, "whole number"},
    {"seed = 2", R"(failures = {"crashes": [{"node": "x", "at": 1}]})", 15, "unknown node"},
    {"nodes = 5", "nodes = 1\nfailures = {\"crashes\": [{\"node\": \"n0\", \"at\": 1}]}", 13, "the run 'five' fails"},
    {"open: four", "open: fuor", 19, "did you mean 'four'"},
    {"open: four", "open: jobs", 19, "is a scenario"},
    {"timeline", "timelin", 20, "did you mean 'timeline'"},
    {"3 s<", "4 s<", 22, "the text says 4 s where four.makespan is 3 s"},
    {"3 s<", "3 s <", 22, "no number directly before"},
    {"four.makespan-->", "four.makspan-->", 22, "did you mean 'makespan'"},
    {"four.makespan-->", "four.makespan / 0-->", 22, "no finite value"},
    {"four.makespan-->", "five.makespan-->", 22, "gives away the answer to 'long'"},
    {"3 s<!--four.", "?<!--", 22, "unknown run 'makespan'"},
    {"< four", "<= four", 23, "choices 1 and 2 are right"},
    {"== four", "> four", 23, "no choice is right"},
    {"== four", "= four", 26, "is written =="},
    {"== four", "== fuor", 26, "did you mean 'four'"},
    {"== four.makespan", "", 26, "not a condition"},
    {"== four.makespan", "== (function() while true do end end)()", 26, "does not come to an end"},
    {"== four.makespan", "== os.time()", 26, "unknown run 'os'"},
    {"same. |", "same.", 26, "a choice is written"},
    {"And five?", "And five?\ncolour: red", 25, "unknown key 'colour'"},
    {"four, five", "four, five\nnote: Look. | brunch_1", 30, "did you mean 'branch_1'"},
    {"four, five", "four, five\nmark: n0, brunch_1", 30, "did you mean 'branch_1'"},
    {"four, five", "four, five\nmark: n4 in five, n4 in four", 30, "'n4'"},
    {"four, five", "four\nmark: n0 in five", 30, "'five' is not shown here"},
    {"four, five", "four, five\nviews: ring", 28, "'ring' will be empty"},
    {"four, five", "four, five\nzoom: 2 s .. 1 s", 30, "a span of time is written"},
    {"four, five", "four, five\nzoom: 1 s .. 2 s\nat: 3 s", 28, "outside of 'zoom'"},
    {"four, five", "four, five\nat: 9 s", 28, "beyond the end of the runs at 3 s"},
    {"four, five", "four, five\nlayout: grid", 30, "'rows' or 'columns'"},
    {"four, five", "four, five\ntry: Both | four, fife, seed = 3", 30, "did you mean 'five'"},
    {"revision: 1", "names: n5 = Ann, n6 = Ben, branch_* = job *", 3, "nothing is called 'n6'"},
    {"seed = 2", "names: n4 = Ann, n5 = Ben", 15, "nothing is called 'n5'"},
    {"seed = 2", "names: n0 Ann", 15, "names are written"},
    {"four, five", "four, five\ntry: More | five, platform.nodes = x", 30, "platform.nodes"},
    {"## Numbers", "```reveal\nshow: four\n```", 31, "nothing is guessed"},
    {", within 5 %", "", 34, "within 10 %"},
    {"makespan s,", "makespan MB,", 34, "is a time"},
    {"within 5", "within 10", 32, "the tempting answer 2.4 is too near the right one, 3"},
    {"12 / 5", "law(\"mm1\", 1)", 35, "arrival rate, service rate"},
    {"until:", "untill:", 39, "did you mean 'until'"},
    {"< 3", "< 4", 37, "holds before anything is done"},
    {"< 3", "< 2", 37, "does not hold after what 'play' does (shown.makespan is 2 s)"},
    {"play: jobs, platform.nodes = 6", "", 37, "'play: RUN' is missing"},
    {"= 6", "= 6\nchange: platform.ndoes | Nodes", 41, "ndoes"},
};

TEST(CheckLesson, OneMistakeIsOneComplaint) {
    ASSERT_THAT(complaints(kSmallLesson), IsEmpty());
    for (const LessonMistake& mistake : kMistakes)
        EXPECT_THAT(complaints(edited(mistake.from, mistake.to)), ElementsAre(complaint(mistake.line, mistake.words)))
            << mistake.to;
}

TEST(CheckLesson, AllMistakesAreFoundInOneGo) {
    EXPECT_THAT(complaints(edited("until:", "untill:", edited("3 s<", "?<", edited("nodes = 5", "ndoes = 5")))),
                ElementsAre(complaint(16, "ndoes"), complaint(22, "lesson fill"), complaint(39, "untill")));
}

TEST(CheckLesson, AcceptsWhatTeachersAlsoWrite) {
    for (const LessonMistake& fine : {LessonMistake{"And five?", "Remember: think of the\nfollowing: five?"},
                                      {"3 s<", "3000 ms<"},
                                      {"show: four, five", "show：four，five"},
                                      {"seed = 2", "failures = {\"crashes\": [\n {\"node\": \"n0\", \"at\": 9}\n]}"},
                                      {"## Numbers", "Why?<!-- ask the class --> Now?<!--pause here--> 12<!--check-->"},
                                      {"## Numbers", "<!--\n```run x\nnothing\n```\n-->"},
                                      {"## Numbers", "````md\n```run x\nnothing\n```\n````\n```go\nx\n```"},
                                      {"## Numbers", "```run jobs\njobs\n```\n```run next\njobs\n```\n3 s<!--next.makespan-->"}})
        EXPECT_THAT(complaints(edited(fine.from, fine.to)), IsEmpty()) << fine.to;
    for (const Language language : {Language::english, Language::chinese})
        EXPECT_THAT(complaints(newLesson("A: title", language)), IsEmpty());
}

TEST(CheckLesson, TheLimitOfTimeIsAParameter) {
    EXPECT_THAT(complaints(kSmallLesson, "none/a.md", 1e-12), testing::Contains(HasSubstr("the lesson takes the program")));
    const PlayedLesson played = *PlayedLesson::play(*parseLesson(kSmallLesson, ""));
    const Result<LessonRunPtr> endless = makeLessonRun({played.run("four")->setup.file, false, UINT32_MAX}, nullptr, {0, 0});
    ASSERT_FALSE(endless);
    EXPECT_THAT(endless.error().cause, HasSubstr("too long"));
}

TEST(CheckLesson, ChoicesOnRealRunsLeaveNoGapAndDoNotOverlap) {
    const auto with = [](const std::string& condition) {
        return complaints(
            std::string(kSmallLesson) + "```run a\njobs, answer = real, workload.work = 1kflop\n```\n```run b\na\n```\n" +
            "```ask real\nWell?\n- Less. | a.makespan < 0.55 * b.makespan\n- More. | " + condition + "\n```\n?<!--a.makespan-->");
    };
    EXPECT_THAT(with("a.makespan >= 0.55 * b.makespan"), IsEmpty());
    EXPECT_THAT(with("a.makespan / b.makespan >= 0.55"), IsEmpty());
    EXPECT_THAT(with("a.makespan >= 1.1002 * b.makespan / 2"), ElementsAre(complaint(48, "gap")));
    EXPECT_THAT(with("a.makespan >= 0.54 * b.makespan"), ElementsAre(complaint(48, "overlap")));
}

TEST(CheckLesson, TranslationsDifferInWordsAlone) {
    const ScratchFolder folder;
    const std::string english = folder.write("a.en.md", kSmallLesson).string();
    folder.write("a.zh.md",
                 edited("makespan s,", "makespan 秒，", edited("And five?", "五台呢？", edited("1, ", "1, \"name\": \"活\", "))));
    EXPECT_THAT(complaints(kSmallLesson, english), IsEmpty());
    for (const LessonMistake& mistake : {LessonMistake{"revision: 1", "revision: 2", 3},
                                         {"width=12", "width=11", 8},
                                         {"seed = 2", "seed = 3", 15},
                                         {"== four", ">= four", 26},
                                         {"within 5", "within 4", 34},
                                         {"<!--four.makespan-->", "", 22},
                                         {"ask long", "ask time", 32}}) {
        const std::string text = edited(mistake.from, mistake.to), chinese = folder.write("a.zh.md", text).string();
        EXPECT_THAT(complaints(kSmallLesson, english), ElementsAre(complaint(mistake.line, "differs from a.en.md")))
            << mistake.to;
        EXPECT_EQ(complaints(text, chinese), complaints(kSmallLesson, english));
    }
}

TEST(CheckLesson, ScenarioFilesLieBesideTheLesson) {
    const ScratchFolder folder;
    const std::string json = parseLesson(kSmallLesson, "")->scenarios[0].json, text = edited(json, "file: my jobs.json\n");
    const std::string file = folder.write("a.md", text).string();
    EXPECT_THAT(complaints(text, file), ElementsAre(complaint(6, "my jobs.json")));
    folder.write("my jobs.json", json);
    EXPECT_THAT(complaints(text, file), IsEmpty());
}

}  // namespace
}  // namespace loom::test
