#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <map>
#include <stdexcept>

#include "sim/features/ranks/real/thread_group.h"
#include "sim/parallel/processes/mpi_group.h"

namespace loom {
namespace {

using testing::HasSubstr;

void onThreadRanks(std::uint32_t ranks, const std::function<void(ProcessGroup&)>& work) {
    EXPECT_TRUE(runThreadGroup(ranks, work).ok());
}

std::optional<MpiLaunch> launchUnder(const std::map<std::string, std::string>& variables) {
    return findMpiLaunch([&](const char* name) { return variables.contains(name) ? variables.at(name).c_str() : nullptr; });
}

TEST(ProcessGroup, MessagesMatchByTagInTheOrderTheyWereSent) {
    const std::string large(100'000, 'x');
    onThreadRanks(2, [&](ProcessGroup& group) {
        if (group.rank() == 1) {
            group.send(0, ProcessGroup::kFirstClosedTag, "closed");
            group.send(0, 1, large);
            group.send(0, 2, "second");
            group.send(0, 1, "");
            return;
        }
        EXPECT_EQ(group.receive(1, 2).bytes, "second");
        EXPECT_EQ(group.receive().bytes, large);
        const Parcel last = group.receive();
        EXPECT_EQ(std::tuple(last.from, last.tag, last.bytes), std::tuple(1U, 1U, ""));
        EXPECT_FALSE(group.poll());
        EXPECT_EQ(group.receive(1, ProcessGroup::kFirstClosedTag).bytes, "closed");
    });
}

TEST(ProcessGroup, ASynchronousSendWaitsForItsReceive) {
    onThreadRanks(1, [](ProcessGroup& group) {
        const ProcessGroup::Request sending = group.startSend(0, 7, {}, true);
        EXPECT_FALSE(group.test(sending));
        EXPECT_EQ(group.receive().tag, 7U);
        EXPECT_TRUE(group.test(sending));
    });
}

TEST(ProcessGroup, BuffersGoRoundARingAndNobodyPassesABarrierEarly) {
    std::atomic<std::uint32_t> arrived{0};
    onThreadRanks(5, [&](ProcessGroup& group) {
        const std::uint32_t left = (group.rank() + 4) % 5;
        const std::vector<std::uint32_t> out(10'000, group.rank());
        std::vector<std::uint32_t> in(out.size());
        group.exchange((group.rank() + 1) % 5, std::as_bytes(std::span(out)), left, std::as_writable_bytes(std::span(in)), 0);
        EXPECT_EQ(in, std::vector(out.size(), left));
        ++arrived;
        group.barrier();
        EXPECT_EQ(arrived, 5U);
    });
}

TEST(ProcessGroup, AllLearnTheErrorOfTheLowestRank) {
    onThreadRanks(4, [](ProcessGroup& group) {
        EXPECT_EQ(group.broadcast(std::to_string(group.rank())), "0");
        const std::vector<std::string> all = group.gather(std::to_string(group.rank()));
        EXPECT_EQ(all, (group.rank() == 0 ? std::vector<std::string>{"0", "1", "2", "3"} : std::vector<std::string>{}));
        EXPECT_TRUE(group.agree(Done{}).ok());
        const Status mine = group.rank() < 2 ? Status(Done{}) : Error{"a.json", "3:4", Message("is cut short")};
        EXPECT_EQ(group.agree(mine).error().text(), "a.json:3:4: is cut short (on rank 2)");
    });
}

TEST(ProcessGroup, AThreadThatFailsLeavesNobodyWaiting) {
    const Status status = runThreadGroup(3, [](ProcessGroup& group) {
        if (group.rank() == 2) throw std::runtime_error("no memory");
        group.barrier();
        group.receive(2);
        EXPECT_TRUE(group.abandoned());
    });
    EXPECT_THAT(status.error().cause, HasSubstr("no memory"));
}

TEST(MpiLaunch, OnlyMpirunMakesARank) {
    EXPECT_FALSE(launchUnder({}));
    EXPECT_FALSE(launchUnder({{"SLURM_PROCID", "1"}, {"SLURM_NTASKS", "4"}, {"SLURM_ARRAY_TASK_ID", "3"}}));
    EXPECT_FALSE(launchUnder({{"PMI_RANK", "1"}, {"PMI_SIZE", "4"}, {"PMIX_RANK", "1"}}));
    EXPECT_EQ(launchUnder({{"PMI_RANK", "1"}, {"PMI_SIZE", "4"}, {"MPI_LOCALNRANKS", "2"}})->family, MpiLaunch::Family::mpich);

    std::map<std::string, std::string> variables{
        {"OMPI_COMM_WORLD_RANK", "3"}, {"OMPI_COMM_WORLD_SIZE", "4"}, {"OMPI_COMM_WORLD_LOCAL_SIZE", "2"}};
    const MpiLaunch launch = launchUnder(variables).value();
    EXPECT_EQ(std::tuple(launch.rank, launch.size, launch.ranksHere), std::tuple(3U, 4U, 2U));
    variables["CLUSTERLOOM_MPI"] = "off";
    EXPECT_FALSE(launchUnder(variables));
    variables.erase("CLUSTERLOOM_MPI");
    for (const char* rank : {"4", "-1", "", "1x"}) {
        variables["OMPI_COMM_WORLD_RANK"] = rank;
        EXPECT_FALSE(launchUnder(variables)) << rank;
    }
}

TEST(MpiLaunch, AMissingLibraryIsToldWithItsPackage) {
    EXPECT_THAT(joinMpiGroup({.libraries = {"/nowhere/libmpi.so.40"}}).error().cause, HasSubstr("apt install openmpi-bin"));
    EXPECT_THAT(joinMpiGroup({.libraries = {"libm.so.6"}}).error().cause, HasSubstr("is not the library"));
}

}  // namespace
}  // namespace loom
