#include "course/format/lesson_pictures.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "core/archive/input_file.h"
#include "core/base/file.h"
#include "core/base/trim.h"
#include "core/text/text_escape.h"

namespace loom {

namespace {

// Of `(<a b.png> "title")` or `(a%20b.png)`, without the brackets.
std::string pathOfTarget(std::string_view target) {
    target = trim(target);
    target = target.starts_with('<') ? target.substr(1, target.find('>') - 1) : target.substr(0, target.find(" \""));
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

// `room`: the bytes that the lesson's pictures may still have.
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

void embedIn(ProseBlock& prose, LessonDraft& draft, std::uint64_t& room) {
    const std::string_view text = prose.markdown;
    std::string out;
    std::size_t done = 0;
    int line = prose.line;
    bool inCode = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        line += text[at] == '\n' ? 1 : 0;
        inCode = inCode != (text[at] == '`');
        if (inCode || !text.substr(at).starts_with("![")) continue;
        const std::size_t open = text.find(']', at), close = text.find(')', open);
        if (close == std::string_view::npos) break;
        if (text[open + 1] != '(') continue;
        const std::string path = pathOfTarget(text.substr(open + 2, close - open - 2));
        if (!path.starts_with("data:")) {
            if (const Result<std::string> address = dataAddressOf(path, folderOf(draft.lesson.file), room)) {
                out.append(text.substr(done, open + 2 - done)).append(*address);
                done = close;
            } else if (draft.objections.size() < kMostLessonFaults) {
                draft.objections.push_back(draft.lesson.faultAt(
                    line, "the picture '" + path.substr(0, 200) + "' is not shown: " + address.error().cause));
            }
        }
        at = close;
    }
    if (done > 0) prose.markdown = out.append(text.substr(done));
}

}  // namespace

void embedPictures(LessonDraft& draft) {
    std::uint64_t room = kMostLessonBytes;
    for (LessonPart& part : draft.lesson.parts)
        if (auto* prose = std::get_if<ProseBlock>(&part)) embedIn(*prose, draft, room);
}

}  // namespace loom
