// Workflows as spreadsheets save them.
#include <gtest/gtest.h>

#include "core/base/file.h"
#include "core/base/units.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "tests/core/import/import_text.h"
#include "tests/support/paths.h"

namespace loom::test {
namespace {

// "name=seconds ... edges", or the error.
std::string tableSummary(const std::string& bytes) {
    const Result<std::string> text = unpackContent(bytes, {});
    if (!text) return text.error().text();
    const Result<ImportedWorkload> read = imported(kTaskTableImporter, *text);
    if (!read) return read.error().text();
    std::string summary;
    for (std::size_t t = 0; t < read->graph->taskCount(); ++t)
        summary += std::string(read->graph->name(TaskId(t))) + "=" + formatNumber(read->graph->work(TaskId(t)) / 1e9) + " ";
    return summary + edgesOf(*read->graph);
}

TEST(TaskTable, EverySpellingGivesTheSameWorkflow) {
    for (const char* text :
         {"task,duration,depends on\na,90,\nb c,1500,a\nd,60,\"a, b c\"",
          // NOLINTNEXTLINE(bugprone-suspicious-missing-comma): the text goes on in the next line
          "\xEF\xBB\xBFsep=;\r\nNight;;\r\n\r\nTask;Duration (min);After;\r\na;1,5;-;\r\n;;;\r\nb c;25;A\r\nd;1;a,b "
          "c\r\nTotal;27,5\r\n",
          "```\ntask,duration,after\n,[min]\na,1.5\nb c,25,a\nd,1,a|b c\n```\n",
          "Name;runtime_s;deps\na;90,0;none\nb c;1.500;a\nd;60;\"a\nb c\"\n",
          "ID\tTask Name\tPredecessors\tDuration\n7\ta\t\t0:01:30\n8\tb c\t7\t25 min\n9\td\t7 8\t60 s\n",
          "| Step | Time [mm:ss] | Needs |\n|---|--:|---|\n| a | 1:30 | |\n| b c | 25:00 | a |\n| d | 1:00 | a + b c |\n",
          "task,status,start time,end time,minutes,after\na,Ready,,,1.5\nb c,,,,25,a\nd,,,,1,a;b c\n",
          "任务,耗时（分钟）,前置任务\na,1.5,无\nb c,２５,a\nd,1,a、b c\n"})
        EXPECT_EQ(tableSummary(text), "a=90 b c=1500 d=60 a->b c a->d b c->d") << text;
    EXPECT_EQ(tableSummary("\xC8\xCE\xCE\xF1,\xBA\xC4\xCA\xB1\n\xC8\xCE,1\n"), "任=1 ");
    EXPECT_EQ(tableSummary("Aufgabe;Dauer (h:mm)\nGr\xF6\xDF"
                           "e;1:30\n"),
              "Größe=5400 ");
}

TEST(TaskTable, DoubtfulCellsAreRefusedByLine) {
    for (const auto& [rows, error] : {std::pair("align;1\nb;1;aling", "3: no task is called 'aling'; did you mean 'align'?"),
                                      {"a;1\n\na;2", "4: two tasks are called 'a'"},
                                      {"a;1.500", "2: duration: the mark in '1.500' could"},
                                      {"a;1:30", "2: duration: '1:30' could be hours"},
                                      {"a;#REF!", "2: duration: '#REF!' is not a number"},
                                      {"a;1\nb;1\nc;1;a;b", "4: the row has more cells"},
                                      {"\"a;1\nb;1", "2: a quotation mark"},
                                      {";1", "2: the task has no name"},
                                      {"a;1;a", "a: task 'a' depends on itself"}}) {
        const std::string said = tableSummary(std::string("task;duration;after\n") + rows);
        EXPECT_TRUE(said.starts_with(error)) << said;
    }
}

TEST(TaskTable, GuessesAreWarnings) {
    const Messages said = imported(kTaskTableImporter, "task,duration,owner\na,1,x\nb,1\nTotal,2\n")->warnings;
    for (const char* start :
         {"numbers under 'duration' have no unit", "columns that are not read: 'owner'", "line 4 is", "no task depends"})
        EXPECT_TRUE(says(said, start)) << start;
}

TEST(TaskTable, UnitsOfTimeMayBeGermanOrSpeltOut) {
    for (const char* text : {"Schritt;Laufzeit (Std.)\na;1,5", "Schritt;Dauer in Minuten\na;90", "Task,Duration in minutes\na,90",
                             "Schritt;Dauer (in Sek.)\na;5400", "Schritt;Dauer\na;1,5 Std.", "Schritt;Stunden\na;1:30",
                             "Schritt;Dauer\n;Minuten\na;90"})
        EXPECT_EQ(tableSummary(std::string(text) + "\n"), "a=5400 ") << text;
    EXPECT_EQ(imported(kTaskTableImporter, "Schritt;Dauer;CPU-Kerne\na;1;4\n")->graph->cores(TaskId(0)), 4u);
}

TEST(TaskTable, TotalsAreToldFromTasks) {
    struct Case {
        const char *rows, *tasks, *warning;
    };
    for (const auto& [rows, tasks, warning] :
         {Case{"Total runtime,35", "a->b", "line 4 is taken for a total"},
          Case{"Stage 1 total,35", "a->b", "line 4 is taken for a total"},
          Case{"Total,36\nc,1,b", "c=1 a->b b->c", "line 4 is taken for a total"},
          Case{"Compute order totals,35\nc,1,b", "Compute order totals=35 c=1 a->b b->c", ""},
          Case{"汇总报表,35\nc,1,b", "汇总报表=35 c=1 a->b b->c", ""},
          Case{"总结报告,35\nc,1,b", "总结报告=35 c=1 a->b b->c", ""},
          Case{"Gesamtdauer,35", "a->b", "line 4 is taken for a total"},
          Case{"Subtotal,35\nc,5,b\nSubtotal,5\nTotal time,40", "c=5 a->b b->c", "line 6 is taken for a total"},
          Case{"Total sales,7\nc,1,b", "Total sales=7 c=1 a->b b->c", ""},
          Case{"Total sales,35,b", "Total sales=35 a->b b->Total sales", ""},
          Case{"Total sales,35\nc,1,total sales\nTotal,71", "Total sales=35 c=1 a->b Total sales->c",
               "line 6 is taken for a total"},
          Case{"Total sales,7", "Total sales=7 a->b", "line 4 counts as a task"},
          Case{"Everything,35", "Everything=35 a->b", "line 4 counts as a task"}}) {
        const std::string text = std::string("task,seconds,after\na,15\nb,20,a\n") + rows + "\n";
        EXPECT_EQ(tableSummary(text), std::string("a=15 b=20 ") + tasks);
        const Messages said = imported(kTaskTableImporter, text)->warnings;
        EXPECT_TRUE(*warning == 0 ? said.empty() : says(said, warning)) << rows;
    }
}

// The sheet "Night" has a title of five lines merged over A1:C2, the heading "Depends on" over C3:C4 beside a row of units, the
// dependency of b over C6:C7, all cells of d over two rows, and a range to the last cell of the sheet. "Notes" has no tasks.
TEST(TaskTable, MergedCellsCountForEachRowAndOtherSheetsAreNamed) {
    const std::string path = sourcePath("tests/core/import/merged.xlsx");
    EXPECT_EQ(tableSummary(*readWholeFile(path, 1 << 20)), "a=3600 b=600 c=1800 d=60 e=120 a->b a->c c->d d->e");
    EXPECT_EQ(inEnglish(importWorkload(path)->warnings),
              std::vector<std::string>{"only the sheet 'Night' is read; left out with their tasks: 'Weekend'"});
}

// Written by XlsxWriter: the table is at B3 of the second sheet, with times as h:mm and a formula for cores.
TEST(TaskTable, AWorkbookEqualsItsCsv) {
    const std::string path = sourcePath("tests/core/import/nightly.xlsx"), bytes = *readWholeFile(path, 1 << 20);
    EXPECT_EQ(tableSummary(bytes), tableSummary(*readContent(sourcePath("tests/fuzz/corpus/taskTable/semicolons.csv"))));
    const Result<ImportedWorkload> read = importWorkload(path);
    ASSERT_TRUE(read);
    EXPECT_EQ(read->graph->work(TaskId(1)), 7200e9);
    EXPECT_EQ(read->graph->cores(TaskId(1)), 8u);
    EXPECT_EQ(read->graph->memory(TaskId(1)), 24e9);
    EXPECT_EQ(read->fileBytes, 4'600'000'000u);
    EXPECT_FALSE(unpackContent(bytes, {.bytes = 1000}));
    const std::string csv = *unpackContent(bytes, {});
    for (std::size_t at = 4; at < bytes.find("PK\1\2"); at += 37) {
        const Result<std::string> damaged = unpackContent(std::string(bytes).replace(at, 1, "\xFF"), {});
        EXPECT_TRUE(!damaged || *damaged == csv) << at;
    }
}

TEST(TaskTable, LogsOfJobsAreNoTablesOfTasks) {
    for (const char* text : {"JobID|Elapsed\n1|00:10:00\n1.batch|00:10:00\n", "name\tduration\trealtime\na\t9s\t2s\n",
                             "job,submit_s,runtime_s\n1,0,5\n"})
        EXPECT_NE(importerOf(text), &kTaskTableImporter) << text;
    for (const char* text :
         {"task,duration,start,user\na,1,5,x\n", "job,submit,runtime,after\na,0,5,\n", "job,duration,cores\na,5,2\n"})
        EXPECT_EQ(importerOf(text), &kTaskTableImporter) << text;
}

TEST(TaskTable, NotesBesideTheTableAndEmptyRowsAreLeftOut) {
    EXPECT_EQ(tableSummary("task,duration,,\r\na,1,,a note\r\n"), "a=1 ");
    EXPECT_EQ(tableSummary(*readWholeFile(sourcePath("tests/core/import/side-note.xlsx"), 1 << 20)), "a=1 ");
    EXPECT_EQ(tableSummary("task,duration" + std::string(1000, '\n') + ",1"), "1001: the task has no name");
}

}  // namespace
}  // namespace loom::test
