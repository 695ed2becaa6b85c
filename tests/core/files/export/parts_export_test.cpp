// What files for other viewers make of attempts of several parts, of stopped ones and of what processes compute.
#include <string>

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include "core/features/formats/export/chrome_trace.h"
#include "core/features/formats/export/report.h"
#include "core/features/formats/export/writers.h"
#include "sim/session/session.h"
#include "tests/support/trace_text.h"

namespace loom {
namespace {

const char* const kPartsWorld =
    "node P1 cores=2 ; node P2 cores=2 ; node P3 ; task wide 4 parts=3 ; task t1 4 ; edge wide -> t1 ; process helper P3";
const char* const kPartsTrace =
    "0 hold wide P1:0 #2 ; 0 hold wide P2:1 #1 ; 0 begin wide P1:0 ; 1 work helper P3:0 #1 ; 2 rest helper P3:0 #1 ; 4 end wide "
    "P1:0 ; "
    "4 begin t1 P1:0 ; 5 begin t1 P2:0 #1 ; 8 end t1 P1:0 ; 8 stop t1 P2:0 #1 ; 8 over finished";

std::size_t timesIn(const std::string& text, const std::string& part) {
    std::size_t count = 0;
    for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
    return count;
}

TEST(ExportedParts, AreSlicesOnAllTheirLanesAndSayWhatTheyAreOnce) {
    const nlohmann::json document = nlohmann::json::parse(chromeTrace(test::runFromText(kPartsWorld, kPartsTrace)));
    std::size_t slices = 0, described = 0, flows = 0;
    for (const nlohmann::json& event : document.at("traceEvents")) {
        if (event.at("ph") == "s") ++flows;
        if (event.at("ph") != "X") continue;
        if (event.at("name") == "wide") {
            ++slices;
            described += event.contains("args") ? 1 : 0;
            EXPECT_EQ(event.at("dur"), 4e6);
        }
        if (event.at("cat") == "stopped") {
            EXPECT_EQ(event.at("args").at("outcome"), "stopped");
        }
        if (event.at("cat") == "work") {
            EXPECT_EQ(event.at("name"), "helper");
        }
    }
    EXPECT_EQ(slices, 3u);
    EXPECT_EQ(described, 1u);
    EXPECT_EQ(flows, 1u);
}

TEST(ExportedParts, ArePajeStatesOnAllTheirLanes) {
    const std::string paje = writePaje(test::runFromText(kPartsWorld, kPartsTrace));
    EXPECT_EQ(timesIn(paje, "12 0.000000000 task "), 3u);
    EXPECT_EQ(timesIn(paje, " n1.0 stopped\n"), 1u);
    EXPECT_EQ(timesIn(paje, " n2.0 work\n"), 1u);
    const std::string plain = writePaje(test::runFromText(kPartsWorld, "0 begin t1 P1:0 ; 4 end t1 P1:0"));
    EXPECT_EQ(timesIn(plain, "stopped"), 0u);
}

TEST(ExportedParts, AreOneRowOfTheReport) {
    const std::string html = writeReport(test::runFromText(kPartsWorld, kPartsTrace), {Language::english, "9.9", ""});
    EXPECT_EQ(timesIn(html, "<td>P1, P2</td>"), 1u);
    EXPECT_EQ(timesIn(html, " in 1, another was first<"), 1u);
    EXPECT_EQ(timesIn(html, "fill=\"url(#stopped)\""), 1u);
    EXPECT_EQ(timesIn(html, "<title>helper: "), 1u);
}

// a runs from 0 s to 4 s; b is submitted at 6 s and runs until 7 s.
TEST(ExportedWorkloads, HaveTheirFiguresAdditionsAndSchedulers) {
    const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, "scheduler": "fifo",
        "platform": {"nodes": [{"id": "n0", "speed": 1}], "links": {"full": {"bandwidth": 1}}}, "workloads": [
        {"name": "night", "scheduler": {"use": "fifo", "on": "n0"}, "workload": {"tasks": [{"id": "a", "work": 4}]}},
        {"name": "<day>", "submit": 6, "workload": {"tasks": [{"id": "b", "work": 1}]}}]})",
                                                    "");
    RunControl control;
    const RunPtr run = simulate(resolveScenario(file.value()).value(), control).value();
    const std::string html = writeReport(*run, {Language::english, "9.9", ""});
    EXPECT_EQ(timesIn(html, "<day>"), 0u);
    EXPECT_EQ(timesIn(html, ">4 s</td><td class=\"n\">80 %<"), 1u);
    EXPECT_EQ(timesIn(html, "<title>tasks added: &lt;day&gt;</title>"), 1u);
    EXPECT_EQ(timesIn(html, "<td>night: fifo</td><td>n0</td>"), 1u);
    EXPECT_EQ(timesIn(html, "<td>its addition</td><td class=\"n\">6 s</td>"), 1u) << "b did not wait for a's core";
    const std::string chrome = chromeTrace(*run);
    EXPECT_TRUE(nlohmann::json::accept(chrome));
    EXPECT_EQ(timesIn(chrome, R"("workload":"night")"), 1u);
    EXPECT_EQ(timesIn(chrome, R"("cat":"mark","s":"t","ts":6000000.000,"args":{"tasks":1})"), 1u);
    EXPECT_EQ(timesIn(chrome, R"("name":"on n0","cat":"scheduler")"), 1u);
}

}  // namespace
}  // namespace loom
