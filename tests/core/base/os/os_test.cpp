// These cases run twice: with Linux's own calls, and in os_fallback_tests with those of POSIX.
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <filesystem>
#include <thread>

#include "core/base/file.h"
#include "core/base/os/child_process.h"
#include "core/base/os/folder_lock.h"
#include "core/base/os/fresh_folder.h"
#include "core/base/os/kept_pipe.h"
#include "core/base/os/thread_clock.h"

namespace loom::os_test {

TEST(OperatingSystem, AKeptPipeCanBeReadTwice) {
    std::array<int, 2> ends{};
    ASSERT_EQ(::pipe(ends.data()), 0);
    ASSERT_EQ(::write(ends[1], "text", 4), 4);
    ::close(ends[1]);
    EXPECT_EQ(pipeOf("/dev/fd/" + std::to_string(ends[0])), ends[0]);
    std::string path;
    EXPECT_EQ(keepPipe(ends[0], "the pipe", path), "");
    ::close(ends[0]);
    EXPECT_TRUE(isKeptPipe(path) && isPipe(path));
    for (int time = 0; time < 2; ++time) EXPECT_EQ(readWholeFile(path, 100).value(), "text");
}

TEST(OperatingSystem, AChildAnswersAndReportsItsStatus) {
    ChildProcess child({"sh", "-c", "read -r line; echo \"$line$line\"; echo oops >&2; exit 3"});
    child.write("ab\n");
    std::string output, errors;
    while (child.exitReason().empty()) {
        child.wait();
        child.exchange(output, errors);
    }
    EXPECT_EQ(output + errors, "abab\noops\n");
    EXPECT_EQ(child.exitReason().english(), "exited with status 3 before the end of the run");
}

TEST(OperatingSystem, AChildEndsWithItsOwner) {
    std::string output, errors;
    {
        ChildProcess child({"sh", "-c", "echo $$; exec sleep 999"});
        while (!output.ends_with('\n') && child.exitReason().empty()) {
            child.wait();
            child.exchange(output, errors);
        }
        EXPECT_EQ(::kill(std::stoi(output), 0), 0);
    }
    EXPECT_NE(::kill(std::stoi(output), 0), 0);
}

TEST(OperatingSystem, ANewFileRespectsTheMaskAndGoesWithItsFolder) {
    const mode_t old = ::umask(027);
    std::string path;
    {
        FreshFolder folder;
        ASSERT_TRUE(folder.create().ok());
        path = folder.path() + "/file";
        ASSERT_TRUE(writeFileAtomically(path, "text").ok());
        EXPECT_EQ(std::filesystem::status(path).permissions(), static_cast<std::filesystem::perms>(0640));
    }
    EXPECT_FALSE(std::filesystem::exists(path));
    EXPECT_EQ(::umask(old), 027U);
}

TEST(OperatingSystem, ALockNamesTheOtherMachineThatHeldItLately) {
    FreshFolder folder;
    ASSERT_TRUE(folder.create().ok());
    {
        const Result<FolderLock> first = FolderLock::take(folder.path(), "here");
        EXPECT_TRUE(first.value().holds());
        EXPECT_FALSE(FolderLock::take(folder.path(), "here").ok());
    }
    std::string holder;
    EXPECT_FALSE(FolderLock::take(folder.path(), "there", &holder).ok());
    EXPECT_EQ(holder, "here");
}

TEST(OperatingSystem, AnotherThreadReadsTheClockOfAThread) {
    const ThreadClock clock;
    for (const double begin = threadSeconds(); threadSeconds() < begin + 0.01;) {
    }
    double seen = 0;
    std::thread([&] { seen = clock.seconds(); }).join();
    EXPECT_GE(seen, 0.009);
}

}  // namespace loom::os_test
