#include "app/features/lessons/course/format/student_copy.h"

#include <cctype>

#include "app/features/lessons/course/format/block_lines.h"
#include "app/features/lessons/course/format/text_figures.h"
#include "core/base/trim.h"

namespace loom {

std::string studentCopyOf(const Lesson& lesson) {
    std::string copy = lesson.text;
    // Blanks and signs stay, and a digit stays a digit, because they make the structure of Markdown.
    const auto hide = [&](std::string_view part) {
        for (const char& letter : part) {
            const auto byte = static_cast<unsigned char>(letter);
            if (byte >= 0x80 || std::isalnum(byte) != 0) copy[&letter - lesson.text.data()] = std::isdigit(byte) != 0 ? '0' : '@';
        }
    };
    int rulers = 0;  // the header ends at the second
    for (const SourcePiece& piece : cutAtFences(lesson.text)) {
        const std::string_view line = trim(piece.first.text);
        rulers += line == "---" ? 1 : 0;
        if (piece.kind != SourcePiece::Kind::fence && (rulers > 1 || line.starts_with('#'))) hide(line);
        if (const KeyedLine keyed = keyedLine(piece.first); keyed.key == "cures") hide(keyed.value);
        if (piece.word == "scenario") continue;
        for (const auto& [number, text] : piece.body)
            for (std::size_t at = text.find("<!--"); at != std::string_view::npos; at = text.find("<!--", at + 1))
                hide(text.substr(at, text.find("-->", at) - at));
    }
    // The computed numbers tell which runs a stop has introduced.
    for (const TextFigure& figure : findFigures(lesson.text))
        if (figure.placed()) lesson.text.copy(&copy[figure.begin], figure.end - figure.begin, figure.begin);
    return copy;
}

}  // namespace loom
