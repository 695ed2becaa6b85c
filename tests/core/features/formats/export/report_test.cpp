#include "core/features/formats/export/report.h"

#include <gtest/gtest.h>

#include "core/base/units.h"
#include "core/features/formats/export/report.h"
#include "core/results/prediction/scenario_laws.h"
#include "core/files/runfile/load_scenario.h"
#include "core/features/readers/xml_tree.h"
#include "tests/core/files/runfile/run_file_support.h"
#include "tests/support/shared_data.h"
#include "tests/support/trace_text.h"
#include "sim/session/session.h"

namespace loom {
namespace {

std::string reportOf(const Run& run, Language language = Language::english) {
    return writeReport(run, {language, "9.9", "clusterloom run x --report y"});
}

bool holds(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

std::size_t countOf(const std::string& text, const std::string& part) {
    std::size_t count = 0;
    for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
    return count;
}

// Well formed, and nothing in it that is fetched or run.
void expectSelfContained(const std::string& html) {
    const Result<XmlTree> tree = XmlTree::parse(html.substr(html.find('\n') + 1));
    ASSERT_TRUE(tree.ok()) << tree.error().text();
    for (const char* const word : {"<script", "<img", "<link", "src=", "href=", "url(http", "@import", "<iframe"})
        EXPECT_FALSE(holds(html, word)) << word;
}

TEST(Report, NamesLostFilesAndAlerts) {
    RunControl control;
    const ScenarioPtr scenario = test::scenarioFromKeys(
        "'until': 100, 'failures': {'crashes': [{'node': 'n3', 'at': 1}]}, 'monitoring': {'rules': ['Gone: up == 0']}, "
        "'storage': {'use': 'hdfs[replicas=1]', 'files': [{'name': 'a<b', 'size': 1000, 'from': 'n3'}]}");
    const std::string html = reportOf(*simulate(scenario, control).value());
    EXPECT_TRUE(holds(html, "Data was lost. Blocks: 1. Files: a&lt;b."));
    EXPECT_TRUE(holds(html, "Alerts that fired: 1 (Gone n3"));
}

TEST(Report, HoldsEverySectionAndTheNumbers) {
    const RunPtr run = test::troubledRun();
    const std::string html = reportOf(*run);
    expectSelfContained(html);
    for (const std::string section : {"The answers side by side", "Metrics", "Timeline of the nodes", "Utilisation and throughput",
                                      "Critical path of the run", "Use of the links", "Attempts", "Reproducing this run"})
        EXPECT_TRUE(holds(html, "<h2>" + section)) << section;
    EXPECT_TRUE(holds(html, fingerprint(*run->trace)));
    EXPECT_TRUE(holds(html, "clusterloom 9.9"));
    EXPECT_TRUE(holds(html, "clusterloom run x --report y"));
    EXPECT_TRUE(holds(html, "layered[tasks=120,width=12]"));
    EXPECT_TRUE(holds(html, "url(#lost)")) << "lost attempts are drawn";
    EXPECT_EQ(countOf(html, "<svg"), 3u);
}

TEST(Report, TellsHowAPlanWasFound) {
    const RunPtr run = test::troubledRun(7, Spec{"portfolio", {{"of", "met+heft"}}});
    const std::string html = reportOf(*run);
    expectSelfContained(html);
    EXPECT_TRUE(holds(html, "<h2>How the plan was found"));
    EXPECT_TRUE(holds(html, "2 evaluations, " + std::to_string(run->search->incumbents.size()) + " incumbents"));
    EXPECT_TRUE(holds(html, formatQuantity(run->search->makespan().seconds(), Dimension::time)));
    EXPECT_EQ(countOf(html, "<svg"), 4u);
    EXPECT_FALSE(holds(reportOf(*test::troubledRun()), "How the plan was found"));
}

TEST(Report, InChineseNoEnglishSentenceIsLeft) {
    const std::string html = reportOf(*test::troubledRun(), Language::chinese);
    expectSelfContained(html);
    EXPECT_TRUE(holds(html, "lang=\"zh-CN\""));
    EXPECT_TRUE(holds(html, "完工时间"));
    EXPECT_FALSE(holds(html, "akespan<"));
    
}

TEST(Report, InChineseItCallsTheScenarioAndItsLawsByTheirChineseNames) {
    Result<ScenarioFile> file = loadScenarioFile((test::sourceFolder() / "examples/05-node-crash/scenario.json").string());
    ASSERT_TRUE(file.ok()) << file.error().text();
    const std::string html = reportOf(*test::simulated(*file), Language::chinese);
    EXPECT_TRUE(holds(html, "<h1>节点崩溃</h1>"));
    EXPECT_TRUE(holds(html.substr(0, html.find("<h2>")), "一个 map-reduce 作业"));
    EXPECT_TRUE(holds(html, "<td>阿姆达尔定律</td>"));
    // Of every law's cells but the formula.
    for (const LawValue& law : scenarioLaws(**resolveScenario(*file))) {
        EXPECT_FALSE(holds(html, law.title.english())) << law.title;
        for (const std::string& sentence : inEnglish(law.violated)) EXPECT_FALSE(holds(html, sentence)) << sentence;
    }
}

TEST(Report, OfManyAttemptsIsBoundedAndSaysSo) {
    ScenarioFile file;
    file.name = "many";
    file.workload = Spec{"fork-join", {{"width", "5000"}}};
    file.platform = Spec{"star", {{"nodes", "200"}, {"cores", "4"}}};
    file.scheduler = Spec{"fifo", {}};
    const std::string html = reportOf(*test::simulated(file));
    expectSelfContained(html);
    EXPECT_LT(html.size(), 1'500'000u);
    EXPECT_TRUE(holds(html, "Too many attempts or lanes to draw one by one"));
    EXPECT_TRUE(holds(html, "500 of 500"));  // of 5002 rows or so
}

TEST(Report, OfARunThatNeverBeganIsStillADocument) {
    const loom::Run run = test::runFromText("node P1 ; task t1 4", "0 over stuck");
    const std::string html = reportOf(run);
    expectSelfContained(html);
    EXPECT_TRUE(holds(html, "Nothing ran."));
}

TEST(Report, HostileNamesStayText) {
    const loom::Run run = test::runFromText("node <b>&\"' ; task </svg><script>\xFF 1",
                                            "0 begin </svg><script>\xFF <b>&\"':0 ; 1 end </svg><script>\xFF <b>&\"':0 ; 1 over finished");
    const std::string html = reportOf(run);
    expectSelfContained(html);
    EXPECT_TRUE(holds(html, "&lt;/svg&gt;&lt;script&gt;\xEF\xBF\xBD"));
}

TEST(Report, KnowsItsLanguages) {
    EXPECT_EQ(*parseReportLanguage("zh"), Language::chinese);
    EXPECT_FALSE(parseReportLanguage("de").ok());
}

}  // namespace
}  // namespace loom
