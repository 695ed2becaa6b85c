// Traces, and the way of programs and traces through scenarios and saved runs.
#include <gmock/gmock.h>
#include <otf2/otf2.h>

#include <filesystem>

#include "core/files/runfile/load_scenario.h"
#include "core/files/runfile/run_file.h"
#include "core/import/importer.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/variation.h"
#include "tests/core/features/ranks/model/rank_lines.h"
#include "tests/support/run_command.h"
#include "tests/support/system_run.h"

namespace loom {
namespace {

using test::rankLines;
using testing::HasSubstr;

// The lines are those that smpirun -trace-ti of SimGrid 3.32 wrote for calls of known sizes on three ranks.
std::string firstOfThree(const std::string& lines) { return rankLines(lines + "\n1 init\n2 init\n", 0, 3); }

TEST(SimgridTrace, MessagesHaveTheSizeOfTheirDatatype) {
    EXPECT_EQ(firstOfThree("0 init\n0 irecv 2 7 1000 0\n0 isend 1 7 1000 0\n0 wait 0 1 7\n0 wait 2 0 7\n0 Ssend 1 9 10 1\n"
                           "0 send -333 9 10 1\n0 recv -333 -444 10 1\n0 sendRecv 11 1 12 2 5 5\n0 compute 5e8\n0 finalize"),
              "recv 2 #7 r0; send 8000 to 1 #7 r1; wait r1; wait r0; ssend 40 to 1 #9; recv any #any; "
              "recv 2 r0; send 44 to 1 r1; wait r0; wait r1; flop 500000000");
}

TEST(SimgridTrace, CollectivesHaveTheSizeOfTheWholeBuffer) {
    EXPECT_EQ(firstOfThree("0 bcast 100 1 0\n0 reduce 101 5 2 0\n0 exscan 104 0 1\n0 gather 5 1 1 -1\n0 scatter 0 6 1 -1 1\n"
                           "0 alltoall 108 108 1 1\n0 allgatherv 10 10 20 30 1 1\n0 reducescatter 10 20 30 0 1\n"
                           "0 iallreduce 109 0 1\n0 wait -333 -333 -4446"),
              "broadcast 800 root 1; reduce 808 root 2; flop 5; scan 416; gather 60 root 1; scatter 72 root 1; all-to-all 1296; "
              "all-gather 240; reduce-scatter 240; all-reduce 436 r0; wait r0");
    EXPECT_EQ(firstOfThree("0 gatherv 10 0 0 0 1 1 1\n0 alltoallv 30 10 20 0 30 10 0 10 1 1"),
              "send 40 to 1 @1; recv 2 @1 r0; send 80 to 1 @1 r1; wait r0; wait r1");
}

TEST(SimgridTrace, AnOpenSenderIsAnybodyOnlyIfAMessageIsLeft) {
    EXPECT_EQ(firstOfThree("0 irecv -333 9 2 1\n0 wait -333 0 9\n0 barrier"), "barrier 0");
    EXPECT_EQ(firstOfThree("0 irecv -333 9 2 1\n0 wait -333 0 9\n1 send 0 9 2 1"), "recv any #9 r0; wait r0");
}

TEST(SimgridTrace, OldTracesHaveNoTags) {
    EXPECT_EQ(firstOfThree("0 init 1\n0 Isend 1 1e3\n0 Irecv 2 5 1\n0 wait\n0 allReduce 5 7\n0 waitAll"),
              "send 8000 to 1 r0; recv 2 r1; wait r1; all-reduce 40; flop 7; waitall");
    EXPECT_EQ(firstOfThree("0 send 1 3 1e6"), "send 1000000 to 1 #3");
}

TEST(SimgridTrace, MistakesAreNamedWithTheirLine) {
    EXPECT_EQ(firstOfThree("0 init\n0 barier"), "2: unknown action 'barier'; did you mean 'barrier'?");
    EXPECT_EQ(firstOfThree("0 send 3 0 1 1"), "1: there is no rank 3; the ranks are 0 to 2");
    EXPECT_EQ(firstOfThree("0 bcast 1 0 77"), "1: there is no datatype '77'");
    EXPECT_THAT(rankLines("0 send 1 1e6", 0, 1), HasSubstr("open the file that lists them"));
    EXPECT_THAT(rankLines("1 init", 0, 2), HasSubstr("rank 0 has no line"));
}

// SimGrid 3.32 gave this time with smpirun -replay on a cluster of the same links, with network/model:CM02, crosstraffic:0,
// TCP-gamma:0 and smpi/allreduce:rdb.
TEST(SimgridTrace, AReplayTakesAsLongAsInSimgrid) {
    std::string lines;
    for (int rank = 0; rank < 4; ++rank)
        for (int step = 0; step < 10; ++step)
            for (const std::string& action : std::vector<std::string>{
                     "irecv " + std::to_string((rank + 3) % 4) + " 1 125000 0",
                     "isend " + std::to_string((rank + 1) % 4) + " 1 125000 0",
                     "compute " + std::to_string(1 + (7 * rank + 3 * step) % 12) + "e6", "waitall 2", "allreduce 1 0 0"})
                lines += std::to_string(rank) + " " + action + "\\n";
    const RunPtr run = test::checkedRun(R"({"clusterloom": 1, "platform": "star[nodes=4,bandwidth=1Gbps,latency=50us]",
        "workload": {"program": ")" + lines +
                                        "\"}}");
    EXPECT_NEAR(run->trace->end().seconds(), 0.107004, 1e-5);
}

// Two ranks at the locations 7 and 9, with a clock of milliseconds. Communicator 1 has them in reverse.
class Otf2Sample {
public:
    explicit Otf2Sample(const std::filesystem::path& folder) {
        static constexpr OTF2_FlushCallbacks kFlush{
            [](void*, OTF2_FileType, OTF2_LocationRef, void*, bool) -> OTF2_FlushType { return OTF2_FLUSH; }, nullptr};
        archive_ = OTF2_Archive_Open(folder.c_str(), "traces", OTF2_FILEMODE_WRITE, OTF2_CHUNK_SIZE_MIN, OTF2_CHUNK_SIZE_MIN,
                                     OTF2_SUBSTRATE_POSIX, OTF2_COMPRESSION_NONE);
        OTF2_Archive_SetFlushCallbacks(archive_, &kFlush, nullptr);
        OTF2_Archive_SetSerialCollectiveCallbacks(archive_);
        OTF2_Archive_OpenEvtFiles(archive_);
        for (const std::uint32_t rank : {0U, 1U}) writeRank(rank);
        OTF2_Archive_CloseEvtFiles(archive_);
        writeDefinitions();
        OTF2_Archive_Close(archive_);
    }

private:
    static constexpr const char* kRegions[]{"MPI_Init",      "MPI_Irecv", "MPI_Ssend",    "MPI_Wait",
                                            "MPI_Allreduce", "MPI_Bcast", "MPI_Sendrecv", "MPI_Finalize"};
    static constexpr std::uint64_t kLocations[]{7, 9};

    void writeRank(std::uint32_t rank) {
        OTF2_EvtWriter* out = OTF2_Archive_GetEvtWriter(archive_, kLocations[rank]);
        OTF2_RegionRef region = 0;
        const auto call = [&](OTF2_TimeStamp from, OTF2_TimeStamp to, const std::function<void(OTF2_TimeStamp)>& events) {
            OTF2_EvtWriter_Enter(out, nullptr, from, region);
            events(to);
            OTF2_EvtWriter_Leave(out, nullptr, to, region++);
        };
        const std::uint32_t other = 1 - rank;
        call(5, 100 + 10 * rank, [](auto) {});
        call(200, 201, [&](auto at) { OTF2_EvtWriter_MpiIrecvRequest(out, nullptr, at, 55); });
        call(201, 230, [&](auto at) { OTF2_EvtWriter_MpiSend(out, nullptr, at, other, 0, 3, 4096); });
        call(250, 260, [&](auto at) { OTF2_EvtWriter_MpiIrecv(out, nullptr, at, other, 0, 3, 4096, 55); });
        call(260, 270, [&](auto at) {
            OTF2_EvtWriter_MpiCollectiveEnd(out, nullptr, at, OTF2_COLLECTIVE_OP_ALLREDUCE, 0, UINT32_MAX, 160, 160);
        });
        call(270, 280, [&](auto at) {
            OTF2_EvtWriter_MpiCollectiveEnd(out, nullptr, at, OTF2_COLLECTIVE_OP_BCAST, 1, 0, 600 * rank, 300);
        });
        call(280, 290, [&](auto at) {
            OTF2_EvtWriter_MpiSend(out, nullptr, at, rank, 1, 0, 1'000'000);
            OTF2_EvtWriter_MpiRecv(out, nullptr, at, rank, 1, 0, 1'000'000);
        });
        call(300, 900, [](auto) {});
        OTF2_Archive_CloseEvtWriter(archive_, out);
    }

    void writeDefinitions() {
        OTF2_GlobalDefWriter* out = OTF2_Archive_GetGlobalDefWriter(archive_);
        OTF2_GlobalDefWriter_WriteClockProperties(out, 1000, 0, 900, 0);
        for (std::uint32_t id = 0; id < std::size(kRegions); ++id) {
            OTF2_GlobalDefWriter_WriteString(out, id, kRegions[id]);
            OTF2_GlobalDefWriter_WriteRegion(out, id, id, id, id, OTF2_REGION_ROLE_FUNCTION, OTF2_PARADIGM_MPI, 0, id, 0, 0);
        }
        for (const std::uint64_t location : kLocations)
            OTF2_GlobalDefWriter_WriteLocation(out, location, 0, OTF2_LOCATION_TYPE_CPU_THREAD, 0, 0);
        constexpr std::uint64_t kMembers[2][2]{{0, 1}, {1, 0}};
        OTF2_GlobalDefWriter_WriteGroup(out, 0, 0, OTF2_GROUP_TYPE_COMM_LOCATIONS, OTF2_PARADIGM_MPI, 0, 2, kLocations);
        for (const std::uint32_t id : {0U, 1U}) {
            OTF2_GlobalDefWriter_WriteGroup(out, id + 1, 0, OTF2_GROUP_TYPE_COMM_GROUP, OTF2_PARADIGM_MPI, 0, 2, kMembers[id]);
            OTF2_GlobalDefWriter_WriteComm(out, id, 0, id + 1, OTF2_UNDEFINED_COMM, 0);
        }
    }

    OTF2_Archive* archive_;
};

Result<RankJob> otf2JobIn(const std::filesystem::path& folder, const char* name = "traces.otf2") {
    const std::string path = (folder / name).string();
    return makeRankJob(*readContent(path), {.path = path, .read = [](const std::string& file) { return readContent(file); }});
}

TEST(Otf2Trace, TimeOutsideOfMpiIsComputing) {
    const test::ScratchFolder folder;
    const Otf2Sample sample(folder.path());
    const Result<RankJob> job = otf2JobIn(folder.path());
    EXPECT_EQ(rankLines(job, 1, 2),
              "compute 0.01; compute 0.09; recv 0 #3 r0; ssend 4096 to 0 #3; compute 0.02; wait r0; all-reduce 80; "
              "broadcast 300 @1; send 1000000 to 0 @1 r0; recv 0 @1; wait r0; compute 0.01");
    EXPECT_EQ(job->recordedSeconds, 0.2);
    EXPECT_THAT(rankLines(job, 0, 3), HasSubstr("recorded on 2 ranks"));
}

TEST(Otf2Trace, AMissingOrDamagedFileIsNamed) {
    const test::ScratchFolder folder;
    const Otf2Sample sample(folder.path());
    EXPECT_THAT(rankLines(otf2JobIn(folder.path(), "traces.def"), 0, 2), HasSubstr("open its anchor"));
    std::filesystem::remove(folder.path() / "traces/9.evt");
    EXPECT_THAT(rankLines(otf2JobIn(folder.path()), 0, 2), HasSubstr("9.evt"));
    std::filesystem::resize_file(folder.path() / "traces/7.evt", 60);
    EXPECT_THAT(rankLines(otf2JobIn(folder.path()), 0, 2), HasSubstr("7.evt: is cut off"));
    folder.write("traces.otf2", test::readFile(folder.path() / "traces.otf2").replace(49, 4, "\xFF\xFF\xFF\x7F"));
    EXPECT_THAT(rankLines(otf2JobIn(folder.path()), 0, 2), HasSubstr("damaged"));
}

TEST(RankScenario, ASavedRunKeepsAllFiles) {
    const test::ScratchFolder runs;
    const auto keeps = [&](const char* name, const std::function<void(const test::ScratchFolder&)>& write) {
        const std::string saved = (runs.path() / "run.loom").string();
        {
            const test::ScratchFolder folder;
            write(folder);
            const Result<ScenarioFile> file = loadScenarioFile((folder.path() / name).string());
            ASSERT_TRUE(file);
            const RunPtr run = test::checkedRun(formatScenario(seenFrom(*file, "")));
            ASSERT_TRUE(run && run->outcome == Outcome::finished) << name;
            ASSERT_TRUE(saveRun(*run, saved, ""));
        }
        const Result<ScenarioPtr> again = resolveScenario(*loadScenarioFile(saved));
        ASSERT_TRUE(again) << again.error().text();
        EXPECT_EQ((*again)->platform->nodeCount(), 2U);
        EXPECT_TRUE(loadRun(saved));
    };
    keeps("program", [](const test::ScratchFolder& folder) { folder.write("program", "ranks 2\nallreduce 1 MB"); });
    keeps("traces.otf2", [](const test::ScratchFolder& folder) { const Otf2Sample sample(folder.path()); });
    keeps("list", [](const test::ScratchFolder& folder) {
        for (const char* rank : {"a", "b"}) std::filesystem::create_directory(folder.path() / rank);
        folder.write("a/trace.txt", "0 send 1 0 10 1\n");
        folder.write("b/trace.txt", "1 recv 0 0 10 1\n");
        folder.write("list", "/another/machine/a/trace.txt\r\nb/trace.txt\r\n");
    });
}

ScenarioFile rankScenario(const std::string& members) { return *parseScenario("{\"clusterloom\": 1, " + members + "}", ""); }

TEST(RankScenario, AProgramTakesItsSystemAndAPlatformThatFollowsIt) {
    const ScenarioFile file = rankScenario(R"("workload": {"program": "ranks 6; const n = 1.5; compute n * 1s"})");
    EXPECT_EQ(file.system->name, "mpi");
    EXPECT_EQ(file.network.name, "max-min");
    EXPECT_EQ(*parseScenario(formatScenario(file), ""), file);
    const auto platformWith = [](const ScenarioFile& base, const std::vector<Setting>& settings) {
        return std::get<Spec>(ScenarioVariation(base).with(settings)->platform).text();
    };
    EXPECT_EQ(platformWith(file, {}), "star[nodes=6]");
    EXPECT_EQ(platformWith(file, {{"workload.ranks", "9"}, {"platform.cores", "2"}}), "star[nodes=9,cores=2]");
    EXPECT_EQ(platformWith(file, {{"workload.ranks", "3"}, {"platform.nodes", "6"}}), "star[nodes=6]");
    EXPECT_EQ(
        platformWith(rankScenario(R"("workload": "stencil[ranks=2]", "platform": "star[nodes=4]")"), {{"workload.ranks", "3"}}),
        "star[nodes=4]");
    const std::vector<Setting> longer{{"workload.constants.n", "4"}};
    EXPECT_EQ(test::checkedRun(formatScenario(*ScenarioVariation(file).with(longer)))->trace->end(), Time::fromSeconds(4));
}

TEST(RankScenario, RefusalsSayWhy) {
    const auto refusal = [](const ScenarioFile& file) { return resolveScenario(file).error().text(); };
    ScenarioFile scheduled = rankScenario(R"("workload": "ping-pong")");
    useScheduler(scheduled, {"heft", {}});
    EXPECT_THAT(refusal(scheduled), HasSubstr("runs under mpi and not under a scheduler"));
    EXPECT_THAT(refusal(rankScenario(R"("workload": {"program": ["save", "barier"]})")),
                HasSubstr("workload.program: line 2, column 1: unknown"));
    EXPECT_THAT(refusal(rankScenario(R"("workload": {"program": ["recv from 4"]})")),
                HasSubstr("workload.program: line 1, column 1: rank 0"));
}

}  // namespace
}  // namespace loom
