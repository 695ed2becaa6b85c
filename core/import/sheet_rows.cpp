#include "core/import/sheet_rows.h"

#include <algorithm>

#include "core/base/typed_text.h"
#include "core/text/text_escape.h"

namespace loom {

std::string SheetRows::takeCell() {
    std::string cell;
    while (rest_.starts_with(' ')) rest_.remove_prefix(1);
    for (bool first = true; rest_.starts_with('"'); first = false) {
        const std::size_t close = rest_.find('"', 1);
        unclosed_ = close == std::string_view::npos;
        if (!first) cell += '"';
        cell += rest_.substr(1, close - 1);
        rest_.remove_prefix(unclosed_ ? rest_.size() : close + 1);
    }
    nextLine_ += static_cast<std::size_t>(std::ranges::count(cell, '\n'));
    const std::string_view plain = rest_.substr(0, rest_.find_first_of(std::string{separator_, '\n'}));
    rest_.remove_prefix(plain.size());
    return std::string(withoutQuotes(cell.append(plain)));
}

bool SheetRows::next() {
    cells_.clear();
    while (cells_.empty() && !rest_.empty()) {
        line_ = nextLine_++;
        if (rest_[0] == '\n') {  // a sparse sheet has up to a million of these
            const std::size_t empty = std::min(rest_.find_first_not_of('\n'), rest_.size());
            nextLine_ += empty - 1;
            rest_.remove_prefix(empty);
            continue;
        }
        for (bool more = true; more;) {
            std::string cell = takeCell();
            if (cells_.size() < kMostSheetColumns) cells_.push_back(std::move(cell));
            more = rest_.starts_with(separator_);
            if (!rest_.empty()) rest_.remove_prefix(1);
        }
        while (!cells_.empty() && cells_.back().empty()) cells_.pop_back();
    }
    return !cells_.empty();
}

bool looksLikeTable(std::string_view text) {
    const std::string_view start = text.substr(0, 4096);
    return start.find('\0') == std::string_view::npos && std::ranges::any_of(std::string_view(",;\t"), [&](char separator) {
               SheetRows rows(start, separator);
               const auto nextIsWide = [&] { return rows.next() && rows.cells().size() > 1; };
               return nextIsWide() && nextIsWide();
           });
}

std::string guessEncoding(std::string_view text) {
    if (isValidUtf8(text)) return "UTF-8";
    const auto isLetter = [&](std::size_t at) { return at < text.size() && text[at] >= 'a' && text[at] <= 'z'; };
    // Accented letters stand alone or inside Latin words; a Chinese character takes two bytes.
    std::size_t latin = 0, chinese = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::size_t begin = at;
        while (at < text.size() && static_cast<unsigned char>(text[at]) >= 0x80) ++at;
        const std::size_t length = at - begin;
        (length == 1 || (length == 2 && (isLetter(begin - 1) || isLetter(at))) ? latin : chinese) += length;
    }
    return chinese > latin ? "GBK" : "windows-1252";
}

}  // namespace loom
