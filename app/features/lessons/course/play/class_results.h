// `lesson results`: the answer files of a class, judged again from their lessons.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "app/features/lessons/course/format/answer_sheet.h"
#include "core/base/result.h"

namespace loom {

struct QuestionResult {
    std::string ask{}, question{};
    std::string unit{};
    bool measured = false;   // the right answer differs from computer to computer
    std::string solution{};  // empty if the question cannot be judged
    std::size_t answered = 0, right = 0, sureAndWrong = 0;
    // The most frequent wrong answer, or any answer if the question is not judged; close numbers count as one.
    std::string commonest{};
    std::size_t commonestCount = 0;
    int number = 0;           // the question's number on the worksheet
    bool hasChoices = false;  // `solution` and `commonest` then begin with the choice's digit
};

struct MarkedAnswer {
    SheetAnswer given{};
    std::optional<bool> right{};  // unset if the answer cannot be judged
};

struct StudentResult {
    std::string file{};  // relative to the folder
    AnswerSheet sheet{};
    std::vector<std::optional<MarkedAnswer>> answers{};  // by question; empty for another revision
    std::size_t judged = 0, right = 0, sureAndWrong = 0;
};

struct LessonResults {
    std::string id{}, title{}, file{};
    int revision = 1;
    std::vector<QuestionResult> questions{};
    std::vector<StudentResult> students{};  // sorted by name
};

struct ClassResults {
    std::vector<LessonResults> lessons{};
    std::vector<Error> notes{};  // what was left out or looks odd
};

// Reads `folder` and its subfolders, or one file. An answer file is judged by the first of `lessonFiles` whose name and revision
// match.
Result<ClassResults> classResults(const std::string& folder, const std::vector<std::string>& lessonFiles);

inline constexpr const char* kNotForExams = "Anyone can edit such a file: these results are for teaching, not for an exam.";

}  // namespace loom
