// Any bytes as a lesson, an answer file, a guess and an expression. Steps cover all parts, figures lie in order within the text,
// and answers read back as they are written.
#include <cstdint>
#include <cstdlib>
#include <string>

#include "app/features/lessons/course/format/answer_sheet.h"
#include "app/features/lessons/course/format/lesson.h"
#include "app/features/lessons/course/format/lesson_units.h"
#include "app/features/lessons/course/format/text_figures.h"
#include "app/features/lessons/course/play/expressions.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const std::string bytes(reinterpret_cast<const char*>(data), size);
    const loom::Lesson lesson = loom::draftLesson(bytes, "fuzz.en.md").lesson;
    std::size_t end = 0;
    for (const loom::LessonStep& step : lesson.steps) {
        if (step.first != end || step.end <= end) std::abort();
        end = step.end;
    }
    if (end != lesson.parts.size()) std::abort();
    end = 0;
    for (const loom::TextFigure& figure : loom::findFigures(lesson.text)) {
        if (figure.begin < end || figure.comment < figure.begin || figure.end > lesson.text.size()) std::abort();
        (void)loom::figureText(figure, -1234.5, "s");
        end = figure.end;
    }
    (void)loom::parseGuess(bytes, "s");
    (void)loom::namesIn(loom::withoutBlanks(bytes));
    if (const auto sheet = loom::parseAnswerSheet(bytes, "fuzz")) {
        const auto back = loom::parseAnswerSheet(loom::formatAnswerSheet(*sheet), "fuzz");
        if (!back || *back != *sheet) std::abort();
    }
    return 0;
}
