// A student's answers to one lesson, and their file. It holds no marks: answers are judged again from the lesson.
#pragma once

#include <string>
#include <vector>

#include "core/base/result.h"

namespace loom {

struct SheetAnswer {
    std::string ask{};
    double first = 0;  // the first guess: a choice, counted from 1, or a number in the question's unit
    int sure = 0;      // 1 a guess, 2 fairly sure, 3 sure; 0: not said
    int tries = 1;
    friend bool operator==(const SheetAnswer&, const SheetAnswer&) = default;
};

inline constexpr int kSureAnswer = 3;

struct AnswerSheet {
    std::string lesson{};  // Lesson::id
    int revision = 1;
    std::string name{};  // as the student typed it
    double minutes = 0;
    std::vector<SheetAnswer> answers{};
    friend bool operator==(const AnswerSheet&, const AnswerSheet&) = default;
};

// `bytes`: JSON in UTF-8 or UTF-16. `file` is only for errors.
Result<AnswerSheet> parseAnswerSheet(std::string bytes, const std::string& file);
std::string formatAnswerSheet(const AnswerSheet& sheet);

}  // namespace loom
