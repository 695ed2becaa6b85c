// Programs of ranks under MPI. Expected times are worked out from the model: on this star a message takes α + nβ alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "core/features/ranks/mpi/mailbox.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/path_split.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"
#include "tests/sim/features/ranks/mpi/mpi_runs.h"

namespace loom::test {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr double kNanosecond = 1e-9;

std::string twoRanks(const std::string& first, const std::string& second) {
    return "ranks 2\nif rank == 0\n" + first + "\nelse\n" + second + "\nend";
}

TEST(Mpi, AnEagerSenderDoesNotWait) {
    const RunPtr run = mpiRun(twoRanks("send 1000 B to 1\ncompute 3 s", "compute 2 s\nrecv from 0"));
    ASSERT_TRUE(run);
    EXPECT_EQ(mpiSeconds(run), 3);
    EXPECT_EQ(systemFigure(*run, "lateReceiverSeconds"), 0);
    EXPECT_NEAR(systemFigure(*run, "hiddenSeconds"), kMpiAlpha + 1000 * kMpiBeta, kNanosecond);
    EXPECT_THAT(mpiStory(*run), HasSubstr("within the eager limit of 131.1 kB"));
}

TEST(Mpi, ARendezvousWaitsForItsLateReceiverAndTheAnswer) {
    const RunPtr run = mpiRun(twoRanks("send 1 MB to 1\ncompute 3 s", "compute 2 s\nrecv from 0"));
    ASSERT_TRUE(run);
    EXPECT_NEAR(mpiSeconds(run), 2 + 2 * kMpiAlpha + 1e6 * kMpiBeta + 3, kNanosecond);
    EXPECT_EQ(systemFigure(*run, "lateReceiverSeconds"), 2);
    EXPECT_NEAR(mpiLaw(*run, "makespan"), mpiSeconds(run), kNanosecond);
    EXPECT_THAT(mpiStory(*run), HasSubstr("Late receiver: rank0 has waited 2 s for rank1"));
    EXPECT_THAT(mpiStory(*run, true), AllOf(HasSubstr("接收方迟到"), Not(HasSubstr("?"))));
}

TEST(Mpi, TheModeOverridesTheSize) {
    EXPECT_GT(mpiSeconds(mpiRun(twoRanks("ssend 8 B to 1\ncompute 3 s", "compute 2 s\nrecv from 0"))), 5);
    EXPECT_EQ(mpiSeconds(mpiRun(twoRanks("bsend 1 MB to 1\ncompute 3 s", "compute 2 s\nrecv from 0"))), 3);
}

TEST(Mpi, TheCriticalPathFollowsLateSenders) {
    const RunPtr run =
        mpiRun("ranks 3\nif rank > 0\nrecv from rank - 1\nend\ncompute 1 s\nif rank < 2\nsend 1000 B to rank + 1\nend");
    ASSERT_TRUE(run);
    std::vector<std::uint32_t> ranks;
    for (const ChainStep& step : criticalChain(*run)) ranks.push_back(step.task.value);
    EXPECT_THAT(ranks, ::testing::ElementsAre(0, 1, 2));
    const PathSplit split = pathSplitOf(*run);
    EXPECT_EQ(split[PathPart::computing].seconds(), 3);
    EXPECT_NEAR(split[PathPart::moving].seconds(), 2 * (kMpiAlpha + 1000 * kMpiBeta), kNanosecond);
    EXPECT_EQ(split.total(), run->trace->end());
    EXPECT_DOUBLE_EQ(computeMetrics(*run).busySeconds, 3);
    EXPECT_THAT(mpiStory(*run), HasSubstr("Late sender: rank1 has waited 1 s for rank0 to send 1 kB."));
}

// Culler et al. 1993: k messages take 2o + L + (k − 1) max(g, o).
TEST(Mpi, OverheadAndGapAreThoseOfLogP) {
    for (const double gap : {0.001, 0.005}) {
        const RunPtr run = mpiRun(twoRanks("repeat 20\nsend 0 B to 1\nend", "repeat 20\nrecv from 0\nend"),
                                  "overhead=2ms,gap=" + std::to_string(gap));
        ASSERT_TRUE(run);
        EXPECT_NEAR(mpiSeconds(run), 2 * 0.002 + kMpiAlpha + 19 * std::max(gap, 0.002), kNanosecond);
        EXPECT_NEAR(mpiLaw(*run, "makespan"), mpiSeconds(run), kNanosecond);
    }
}

TEST(Mpi, SizeFactorsAndCopiesPriceAMessage) {
    const std::string once = twoRanks("send 10 kB to 1", "recv from 0");
    EXPECT_NEAR(mpiSeconds(mpiRun(once, "sizeFactors=smpi")), 2.59299 * kMpiAlpha + 1e4 * kMpiBeta / 0.58729, 2 * kNanosecond);
    const std::string shared = "star[nodes=2,cores=2,bandwidth=1GBps,latency=5us]";
    EXPECT_NEAR(mpiSeconds(mpiRun(once, "copyLatency=1us,copyRate=10GBps", "{}", shared)), 2e-6, kNanosecond);
    EXPECT_NEAR(mpiSeconds(mpiRun(once, "mapBy=node", "{}", shared)), kMpiAlpha + 1e4 * kMpiBeta, kNanosecond);
}

TEST(Mpi, ACollectiveMeetsItsFormulaAndBlamesTheLast) {
    const RunPtr run = mpiRun("ranks 4\nif rank == 2\ncompute 1 s\nend\nallreduce 4 MB", "allReduce=ring");
    ASSERT_TRUE(run);
    const double ring = 6 * (kMpiAlpha + 1e6 * kMpiBeta);
    EXPECT_NEAR(mpiSeconds(run), 1 + ring, 1e-8);
    EXPECT_NEAR(mpiLaw(*run, "collectiveTime"), ring, 1e-8);
    EXPECT_NEAR(systemFigure(*run, "busBandwidth"), 1.5 * 4e6 / ring, 1e4);
    EXPECT_EQ(systemFigure(*run, "worstCulprit"), 2);
    EXPECT_NEAR(systemFigure(*run, "culpritSeconds"), 3, 0.01);
    EXPECT_DOUBLE_EQ(systemFigure(*run, "loadBalance"), 0.25);
    EXPECT_EQ(pathSplitOf(*run)[PathPart::computing].seconds(), 1);
    EXPECT_THAT(mpiStory(*run), HasSubstr("as a parameter of the system asks"));
}

TEST(Mpi, TheFormulaGivesAReceiveFromAnyRankTheEarliestMessage) {
    const RunPtr run = mpiRun(
        "ranks 3; if rank == 0; recv from any; compute 1 s; recv from any; else; compute (2 - rank) * 2 s; send 8 to 0; end");
    ASSERT_TRUE(run);
    EXPECT_NEAR(mpiLaw(*run, "makespan"), 2 + kMpiAlpha + 8 * kMpiBeta, 1e-8);
}

TEST(Mpi, TheFormulaFollowsAllStepsThatPassMessagesToEachOther) {
    for (const char* program :
         {"ranks 3; repeat 40; if rank == 0; recv from any; recv from any; else; compute rank * 1 ms; ssend 8 to 0; end; end",
          "ranks 2; if rank == 1; recv from 0; compute 5 us; "
          "end; repeat 40; if rank == 0; compute 1 ms; send 8 to 1; else; compute 1 us; recv from 0; end; end; "
          "if rank == 0; send 16 to 1; end"}) {
        const RunPtr run = mpiRun(program);
        ASSERT_TRUE(run);
        EXPECT_NEAR(mpiLaw(*run, "makespan"), mpiSeconds(run), 1e-6) << program;
    }
}

TEST(Mpi, RankZeroIsNamedWhenItIsTheCulprit) {
    const RunPtr run = mpiRun("ranks 2; barrier");
    ASSERT_TRUE(run);
    const std::vector<Figure> figures{{"worstCulprit", 0}, {"culpritSeconds", 1}};
    EXPECT_THAT(systemFigureTable(*run->scenario->system, 1, figures).table.texts(SIZE_MAX, {}),
                ::testing::Contains(::testing::ElementsAre("rank most waited for", "0", "", "", "")));
}

TEST(Mpi, AStoreRateWithoutBytesIsWarnedOf) {
    const RunPtr run = mpiRun("ranks 2; compute 1 s; save", "storeRate=1GBps");
    ASSERT_TRUE(run);
    EXPECT_THAT(run->scenario->system->warnings, ::testing::Contains(HasSubstr("set checkpointBytes")));
}

TEST(Mpi, ComputingHidesANonBlockingCollective) {
    const RunPtr run = mpiRun("ranks 4\niallreduce 4 MB as sum\ncompute 1 s\nwait sum");
    ASSERT_TRUE(run);
    EXPECT_EQ(mpiSeconds(run), 1);
    EXPECT_EQ(systemFigure(*run, "exposedSeconds"), 0);
    EXPECT_NEAR(systemFigure(*run, "hiddenSeconds"), systemFigure(*run, "collectiveTime"), kNanosecond);
}

// The mean of the greatest of p exponentials is the harmonic number H(p).
TEST(Mpi, ABarrierAmplifiesNoise) {
    const RunPtr run = mpiRun("ranks 4\nrepeat 200\ncompute 1 s\nbarrier\nend", "noise=0.1");
    ASSERT_TRUE(run);
    const double expected = 200 * (1 + 0.1 * (1 + 1 / 2.0 + 1 / 3.0 + 1 / 4.0));
    EXPECT_NEAR(mpiSeconds(run), expected, 3 * 0.12 * std::sqrt(200));
    EXPECT_NEAR(mpiLaw(*run, "makespan"), expected, 0.01);
}

std::string mistakeOf(const std::string& program, const std::string& settings = "", const std::string& failures = "{}") {
    const RunPtr run = mpiRun(program, settings, failures);
    return (run && run->outcome == Outcome::failed ? run->failure : Message()).english();
}

TEST(Mpi, HeadOnSendsDeadlockAboveTheEagerLimit) {
    const std::string program = "ranks 2\nsend 100 kB to 1 - rank\nrecv from 1 - rank";
    EXPECT_EQ(mistakeOf(program), "");
    EXPECT_THAT(
        mistakeOf(program, "library=openmpi,stops=1"),
        AllOf(HasSubstr("rank 0 waits in its send of 100 kB to rank 1 (line 2)"), HasSubstr("circle"), HasSubstr("eager limit")));
}

TEST(Mpi, TagsAndLinesOfMistakesAreTranslated) {
    const RunPtr run = mpiRun(twoRanks("send 8 B to 1 tag 1", "recv from 0 tag 2"), "", "{}");
    ASSERT_TRUE(run);
    EXPECT_THAT(run->failure.render({Language::chinese}), AllOf(HasSubstr("标签 2"), HasSubstr("第 5 行")));
}

TEST(Mpi, MistakesAreExplained) {
    EXPECT_THAT(mistakeOf(twoRanks("barrier", "allreduce 8 B")), AllOf(HasSubstr("barrier (line 3)"), HasSubstr("8 B (line 5)")));
    EXPECT_THAT(mistakeOf(twoRanks("barrier", "compute 1 s")), HasSubstr("but rank 1 has ended"));
    EXPECT_THAT(mistakeOf(twoRanks("bcast 8 B", "compute 1 s")), HasSubstr("rank 1 has not entered"));
    EXPECT_THAT(mistakeOf(twoRanks("send 8 B to 1", "compute 1 s")), HasSubstr("a message was never received"));
    EXPECT_THAT(mistakeOf(twoRanks("send 8 B to 1 tag 1", "recv from 0 tag 2")), HasSubstr("has another tag"));
    EXPECT_THAT(mistakeOf(twoRanks("save\nsend 8 B to 1", "recv from 0\nsave")), HasSubstr("at a checkpoint"));
}

// Against a list that is searched from its front.
RC_GTEST_PROP(Mailbox, TakesTheOldestThatMatches, ()) {
    Mailbox mailbox;
    std::vector<std::pair<Envelope, std::uint32_t>> messages, receives;
    const auto fits = [](const Envelope& pattern, const Envelope& message) {
        return pattern.group == message.group && (pattern.source == RankOperation::kAny || pattern.source == message.source) &&
               (pattern.tag == RankOperation::kAny || pattern.tag == message.tag);
    };
    std::uint32_t number = 0;
    for (const std::uint8_t bits :
         *rc::gen::container<std::vector<std::uint8_t>>(rc::gen::resize(100, rc::gen::arbitrary<std::uint8_t>()))) {
        const bool sends = (bits & 1U) != 0;
        Envelope envelope{bits >> 1U & 1U, bits >> 2U & 1U, bits >> 3U & 1U};
        if (!sends && (bits & 0x30U) == 0) envelope.source = RankOperation::kAny;
        if (!sends && (bits & 0xC0U) == 0) envelope.tag = RankOperation::kAny;
        auto& others = sends ? receives : messages;
        const auto found = std::ranges::find_if(
            others, [&](const auto& each) { return sends ? fits(each.first, envelope) : fits(envelope, each.first); });
        const std::optional<std::uint32_t> taken = sends ? mailbox.offer(envelope, ++number) : mailbox.ask(envelope, ++number);
        RC_ASSERT(taken.value_or(0) == (found == others.end() ? 0 : found->second));
        if (found == others.end())
            (sends ? messages : receives).emplace_back(envelope, number);
        else
            others.erase(found);
    }
    RC_ASSERT(mailbox.unreceived().size() == messages.size());
}

class MpiReuse : public ::testing::TestWithParam<std::pair<const char*, const char*>> {};

TEST_P(MpiReuse, GivesWhatEveryIterationGives) {
    const auto& [body, settings] = GetParam();
    const std::string program = std::string("ranks 4\ncompute rank * 3 us\nrepeat 41\n") + body + "\nend\nbarrier";
    const RunPtr reused = mpiRun(program, std::string(settings) + "reuse=true"),
                 whole = mpiRun(program, std::string(settings) + "reuse=false");
    ASSERT_TRUE(reused && whole);
    EXPECT_EQ(reused->trace->end(), whole->trace->end());
    EXPECT_LT(systemFigure(*reused, "simulatedSteps"), 25);
    for (const char* figure : {"messages", "collectives", "computingSeconds", "lateSeconds", "exposedSeconds", "culpritSeconds",
                               "messagesBytes", "checkpoints"})
        EXPECT_NEAR(systemFigure(*reused, figure), systemFigure(*whole, figure), 1e-6 * systemFigure(*whole, figure) + 1e-9)
            << figure;
    // A message that overlaps the next iteration of its sender does not do so where the reused ones begin.
    EXPECT_NEAR(systemFigure(*reused, "hiddenSeconds"), systemFigure(*whole, "hiddenSeconds"),
                systemFigure(*whole, "hiddenSeconds") * 2 / 41);
    EXPECT_NEAR(pathSplitOf(*reused)[PathPart::computing].seconds(), pathSplitOf(*whole)[PathPart::computing].seconds(), 1e-4);
}

INSTANTIATE_TEST_SUITE_P(
    Programs, MpiReuse,
    ::testing::Values(
        std::pair("compute (1 + rank) * 1 ms\nallreduce 1 MB", ""),
        std::pair("compute 1 ms\nsendrecv 1 kB to (rank + 1) % size from (rank + 3) % size", "overhead=1us,gap=3us,"),
        std::pair("irecv from (rank + 3) % size\nisend 1 MB to (rank + 1) % size\ncompute rank * 1 ms\nwaitall", ""),
        std::pair("if rank > 0\nrecv from rank - 1\nend\ncompute 1 ms\nif rank < 3\nsend 1 kB to rank + 1\nend", ""),
        std::pair("compute (1 + rank) * 1 ms\nbarrier\nsave", "checkpointTime=2ms,"),
        std::pair("compute 1 ms\nbarrier", "checkpointEvery=10,checkpointTime=2ms,")));

// Loops of any mix of sound exchanges end, also after a crash, and reuse changes their time by less than one iteration.
RC_GTEST_PROP(Mpi, ReuseKeepsTheTimeOfAnyLoop, ()) {
    const std::vector<std::string> pieces{"compute (1 + rank) * 100 us",
                                          "compute 1 ms",
                                          "barrier",
                                          "bcast 200 kB root 1",
                                          "iallreduce 1 kB",
                                          "reduce 8 B\nbarrier",
                                          "sendrecv 200 kB to (rank + 1) % size from (rank + 2) % size",
                                          "isend 1 kB to (rank + 2) % size tag 7\nirecv from any tag 7",
                                          "repeat 2\ncompute 50 us\nbarrier\nend",
                                          "waitall\nsave"};
    constexpr int kIterations = 16;
    std::string program = "ranks 3\nrepeat " + std::to_string(kIterations) + "\n";
    for (const std::string& piece : *rc::gen::container<std::vector<std::string>>(2, rc::gen::elementOf(pieces)))
        program += piece + "\n";
    program += "waitall\nend";
    const std::string settings =
        "checkpointTime=1ms,restart=1ms," + *rc::gen::element<std::string>("", "checkpointEvery=3,", "gap=20us,");
    const double reused = mpiSeconds(mpiRun(program, settings + "reuse=true")),
                 whole = mpiSeconds(mpiRun(program, settings + "reuse=false"));
    RC_ASSERT(whole >= 0);
    RC_ASSERT(std::abs(reused - whole) <= whole / kIterations);
    const std::string crash =
        R"({"crashes": [{"node": "n1", "at": )" + std::to_string(whole * *rc::gen::inRange(0, 10) / 10) + "}]}";
    RC_ASSERT(mpiSeconds(mpiRun(program, settings + "reuse=true", crash)) >= 0);
}

TEST(Mpi, ABillionIterationsAreAFew) {
    const RunPtr run = mpiRun("ranks 4\nrepeat 1000000000\ncompute 1 ms\nbarrier\nend");
    ASSERT_TRUE(run);
    EXPECT_NEAR(mpiSeconds(run), 1e9 * (1e-3 + 2 * kMpiAlpha), 1e-6);
    EXPECT_EQ(systemFigure(*run, "collectives"), 1e9);
}

TEST(Mpi, NoisyStepsAreReusedByTheirMean) {
    const RunPtr run = mpiRun("ranks 4\nrepeat 1000000\ncompute 1 s\nbarrier\nend", "noise=0.1,reuseTolerance=0.01");
    ASSERT_TRUE(run);
    EXPECT_LT(systemFigure(*run, "simulatedSteps"), 2000);
    EXPECT_LE(systemFigure(*run, "reuseError"), 0.01);
    EXPECT_NEAR(mpiSeconds(run) / mpiLaw(*run, "makespan"), 1, 0.03);
    EXPECT_NEAR(systemFigure(*run, "collectives"), 1e6, 1);
}

constexpr const char* kCrashAt25 = R"({"crashes": [{"node": "n1", "at": "25 s"}]})";

TEST(Mpi, ADeadRankTakesAllBackToTheSavePoint) {
    const RunPtr run = mpiRun("ranks 2\nrepeat 4\ncompute 10 s\nsave\nend", "checkpointTime=1s,restart=5s", kCrashAt25);
    ASSERT_TRUE(run);
    EXPECT_EQ(mpiSeconds(run), 25 + 5 + 2 * 11);
    const PathSplit split = pathSplitOf(*run);
    EXPECT_EQ(split[PathPart::computing].seconds(), 40);
    EXPECT_EQ(split[PathPart::recovering].seconds(), 5);
    EXPECT_EQ(split[PathPart::wasted].seconds(), 3 + 4);
    EXPECT_DOUBLE_EQ(computeMetrics(*run).busySeconds, 80);
    EXPECT_NEAR(computeMetrics(*run).wastedSeconds, 6, 1e-9);
}

TEST(Mpi, ASavePointKeepsMessagesThatAreNotReceivedYet) {
    for (const char* size : {"8 B", "1 MB"}) {
        const RunPtr run =
            mpiRun(std::string("ranks 2\nisend ") + size + " to 1 - rank\nsave\ncompute 30 s\nrecv from 1 - rank\nwaitall",
                   "checkpointTime=1s,restart=5s", kCrashAt25);
        EXPECT_NEAR(mpiSeconds(run), 25 + 5 + 30, 0.01) << size;
    }
}

TEST(Mpi, ARestartGoesOnFromASavePointAmongReusedSteps) {
    const std::string program = "ranks 2\nrepeat 400\ncompute 100 ms\nbarrier\nend";
    const std::string settings = "checkpointEvery=100,checkpointTime=1s,restart=5s";
    EXPECT_NEAR(mpiSeconds(mpiRun(program, settings, kCrashAt25)), 25 + 5 + 200 * (0.1 + kMpiAlpha) + 1, 1e-6);
}

TEST(Mpi, ASaveByRuleYieldsToMessagesThatCrossItsBorder) {
    const RunPtr run =
        mpiRun(twoRanks("repeat 5\nssend 8 B to 1\nend", "repeat 5\ncompute 1 s\nend\nfor i from 1 to 5\nrecv from 0\nend"),
               "checkpointEvery=1");
    ASSERT_TRUE(run);
    EXPECT_EQ(run->outcome, Outcome::finished) << run->failure;
}

TEST(Mpi, OneSlowOrPausedNodeHoldsUpAll) {
    const std::string program = "ranks 4\nrepeat 1000\ncompute 10 ms\nbarrier\nend";
    const double alone = mpiSeconds(mpiRun(program));
    EXPECT_NEAR(mpiSeconds(mpiRun(program, "", R"({"pauses": [{"node": "n2", "at": "3 s", "duration": "4 s"}]})")), alone + 4,
                0.011);
    const RunPtr slowed = mpiRun(program, "", R"({"slowdowns": [{"node": "n2", "factor": 2, "at": "3 s", "duration": "4 s"}]})");
    ASSERT_TRUE(slowed);
    EXPECT_NEAR(mpiSeconds(slowed), alone + 2, 0.021);
    EXPECT_EQ(systemFigure(*slowed, "worstCulprit"), 2);
}

}  // namespace
}  // namespace loom::test
