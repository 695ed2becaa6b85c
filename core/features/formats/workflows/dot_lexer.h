// The words of a DOT file: ids, punctuation, comments left out.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace loom {

enum class DotKind { end, id, arrow, line, punctuation };

struct DotToken {
    DotKind kind = DotKind::end;
    std::string text;     // an id without its quotes or brackets, backslashes as written, or one of { } [ ] ; , = : +
    bool quoted = false;  // then it is no keyword
    bool markup = false;  // it stood between angle brackets
    std::size_t offset = 0;

    [[nodiscard]] bool is(char mark) const { return kind == DotKind::punctuation && text[0] == mark; }
    // Keywords are written in any case.
    [[nodiscard]] bool isWord(std::string_view keyword) const;
};

// The name that an id gives: a doubled backslash is one.
std::string dotName(std::string id);
// The lines of a label as they are drawn, blanks around them and tags taken off. `name` is the node's.
std::vector<std::string> dotLabel(std::string_view label, bool markup, std::string_view name);

class DotLexer {
public:
    explicit DotLexer(std::string_view content) : content_(content) {}
    // A text that does not end or a stray letter is refused with line:column.
    Result<DotToken> next();
    [[nodiscard]] Error wrong(std::size_t offset, Message cause) const;

private:
    [[nodiscard]] bool skipBlanks();
    Result<DotToken> quotedText();
    Result<DotToken> markup();
    DotToken word();

    std::string_view content_;
    std::size_t at_ = 0;
};

}  // namespace loom
