#include <gmock/gmock.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <tuple>

#include "core/features/ranks/model/loop_folder.h"
#include "core/features/ranks/model/rank_job.h"
#include "core/features/ranks/model/rank_summary.h"
#include "core/workloads/registry.h"
#include "tests/core/features/ranks/model/rank_lines.h"

namespace loom {
namespace {

using test::rankLines;
using testing::HasSubstr;

std::vector<RankOperation> unrolledRank(const std::vector<RankOperation>& operations) {
    std::vector<RankOperation> out;
    std::vector<std::pair<std::size_t, double>> loops;  // where each begins, and its rounds left
    for (std::size_t at = 0; at < operations.size(); ++at) {
        if (operations[at].kind == RankOperation::Kind::repeat)
            loops.emplace_back(at, operations[at].amount);
        else if (operations[at].kind != RankOperation::Kind::end)
            out.push_back(operations[at]);
        else if (--loops.back().second > 0)
            at = loops.back().first;
        else
            loops.pop_back();
    }
    return out;
}

std::shared_ptr<const RankPrograms> generatedRanks(const std::string& text, std::uint32_t ranks) {
    return *(*buildJob(*parseSpec(text), {})->get<RankJob>())->programs(ranks);
}

RC_GTEST_PROP(LoopFolder, UnrolledIsWhatWentIn, ()) {
    LoopFolder folder(true);
    std::vector<RankOperation> added;
    for (int stretches = *rc::gen::inRange(1, 6); stretches > 0; --stretches) {
        const auto body = *rc::gen::resize(8, rc::gen::container<std::vector<int>>(rc::gen::resize(100, rc::gen::inRange(1, 4))));
        const int times = *rc::gen::resize(100, rc::gen::inRange(1, 6));
        const bool told = *rc::gen::arbitrary<bool>();
        if (told) folder.openLoop();
        for (int round = 0; round < times; ++round)
            for (const int amount : body) {
                added.push_back({.amount = static_cast<double>(amount)});
                if (!told || round == 0) folder.add(added.back());
            }
        if (told) folder.closeLoop(times);
    }
    RC_ASSERT(unrolledRank(folder.operations()) == added);
    RC_ASSERT(folder.length() == static_cast<double>(folder.operations().size()));
}

TEST(RankText, RanksTakeTheirOwnWayThroughOneText) {
    const std::string text = R"(
        let right = (rank + 1) % size   # a comment
        if rank == 0
          ssend 2 KiB to right tag 3
        elif rank == size - 1
          recv 2 KiB from any tag any; compute 1.5 Gflop
        else
          sendrecv 2^rank to right from none
        end
        MPI_Bcast 1 MB / size algorithm binomial root size - 1
        compute 1 GB / (10 GB/s) if rank > 0 else 0)";
    EXPECT_EQ(rankLines(text, 0, 4), "ssend 2048 to 1 #3; broadcast 250000 root 3 binomial");
    EXPECT_EQ(rankLines(text, 2, 4), "send 4 to 3 r0; wait r0; broadcast 250000 root 3 binomial; compute 0.1");
    EXPECT_EQ(rankLines(text, 3, 4), "recv any #any; flop 1500000000; broadcast 250000 root 3 binomial; compute 0.1");
}

TEST(RankText, IsToldFromOtherTexts) {
    EXPECT_EQ(rankFormatOf("# a ring\ncomptue 1 s\nbarrier"), RankFormat::text);
    EXPECT_EQ(rankFormatOf("for i = 1, 3 do\n  mpi.barrier()\nend"), RankFormat::lua);
    EXPECT_EQ(rankFormatOf("local work = mpi.compute\nwork(1)"), RankFormat::lua);
    EXPECT_EQ(rankFormatOf("# as mpi.send(1, 8)\nbarrier # mpi.barrier()"), RankFormat::text);
    EXPECT_EQ(rankFormatOf("-- as mpi.send(1, 8)\nfunction plan() end"), std::nullopt);
    for (const char* other :
         {"function plan()\nfor t = 1, 3 do\nif t then\nend end end", "const a = {};", "save the date\nand come\nto us"})
        EXPECT_EQ(rankFormatOf(other), std::nullopt) << other;
}

TEST(RankText, OperatorsAreThoseOfPython) {
    for (const auto& [expression, value] : std::map<std::string, std::string>{{"-1 % 4", "3"},
                                                                              {"7 // 2 * 2", "6"},
                                                                              {"10 + -2^2", "6"},
                                                                              {"2^3^2", "512"},
                                                                              {"10 - 3 - 2", "5"},
                                                                              {"not 1 == 2 and 3", "1"},
                                                                              {"ceil(log2(9)) + xor(5, 1)", "8"},
                                                                              {"1 if 0 else 2 if 0 else 3", "3"}})
        EXPECT_EQ(rankLines("send " + expression + " to 0", 0, 1), "send " + value + " to 0") << expression;
}

TEST(RankText, EqualRoundsAreOneRepeat) {
    EXPECT_EQ(rankLines("for x = 0 to 0.3 by 0.1; compute 1s; end", 0, 1), "repeat 4; compute 1; end");
    EXPECT_EQ(rankLines("repeat 1e12; all-reduce 8; save; end", 0, 2), "repeat 1000000000000; all-reduce 8; save; end");
    EXPECT_EQ(rankLines("for i = 1 to 30; compute 1s; if i % 10 == 0; save; end; end", 0, 1),
              "repeat 3; repeat 10; compute 1; end; save; end");
    EXPECT_EQ(rankLines("repeat 1e9; wait a; ibarrier as a; end", 0, 2),
              "barrier 0 r0; repeat 999999999; wait r0; barrier 0 r0; end; waitall");
}

TEST(RankText, RoundsThatDifferAreRunEach) {
    EXPECT_EQ(rankLines("repeat 2; isend 1 to 0 as a; end; irecv from 0; wait a", 0, 1),
              "send 1 to 0 r0; send 1 to 0 r1; recv 0 r2; wait r0; wait r1; waitall");
    const auto drawn = [](std::uint64_t seed, std::uint32_t rank) {
        return rankLines(makeRankJob("repeat 3; compute random() * 1s; end", {.seed = seed}), rank, 2);
    };
    EXPECT_THAT(drawn(1, 0), testing::Not(HasSubstr("repeat")));
    EXPECT_EQ(drawn(1, 0), drawn(1, 0));
    EXPECT_NE(drawn(1, 0), drawn(1, 1));
    EXPECT_NE(drawn(1, 0), drawn(2, 0));
}

TEST(RankText, ASplitOrdersByKey) {
    const Result<RankJob> job = makeRankJob(R"(
        split half color rank // 3 key -rank
        split pair color 0 if rank(half) < 2 else none in half
        if rank(half) == 0; send size(pair) to 1 in pair; end)",
                                            {});
    const auto programs = *job->programs(6);
    std::vector<std::vector<std::uint32_t>> groups = programs->groups;
    EXPECT_THAT(groups, testing::UnorderedElementsAreArray(
                            std::vector<std::vector<std::uint32_t>>{{0, 1, 2, 3, 4, 5}, {2, 1, 0}, {5, 4, 3}, {2, 1}, {5, 4}}));
    const RankOperation& send = programs->ranks[5].at(0);
    EXPECT_EQ(send.peer, 4U);
    EXPECT_THAT(groups[send.group], testing::ElementsAre(5, 4));
}

TEST(RankText, MistakesAreNamedWithTheirPlace) {
    for (const auto& [text, error] : std::map<std::string, std::string>{
             {"barrier\n  allredcue 8", "2:3: unknown statement 'allredcue'; did you mean 'allreduce'?"},
             {"let left = 1\nrecv from lft", "2:11: unknown name 'lft'; did you mean 'left'?"},
             {"send 8 B", "1:9: expected 'to', found the end of the line"},
             {"send to 1", "1:6: expected a size"},
             {"send 8 to rank + 1", "1:1: rank 1: there is no rank 2; the ranks are 0 to 1"},
             {"compute 5", "1:9: rank 0: expected a time or work"},
             {"compute 1s + 1MB", "1:12: rank 0: the units of 1 s and 1 MB are incompatible"},
             {"compute 5 parsecs", "1:9: '5 parsecs' is not a quantity"},
             {"compute 1s / rank", "1:12: rank 0: division by zero"},
             {"repeat 2\nbarrier", "1:1: 'repeat' has no 'end'"},
             {"barrier\nend", "2:1: 'end' has no"},
             {"if rank = 0\nend", "1:9: 'equal' is written =="},
             {"ibarrier as done; wait dome", "1:24: no call has 'as dome'; did you mean 'done'?"},
             {"scan 8 algorithm bruck", "1:18: scan has no algorithm 'bruck'"},
             {"if rank == 0; split a color 0; end",
              "1:15: rank 0: all ranks of a communicator must split it, and rank 1 does not"},
             {"for i = 0 to 1e15; barrier; end", "1:1: rank 0: the ranks make more than 200 million calls"},
             {"compute " + std::string(200, '(') + "1", "the expression is nested too deeply"}})
        EXPECT_THAT(rankLines(text, 0, 2), HasSubstr(error)) << text;
}

TEST(RankText, ConstantsCanBeReplaced) {
    for (const char* text : {"const pause = 1 ms; compute pause", "mpi.compute(mpi.const('pause', '1 ms'))"}) {
        const auto with = [&](const std::string& name, const std::string& value) {
            return rankLines(makeRankJob(text, {.constants = {{name, value}}}), 0, 1);
        };
        EXPECT_EQ(with("pause", "2min"), "compute 120");
        EXPECT_EQ(with("pause", "3"), "compute 3");
        EXPECT_THAT(with("pause", "1MB"), HasSubstr("cannot be set to 1 MB"));
        EXPECT_THAT(with("paus", "1"), HasSubstr("paus"));
    }
}

TEST(RankLua, GivesWhatTheTextGives) {
    const std::string text = R"(
        split row color rank // 2 key -rank
        repeat 500
          irecv from any tag 4 as a; issend 1 kB to (rank + 1) % size tag 4 as a
          compute 2 Gflop; wait a
          reduce 8 root 1 in row algorithm binomial
          sendrecv rank(row) to 0 from none; save
        end)";
    const std::string round = R"(
          local requests = {mpi.irecv(mpi.ANY, {tag = 4}), mpi.issend((mpi.rank + 1) % mpi.size, "1 kB", {tag = 4})}
          mpi.work(2e9); mpi.wait(requests)
          mpi.reduce(8, {root = 1, comm = row, algorithm = "binomial"})
          mpi.sendrecv(0, mpi.NONE, row.rank); mpi.save()
        end)";
    const std::string split = "local row = mpi.split(mpi.rank // 2, -mpi.rank) ";
    EXPECT_THAT(rankLines(text, 2, 4), testing::StartsWith("repeat 500; recv any #4 r0; ssend 1000 to 3 #4 r1; flop"));
    EXPECT_EQ(rankLines(split + "for step = 1, 500 do" + round, 2, 4), rankLines(text, 2, 4));
    EXPECT_EQ(rankLines(split + "mpi.times(500, function()" + round + ")", 2, 4), rankLines(text, 2, 4));
}

TEST(RankLua, RoundsThatChangeAVariableAreRunEach) {
    for (const char* script :
         {"local n = 0 mpi.times(3, function() n = n + 1 mpi.compute(n) end)",
          "n = 0 mpi.times(3, function() n = n + 1 mpi.compute(n) end)",
          "local t = {} mpi.times(3, function() t[#t + 1] = 1 mpi.compute(#t) end)",
          "local n = 0 local function up() n = n + 1 return n end mpi.times(3, function() mpi.compute(up()) end)"})
        EXPECT_EQ(rankLines(script, 0, 1), "compute 1; compute 2; compute 3") << script;
    EXPECT_EQ(rankLines("mpi.times(1e9, function() seconds, made = 2, {} mpi.compute(seconds) end)", 0, 1),
              "repeat 1000000000; compute 2; end");
}

TEST(RankLua, MistakesAreNamedWithTheirLine) {
    for (const auto& [script, error] : std::map<std::string, std::string>{
             {"mpi.barrier()\nmpi.sned(1, 8)", "2: rank 0: unknown member of mpi 'sned'; did you mean 'send'?"},
             {"mpi.send(mpi.rank + 1, 8)", "1: rank 1: there is no rank 2"},
             {"mpi.send(1, 8, {tga = 1})", "unknown option 'tga'"},
             {"mpi.send(1)", "expected a size in bytes"},
             {"mpi.wait(3)", "the request is not open"},
             {"mpi.barrier{comm = {}}", "expected a communicator"},
             {"mpi.times(2, function()\n\nmpi.recv(7) end)", "3: rank 0: there is no rank 7"},
             {"mpi.times(2, function()\nlocal x = nil + 1 end)", "2: rank 0: attempt to perform arithmetic"},
             {"pcall(mpi.recv, 7) mpi.barrier()", "there is no rank 7"},
             {"mpi.barrier() io.open('x')", "nil value (global 'io')"}})
        EXPECT_THAT(rankLines(script, 0, 2), HasSubstr(error)) << script;
}

TEST(RankGenerators, EveryMessageHasItsReceive) {
    for (const char* text : {"stencil[dimensions=1,periodic=false,steps=2]", "stencil[dimensions=3,exchange=overlapped,steps=2]",
                             "stencil[steps=1]", "wavefront[sweeps=3,blocks=2]", "ping-pong[repeat=2]"})
        for (const std::uint32_t ranks : {1U, 2U, 7U, 12U}) {
            std::map<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>, int> open;
            const auto programs = generatedRanks(text, ranks);
            for (std::uint32_t rank = 0; rank < ranks; ++rank)
                for (const RankOperation& operation : unrolledRank(programs->ranks[rank])) {
                    if (operation.kind == RankOperation::Kind::send) ++open[{rank, operation.peer, operation.tag}];
                    if (operation.kind == RankOperation::Kind::receive) --open[{operation.peer, rank, operation.tag}];
                }
            EXPECT_THAT(open, testing::Each(testing::Pair(testing::_, 0))) << text << ranks;
            EXPECT_EQ(open.empty(), ranks == 1);
        }
}

TEST(RankGenerators, AGridHasTheFacesOfItsShape) {
    // 4 x 3 x 2 has 3 * 6 + 2 * 8 + 1 * 12 inner faces, each crossed both ways.
    EXPECT_EQ(summariseRanks(*generatedRanks("stencil[dimensions=3,periodic=false,steps=1e9]", 24)).messages, 2 * 46 * 1e9);
}

TEST(RankGenerators, SavePointsBetweenRareReductionsAreOneRepeat) {
    const RankSummary sum = summariseRanks(*generatedRanks("stencil[steps=1e9,reduce-every=1e8,save-every=1]", 4));
    EXPECT_EQ(sum.savePoints, 1e9);
    EXPECT_EQ(sum.collectives, 10);
}

RC_GTEST_PROP(RankGenerators, AStencilReducesAndSavesAtItsSteps, ()) {
    const auto below = [](int end) { return *rc::gen::resize(100, rc::gen::inRange(0, end)); };
    const int steps = 1 + below(60), reduce = below(9), save = below(9);
    std::string expected, made;
    for (int step = 1; step <= steps; ++step)
        expected += std::string("c") + (reduce > 0 && step % reduce == 0 ? "r" : "") + (save > 0 && step % save == 0 ? "s" : "");
    const auto programs = generatedRanks("stencil[steps=" + std::to_string(steps) + ",reduce-every=" + std::to_string(reduce) +
                                             ",save-every=" + std::to_string(save) + "]",
                                         1);
    for (const RankOperation& operation : unrolledRank(programs->ranks[0]))
        made += operation.kind == RankOperation::Kind::save ? 's' : operation.kind == RankOperation::Kind::collective ? 'r' : 'c';
    RC_ASSERT(made == expected);
}

}  // namespace
}  // namespace loom
