// No output takes the place of a file that was read, however indirectly.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

TEST(InputsKeptCli, TheTruthOfALabelSet) {
    const ScratchFolder folder;
    const std::string truth = "item,truth\np1,dog\np2,cat\n";
    folder.write("said.csv", "worker,item,label\nann,p1,dog\nbob,p1,dog\nann,p2,cat\nbob,p2,cat\n");
    folder.write("truth.csv", truth);
    folder.write("job.json", R"({"clusterloom": 1, "system": "crowd[answers=2]",
                                 "workload": {"labels": "said.csv", "truthFile": "truth.csv"}})");
    for (const char* command : {"run job.json --report truth.csv", "run job.json --save truth.csv"})
        EXPECT_THAT(clusterloom(command, folder.path()).errors, testing::HasSubstr("would be lost")) << command;
    EXPECT_EQ(readFile(folder.path() / "truth.csv"), truth);
}

TEST(InputsKeptCli, AScenarioThatReadsOutsideItsFolderSaysSo) {
    const ScratchFolder folder;
    std::filesystem::create_directory(folder.path() / "given");
    for (const char* name : {"private.csv", "given/own.csv"}) folder.write(name, "name,duration\na,1 s\n");
    folder.write("given/a.json", R"({"clusterloom": 1, "workload": {"file": "../private.csv"}})");
    folder.write("given/b.json", R"({"clusterloom": 1, "workload": {"file": "own.csv"}})");
    const auto namesTheFile = testing::AllOf(testing::HasSubstr("outside its folder"), testing::HasSubstr("private.csv"));
    for (const char* command : {"run given/a.json --save a.loom", "validate given/a.json", "tournament given/a.json"})
        EXPECT_THAT(clusterloom(command, folder.path()).errors, namesTheFile) << command;
    EXPECT_THAT(clusterloom("run - --save c.loom < a.json", folder.path() / "given").errors, namesTheFile);
    EXPECT_EQ(clusterloom("run given/b.json --save b.loom", folder.path()).errors, "");
    EXPECT_EQ(clusterloom("run - --save d.loom < ../private.csv", folder.path() / "given").errors, "");
}

TEST(InputsKeptCli, ThePageOfALessonReplacesNoPicture) {
    const ScratchFolder folder;
    folder.write("racks.png", "a picture");
    EXPECT_THAT(clusterloom("lesson print 1 --out racks.png", folder.path()).errors, testing::HasSubstr("is not replaced"));
    EXPECT_EQ(readFile(folder.path() / "racks.png"), "a picture");
}

TEST(InputsKeptCli, TheOriginalOfWhatASavedRunKeeps) {
    const ScratchFolder folder;
    const std::string tasks = "name,duration\na,1 s\nb,2 s\n";
    folder.write("tasks.csv", tasks);
    ASSERT_EQ(clusterloom("run tasks.csv --save run.loom", folder.path()).status, 0);
    EXPECT_THAT(clusterloom("convert run.loom . --to csv", folder.path()).errors, testing::HasSubstr("would be lost"));
    EXPECT_EQ(readFile(folder.path() / "tasks.csv"), tasks);
    for (int time = 0; time < 2; ++time) EXPECT_EQ(clusterloom("convert run.loom tables --to csv", folder.path()).status, 0);
}

}  // namespace
}  // namespace loom::test
