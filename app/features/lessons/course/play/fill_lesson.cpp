#include "app/features/lessons/course/play/fill_lesson.h"

#include <algorithm>
#include <bit>
#include <cstdint>
#include <string_view>
#include <utility>

#include "app/features/lessons/course/play/rehearsal.h"

namespace loom {

namespace {

// `text` is valid UTF-8.
std::string toUtf16(std::string_view text, bool bigEndian) {
    std::string bytes;
    const auto put = [&](std::uint32_t unit) {
        bytes += static_cast<char>(bigEndian ? unit >> 8 : unit & 0xFF);
        bytes += static_cast<char>(bigEndian ? unit & 0xFF : unit >> 8);
    };
    for (std::size_t at = 0; at < text.size();) {
        const auto lead = static_cast<unsigned char>(text[at++]);
        const int ones = std::countl_one(lead);
        std::uint32_t character = lead & (0x7FU >> ones);
        for (int i = 1; i < ones; ++i) character = character << 6 | (static_cast<unsigned char>(text[at++]) & 0x3FU);
        if (character >= 0x10000) put(0xD800 + ((character - 0x10000) >> 10));
        put(character >= 0x10000 ? 0xDC00 + (character & 0x3FF) : character);
    }
    return bytes;
}

// Encodes the text with the encoding and the byte order mark that plainText() took from `original`.
std::string encodedLike(std::string text, std::string_view original) {
    const bool littleMark = original.starts_with("\xFF\xFE"), bigMark = original.starts_with("\xFE\xFF");
    if (littleMark || bigMark || original.starts_with("\xEF\xBB\xBF")) text.insert(0, "\xEF\xBB\xBF");
    if (!littleMark && !bigMark && original.substr(0, 2).find('\0') == std::string_view::npos) return text;
    return toUtf16(text, bigMark || original[0] == '\0');
}

}  // namespace

FilledLesson fillLesson(const std::string& bytes, const std::string& file, RealRunCache* cache) {
    LessonRehearsal rehearsal(draftLesson(bytes, file), {}, cache);
    const std::vector<StaleFigure> stale = rehearsal.staleFigures();
    sortFaults(rehearsal.faults());
    if (!rehearsal.faults().empty()) return {bytes, 0, rehearsal.faults()};
    const std::string& before = rehearsal.played().lesson().text;
    std::string text;
    std::size_t from = 0;
    for (const auto& [figure, now] : stale) {
        text.append(before, from, figure.begin - from).append(now);
        from = figure.comment;
    }
    text.append(before, from);
    if (encodedLike(before, bytes) != bytes) std::replace(text.begin(), text.end(), '\n', '\r');  // its lines ended in CR alone
    return {encodedLike(std::move(text), bytes), stale.size()};
}

}  // namespace loom
