// A farm gives the same results on threads, over ranks and in shards, and makes no kept run again.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <stdexcept>
#include <thread>

#include "core/base/packed_fields.h"
#include "sim/features/ranks/real/thread_group.h"
#include "sim/features/studies/farm/rank_dispatch.h"
#include "sim/features/studies/farm/results_folder.h"
#include "sim/features/studies/farm/run_farm.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

const FarmStudy kStudy{"key", "1", "", {"sweep"}};

// Run i gives i squared.
struct Squares {
    explicit Squares(std::size_t count) : values(count) {}
    FarmedRuns runs(bool neededByAll = false) {
        return {values.size(),
                [this] {
                    return [this](std::size_t run) {
                        before(run);
                        values[run] = run * run;
                        ++simulated;
                        return true;
                    };
                },
                [](std::size_t run) {
                    return RunName{"cell " + std::to_string(run / 3), run % 3};
                },
                [this](std::size_t run) {
                    return PackedRun{packFields(values[run]), 1, {}};
                },
                [this](std::size_t run, std::string_view bytes) { return unpackFields(bytes, values[run]); },
                neededByAll};
    }
    [[nodiscard]] bool areRight() const {
        for (std::size_t run = 0; run < values.size(); ++run)
            if (values[run] != run * run) return false;
        return true;
    }
    std::vector<std::size_t> values;
    std::atomic<std::size_t> simulated{0};
    std::function<void(std::size_t)> before = [](std::size_t) {};
};

FarmTally farmInto(ResultsFolder results, const FarmedRuns& runs, const FarmStudy& study = kStudy) {
    RunFarm farm({.threads = 2, .results = &results});
    Progress progress;
    EXPECT_TRUE(farm.open(study).ok());
    EXPECT_TRUE(farm.run(runs, progress).ok());
    return farm.tally();
}

TEST(Farm, EveryRunIsInOneShardAndShardsDifferByAtMostOne) {
    for (const std::uint32_t count : {1U, 2U, 7U, 64U}) {
        std::vector<int> owners(1000);
        for (std::uint32_t number = 1; number <= count; ++number) {
            std::size_t own = 0;
            for (std::size_t run = 0; run < owners.size(); ++run)
                if (FarmShard{number, count}.has(run)) own += ++owners[run];
            EXPECT_NEAR(static_cast<double>(own), 1000.0 / count, 1);
        }
        EXPECT_EQ(std::ranges::count(owners, 1), 1000);
    }
}

TEST(Farm, ShardsCountFromZeroOrOne) {
    EXPECT_EQ(parseShard("0/8")->text(), "8/8");
    EXPECT_EQ(parseShard(" 3 / 8")->text(), "3/8");
    for (const char* bad : {"", "3", "/8", "9/8", "-1/8", "1/0", "1/2/3", "1/99999999999"})
        EXPECT_FALSE(parseShard(bad).ok()) << bad;
}

TEST(Farm, ASecondStartDoesTheRest) {
    const ScratchFolder folder;
    EXPECT_EQ(farmInto({folder.path(), {2, 3}}, Squares(30).runs()).simulated, 10U);
    Squares all(33);
    const FarmTally tally = farmInto({folder.path(), {}}, all.runs());
    EXPECT_EQ(tally.reused, 10U);
    EXPECT_EQ(all.simulated, 23U);
    EXPECT_TRUE(all.areRight());
    EXPECT_EQ(farmInto({folder.path(), {}}, Squares(33).runs(), {"other", "1", "", {}}).reused, 0U);
}

TEST(Farm, ChangedRowsAndBrokenFilesAreMadeAgain) {
    const ScratchFolder folder;
    farmInto({folder.path(), {}}, Squares(6).runs());
    ASSERT_TRUE(SqliteFile::share(folder.path() / "shard-1-of-1.sqlite", false)
                    ->run("UPDATE runs SET result = x'0100000000000000' WHERE cell = 'cell 1'")
                    .ok());
    folder.write("broken.sqlite", std::string(5000, 'x'));
    ResultsFolder results(folder.path(), {});
    results.refresh(kStudy);
    EXPECT_THAT(results.warnings(), ElementsAre(HasSubstr("broken.sqlite")));
    Squares again(6);
    EXPECT_EQ(farmInto({folder.path(), {}}, again.runs()).simulated, 3U);
    EXPECT_TRUE(again.areRight());
}

TEST(Farm, ShardsOfASearchShareItsRounds) {
    const ScratchFolder folder;
    Squares first(40), second(40);
    {
        const std::jthread other([&] { farmInto({folder.path(), {2, 2}}, second.runs(true)); });
        farmInto({folder.path(), {1, 2}}, first.runs(true));
    }
    EXPECT_TRUE(first.areRight());
    EXPECT_TRUE(second.areRight());
}

TEST(Farm, AllRanksLearnWhatAllNeedAndNoRunIsMadeTwice) {
    std::atomic<std::size_t> simulated{0}, right{0};
    const auto work = [&](ProcessGroup& group) {
        RunFarm farm({.threads = 1, .ranks = &group});
        EXPECT_TRUE(farm.open(kStudy).ok());
        for (const std::size_t count : {100U, 1U}) {
            Squares squares(count);
            Progress progress;
            EXPECT_TRUE(farm.run(squares.runs(true), progress).ok());
            simulated += squares.simulated;
            right += squares.areRight() ? 1 : 0;
        }
    };
    ASSERT_TRUE(runThreadGroup(4, work).ok());
    EXPECT_EQ(simulated, 101U);
    EXPECT_EQ(right, 8U);
}

TEST(Farm, TheErrorOfOneRankEndsAll) {
    std::atomic<bool> failed{false};
    const auto work = [&](ProcessGroup& group) {
        Squares squares(50);
        squares.before = [&](std::size_t) {
            if (group.rank() == 0) return failed.wait(false);
            failed = true;
            failed.notify_all();
            throw std::runtime_error("no memory");
        };
        Progress progress;
        const Status status = RunFarm({.threads = 1, .ranks = &group}).run(squares.runs(), progress);
        if (group.rank() == 0)
            EXPECT_EQ(status.ok() ? "" : status.error().text(), "rank 1: out of resources: no memory");
        else
            EXPECT_TRUE(progress.cancelled());
    };
    EXPECT_TRUE(runThreadGroup(2, work).ok());
}

TEST(Farm, NoRankWaitsForOneThatHasLeftARoundEarlier) {
    for (const std::uint32_t early : {0U, 2U}) {
        const auto work = [early](ProcessGroup& group) {
            RunFarm farm({.threads = 1, .ranks = &group});
            Progress progress;
            for (int round = 0; group.rank() == early ? round < 1 : !progress.cancelled(); ++round)
                EXPECT_TRUE(farm.run(Squares(20).runs(true), progress).ok());
            if (!farm.tally().cancelled) endRankDispatch(group);
        };
        EXPECT_TRUE(runThreadGroup(3, work).ok());
    }
}

TEST(Farm, RanksWithOtherInputsAreRefused) {
    const auto work = [](ProcessGroup& group) {
        const Status opened = RunFarm({.ranks = &group}).open({group.rank() == 2 ? "other" : "key", "1", "", {}});
        EXPECT_THAT(opened.ok() ? "" : opened.error().text(), HasSubstr("differ from those of rank 0"));
    };
    EXPECT_TRUE(runThreadGroup(3, work).ok());
}

TEST(PackedFields, EveryCutOfTheBytesIsNoticed) {
    std::vector<std::pair<std::string, double>> list{{"a", 0.1}, {"", -0.0}}, read;
    const std::string bytes = packFields(list);
    ASSERT_TRUE(unpackFields(bytes, read));
    EXPECT_EQ(read, list);
    for (std::size_t size = 0; size < bytes.size(); ++size) EXPECT_FALSE(unpackFields(bytes.substr(0, size), read));
    EXPECT_FALSE(unpackFields(bytes + "x", read));
    EXPECT_FALSE(unpackFields(std::string(16, '\xff'), read));
}

}  // namespace
}  // namespace loom::test
