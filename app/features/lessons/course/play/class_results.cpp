#include "app/features/lessons/course/play/class_results.h"

#include <cmath>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

#include "app/features/lessons/course/catalogue/catalogue.h"
#include "app/features/lessons/course/format/lesson_units.h"
#include "app/features/lessons/course/play/lesson_stops.h"
#include "app/features/lessons/course/play/played_lesson.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxSheetBytes = 1 << 20;
constexpr std::size_t kMaxSheets = 200'000;

// Skips hidden files, lessons, and the files that macOS adds to archives.
Result<std::vector<std::filesystem::path>> handedInFiles(const std::string& folder) {
    namespace fs = std::filesystem;
    std::error_code failed, ignored;
    if (fs::is_regular_file(folder, ignored)) return std::vector<fs::path>{folder};
    std::vector<fs::path> files;
    for (fs::recursive_directory_iterator entry(folder, fs::directory_options::skip_permission_denied, failed), end;
         !failed && entry != end; entry.increment(failed)) {
        const std::string name = entry->path().filename().string();
        if (name.starts_with('.') || name == "__MACOSX")
            entry.disable_recursion_pending();
        else if (!entry->is_directory(ignored) && !name.ends_with(".md"))
            files.push_back(entry->path());
        if (files.size() > kMaxSheets) return Error{folder, "", Message("the folder has more than %1 files", {kMaxSheets})};
    }
    if (failed) return Error{folder, "", Message("the folder cannot be read: %1", {failed.message()})};
    // "ann.json" before "ann (1).json", so that the second is called the copy.
    stableSort(files, [](fs::path a, fs::path b) {
        const bool whole = a < b;
        return a.replace_extension() == b.replace_extension() ? whole : a < b;
    });
    return files;
}

std::string comparableName(const std::string& name) { return lowerCase(trim(plainTyped(name))); }

// Groups the answer files by lesson.
std::map<std::string, std::vector<StudentResult>> readSheets(const std::vector<std::filesystem::path>& files,
                                                             const std::string& folder, std::vector<Error>& notes) {
    std::map<std::string, std::vector<StudentResult>> students;
    std::map<std::string, std::string> byContent;
    std::map<std::pair<std::string, std::string>, std::string> byName;
    for (const std::filesystem::path& path : files) {
        const std::string file = (path == folder ? path.filename() : path.lexically_relative(folder)).string();
        Result<std::string> bytes = readWholeFile(path.string(), kMaxSheetBytes);
        const Result<AnswerSheet> sheet = bytes ? parseAnswerSheet(std::move(*bytes), file) : bytes.error();
        if (!sheet) {
            notes.push_back({file, sheet.error().place, Message("%1; left out", {sheet.error().cause})});
            continue;
        }
        if (const std::string name = comparableName(sheet->name); !name.empty()) {
            if (const auto [first, isNew] = byContent.emplace(formatAnswerSheet(*sheet), file); !isNew) {
                notes.push_back({file, "", Message("a copy of %1; counted once", {first->second})});
                continue;
            }
            if (const auto [first, isNew] = byName.emplace(std::pair(sheet->lesson, name), file); !isNew)
                notes.push_back(
                    {file, "", Message("the name %1 is also in %2; both are counted", {shown(sheet->name), first->second})});
        }
        students[sheet->lesson].push_back({file, *sheet});
    }
    return students;
}

std::string choiceText(const PlayedLesson& played, const AskBlock& ask, double choice) {
    return formatNumber(choice) + ". " + played.filled(ask.choices[static_cast<std::size_t>(choice) - 1].words);
}

// Finds the largest group of guesses within the tolerance of one number, and reports its median.
void findCommonest(const PlayedLesson& played, const AskBlock& ask, std::vector<double> guesses, QuestionResult& result) {
    stableSort(guesses);
    const double tolerance = ask.number ? ask.number->tolerance : 0;
    std::size_t first = 0;
    for (std::size_t low = 0, high = 0; high < guesses.size(); ++high) {
        while (low < high && !isWithin(guesses[low], guesses[low] / 2 + guesses[high] / 2, tolerance)) ++low;
        if (high - low < result.commonestCount) continue;
        first = low;
        result.commonestCount = high - low + 1;
    }
    if (guesses.empty()) return;
    const double median = guesses[first + (result.commonestCount - 1) / 2];
    const bool alike = guesses[first] == guesses[first + result.commonestCount - 1];
    result.commonest =
        ask.number ? (alike ? "" : "about ") + numberWithUnit(median, ask.number->unit) : choiceText(played, ask, median);
}

QuestionResult markQuestion(PlayedLesson& played, const AskBlock& ask, std::size_t index, std::vector<StudentResult>& students,
                            std::vector<Error>& notes) {
    QuestionResult result{ask.name, played.filled(ask.question), ask.number ? ask.number->unit : "", played.isMeasured(ask)};
    std::optional<AskSolution> solution;
    if (!result.measured) {
        const Result<PlayedLesson> whole = played.withRealRuns(played.missingRealRuns(ask));
        if (whole) played = *whole;
        if (const Result<AskSolution> solved = whole ? played.solve(ask) : whole.error())
            solution = *solved;
        else
            notes.push_back(solved.error());
    }
    if (solution) result.solution = ask.number ? solution->text : choiceText(played, ask, solution->right);
    std::vector<double> others;
    for (StudentResult& student : students) {
        if (student.answers.empty()) continue;
        std::optional<MarkedAnswer>& answer = student.answers[index];
        if (!answer) continue;
        ++result.answered;
        const bool right = solution && judgeGuess(ask, *solution, answer->given.first).right;
        if (!right) others.push_back(answer->given.first);
        if (!solution) continue;
        answer->right = right;
        ++student.judged;
        if (right) {
            ++student.right;
            ++result.right;
        } else if (answer->given.sure == kSureAnswer) {
            ++student.sureAndWrong;
            ++result.sureAndWrong;
        }
    }
    findCommonest(played, ask, std::move(others), result);
    return result;
}

LessonResults markLesson(PlayedLesson played, std::vector<StudentResult> students, std::vector<Error>& notes) {
    const Lesson& lesson = played.lesson();
    const std::vector<const AskBlock*> asks = lesson.asks();
    std::map<std::string, std::size_t> indexOf;
    for (std::size_t i = 0; i < asks.size(); ++i) indexOf[asks[i]->name] = i;
    for (StudentResult& student : students) {
        const auto note = [&](const Message& cause) { notes.push_back({student.file, "", cause}); };
        if (student.sheet.revision != lesson.revision) {
            note(Message("answers revision %1, but the lesson is at revision %2; not judged",
                         {student.sheet.revision, lesson.revision}));
            continue;
        }
        student.answers.resize(asks.size());
        for (const SheetAnswer& answer : student.sheet.answers) {
            const auto index = indexOf.find(answer.ask);
            if (index == indexOf.end()) {
                note(Message("the lesson has no question %1; that answer is left out", {shown(answer.ask)}));
                continue;
            }
            const auto choices = static_cast<double>(asks[index->second]->choices.size());
            if (choices > 0 && (answer.first < 1 || answer.first > choices || answer.first != std::floor(answer.first)))
                note(Message("%1 has choices 1 to %2, not %3; that answer is left out",
                             {shown(answer.ask), formatNumber(choices), formatNumber(answer.first)}));
            else
                student.answers[index->second] = MarkedAnswer{answer};
        }
    }
    stableSort(students,
               [](const StudentResult& a, const StudentResult& b) { return lowerCase(a.sheet.name) < lowerCase(b.sheet.name); });
    LessonResults results{lesson.id, lesson.title, lesson.file, lesson.revision, {}, std::move(students)};
    for (const LessonPart& part : lesson.parts) {
        const auto* ask = std::get_if<AskBlock>(&part);
        if (ask == nullptr) continue;
        QuestionResult question = markQuestion(played, *ask, results.questions.size(), results.students, notes);
        question.number = worksheetNumber(lesson, part);
        question.hasChoices = !ask->number;
        results.questions.push_back(std::move(question));
    }
    return results;
}

void addLessonResults(const std::vector<std::string>& files, std::vector<StudentResult> students, ClassResults& results) {
    std::vector<Lesson> versions;
    for (const std::string& file : files) {
        if (Result<Lesson> lesson = readLesson(file))
            versions.push_back(std::move(*lesson));
        else
            results.notes.push_back(lesson.error());
    }
    std::vector<std::vector<StudentResult>> byVersion(versions.size());
    for (StudentResult& student : students) {
        const auto version =
            ranges::find_if(versions, [&](const Lesson& each) { return each.revision == student.sheet.revision; });
        if (versions.empty())
            results.notes.push_back(
                {student.file, "",
                 Message("the lesson %1%select{ cannot be read; left out| is not found; name its file with --lesson}2",
                         {shown(student.sheet.lesson), files.empty()})});
        else
            byVersion[version == versions.end() ? 0 : version - versions.begin()].push_back(std::move(student));
    }
    for (std::size_t i = 0; i < versions.size(); ++i) {
        if (byVersion[i].empty()) continue;
        if (Result<PlayedLesson> played = PlayedLesson::play(std::move(versions[i])))
            results.lessons.push_back(markLesson(std::move(*played), std::move(byVersion[i]), results.notes));
        else
            results.notes.push_back({played.error().file, played.error().place,
                                     Message("%1; the answers to this lesson are left out", {played.error().cause})});
    }
}

}  // namespace

Result<ClassResults> classResults(const std::string& folder, const std::vector<std::string>& lessonFiles) {
    const auto files = handedInFiles(folder);
    if (!files) return files.error();
    std::map<std::string, std::vector<std::string>> filesOf;
    for (const std::string& file : lessonFiles) filesOf[lessonNamed(file).id].push_back(file);
    ClassResults results;
    for (auto& [id, students] : readSheets(*files, folder, results.notes))
        addLessonResults(filesOf[id], std::move(students), results);
    sortFaults(results.notes);
    return results;
}

}  // namespace loom
