// Markdown cut into fenced blocks and the lines between them (CommonMark 4.4 to 4.6). All views point into the text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace loom {

struct SourceLine {
    int number = 0;
    std::string_view text{};  // without its line end
};

// One line outside of fences, or a whole fenced block.
struct SourcePiece {
    enum class Kind : std::uint8_t { prose, literal, fence };  // literal: indented code, or a comment of several lines

    Kind kind = Kind::prose;
    SourceLine first{};
    std::string_view word{}, name{};  // what follows the opening fence: "run", "five"
    std::vector<SourceLine> body{};
    std::string_view closing{};  // empty if the fence is not closed; it then ends before the lesson's next block
};

std::vector<SourcePiece> cutAtFences(std::string_view text);

const std::vector<std::string>& lessonBlockKinds();
bool isLessonBlockKind(std::string_view word);

}  // namespace loom
