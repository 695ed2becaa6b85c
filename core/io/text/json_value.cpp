#include "core/io/text/json_value.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "core/base/units.h"
#include "core/io/text/json_characters.h"
#include "core/io/text/lines.h"
#include "core/io/text/plain_text.h"

namespace loom {
namespace {

// The characters at which a text needs a closer look: its end, escapes, and what may not stand in one.
constexpr std::array<bool, 256> kStops = [] {
    std::array<bool, 256> stops{};
    for (std::size_t c = 0; c < 0x20; ++c) stops[c] = true;
    stops['"'] = stops['\\'] = true;
    return stops;
}();

std::uint32_t hexadecimal(std::string_view digits) {
    std::uint32_t value = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), value, 16);
    return value;
}

// The character of "XXXX" and, for a high surrogate, of the low one behind it. Half a pair is U+FFFD.
std::uint32_t escapedCharacter(std::string_view written, std::size_t& i) {
    const std::uint32_t first = hexadecimal(written.substr(i, 4));
    i += 4;
    if (first < 0xD800 || first >= 0xE000) return first;
    if (first >= 0xDC00 || !written.substr(i).starts_with("\\u")) return 0xFFFD;
    const std::uint32_t second = hexadecimal(written.substr(i + 2, 4));
    if (second < 0xDC00 || second >= 0xE000) return 0xFFFD;
    i += 6;
    return 0x10000 + ((first - 0xD800) << 10) + (second - 0xDC00);
}

// The escapes must have been validated.
std::string unescaped(std::string_view written) {
    constexpr std::string_view kNames = "bfnrt", kCharacters = "\b\f\n\r\t";
    std::string out;
    out.reserve(written.size());
    for (std::size_t i = 0; i < written.size();) {
        const char c = written[i++];
        if (c != '\\') {
            out += c;
            continue;
        }
        const char escape = written[i++];
        if (escape == 'u')
            appendUtf8(out, escapedCharacter(written, i));
        else
            out += kNames.find(escape) == std::string_view::npos ? escape : kCharacters[kNames.find(escape)];
    }
    return out;
}

}  // namespace

JsonValue JsonValue::operator[](std::string_view key) const {
    JsonValue found;
    if (kind() != JsonKind::object) return found;
    for (std::uint32_t i = at_ + 1; i < item().next; i = (*items_)[i].next)
        if ((*items_)[i].key == key) found = JsonValue(*items_, i);
    return found;
}

std::optional<double> JsonValue::number() const {
    return kind() == JsonKind::number ? std::optional(item().number) : std::nullopt;
}

std::optional<std::uint64_t> JsonValue::whole() const {
    return kind() == JsonKind::number ? parseExactly<std::uint64_t>(item().written) : std::nullopt;
}

std::string JsonValue::text() const {
    if (kind() == JsonKind::text) return item().escaped ? unescaped(item().written) : std::string(item().written);
    if (kind() != JsonKind::number) return {};
    const std::string_view digits = item().written;
    return digits.find_first_of(".eE") == std::string_view::npos ? std::string(digits) : exactNumber(item().number);
}

std::string JsonValue::key() const {
    return item().key.find('\\') != std::string_view::npos ? unescaped(item().key) : std::string(item().key);
}

JsonValue JsonValue::firstElement() const {
    return kind() == JsonKind::array && item().next > at_ + 1 ? JsonValue(*items_, at_ + 1) : JsonValue();
}

JsonPicker::JsonPicker(std::vector<std::string_view> keys, std::uint32_t depth) : keys_(std::move(keys)), depth_(depth) {
    std::sort(keys_.begin(), keys_.end());
    for (const std::string_view key : keys_) lengths_ |= std::uint64_t{1} << std::min<std::size_t>(key.size(), 63);
}

bool JsonPicker::isWanted(std::string_view key) const {
    return (lengths_ >> std::min<std::size_t>(key.size(), 63) & 1) != 0 && std::binary_search(keys_.begin(), keys_.end(), key);
}

JsonPicker::Outcome JsonPicker::read(std::string_view text, bool final) {
    begin_ = at_ = text.data();
    last_ = begin_ + text.size();
    final_ = final;
    cause_ = {};
    items_.clear();
    if (skipBlanks() && readValue({}, true, 0)) return Outcome::whole;
    return cause_.empty() ? Outcome::early : Outcome::wrong;
}

bool JsonPicker::fail(Message cause) {
    cause_ = std::move(cause);
    return false;
}

// False at the end of the text.
bool JsonPicker::skipBlanks() {
    while (at_ != last_ && isJsonBlank(*at_)) ++at_;
    return at_ != last_;
}

bool JsonPicker::readValue(std::string_view key, bool keep, std::uint32_t depth) {
    JsonItem item;
    item.key = key;
    const char* const start = at_;
    const std::size_t place = items_.size();
    if (keep) items_.push_back(item);
    bool read = false;
    switch (*at_) {
        case '{':
            item.kind = JsonKind::object;
            read = readObject(keep, depth + 1);
            break;
        case '[':
            item.kind = JsonKind::array;
            read = readArray(keep, depth + 1);
            break;
        case '"':
            item.kind = JsonKind::text;
            read = readText(item.written, item.escaped);
            break;
        case 't':
            item.kind = JsonKind::truth;
            read = readWord("true");
            break;
        case 'f':
            item.kind = JsonKind::untruth;
            read = readWord("false");
            break;
        case 'n':
            item.kind = JsonKind::null;
            read = readWord("null");
            break;
        default:
            item.kind = JsonKind::number;
            read = readNumber(item.number, keep);
    }
    if (!read || !keep) return read;
    if (item.kind != JsonKind::text) item.written = std::string_view(start, static_cast<std::size_t>(at_ - start));
    item.next = static_cast<std::uint32_t>(items_.size());
    items_[place] = item;
    return true;
}

bool JsonPicker::readObject(bool keep, std::uint32_t depth) {
    if (depth > depth_) return fail(Message(kJsonTooDeep, {depth_}));
    ++at_;
    for (bool first = true; skipBlanks(); first = false) {
        if (*at_ == '}' && first) return ++at_, true;
        if (*at_ != '"') return fail(Message("a member's name is missing"));
        std::string_view key;
        bool escaped = false;
        if (!readText(key, escaped) || !skipBlanks()) return false;
        if (*at_ != ':') return fail(Message("a colon is missing"));
        ++at_;
        if (!skipBlanks() || !readValue(key, keep && (keepsAll_ || isWanted(key)), depth) || !skipBlanks()) return false;
        if (*at_ == '}') return ++at_, true;
        if (*at_ != ',') return fail(Message("a comma or a closing brace is missing"));
        ++at_;
    }
    return false;
}

bool JsonPicker::readArray(bool keep, std::uint32_t depth) {
    if (depth > depth_) return fail(Message(kJsonTooDeep, {depth_}));
    ++at_;
    for (bool first = true; skipBlanks(); first = false) {
        if (*at_ == ']' && first) return ++at_, true;
        if (!readValue({}, keep, depth) || !skipBlanks()) return false;
        if (*at_ == ']') return ++at_, true;
        if (*at_ != ',') return fail(Message("a comma or a closing bracket is missing"));
        ++at_;
    }
    return false;
}

bool JsonPicker::readText(std::string_view& written, bool& escaped) {
    const char* const start = ++at_;
    for (;;) {
        while (at_ != last_ && !kStops[static_cast<unsigned char>(*at_)]) ++at_;
        if (at_ == last_) return false;
        if (*at_ == '"') break;
        if (*at_ != '\\') return fail(Message("a control character stands in a text"));
        escaped = true;
        if (!readEscape()) return false;
    }
    written = std::string_view(start, static_cast<std::size_t>(at_ - start));
    ++at_;
    return true;
}

bool JsonPicker::readEscape() {
    if (last_ - at_ < 2) return false;
    const char escape = at_[1];
    if (std::string_view("\"\\/bfnrtu").find(escape) == std::string_view::npos)
        return fail(Message("a text has an unknown escape"));
    at_ += 2;
    if (escape != 'u') return true;
    for (int i = 0; i < 4; ++i, ++at_) {
        if (at_ == last_) return false;
        if (!isJsonDigit(*at_) && !(*at_ >= 'a' && *at_ <= 'f') && !(*at_ >= 'A' && *at_ <= 'F'))
            return fail(Message("\\u needs four hexadecimal digits"));
    }
    return true;
}

bool JsonPicker::readWord(std::string_view word) {
    const std::string_view there(at_, std::min(word.size(), static_cast<std::size_t>(last_ - at_)));
    if (there != word.substr(0, there.size())) return fail(Message("this is no value"));
    at_ += there.size();
    return there.size() == word.size();
}

// Reads one or more digits. Succeeds only if their end is certain.
bool JsonPicker::readDigits() {
    if (at_ == last_) return false;
    if (!isJsonDigit(*at_)) return fail(Message("this is no value"));
    while (at_ != last_ && isJsonDigit(*at_)) ++at_;
    return at_ != last_ || final_;
}

bool JsonPicker::readNumber(double& number, bool keep) {
    const char* const start = at_;
    if (*at_ == '-') ++at_;
    const char* const digits = at_;
    if (!readDigits()) return false;
    if (*digits == '0' && at_ - digits > 1) return fail(Message("a number begins with 0"));
    if (at_ != last_ && *at_ == '.' && (++at_, !readDigits())) return false;
    if (at_ != last_ && (*at_ == 'e' || *at_ == 'E')) {
        ++at_;
        if (at_ != last_ && (*at_ == '+' || *at_ == '-')) ++at_;
        if (!readDigits()) return false;
    }
    if (!keep) return true;
    if (std::from_chars(start, at_, number).ec == std::errc{}) return true;
    // What is too small for a double is 0.
    const std::string_view written(start, static_cast<std::size_t>(at_ - start));
    if (written.find("e-") != std::string_view::npos || written.find("E-") != std::string_view::npos) return true;
    at_ = start;
    return fail(Message("the number %1 is too large", {written.substr(0, 40)}));
}

}  // namespace loom
