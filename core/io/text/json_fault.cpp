#include "core/io/text/json_fault.h"

#include <array>
#include <cctype>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/io/text/json_characters.h"
#include "core/io/text/place.h"

namespace loom {

namespace {

bool isWordPart(char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '$' || c == '.' || c == '+' || c == '-';
}

std::string quoted(std::string_view word) { return "'" + std::string(word.substr(0, 40)) + "'"; }

// Signs of other keyboards and of word processors, and what JSON has for them.
struct OtherSign {
    std::string_view written, right;
};
constexpr std::array<OtherSign, 13> kOtherSigns{{{"“", "\""},
                                                 {"”", "\""},
                                                 {"„", "\""},
                                                 {"«", "\""},
                                                 {"‘", "\""},
                                                 {"’", "\""},
                                                 {"＂", "\""},
                                                 {"：", ":"},
                                                 {"，", ","},
                                                 {"｛", "{"},
                                                 {"｝", "}"},
                                                 {"［", "["},
                                                 {"］", "]"}}};

// -? (0|[1-9][0-9]*) (\.[0-9]+)? ([eE][+-]?[0-9]+)?
bool isNumber(std::string_view word) {
    std::size_t at = 0;
    const auto digits = [&] {
        const std::size_t from = at;
        while (at < word.size() && isJsonDigit(word[at])) ++at;
        return at - from;
    };
    const auto take = [&](std::string_view any) {
        const bool found = at < word.size() && any.find(word[at]) != std::string_view::npos;
        at += found ? 1 : 0;
        return found;
    };
    take("-");
    const bool zero = at < word.size() && word[at] == '0';
    const std::size_t whole = digits();
    if (whole == 0 || (zero && whole > 1)) return false;
    if (take(".") && digits() == 0) return false;
    if (take("eE")) {
        take("+-");
        if (digits() == 0) return false;
    }
    return at == word.size();
}

class Scanner {
public:
    explicit Scanner(std::string_view text) : text_(text), at_(text.starts_with("\xEF\xBB\xBF") ? 3 : 0) {}

    // Returns nothing if the text is valid JSON.
    std::optional<Error> run() {
        for (Expected expected = Expected::value; !fault_;) {
            while (at_ < text_.size() && isJsonBlank(text_[at_])) ++at_;
            if (at_ == text_.size()) {
                if (!open_.empty() || expected != Expected::next) end();
                break;
            }
            if (checkForeign()) break;
            expected = step(expected);
        }
        return fault_;
    }

private:
    enum class Expected { value, firstValue, key, firstKey, colon, next };

    void fail(std::size_t at, const Message& cause) {
        if (!fault_) fault_ = failureAt(placeOf(text_, at), "invalid JSON: %1", {cause});
    }

    void end() {
        Message cause = Message("unexpected end of JSON");
        if (!open_.empty())
            cause +=
                Message("; the '%1' at %2 is not closed", {std::string(1, text_[open_.back()]), placeOf(text_, open_.back())});
        if (!fault_) fault_ = failureAt(placeOf(text_, text_.size()), std::move(cause));
    }

    // Checks for characters that JSON allows only in strings.
    bool checkForeign() {
        const std::string_view rest = text_.substr(at_);
        if (rest.starts_with("//") || rest.starts_with("/*") || rest[0] == '#') fail(at_, Message("a comment; JSON has none"));
        for (const OtherSign& sign : kOtherSigns)
            if (rest.starts_with(sign.written))
                fail(at_, Message("%1 stands where JSON has %2", {quoted(sign.written), sign.right}));
        if (rest.starts_with("\xC2\xA0") || rest.starts_with("\xE3\x80\x80"))
            fail(at_, Message("a blank that JSON does not know; write a space"));
        if (rest[0] == '\0') fail(at_, Message("a zero byte"));
        return fault_.has_value();
    }

    Expected step(Expected expected) {
        const char c = text_[at_];
        if (expected == Expected::colon) {
            if (c != ':')
                fail(at_, c == '=' ? Message("a key and its value are separated by ':', not '='")
                                   : Message("a ':' is missing between a key and its value"));
            ++at_;
            return Expected::value;
        }
        if (expected == Expected::next) return next(c);
        const bool key = expected == Expected::key || expected == Expected::firstKey;
        if (c == '}' || c == ']') return closeEarly(expected);
        if (c == '"') {
            string();
            return key ? Expected::colon : Expected::next;
        }
        if (c == '\'') fail(at_, Message("single quotes; texts and keys need double quotes"));
        if (c == ',')
            fail(at_, key || expected == Expected::firstValue ? Message("a comma with nothing before it")
                                                              : Message("a value is missing before the comma"));
        if (key) {
            const std::string_view word = wordAt(at_);
            const bool isKey = !word.empty() && !isJsonDigit(word[0]);
            fail(at_,
                 isKey ? Message("the key %1 must be in double quotes", {quoted(word)})
                       : Message("expected a key in double quotes%1",
                                 {word.empty() ? Message()
                                               : Message(", found %1; numbers have a decimal point, no comma", {quoted(word)})}));
            return Expected::colon;
        }
        if (c == '{' || c == '[') {
            open_.push_back(at_++);
            return c == '{' ? Expected::firstKey : Expected::firstValue;
        }
        word();
        return Expected::next;
    }

    Expected next(char c) {
        if (open_.empty()) {
            fail(at_, Message("something follows the end of the first value"));
            return Expected::next;
        }
        const char bracket = text_[open_.back()];
        if (c == '}' || c == ']') {
            close(c);
            return Expected::next;
        }
        if (c == ',') {
            comma_ = at_++;
            return bracket == '{' ? Expected::key : Expected::value;
        }
        fail(at_, c == ':' && bracket == '[' ? Message("a key in a list; keys belong in {}")
                  : c == ';'                 ? Message("values are separated by ',', not ';'")
                                             : Message("a comma is missing before this"));
        return Expected::next;
    }

    void close(char c) {
        const char bracket = text_[open_.back()];
        if ((bracket == '{') != (c == '}'))
            fail(at_, Message("'%1' closes the '%2' at %3",
                              {std::string(1, c), std::string(1, bracket), placeOf(text_, open_.back())}));
        open_.pop_back();
        ++at_;
    }

    // Reports a bracket where a key or a value should be.
    Expected closeEarly(Expected expected) {
        const char c = text_[at_];
        const bool trailing =
            expected == Expected::key || (expected == Expected::value && !open_.empty() && text_[open_.back()] == '[');
        if (trailing)
            fail(comma_, Message("a comma after the last value"));
        else if (expected == Expected::value || open_.empty())
            fail(at_, Message("a value is missing before '%1'", {std::string(1, c)}));
        else
            close(c);
        return Expected::next;
    }

    void string() {
        const std::size_t from = at_++;
        for (; at_ < text_.size() && text_[at_] != '"'; ++at_) {
            const char c = text_[at_];
            if (c == '\n' || c == '\r') return fail(from, Message("the text that begins here is not closed on its line"));
            if (static_cast<unsigned char>(c) < 0x20)
                return fail(at_,
                            c == '\t' ? Message("a tab inside a text; write \\t") : Message("a control character inside a text"));
            if (c != '\\') continue;
            if (++at_ == text_.size()) break;
            const auto isHex = [](char digit) { return std::isxdigit(static_cast<unsigned char>(digit)) != 0; };
            const std::string_view code = text_.substr(at_ + 1, 4);
            const bool known = std::string_view("\"\\/bfnrt").find(text_[at_]) != std::string_view::npos;
            if (!known && !(text_[at_] == 'u' && code.size() == 4 && ranges::all_of(code, isHex)))
                return fail(at_ - 1, Message("'\\%1' means nothing; a backslash is written \\\\, and paths may have /",
                                             {std::string(1, text_[at_])}));
        }
        if (at_ == text_.size()) {
            fault_ = failureAt(placeOf(text_, text_.size()), "unexpected end of JSON; the text that begins at %1 is not closed",
                               {placeOf(text_, from)});
            return;
        }
        ++at_;
    }

    [[nodiscard]] std::string_view wordAt(std::size_t from) const {
        std::size_t to = from;
        while (to < text_.size() && isWordPart(text_[to])) ++to;
        return text_.substr(from, to - from);
    }

    // A number, true, false or null.
    void word() {
        const std::string_view word = wordAt(at_);
        const std::size_t from = at_;
        at_ += word.size();
        if (word == "true" || word == "false" || word == "null" || isNumber(word)) return;
        if (word.empty()) return fail(from, Message("a value cannot begin with this"));
        static constexpr std::array<std::pair<std::string_view, std::string_view>, 8> kOthers{{{"True", "true"},
                                                                                               {"TRUE", "true"},
                                                                                               {"False", "false"},
                                                                                               {"FALSE", "false"},
                                                                                               {"None", "null"},
                                                                                               {"NULL", "null"},
                                                                                               {"nil", "null"},
                                                                                               {"undefined", "null"}}};
        for (const auto& [other, right] : kOthers)
            if (word == other) return fail(from, Message("%1 is written %2", {quoted(word), right}));
        const std::string_view bare = word[0] == '-' || word[0] == '+' ? word.substr(1) : word;
        if (bare == "NaN" || bare == "nan" || bare == "Infinity" || bare == "inf" || bare == "Inf")
            return fail(from, Message("%1 is not a JSON number; leave it out or write null", {quoted(word)}));
        if (isJsonDigit(bare.empty() ? ' ' : bare[0]) || bare.starts_with("."))
            return fail(from, Message("%1 is not a JSON number; with a unit it needs double quotes, and digits are needed on "
                                      "both sides of the point",
                                      {quoted(word)}));
        fail(from, Message("the text %1 must be in double quotes", {quoted(word)}));
    }

    std::string_view text_;
    std::size_t at_;
    std::size_t comma_ = 0;          // position of the last comma
    std::vector<std::size_t> open_;  // positions of the unclosed brackets
    std::optional<Error> fault_;
};

// What the JSON library says is wrong, without its own numbers and its own place; short enough to read.
Message causeIn(std::string what) {
    if (const std::size_t bracket = what.find("] "); what.starts_with("[json.") && bracket != std::string::npos)
        what.erase(0, bracket + 2);
    if (const std::size_t colon = what.find(": "); what.starts_with("parse error at") && colon != std::string::npos)
        what.erase(0, colon + 2);
    return Message::verbatim(what.substr(0, 200));
}

}  // namespace

bool meansJson(std::string_view text) {
    // Many logs begin with a date in brackets, such as "[2022-06-01".
    if (text.starts_with('[') && text.find_first_not_of("0123456789", 1) == 5 && text[5] == '-') return false;
    for (std::size_t at = 0; at < text.size();) {
        if (isJsonBlank(text[at])) {
            ++at;
            continue;
        }
        const std::string_view rest = text.substr(at);
        const bool line = rest.starts_with("//") || rest[0] == '#';
        if (!line && !rest.starts_with("/*"))
            return rest[0] == '{' || rest[0] == '[' || rest.starts_with("｛") || rest.starts_with("［");
        const std::size_t end = rest.find(line ? "\n" : "*/");
        if (end == std::string_view::npos) return false;
        at += end + (line ? 1 : 2);
    }
    return false;
}

std::optional<Error> grammarFault(std::string_view text) { return Scanner(text).run(); }

Error jsonFault(std::string_view text, std::size_t position, const std::string& what) {
    if (std::optional<Error> fault = grammarFault(text)) return *std::move(fault);
    return failureAt(placeOf(text, position > 0 ? position - 1 : 0), "invalid JSON: %1", {causeIn(what)});
}

}  // namespace loom
