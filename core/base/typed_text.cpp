#include "core/base/typed_text.h"

#include <algorithm>
#include <array>
#include <cstdint>

#include "core/base/ranges.h"

namespace loom {

namespace {

struct Character {
    std::uint32_t code = 0;
    std::size_t length = 1;  // B
};

// The UTF-8 character at the start; a byte that begins none stands for itself.
Character characterAt(std::string_view text) {
    const auto byte = [&](std::size_t i) { return static_cast<std::uint32_t>(static_cast<unsigned char>(text[i])); };
    const std::uint32_t lead = byte(0);
    const std::size_t length = lead >= 0xF0 ? 4 : lead >= 0xE0 ? 3 : lead >= 0xC0 ? 2 : 1;
    if (length == 1 || length > text.size()) return {lead, 1};
    std::uint32_t code = lead & (0xFFu >> (length + 1));
    for (std::size_t i = 1; i < length; ++i) {
        if ((byte(i) & 0xC0) != 0x80) return {lead, 1};
        code = code << 6 | (byte(i) & 0x3F);
    }
    return {code, length};
}

// Unicode 15: general category Zs.
bool isBlank(std::uint32_t code) {
    return code == 0xA0 || code == 0x1680 || (code >= 0x2000 && code <= 0x200A) || code == 0x202F || code == 0x205F ||
           code == 0x3000;
}

bool isInvisible(std::uint32_t code) { return (code >= 0x200B && code <= 0x200F) || code == 0x2060 || code == 0xFEFF; }

// The character's ASCII equivalent, or the character itself if it has none.
std::uint32_t plain(std::uint32_t code) {
    if (code >= 0xFF01 && code <= 0xFF5E) return code - 0xFF01 + '!';
    if (isBlank(code)) return ' ';
    if (code == 0x2212) return '-';
    if (code == 0x2018 || code == 0x2019) return '\'';
    if (code == 0x201C || code == 0x201D || code == 0x201E) return '"';
    return code;
}

bool isAscii(std::string_view text) {
    return ranges::all_of(text, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
}

// The length in bytes of the leading spaces and invisible characters.
std::size_t leadingBlank(std::string_view text) {
    const Character first = characterAt(text);
    const bool blank = first.code == ' ' || (first.code >= '\t' && first.code <= '\r') ||
                       (first.length > 1 && (isBlank(first.code) || isInvisible(first.code)));
    return blank ? first.length : 0;
}

std::string_view trimmed(std::string_view text) {
    while (!text.empty()) {
        const std::size_t blank = leadingBlank(text);
        if (blank == 0) break;
        text.remove_prefix(blank);
    }
    while (!text.empty()) {
        std::size_t last = text.size() - 1;
        while (last > 0 && text.size() - last < 3 && (static_cast<unsigned char>(text[last]) & 0xC0) == 0x80) --last;
        if (leadingBlank(text.substr(last)) != text.size() - last) break;
        text = text.substr(0, last);
    }
    return text;
}

}  // namespace

std::string plainTyped(std::string_view text) {
    if (isAscii(text)) return std::string(text);
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        const Character next = characterAt(text);
        const std::uint32_t code = next.length > 1 ? plain(next.code) : next.code;
        if (next.length > 1 && code < 0x80)
            out += static_cast<char>(code);
        else if (next.length == 1 || !isInvisible(code))
            out += text.substr(0, next.length);
        text.remove_prefix(next.length);
    }
    return out;
}

std::string_view withoutQuotes(std::string_view text) {
    using Pair = std::array<std::string_view, 2>;
    static constexpr std::array<Pair, 4> kQuotes = {Pair{"'", "'"}, Pair{"\"", "\""}, Pair{"\xE2\x80\x98", "\xE2\x80\x99"},
                                                    Pair{"\xE2\x80\x9C", "\xE2\x80\x9D"}};
    text = trimmed(text);
    for (bool found = true; found;) {
        found = false;
        for (const auto& [open, close] : kQuotes) {
            if (text.size() < open.size() + close.size() || !text.starts_with(open) || !text.ends_with(close)) continue;
            const std::string_view inside = text.substr(open.size(), text.size() - open.size() - close.size());
            if (inside.find(close) != std::string_view::npos) continue;  // two separate quotations, as in 'a' and 'b'
            text = trimmed(inside);
            found = true;
        }
    }
    return text;
}

std::string lowerCase(std::string_view text) {
    std::string out(text);
    std::transform(out.begin(), out.end(), out.begin(),
                   [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
    return out;
}

bool sameWord(std::string_view a, std::string_view b) {
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
    const auto same = [&](char x, char y) { return lower(x) == lower(y); };
    if (std::equal(a.begin(), a.end(), b.begin(), b.end(), same)) return true;
    return !(isAscii(a) && isAscii(b)) && lowerCase(plainTyped(a)) == lowerCase(plainTyped(b));
}

bool fitsPattern(std::string_view pattern, std::string_view text) {
    std::size_t star = pattern.find('*');
    if (star == std::string_view::npos) return pattern == text;
    if (!text.starts_with(pattern.substr(0, star))) return false;
    text.remove_prefix(star);
    for (pattern.remove_prefix(star + 1); (star = pattern.find('*')) != std::string_view::npos; pattern.remove_prefix(star + 1)) {
        const std::size_t found = text.find(pattern.substr(0, star));
        if (found == std::string_view::npos) return false;
        text.remove_prefix(found + star);
    }
    return text.ends_with(pattern);
}

}  // namespace loom
