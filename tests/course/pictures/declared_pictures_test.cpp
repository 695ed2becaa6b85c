// The pictures that programs declare, from the declaration to the shapes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <iterator>

#include "app/common/picture/cluster_picture.h"
#include "app/features/pictures/course/drawing_svg.h"
#include "app/features/programs/course/drawn_picture.h"
#include "core/base/ranges.h"
#include "core/features/programs/protocols/registry.h"
#include "core/features/programs/scenario/protocol_scenario.h"
#include "core/files/runfile/run_file.h"
#include "core/io/text/text_escape.h"
#include "tests/sim/features/programs/host/program_run.h"
#include "tests/support/paths.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;

RunPtr drawnScript(const std::string& source, const std::string& keys = "") {
    return played(scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=3,latency=5ms]", "until": 10,)" + keys +
                             R"("programs": [{"name": "p", "run": "my.lua", "source": [)" + jsonText(source) + "]}]}"));
}

RunPtr drawnProtocol(const std::string& spec) { return played(resolveScenario(protocolScenario(spec).value()).value()); }

std::string drawnMistake(const std::string& picture, const std::string& code = "") {
    try {
        return drawnScript("program {pictures = {{name = 'v', " + picture + "}}}\n" + code)->failure.english();
    } catch (const std::invalid_argument& refusal) {
        return refusal.what();
    }
}

std::string drawnTexts(const picture::Drawing& drawing) {
    std::string all = "|";
    for (const picture::Shape& shape : drawing.shapes())
        if (!shape.text.empty()) all += shape.text + "|";
    return all;
}

picture::Drawing drawnAt(picture::RunPicture& subject, double time) {
    picture::Drawing out({0, 0, 900, 400}, picture::svgTypeface(Language::english));
    subject.draw(out, Time::fromSeconds(time));
    return out;
}

// Without the titles and the column of the variable.
std::string drawnRows(const picture::PictureKind& kind, const RunPtr& run, double time) {
    const auto rows = kind.make(run)->table(Time::fromSeconds(time)).texts(1000, {});
    std::string all;
    for (std::size_t row = 1; row < rows.size(); ++row) {
        all += rows[row][0];
        for (std::size_t column = 2; column < rows[row].size(); ++column)
            all += rows[row][column].empty() ? "" : " " + rows[row][column];
        all += ";";
    }
    return all;
}

TEST(DeclaredPictures, TheManualsProtocolGetsALogByItsDeclaration) {
    std::ifstream file(test::sourcePath("resources/manual/how-to/draw-a-protocol.md"));
    std::string source(std::istreambuf_iterator<char>(file), {});
    source.erase(0, source.find("program {"));
    source.erase(source.find("```"));
    EXPECT_LE(ranges::count(source, '\n'), 30);
    const RunPtr run = drawnScript(source);
    ASSERT_TRUE(picture::listsPictureKind().suits(*run));
    EXPECT_FALSE(picture::ringPictureKind().suits(*run));
    EXPECT_EQ(drawnRows(picture::listsPictureKind(), run, 0.025), "n0 1 x=1 yes;n1 1 x=1 no;n2 1 x=1 no;");
    EXPECT_THAT(drawnTexts(drawnAt(*picture::listsPictureKind().make(run), 1)), HasSubstr("|x=1|x=2|x=3|x=4|x=5|x=1|"));
}

TEST(DeclaredPictures, MistakesNameCauseAndPlace) {
    EXPECT_THAT(drawnMistake("as = 'rign'"), testing::AllOf(HasSubstr("my.lua"), HasSubstr("pictures"), HasSubstr("ring")));
    EXPECT_THAT(drawnMistake("as = 'list', keys = 'k'"), HasSubstr("only a ring"));
    EXPECT_THAT(drawnMistake("as = 'list'", "show('v', 7)"),
                testing::AllOf(HasSubstr("my.lua:2"), HasSubstr("'v' needs a table of entries, but got 7 (on n0")));
    EXPECT_THAT(drawnMistake("as = 'list', committed = 'c'", "show('c', -1)"), HasSubstr("number of committed entries"));
    EXPECT_THAT(drawnMistake("as = 'ring', size = 12", "draw('v', {3, 12})"), HasSubstr("below 12"));
    EXPECT_THAT(drawnMistake("as = 'tree'", "draw('v', {parent = 1})"), HasSubstr("'id'"));
    EXPECT_THAT(drawnMistake("as = 'stamp'", "draw('v', {{}})"), HasSubstr("table of numbers"));
    EXPECT_THAT(drawnMistake("as = 'set'", "draw('v', {'n9'})"), HasSubstr("addresses"));
    EXPECT_THAT(drawnMistake("as = 'set'", "draw('v', {}, 1)"), HasSubstr("takes no key"));
    EXPECT_THAT(drawnMistake("as = 'set'", "draw('w', {})"), HasSubstr("no picture of 'w'"));
}

TEST(DeclaredPictures, AnOlderProgramKeepsItsOwnGlobals) {
    EXPECT_EQ(drawnScript("draw = (draw or 0) + 1 pictures = 2 program {} assert(draw == 1)")->failure.english(), "");
}

TEST(DeclaredPictures, EveryClassicRunsTheSameWithoutItsPictures) {
    for (const Program& program : programRegistry()) {
        if (!program.script || program.pictures.empty()) continue;
        SCOPED_TRACE(program.entry.name);
        const RunPtr run = drawnProtocol(program.entry.name);
        EXPECT_EQ(run->failure.english(), "");
        EXPECT_TRUE(program.warnings(run->scenario->population->programs[0]).empty());
        RunControl control;
        control.wantsPictures = false;
        const RunPtr bare = simulate(run->scenario, control).value();
        EXPECT_EQ(bare->messages->drawn, nullptr);
        EXPECT_EQ(fingerprint(*bare->trace), fingerprint(*run->trace));
    }
}

TEST(DeclaredPictures, TheRingShowsTheKeysThatMovedAlsoInASavedRun) {
    const ScratchFolder folder;
    for (const std::string placement : {"ring", "modulo"}) {
        const RunPtr run = drawnProtocol("consistent-hashing[vnodes=4,placement=" + placement + "]");
        const std::string path = (folder.path() / (placement + ".loom")).string();
        ASSERT_TRUE(saveRun(*run, path).ok());
        const auto ring = picture::ringPictureKind().make(loadRun(path).value());
        EXPECT_THAT(drawnTexts(drawnAt(*ring, 4)),
                    HasSubstr("|100 keys|" + picture::roundedPercent(figureOf(*run, "keys moved")) + " moved|"));
        const std::string before = drawnTexts(drawnAt(*ring, 0.5));
        EXPECT_THAT(before, testing::Not(HasSubstr("moved")));
        EXPECT_EQ(before, drawnTexts(drawnAt(*picture::ringPictureKind().make(run), 0.5)));
    }
}

TEST(DeclaredPictures, TheTreeHasEveryMinedBlock) {
    const RunPtr run = drawnProtocol("blockchain[delay=1s]");
    const auto tree = picture::treePictureKind().make(run);
    const auto length = static_cast<int>(figureOf(*run, "chain length")),
               mined = static_cast<int>(figureOf(*run, "blocks mined"));
    ASSERT_GT(mined, length);
    EXPECT_THAT(drawnTexts(drawnAt(*tree, 30)), HasSubstr("chain: " + std::to_string(length) +
                                                          " · blocks off it (dashed): " + std::to_string(mined - length) + " "));
    EXPECT_THAT(drawnTexts(drawnAt(*tree, 0)), HasSubstr("|0|n0, n1, n2, n3|longest chain: 0"));
}

TEST(DeclaredPictures, SetsOverlapInTheClusterUntilACrash) {
    const RunPtr run = drawnScript(R"(program {pictures = {{name = "q", as = "set"}}}
        if now() == 0 then show("q", ({{"n1", "n0"}, {}, {n0 = false, n1 = true}})[index]) end)",
                                   R"("failures": {"crashes": [{"node": "n2", "at": 2, "repair": 1}]},)");
    EXPECT_EQ(drawnRows(picture::setsPictureKind(), run, 1), "n0 n0;n0 n1;n2 n1;");
    EXPECT_EQ(drawnRows(picture::setsPictureKind(), run, 4), "n0 n0;n0 n1;");
    Replay replay(*run->scenario->graph, *run->scenario->platform, *run->trace);
    replay.seekTime(Time::fromSeconds(1));
    FailureHistory failures(run);
    failures.readUntil(replay.position());
    const PlaybackPace pace(*run->trace);
    EXPECT_THAT(drawnTexts(picture::ClusterPicture(run).draw({replay, failures, pace}, {{0, 0, 900, 500}},
                                                             picture::svgTypeface(Language::english))),
                HasSubstr("|overlap|n0: q|"));
}

TEST(DeclaredPictures, RaftHasLogsAndVotesAndADetectorSuspects) {
    const RunPtr raft = played(scenarioOf(R"({"clusterloom": 1, "seed": 1, "platform": "star[nodes=5,latency=20ms]", "until": 6,
        "programs": [{"name": "log", "run": "raft[preset=paper,electionTimeout=600ms,electionTimeoutMax=1200ms,heartbeat=150ms]",
                      "inputs": [{"at": 2.4, "to": "log.n1", "word": "x=1"}]}],
        "failures": {"partitions": [{"at": 2.2, "duration": 2.6, "groups": [["n0", "n1"], ["*"]]}]}})"));
    EXPECT_THAT(drawnRows(picture::listsPictureKind(), raft, 4), testing::ContainsRegex("n0 . x=1 . no;"));
    EXPECT_THAT(drawnRows(picture::listsPictureKind(), raft, 6), testing::Not(HasSubstr("x=1")));
    EXPECT_THAT(drawnRows(picture::setsPictureKind(), raft, 4), HasSubstr("n1 n1;n3 n2;n3 n3;n3 n4;"));
    const RunPtr watch = played(scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=3]", "until": 20,
        "programs": [{"name": "w", "run": "heartbeat[to=0,interval=1s,timeout=3s]"}],
        "failures": {"pauses": [{"node": "n1", "at": 4, "duration": 5}], "crashes": [{"node": "n2", "at": 4}]}})"));
    EXPECT_EQ(drawnRows(picture::setsPictureKind(), watch, 8), "n0 n1;n0 n2;");
    EXPECT_EQ(drawnRows(picture::setsPictureKind(), watch, 15), "n0 n2;");
}

TEST(DeclaredPictures, TooMuchEndsThePictureButNotTheRun) {
    const RunPtr run = drawnScript(R"(program {pictures = {{name = "v", as = "list"}}}
        if index > 1 then return end
        draw("v", {"a", "b"}) draw("v", {term = 2, value = "c"}, 10) draw("v", nil, 1)
        after(1, function() draw("v", {string.rep("x", 5000000)}) draw("v", {}) end))");
    EXPECT_EQ(run->failure.english(), "");
    EXPECT_EQ(drawnRows(picture::listsPictureKind(), run, 2), "n0 2 b;n0 10 c 2;");
    EXPECT_THAT(drawnTexts(drawnAt(*picture::listsPictureKind().make(run), 2)), HasSubstr("stops at 1 s"));
}

}  // namespace
}  // namespace loom::test
