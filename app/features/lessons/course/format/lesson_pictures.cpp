#include "app/features/lessons/course/format/lesson_pictures.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/io/archive/input_file.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

// The path of `(<a b.png> "title")` or `(a%20b.png)`, without the brackets.
std::string pathOfTarget(std::string_view target) {
    target = trim(target);
    target = target.starts_with('<') ? target.substr(1, target.find('>') - 1)
                                     : target.substr(0, std::min(target.find(" \""), target.find(" '")));
    std::string path;
    for (std::size_t at = 0; at < target.size(); ++at) {
        unsigned char byte = 0;
        const char* digits = target.data() + at + 1;
        const bool escaped =
            target[at] == '%' && at + 2 < target.size() && std::from_chars(digits, digits + 2, byte, 16).ptr == digits + 2;
        path += escaped ? static_cast<char>(byte) : target[at];
        at += escaped ? 2 : 0;
    }
    return path;
}

// `room` is the number of bytes left for the lesson's pictures.
Result<std::string> dataAddressOf(const std::string& path, const std::string& folder, std::uint64_t& room) {
    if (path.find("://") != std::string::npos) return failure("nothing is fetched; put the file beside the lesson");
    const std::string file = (std::filesystem::path(folder) / path).string();
    if (!liesWithin(file, folder)) return failure("it lies outside the lesson's folder");
    const Result<std::string> bytes = readInputFile(file, room);
    if (!bytes) return bytes.error();
    const char* type = bytes->starts_with("\x89PNG") ? "png" : bytes->starts_with("\xFF\xD8\xFF") ? "jpeg" : nullptr;
    if (type == nullptr) return failure("it is neither PNG nor JPEG");
    room -= bytes->size();
    return std::string("data:image/") + type + ";base64," + base64(*bytes);
}

// Finds the last backtick of the code span at `at`, or of the opening backticks if the span is not closed.
std::size_t endOfCode(std::string_view text, std::size_t at) {
    const std::size_t ticks = std::min(text.find_first_not_of('`', at), text.size()) - at;
    const std::string_view span = ticks < 3 ? text.substr(0, text.find("\n\n", at)) : text;
    const std::size_t end = span.find(text.substr(at, ticks), at + ticks);
    return (end == std::string_view::npos ? at : end) + ticks - 1;
}

// The bracket that closes the one at `at`; the size of the text if there is none.
std::size_t closingBracket(std::string_view text, std::size_t at, char closing) {
    const char opening = text[at];
    for (int depth = 0; at < text.size(); ++at) {
        depth += text[at] == opening ? 1 : 0;
        if (text[at] == closing && --depth == 0) break;
    }
    return at;
}

void embedIn(ProseBlock& prose, LessonDraft& draft, std::uint64_t& room) {
    const std::string_view text = prose.markdown;
    const auto object = [&](std::size_t at, const Message& cause) {
        if (draft.objections.size() < kMaxLessonFaults)
            draft.objections.push_back(
                draft.lesson.faultAt(prose.line + static_cast<int>(ranges::count(text.substr(0, at), '\n')), cause));
    };
    std::string out;
    std::size_t done = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text[at] == '`') at = endOfCode(text, at);
        if (!text.substr(at).starts_with("![")) continue;
        const std::size_t open = closingBracket(text, at + 1, ']') + 1;
        if (open >= text.size()) break;
        if (text[open] == '[') object(at, Message("the picture is not shown: write its file in round brackets after its text"));
        const std::size_t close = text[open] == '(' ? closingBracket(text, open, ')') : open - 1;
        if (close == text.size()) break;
        const std::string path = close > open ? pathOfTarget(text.substr(open + 1, close - open - 1)) : "";
        if (close > open && !path.starts_with("data:")) {
            if (const Result<std::string> address = dataAddressOf(path, folderOf(draft.lesson.file), room)) {
                out.append(text.substr(done, open + 1 - done)).append(*address);
                done = close;
            } else {
                object(at, Message("the picture '%1' is not shown: %2", {path.substr(0, 200), address.error().cause}));
            }
        }
        at = close;
    }
    if (done > 0) prose.markdown = out.append(text.substr(done));
}

}  // namespace

void embedPictures(LessonDraft& draft) {
    std::uint64_t room = kMaxLessonBytes;
    for (LessonPart& part : draft.lesson.parts)
        if (auto* prose = std::get_if<ProseBlock>(&part)) embedIn(*prose, draft, room);
}

}  // namespace loom
