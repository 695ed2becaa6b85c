// Computed numbers in a lesson's text: "13.38 s<!--five.makespan-->".
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/features/lessons/course/format/lesson.h"
#include "core/base/result.h"

namespace loom {

struct TextFigure {
    std::size_t begin = 0, comment = 0, end = 0;  // offsets of the number, of its comment, and of the comment's end
    LessonExpression value{};
    std::optional<int> decimals{};
    std::string unit{};  // the unit requested after the bar; may be empty

    // Whether a number or a "?" placeholder directly precedes the comment.
    [[nodiscard]] bool placed() const { return begin < comment; }
};

// Parses "EXPRESSION" or "EXPRESSION | FORMAT". The result has no offsets.
TextFigure figureOfComment(std::string_view comment, int line);
// Finds the computed numbers in order, skipping code and scenarios.
std::vector<TextFigure> findFigures(std::string_view markdown);

// Formats `value`, given in the base unit `natural` ("s", "B", "%" for a share, or none), as `figure` asks. findFigures()
// recognises the whole result as one number.
Result<std::string> figureText(const TextFigure& figure, double value, std::string_view natural);

// Whether `written` is that value, to four digits, in any unit that fits: "0.092 s" where figureText() gives "92 ms".
bool isInAnotherUnit(std::string_view written, double value, std::string_view natural);

// An error if a value of the base unit `natural` cannot be given in `unit`.
Status checkUnitFits(std::string_view natural, std::string_view unit);

}  // namespace loom
