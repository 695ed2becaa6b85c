#include "app/features/lessons/course/format/block_lines.h"

#include <algorithm>
#include <initializer_list>

#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/scenario/setting_text.h"

namespace loom {

namespace {

// The length of the sign that the text begins with, or 0 if it begins with none of them.
std::size_t signLength(std::string_view text, std::initializer_list<std::string_view> signs) {
    for (const std::string_view sign : signs)
        if (text.starts_with(sign)) return sign.size();
    return 0;
}

bool isAsciiLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

// Calls visit(offset) for each byte outside of brackets and quotes; returns the brackets left open.
template <class Visit>
int eachOutsideBrackets(std::string_view text, Visit visit) {
    int depth = 0;
    bool quoted = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == '"')
            quoted = !quoted;
        else if (quoted)
            at += c == '\\' ? 1 : 0;
        else if (c == '(' || c == '[' || c == '{')
            ++depth;
        else if (c == ')' || c == ']' || c == '}')
            --depth;
        else if (depth <= 0)
            visit(at);
    }
    return depth;
}

}  // namespace

KeyedLine keyedLine(const SourceLine& line) {
    const std::string_view text = trim(line.text);
    if (signLength(text, {"- ", "-\t", "* "}) > 0) return {line.number, "-", trim(text.substr(2))};
    std::size_t letters = 0;
    while (letters < text.size() &&
           (isAsciiLetter(text[letters]) || (letters > 0 && (text[letters] == '-' || text[letters] == '_'))))
        ++letters;
    const std::string_view rest = trim(text.substr(letters));
    const std::size_t colon = signLength(rest, {":", "："});
    if (letters == 0 || letters > 40 || colon == 0) return {line.number, "", text};
    return {line.number, lowerCase(text.substr(0, letters)), trim(rest.substr(colon))};
}

std::vector<std::string_view> commaParts(std::string_view text) {
    std::vector<std::string_view> parts;
    std::size_t from = 0;
    eachOutsideBrackets(text, [&](std::size_t at) {
        const std::size_t comma = signLength(text.substr(at), {",", "，", "、"});
        if (comma == 0) return;
        parts.push_back(trim(text.substr(from, at - from)));
        from = at + comma;
    });
    parts.push_back(trim(text.substr(from)));
    std::erase(parts, std::string_view());
    return parts;
}

int openBrackets(std::string_view text) {
    return eachOutsideBrackets(text, [](std::size_t) {});
}

std::pair<std::string_view, std::string_view> splitAtBar(std::string_view text, BarSide side) {
    std::pair<std::string_view, std::string_view> halves{text, {}};
    bool inComment = false;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (text.substr(at).starts_with(inComment ? "-->" : "<!--")) inComment = !inComment;
        const std::size_t bar = inComment ? 0 : signLength(text.substr(at), {"|", "｜"});
        if (bar == 0) continue;
        halves = {text.substr(0, at), text.substr(at + bar)};
        if (side == BarSide::first) break;
    }
    return {trim(halves.first), trim(halves.second)};
}

std::pair<std::string_view, std::string_view> splitAtSign(std::string_view text, std::initializer_list<std::string_view> signs) {
    std::size_t first = text.size();
    eachOutsideBrackets(text, [&](std::size_t at) {
        if (at < first && signLength(text.substr(at), signs) > 0) first = at;
    });
    return {trim(text.substr(0, first)), trim(text.substr(first + signLength(text.substr(first), signs)))};
}

// The unit is the first word that follows an operand without an operator between them.
std::pair<std::string_view, std::string_view> splitOffUnit(std::string_view text) {
    std::size_t unit = text.size();
    eachOutsideBrackets(text, [&](std::size_t at) {
        if (at == 0 || unit < text.size()) return;
        const std::string_view rest = text.substr(at);
        const bool word = (isAsciiLetter(text[at]) && text[at - 1] == ' ') || static_cast<unsigned char>(text[at]) >= 0x80;
        if ((!word && rest != "%") || signLength(rest, {"and ", "or "}) > 0) return;
        const std::string_view code = trim(text.substr(0, at));
        if (code.empty() || code.ends_with(" and") || code.ends_with(" or") || code.ends_with(" not") || code == "not") return;
        if (std::string_view("+-*/^%<>=.").find(code.back()) == std::string_view::npos) unit = at;
    });
    if (text.find_first_of("0123456789.(", unit) != std::string_view::npos) unit = text.size();  // a mistyped expression
    return {trim(text.substr(0, unit)), text.substr(unit)};
}

std::optional<Setting> settingOf(std::string_view text) {
    Result<Setting> setting = parseSetting(text);
    if (!setting || setting->path.find_first_of("\"{") != std::string::npos) return {};
    return std::move(*setting);
}

}  // namespace loom
