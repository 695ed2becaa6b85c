// The words, numbers and strings of PromQL, read on demand, so that an expression may stand inside a sentence.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom::promql {

// Letters, digits and underscores, not beginning with a digit; names of series may have colons, too.
bool isLabelName(std::string_view text);
bool isSeriesName(std::string_view text);

// Only the first error is kept, and it moves the scanner to the end of the text.
class Scanner {
public:
    explicit Scanner(std::string_view text, std::size_t at = 0) : text_(text), at_(at), last_(at) {}

    // The position of the next token, after blanks and comments.
    std::size_t next();
    // The position after the last token.
    [[nodiscard]] std::size_t last() const { return last_; }
    [[nodiscard]] bool atEnd() { return next() == text_.size(); }
    // The next character, or '\0' at the end.
    char peek() { return atEnd() ? '\0' : text_[at_]; }
    // The name that comes next; empty if there is none.
    std::string_view peekWord();
    void skip(std::size_t count) { last_ = at_ = next() + count; }
    bool take(std::string_view sign);
    // Consumes the word if it comes next, ignoring case. `word` must be in lower case.
    bool takeWord(std::string_view word);
    void expect(std::string_view sign);

    [[nodiscard]] bool atNumber();
    // Reads an unsigned number. With `onlyTime`, units other than those of time are errors.
    double number(bool onlyTime);
    [[nodiscard]] bool atString() { return peek() == '"' || peek() == '\'' || peek() == '`'; }
    std::string string();

    void fail(std::size_t offset, Message cause);
    // "expected WHAT, not 'x'"
    void failExpecting(const Message& what);
    [[nodiscard]] bool ok() const { return !failed_; }
    [[nodiscard]] const Error& error() const { return error_; }

private:
    bool takePercent();

    std::string_view text_;
    std::size_t at_, last_;
    bool failed_ = false;
    Error error_;
};

}  // namespace loom::promql
