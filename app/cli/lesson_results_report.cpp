#include "app/cli/lesson_results_report.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <set>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "app/cli/output.h"
#include "core/base/trim.h"
#include "core/text/text_escape.h"
#include "course/format/lesson_units.h"

namespace loom::cli {

namespace {

bool hasMarks(const QuestionResult& question) { return !question.solution.empty() && question.answered > 0; }
double shareRight(const QuestionResult& question) {
    return static_cast<double>(question.right) / static_cast<double>(question.answered);
}

// One line of about 60 bytes at most.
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

// Of a choice only its letter.
std::string briefAnswer(const QuestionResult& question, const std::string& answer) {
    return question.hasChoices ? choiceLetter(answer.front() - '0') : shortCell(answer);
}

// What the table has no room for: the question, and the choices that it names.
void printQuestionWords(const QuestionResult& question) {
    std::printf("Q%d %s\n", question.number, oneLine(question.question).c_str());
    if (!question.hasChoices) return;
    for (const std::string& choice : std::set{question.solution, question.commonest})
        if (!choice.empty()) std::printf("   %s%s\n", briefAnswer(question, choice).c_str(), oneLine(choice.substr(1)).c_str());
}

void printQuestionResults(const LessonResults& lesson) {
    Table table({"question", "answers", "right", "sure and wrong", "right answer", "commonest wrong"});
    const QuestionResult* worst = nullptr;
    std::string remarks;
    for (const QuestionResult& question : lesson.questions) {
        const bool marked = hasMarks(question);
        const std::string commonest = question.commonestCount == 0 ? kNoFigure
                                                                   : "(" + std::to_string(question.commonestCount) + "x) " +
                                                                         briefAnswer(question, question.commonest);
        table.add({questionTitle(question), std::to_string(question.answered),
                   marked ? numberWithUnit(std::round(100 * shareRight(question)), "%") : kNoFigure,
                   marked ? std::to_string(question.sureAndWrong) : kNoFigure,
                   question.solution.empty() ? "not judged" : briefAnswer(question, question.solution),
                   marked ? commonest : kNoFigure});
        if (question.measured && question.answered > 0)
            remarks += "Question " + std::to_string(question.number) +
                       " depends on each student's computer. Commonest answer: " + commonest + "\n";
        if (question.sureAndWrong > (worst == nullptr ? 0 : worst->sureAndWrong)) worst = &question;
    }
    table.print();
    std::printf("\n");
    for (const QuestionResult& question : lesson.questions) printQuestionWords(question);
    if (worst != nullptr) remarks += "Begin next time with question " + std::to_string(worst->number) + ".\n";
    if (!remarks.empty()) std::printf("\n%s", remarks.c_str());
}

std::string answerCell(const std::optional<MarkedAnswer>& answer, const QuestionResult& question) {
    if (!answer) return kNoFigure;
    const char* mark = !answer->right                      ? ""
                       : *answer->right                    ? "right: "
                       : answer->given.sure == kSureAnswer ? "sure, wrong: "
                                                           : "wrong: ";
    const double first = answer->given.first;
    return mark + (question.hasChoices ? choiceLetter(static_cast<int>(first)) : oneLine(numberWithUnit(first, question.unit)));
}

void printStudentResults(const LessonResults& lesson) {
    std::vector<std::string> heading{"student", "minutes", "right"};
    for (const QuestionResult& question : lesson.questions) heading.push_back(questionTitle(question));
    Table table(std::move(heading));
    for (const StudentResult& student : lesson.students) {
        const AnswerSheet& sheet = student.sheet;
        std::vector<std::string> cells{
            shortCell(trim(sheet.name).empty() ? "(" + student.file + ")" : sheet.name), formatNumber(sheet.minutes, 2),
            sheet.revision != lesson.revision ? "revision " + std::to_string(sheet.revision)
                                              : std::to_string(student.right) + " of " + std::to_string(student.judged)};
        for (std::size_t i = 0; i < student.answers.size(); ++i)
            cells.push_back(answerCell(student.answers[i], lesson.questions[i]));
        table.add(std::move(cells));
    }
    table.print();
}

std::string inertCell(const std::string& text) { return csvText(oneLine(text)); }

std::string questionsCsv(const ClassResults& results) {
    std::string csv =
        "lesson,revision,ask,question,right answer,answers,right,share right,sure and wrong,commonest wrong answer,times\r\n";
    for (const LessonResults& lesson : results.lessons)
        for (const QuestionResult& question : lesson.questions) {
            csv += inertCell(lesson.id) + "," + std::to_string(lesson.revision) + "," + inertCell(question.ask) + "," +
                   inertCell(question.question) + "," + inertCell(question.solution) + "," + std::to_string(question.answered) +
                   ",";
            csv += !hasMarks(question) ? ",,,,"
                                       : std::to_string(question.right) + "," + formatNumber(shareRight(question), 4) + "," +
                                             std::to_string(question.sureAndWrong) + "," + inertCell(question.commonest) + "," +
                                             std::to_string(question.commonestCount);
            csv += "\r\n";
        }
    return csv;
}

std::string answerCsv(const std::optional<MarkedAnswer>& answer) {
    if (!answer) return ",,,,";
    return "," + exactNumber(answer->given.first) +
           (!answer->right   ? ",,"
            : *answer->right ? ",1,"
                             : ",0,") +
           (answer->given.sure == 0 ? "" : std::to_string(answer->given.sure)) + "," + std::to_string(answer->given.tries);
}

std::string studentsCsv(const ClassResults& results) {
    std::string csv = "lesson,revision,name,file,minutes,judged,right,sure and wrong";
    std::size_t questions = 0, before = 0;
    for (const LessonResults& lesson : results.lessons) {
        const std::string prefix = results.lessons.size() > 1 ? lesson.id + " r" + std::to_string(lesson.revision) + " " : "";
        for (const QuestionResult& question : lesson.questions)
            for (const char* column : {" first", " right", " sure", " tries"})
                csv += "," + inertCell(prefix + question.ask + column);
        questions += lesson.questions.size();
    }
    csv += "\r\n";
    for (const LessonResults& lesson : results.lessons) {
        for (const StudentResult& student : lesson.students) {
            csv += inertCell(lesson.id) + "," + std::to_string(student.sheet.revision) + "," + inertCell(student.sheet.name) +
                   "," + inertCell(student.file) + "," + formatNumber(student.sheet.minutes) + "," +
                   std::to_string(student.judged) + ",";
            csv += student.judged == 0 ? "," : std::to_string(student.right) + "," + std::to_string(student.sureAndWrong);
            for (std::size_t i = 0; i < questions; ++i)
                csv += answerCsv(i >= before && i - before < student.answers.size() ? student.answers[i - before] : std::nullopt);
            csv += "\r\n";
        }
        before += lesson.questions.size();
    }
    return csv;
}

nlohmann::ordered_json studentJson(const StudentResult& student) {
    auto answers = nlohmann::ordered_json::array();
    for (const std::optional<MarkedAnswer>& answer : student.answers) {
        if (!answer) continue;
        const SheetAnswer& given = answer->given;
        answers.push_back(
            {{"ask", given.ask}, {"first", given.first}, {"sure", given.sure}, {"tries", given.tries}, {"right", nullptr}});
        if (answer->right) answers.back()["right"] = *answer->right;
    }
    return {{"name", student.sheet.name},           {"file", student.file},     {"revision", student.sheet.revision},
            {"minutes", student.sheet.minutes},     {"judged", student.judged}, {"right", student.right},
            {"sureAndWrong", student.sureAndWrong}, {"answers", answers}};
}

nlohmann::ordered_json questionJson(const QuestionResult& question) {
    nlohmann::ordered_json json{{"ask", question.ask},
                                {"question", question.question},
                                {"answers", question.answered},
                                {"judged", !question.solution.empty()}};
    if (!question.solution.empty()) json["rightAnswer"] = question.solution;
    if (hasMarks(question))
        json.update({{"right", question.right}, {"shareRight", shareRight(question)}, {"sureAndWrong", question.sureAndWrong}});
    if (question.commonestCount > 0)
        json[hasMarks(question) ? "commonestWrong" : "commonest"] = {{"answer", question.commonest},
                                                                     {"times", question.commonestCount}};
    return json;
}

}  // namespace

void printClassResults(const ClassResults& results, bool questionsOnly) {
    for (const LessonResults& lesson : results.lessons) {
        std::printf("%s (%s, revision %d): %zu student%s\n\n", oneLine(lesson.title).c_str(), oneLine(lesson.file).c_str(),
                    lesson.revision, lesson.students.size(), lesson.students.size() == 1 ? "" : "s");
        printQuestionResults(lesson);
        std::printf("\n");
        if (questionsOnly) continue;
        printStudentResults(lesson);
        std::printf("\n");
    }
    std::printf("%s\n", kNotForExams);
}

nlohmann::ordered_json classResultsJson(const ClassResults& results) {
    auto lessons = nlohmann::ordered_json::array(), notes = lessons;
    for (const LessonResults& lesson : results.lessons) {
        auto questions = nlohmann::ordered_json::array(), students = questions;
        for (const QuestionResult& question : lesson.questions) questions.push_back(questionJson(question));
        for (const StudentResult& student : lesson.students) students.push_back(studentJson(student));
        lessons.push_back({{"lesson", lesson.id},
                           {"title", lesson.title},
                           {"file", lesson.file},
                           {"revision", lesson.revision},
                           {"questions", questions},
                           {"students", students}});
    }
    for (const Error& note : results.notes) notes.push_back(note.text());
    return {{"lessons", lessons}, {"warnings", notes}, {"note", kNotForExams}};
}

std::string classResultsCsv(const ClassResults& results, bool questionsOnly) {
    std::string csv = questionsOnly ? questionsCsv(results) : studentsCsv(results);
    // Excel reads UTF-8 only behind a byte order mark.
    if (std::any_of(csv.begin(), csv.end(), [](unsigned char c) { return c >= 0x80; })) csv.insert(0, "\xEF\xBB\xBF");
    return csv;
}

}  // namespace loom::cli
