#include "core/results/sections/run_sections.h"

#include <cmath>
#include <set>
#include <string>

#include <gmock/gmock.h>

#include "core/features/formats/export/report.h"
#include "core/files/runfile/load_scenario.h"
#include "core/io/report/write_data.h"
#include "core/io/report/write_text.h"
#include "core/io/text/text_escape.h"
#include "core/systems/system_text.h"
#include "tests/core/files/runfile/run_file_support.h"
#include "tests/support/paths.h"

namespace loom {
namespace {

RunPtr runOfSectionExample(const std::string& name) {
    return test::simulated(loadScenarioFile(test::sourcePath("examples/" + name + "/scenario.json")).value());
}

TEST(RunSections, ThePageShowsWhatTheTerminalShows) {
    std::set<std::string> shown;
    for (const char* example : {"05-node-crash", "13-raft-partition", "18-shared-cluster", "21-the-bill", "24-save-points",
                                "25-copies-by-rack", "27-late-alert", "35-late-sender"}) {
        const RunPtr run = runOfSectionExample(example);
        const RunMeasures measures(*run);
        const RunSectionInput input{measures};
        const std::string page = writeReport(*run, {Language::chinese, "", ""});
        for (const RunSection& row : runSections()) {
            const ReportSection section = row.applies(input) ? row.make(input) : ReportSection();
            if (section.blocks.empty()) continue;
            shown.insert(row.key);
            const std::string title = section.title.render({Language::chinese});
            EXPECT_NE(title, section.title.english());
            EXPECT_TRUE(page.find("<h2>" + xmlText(title) + "</h2>") != std::string::npos) << example << ": " << row.key;
        }
    }
    EXPECT_THAT(shown, testing::IsSupersetOf({"programs", "metrics", "workloads", "system", "formulas", "savePoints", "storage",
                                              "timeSplit", "monitoring", "bill"}));
}

ReportTable tableOfFourRanks() {
    ReportTable table = namedTable({"toys", Text("Ranks")}, {"rank", Text("task")});
    table.addColumns({quantityColumn({"time", Text("time")}, Dimension::time), shareColumn({"part", Text("share")})});
    table.addNamed("0", {2, 0.5}, Text("useful work"));
    table.addNamed("1", {2, 0.5}, Text("restarts"));
    table.addNamed("2", {3, NAN}, Text("restarts"));
    table.addNamed("3", {4, 1}, Text("restarts"));
    return table;
}

TEST(SystemTables, ProgramsGetKeysAndPeopleGetTitles) {
    const ReportTable shown = tableOfFourRanks();
    EXPECT_EQ(writeTableCsv(shown), "rank,time,part\n0,2,0.5\n1,2,0.5\n2,3,\n3,4,1\n");
    EXPECT_THAT(shown.texts(1, {Language::chinese}).back(), testing::ElementsAre("有效计算", "2 s", "50 %"));
}

TEST(SystemTables, EqualNeighboursShareARowWhereTheTableAsksForIt) {
    const auto textOf = [](bool joins) {
        ReportTable table = tableOfFourRanks();
        table.joinsEqualRows = joins;
        ReportSection section;
        showSystemTable(section, table, 2, false);
        return writeText({section}, [](const std::string& text) { return text; });
    };
    EXPECT_THAT(textOf(true),
                testing::AllOf(testing::HasSubstr("0-1"), testing::HasSubstr("(the first 3 of 4; 'run --table toys' has all)")));
    EXPECT_THAT(textOf(false), testing::AllOf(testing::Not(testing::HasSubstr("0-1")), testing::HasSubstr("(the first 2 of 4;")));
}

}  // namespace
}  // namespace loom
