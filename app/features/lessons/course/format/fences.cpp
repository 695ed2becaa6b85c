#include "app/features/lessons/course/format/fences.h"

#include <algorithm>
#include <optional>

#include "core/base/trim.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

struct FenceMark {
    std::string_view run{}, word{}, name{};
};

bool isIndentedLine(std::string_view line) { return line.starts_with("    ") || line.starts_with('\t'); }

std::optional<FenceMark> fenceMarkOf(std::string_view line) {
    line = trim(line);
    if (!line.starts_with("```") && !line.starts_with("~~~")) return {};
    const std::string_view run = line.substr(0, line.find_first_not_of(line[0])), info = trim(line.substr(run.size()));
    if (run[0] == '`' && info.find('`') != std::string_view::npos) return {};
    const std::string_view word = info.substr(0, info.find_first_of(" \t"));
    return FenceMark{run, word, trim(info.substr(word.size()))};
}

bool beginsListItem(std::string_view line) {
    line = trim(line);
    if (line.starts_with("- ") || line.starts_with("* ") || line.starts_with("+ ")) return true;
    const std::size_t digits = line.find_first_not_of("0123456789");
    return digits > 0 && digits < line.size() && (line.substr(digits, 2) == ". " || line.substr(digits, 2) == ") ");
}

}  // namespace

const std::vector<std::string>& lessonBlockKinds() {
    static const std::vector<std::string> kinds{"scenario", "run", "view", "do", "ask", "reveal"};
    return kinds;
}

bool isLessonBlockKind(std::string_view word) {
    return std::count(lessonBlockKinds().begin(), lessonBlockKinds().end(), word) > 0;
}

std::vector<SourcePiece> cutAtFences(std::string_view text) {
    std::vector<SourcePiece> pieces;
    std::string_view open;  // the backticks of the open fence
    bool inComment = false, inList = false, inParagraph = false;
    const std::size_t lastCommentEnd = text.rfind("-->");
    Lines lines(text);
    for (SourceLine line{1, {}}; lines.next(line.text); ++line.number) {
        const bool indented = isIndentedLine(line.text) && !inList;
        const std::optional<FenceMark> mark = indented || inComment ? std::nullopt : fenceMarkOf(line.text);
        if (!open.empty()) {
            const bool matches = mark && mark->run.starts_with(open);
            if (matches && mark->word.empty()) {
                pieces.back().closing = line.text;
                open = {};
                continue;
            }
            if (!matches || !(isLessonBlockKind(mark->word) || isLessonBlockKind(pieces.back().word))) {
                pieces.back().body.push_back(line);
                continue;
            }
        }
        const std::string_view content = trim(line.text);
        if (beginsListItem(content) && !indented)
            inList = true;
        else if (!content.empty() && content.data() == line.text.data() && !inParagraph)
            inList = false;
        if (mark) {
            pieces.push_back({SourcePiece::Kind::fence, line, mark->word, mark->name});
            open = mark->run;
            inParagraph = false;
            continue;
        }
        const bool literal = inComment || (indented && !inParagraph);
        const bool endsLater = lastCommentEnd != std::string_view::npos && line.text.data() < text.data() + lastCommentEnd;
        inComment = (inComment || (!literal && endsLater && content.starts_with("<!--"))) &&
                    content.find("-->") == std::string_view::npos;
        inParagraph = !literal && !content.empty() && !content.starts_with('#');
        pieces.push_back({literal ? SourcePiece::Kind::literal : SourcePiece::Kind::prose, line});
    }
    return pieces;
}

}  // namespace loom
