#include "app/features/lessons/cli/lesson_results_report.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "app/cli/common/output.h"
#include "app/features/lessons/course/format/lesson_units.h"
#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/io/report/write_data.h"

namespace loom::cli {

namespace {

bool hasMarks(const QuestionResult& question) { return !question.solution.empty() && question.answered > 0; }
double shareRight(const QuestionResult& question) {
    return static_cast<double>(question.right) / static_cast<double>(question.answered);
}

// Cuts the text to one line of about 60 bytes at most.
std::string shortCell(const std::string& text) {
    std::size_t end = std::min<std::size_t>(text.size(), 60);
    while (end < text.size() && (static_cast<unsigned char>(text[end]) & 0xC0) == 0x80) ++end;
    return oneLine(text.substr(0, end)) + (end < text.size() ? "..." : "");
}

// Questions have the numbers, and choices the letters, that the worksheet gives them.
std::string questionTitle(const QuestionResult& question) {
    return "Q" + std::to_string(question.number) + " " + oneLine(question.ask);
}
std::string choiceLetter(int choice) { return {static_cast<char>('A' + choice - 1)}; }

// Shortens a multiple-choice answer to its letter.
std::string briefAnswer(const QuestionResult& question, const std::string& answer) {
    return question.hasChoices ? choiceLetter(answer.front() - '0') : shortCell(answer);
}

std::string commonestAnswerText(const QuestionResult& question) {
    if (question.commonestCount == 0) return kNoFigure;
    return "(" + std::to_string(question.commonestCount) + "x) " + briefAnswer(question, question.commonest);
}

// The keys of this table and of the students' are the headings of CSV.
ReportTable classQuestionTable(const LessonResults& lesson) {
    ReportTable table({{"lesson"},
                       {"revision"},
                       {"ask"},
                       {"question", Text("question")},
                       {"right answer"},
                       {"answers", Text("answers")},
                       {"right"},
                       {"share right", Text("right")},
                       {"sure and wrong", Text("sure and wrong")},
                       {"", Text("right answer")},
                       {"commonest wrong answer", Text("commonest wrong")},
                       {"times"}});
    for (const QuestionResult& question : lesson.questions) {
        const auto ifMarked = [&](const ReportCell& cell) { return hasMarks(question) ? cell : ReportCell(); };
        const double share = hasMarks(question) ? shareRight(question) : 0;
        table.add({oneLine(lesson.id), lesson.revision, oneLine(question.ask),
                   ReportCell(oneLine(question.question), questionTitle(question)), oneLine(question.solution), question.answered,
                   ifMarked(question.right), ifMarked({formatNumber(share, 4), numberWithUnit(std::round(100 * share), "%")}),
                   ifMarked(question.sureAndWrong),
                   question.solution.empty() ? "not judged" : briefAnswer(question, question.solution),
                   ifMarked({oneLine(question.commonest), commonestAnswerText(question)}), ifMarked(question.commonestCount)});
    }
    return table;
}

// What the table has no room for: the questions, and the choices that it names.
ReportSection classQuestionTexts(const LessonResults& lesson) {
    ReportSection section;
    for (const QuestionResult& question : lesson.questions) {
        section.line(Message("Q%1 %2", {question.number, question.question}));
        if (!question.hasChoices) continue;
        for (const std::string& choice : std::set{question.solution, question.commonest})
            if (!choice.empty()) section.line(Message("   %1%2", {briefAnswer(question, choice), choice.substr(1)}));
    }
    return section;
}

ReportSection classQuestionRemarks(const LessonResults& lesson) {
    ReportSection section;
    const QuestionResult* worst = nullptr;
    for (const QuestionResult& question : lesson.questions) {
        if (question.measured && question.answered > 0)
            section.line(Message("Question %1 depends on each student's computer. Commonest answer: %2",
                                 {question.number, commonestAnswerText(question)}));
        if (question.sureAndWrong > (worst == nullptr ? 0 : worst->sureAndWrong)) worst = &question;
    }
    if (worst != nullptr) section.line(Message("Begin next time with question %1.", {worst->number}));
    return section;
}

std::string answerCell(const MarkedAnswer& answer, const QuestionResult& question) {
    const char* mark = !answer.right                      ? ""
                       : *answer.right                    ? "right: "
                       : answer.given.sure == kSureAnswer ? "sure, wrong: "
                                                          : "wrong: ";
    const double first = answer.given.first;
    return mark + (question.hasChoices ? choiceLetter(static_cast<int>(first)) : oneLine(numberWithUnit(first, question.unit)));
}

ReportRow classStudentCells(const LessonResults& lesson, const StudentResult& student) {
    const AnswerSheet& sheet = student.sheet;
    const auto ifJudged = [&](std::size_t count) { return student.judged == 0 ? ReportValue() : count; };
    ReportRow cells{oneLine(lesson.id),
                    sheet.revision,
                    ReportCell(oneLine(sheet.name), shortCell(trim(sheet.name).empty() ? "(" + student.file + ")" : sheet.name)),
                    oneLine(student.file),
                    ReportCell(formatNumber(sheet.minutes), formatNumber(sheet.minutes, 2)),
                    student.judged,
                    ReportCell(ifJudged(student.right), sheet.revision != lesson.revision
                                                            ? Message("revision %1", {sheet.revision})
                                                            : Message("%1 of %2", {student.right, student.judged})),
                    ifJudged(student.sureAndWrong)};
    for (std::size_t i = 0; i < lesson.questions.size(); ++i) {
        const bool ofThisRevision = i < student.answers.size();
        const std::optional<MarkedAnswer> answer = ofThisRevision ? student.answers[i] : std::nullopt;
        if (!answer) {
            cells.insert(cells.end(), {ReportCell({}, ofThisRevision ? kNoFigure : ""), {}, {}, {}});
            continue;
        }
        const SheetAnswer& given = answer->given;
        cells.insert(cells.end(), {ReportCell(exactNumber(given.first), answerCell(*answer, lesson.questions[i])),
                                   answer->right ? ReportValue(answer->right == true ? 1 : 0) : ReportValue(),
                                   given.sure == 0 ? ReportValue() : given.sure, given.tries});
    }
    return cells;
}

// `prefix` tells the questions of this lesson from those of others in the same CSV.
ReportTable classStudentTable(const LessonResults& lesson, const std::string& prefix) {
    ReportTable table({{"lesson"},
                       {"revision"},
                       {"name", Text("student")},
                       {"file"},
                       {"minutes", Text("minutes")},
                       {"judged"},
                       {"right", Text("right")},
                       {"sure and wrong"}});
    for (const QuestionResult& question : lesson.questions) {
        const std::string key = oneLine(prefix + question.ask);
        table.columns.insert(
            table.columns.end(),
            {{key + " first", Message::verbatim(questionTitle(question))}, {key + " right"}, {key + " sure"}, {key + " tries"}});
    }
    for (const StudentResult& student : lesson.students) table.add(classStudentCells(lesson, student));
    return table;
}

ReportValue classStudentData(const StudentResult& student) {
    ReportTable answers({{"ask"}, {"first"}, {"sure"}, {"tries"}, {"right"}});
    for (const std::optional<MarkedAnswer>& answer : student.answers)
        if (answer) answers.add({answer->given.ask, answer->given.first, answer->given.sure, answer->given.tries, answer->right});
    return ReportValue::object({{"name", student.sheet.name},
                                {"file", student.file},
                                {"revision", student.sheet.revision},
                                {"minutes", student.sheet.minutes},
                                {"judged", student.judged},
                                {"right", student.right},
                                {"sureAndWrong", student.sureAndWrong},
                                {"answers", answers.data()}});
}

ReportValue classQuestionData(const QuestionResult& question) {
    ReportValue data = ReportValue::object({{"ask", question.ask},
                                            {"question", question.question},
                                            {"answers", question.answered},
                                            {"judged", !question.solution.empty()}});
    if (!question.solution.empty()) data["rightAnswer"] = question.solution;
    if (hasMarks(question))
        data.merge(ReportValue::object(
            {{"right", question.right}, {"shareRight", shareRight(question)}, {"sureAndWrong", question.sureAndWrong}}));
    if (question.commonestCount > 0)
        data[hasMarks(question) ? "commonestWrong" : "commonest"] =
            ReportValue::object({{"answer", question.commonest}, {"times", question.commonestCount}});
    return data;
}

ReportValue classLessonData(const LessonResults& lesson) {
    ReportValue questions = ReportValue::list(), students = ReportValue::list();
    for (const QuestionResult& question : lesson.questions) questions.add(classQuestionData(question));
    for (const StudentResult& student : lesson.students) students.add(classStudentData(student));
    return ReportValue::object({{"lesson", lesson.id},
                                {"title", lesson.title},
                                {"file", lesson.file},
                                {"revision", lesson.revision},
                                {"questions", questions},
                                {"students", students}});
}

}  // namespace

Report classResultsReport(const ClassResults& results, bool questionsOnly) {
    Report report;
    ReportValue lessons = ReportValue::list(), warnings = ReportValue::list();
    for (const LessonResults& lesson : results.lessons) {
        ReportSection questions, students;
        questions.line(Message("%1 (%2, revision %3): %4 %plural{student|students}4",
                               {lesson.title, lesson.file, lesson.revision, lesson.students.size()}));
        questions.table(classQuestionTable(lesson));
        if (!questionsOnly) students.table(classStudentTable(lesson, {}));
        report.insert(report.end(), {questions, classQuestionTexts(lesson), classQuestionRemarks(lesson), students});
        lessons.add(classLessonData(lesson));
    }
    for (const Error& note : results.notes) warnings.add(note.text());
    ReportSection& last = report.emplace_back();
    last.line(Message::verbatim(kNotForExams));
    last.data = ReportValue::object({{"lessons", lessons}, {"warnings", warnings}, {"note", kNotForExams}});
    return report;
}

std::string classResultsCsv(const ClassResults& results, bool questionsOnly) {
    ReportValue rows;
    ReportTable table;
    for (const LessonResults& lesson : results.lessons) {
        const std::string prefix = results.lessons.size() > 1 ? lesson.id + " r" + std::to_string(lesson.revision) + " " : "";
        table = questionsOnly ? classQuestionTable(lesson) : classStudentTable(lesson, prefix);
        for (std::size_t i = 0; i < table.size(); ++i) rows.add(table.data(i));
    }
    // Lessons without questions still get a heading.
    std::string csv = rows.size() > 0 ? writeCsv(rows, "\r\n") : writeTableCsv(table, "\r\n");
    // Excel reads UTF-8 only behind a byte order mark.
    if (ranges::any_of(csv, [](unsigned char c) { return c >= 0x80; })) csv.insert(0, "\xEF\xBB\xBF");
    return csv;
}

}  // namespace loom::cli
