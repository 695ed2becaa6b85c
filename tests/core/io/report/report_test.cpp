#include "core/io/report/report.h"

#include <cmath>

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "core/io/report/write_data.h"
#include "core/io/report/write_html.h"
#include "core/io/report/write_text.h"

namespace loom {
namespace {

ReportSection sectionOfTwoTasks() {
    ReportTable table({{"name", Text("task")}, {"time", Text("makespan"), seconds}, {"kept"}, {"", Message::verbatim("note")}});
    table.add({"=a<b", 1.5, true, Text("yes")});
    table.add({"c", Time::never(), ReportCell::absent(), ReportCell(7, "seven")});
    ReportSection section(Text("Tasks"));
    section.line(Message("%1: %2", {Text("makespan"), "<1 s"}));
    section.table(table);
    section.command("run x");
    section.data["tasks"] = table.data();
    return section;
}

std::string asItIs(const std::string& text) { return text; }

TEST(NamedRows, HoldChoicesAndMoneyAndLeaveCopiesAlone) {
    ReportTable table(
        {{"name"}, {.key = "done", .choices = {Text("no"), Text("yes")}}, {.key = "pay", .unit = "EUR", .isMoney = true}});
    table.addNamed("a", {1, 36});
    const ReportTable copy = table;
    table.addNamed("b", {2, 0.5});
    EXPECT_EQ(copy.size(), 1U);
    EXPECT_EQ(table.row(0)[1].value().text({}), "yes");
    EXPECT_EQ(table.row(1)[1].value().text({}), kNoFigure);
    EXPECT_EQ(table.row(0)[2].text(table.columns[2], {}), "36.00 EUR");
    EXPECT_EQ(table.number(1, "pay"), 0.5);
}

TEST(ReportWriters, PeopleSeeTheColumnsThatHaveTitles) {
    ReportSection last;
    last.details({Message(), Message::verbatim("end")});
    EXPECT_EQ(writeText({sectionOfTwoTasks(), ReportSection(), last}, asItIs),
              "makespan: <1 s\n\ntask  makespan  note\n---------------------\n=a<b     1.5 s  yes\nc            -  seven\n"
              "  run x\n\n  end\n");
    const std::string html = writeHtml(sectionOfTwoTasks(), Language::chinese);
    EXPECT_THAT(html, testing::HasSubstr("<p>完工时间：&lt;1 s</p>"));
    EXPECT_THAT(html, testing::HasSubstr("<tr><td>=a&lt;b</td><td class=\"n\">1.5 s</td><td>是</td></tr>"));
}

TEST(ReportWriters, ProgramsGetTheColumnsThatHaveKeys) {
    ReportValue data = dataOf({sectionOfTwoTasks()});
    EXPECT_EQ(writeJson(data, false), R"({"tasks":[{"name":"=a<b","time":1.5,"kept":true},{"name":"c","time":null}]})");
    EXPECT_EQ(writeCsv(data["tasks"]), "name,time,kept\n'=a<b,1.5,true\nc,,\n");
}

TEST(ReportWriters, JsonIsThatOfTheLibrary) {
    const std::vector<double> numbers{0, -0.0, 1, 0.1, 1e-4, 1e-5, 123456.789, 1e14, 1e15, 1.5e300, 5e-324, NAN};
    ReportValue ours = ReportValue::object({{"numbers", numbers}, {"seed", UINT64_MAX}, {"none", ReportValue::list()}});
    ours["nested"]["text"] = "\"\n\xff";
    const nlohmann::ordered_json theirs{
        {"numbers", numbers}, {"seed", UINT64_MAX}, {"none", nlohmann::json::array()}, {"nested", {{"text", "\"\n\xff"}}}};
    EXPECT_EQ(writeJson(ours), theirs.dump(2, ' ', false, nlohmann::json::error_handler_t::replace));
}

TEST(ReportWriters, RowsAreMadeOnlyAsFarAsTheyAreShown) {
    std::size_t made = 0;
    ReportTable table({{"n", Text("task")}}, 1'000'000, [&made](std::size_t row) { return ++made, ReportRow{row}; });
    table.maxPrintedRows = 2;
    ReportSection section;
    section.table(table);
    section.data["rows"] = table.data();
    EXPECT_THAT(writeText({section}, asItIs), testing::EndsWith("   1\n(the first 2 of 1000000; --json has all)\n"));
    EXPECT_EQ(made, 2U);
}

TEST(ReportWriters, ACutTableKeepsTheEndThatItAsksFor) {
    ReportTable table({{"n", Text("task")}}, 100, [](std::size_t row) { return ReportRow{row}; });
    table.maxPrintedRows = 1;
    table.keepsLastRows = table.isFolded = true;
    table.title = Message::verbatim("a<b");
    ReportSection section;
    section.table(table);
    EXPECT_EQ(writeText({section}, asItIs), "task\n----\n  99\n(the last 1 of 100; --json has all)\n");
    EXPECT_THAT(writeHtml(section, Language::english),
                testing::AllOf(testing::StartsWith("<h3>a&lt;b</h3>\n<details>"), testing::HasSubstr(">99<"),
                               testing::Not(testing::HasSubstr(">39<")), testing::HasSubstr("<p>60 of 100 rows are shown.</p>")));
    EXPECT_THAT(writeHtml(section, Language::english, Message::verbatim("See there.")), testing::HasSubstr("shown. See there.<"));
}

TEST(ReportWriters, TheCsvOfATableHasAHeadingWithoutRows) {
    ReportTable table({{"", Text("task")}, {"name"}, {"time", Text("makespan"), seconds}});
    EXPECT_EQ(writeTableCsv(table), "name,time\n");
    table.add({"x", "=a", 0.1});
    table.add({"x", "b"});
    EXPECT_EQ(writeTableCsv(table, "\r\n"), "name,time\r\n'=a,0.1\r\nb,\r\n");
}

TEST(ReportTables, CopiesShareTheirRowsUntilOneChanges) {
    const auto source = std::make_shared<int>(7);
    ReportTable table({{"n", Text("task")}}, 1, [source](std::size_t) { return ReportRow{*source}; });
    const ReportValue before = table.data();
    EXPECT_EQ(source.use_count(), 2);
    table.add({8});
    EXPECT_EQ(writeJson(before, false), R"([{"n":7}])");
    EXPECT_EQ(writeJson(table.data(), false), R"([{"n":7},{"n":8}])");
}

TEST(ReportValues, ACopyKeepsItsMembersAndKeysStayUnique) {
    ReportValue many;
    for (int round = 0; round < 2; ++round)
        for (int key = 0; key < 200; ++key) many[std::to_string(key)] = round;
    ReportValue copy = many;
    copy["199"] = 5;
    EXPECT_EQ(copy.size(), 200U);
    EXPECT_EQ(many["199"].number(), 1);
}

}  // namespace
}  // namespace loom
