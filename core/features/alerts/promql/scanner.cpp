#include "core/features/alerts/promql/scanner.h"

#include <algorithm>
#include <charconv>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/alerts/promql/expression.h"

namespace loom::promql {

namespace {

bool isAsciiDigit(char c) { return c >= '0' && c <= '9'; }
bool isAsciiLetter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool isNameCharacter(char c) { return isAsciiLetter(c) || isAsciiDigit(c) || c == '_' || c == ':'; }

bool isWordInAnyCase(std::string_view text, std::string_view lower) {
    return std::ranges::equal(text, lower, [](char a, char b) { return (isAsciiLetter(a) ? a | 0x20 : a) == b; });
}

// What may follow a number without being its unit: operators, and the words of a rule's sentence.
bool goesOnAfterNumber(std::string_view word) {
    constexpr std::string_view kWords[] = {"and",  "or",    "unless",   "offset", "anchored",       "for",
                                           "keep", "clear", "severity", "then",   "keep_firing_for"};
    return ranges::any_of(kWords, [&](std::string_view each) { return isWordInAnyCase(word, each); });
}

// 1h30m. A year is 365 days (model/time.go of github.com/prometheus/common).
std::optional<double> prometheusDuration(std::string_view text) {
    constexpr std::pair<std::string_view, double> kUnits[] = {{"ms", 1},      {"s", 1e3},       {"m", 60e3},    {"h", 3600e3},
                                                              {"d", 86400e3}, {"w", 604'800e3}, {"y", 31'536e6}};
    double milliseconds = 0;
    while (!text.empty()) {
        double count = 0;
        const auto [rest, problem] = std::from_chars(text.data(), text.data() + text.size(), count);
        if (problem != std::errc{} || !isAsciiDigit(text[0])) return std::nullopt;
        text.remove_prefix(static_cast<std::size_t>(rest - text.data()));
        const auto* unit = ranges::find_if(kUnits, [&](const auto& each) { return text.starts_with(each.first); });
        if (unit == std::end(kUnits)) return std::nullopt;
        milliseconds += count * unit->second;
        text.remove_prefix(unit->first.size());
    }
    return milliseconds / 1e3;
}

}  // namespace

bool isSeriesName(std::string_view text) {
    return !text.empty() && !isAsciiDigit(text[0]) && ranges::all_of(text, isNameCharacter);
}

bool isLabelName(std::string_view text) { return isSeriesName(text) && text.find(':') == std::string_view::npos; }

std::size_t Scanner::next() {
    while (at_ < text_.size()) {
        if (text_[at_] == '#')
            at_ = std::min(text_.find('\n', at_), text_.size());
        else if (std::string_view(" \t\r\n").find(text_[at_]) != std::string_view::npos)
            ++at_;
        else
            break;
    }
    return at_ = std::min(at_, text_.size());
}

std::string_view Scanner::peekWord() {
    // A name may begin with a colon, but the step of a subquery, as in [5m:1m], is no name.
    const std::size_t first = peek() == ':' ? at_ + 1 : at_;
    if (first >= text_.size() || (!isAsciiLetter(text_[first]) && text_[first] != '_')) return {};
    std::size_t end = at_;
    while (end < text_.size() && isNameCharacter(text_[end])) ++end;
    return text_.substr(at_, end - at_);
}

bool Scanner::take(std::string_view sign) {
    if (!text_.substr(next()).starts_with(sign)) return false;
    skip(sign.size());
    return true;
}

bool Scanner::takeWord(std::string_view word) {
    if (!isWordInAnyCase(peekWord(), word)) return false;
    skip(word.size());
    return true;
}

void Scanner::expect(std::string_view sign) {
    if (!take(sign)) failExpecting(Message("'%1'", {sign}));
}

bool Scanner::atNumber() {
    return isAsciiDigit(peek()) || (peek() == '.' && at_ + 1 < text_.size() && isAsciiDigit(text_[at_ + 1]));
}

// "90 %" is a share unless an operand follows: then it is the remainder.
bool Scanner::takePercent() {
    Scanner ahead = *this;
    if (!ahead.take("%")) return false;
    const std::string_view word = ahead.peekWord();
    if (ahead.atNumber() || std::string_view("({-+").find(ahead.peek()) != std::string_view::npos) return false;
    return (word.empty() || goesOnAfterNumber(word)) && take("%");
}

double Scanner::number(bool onlyTime) {
    const std::size_t begin = next();
    double value = 0;
    const auto [rest, problem] = std::from_chars(text_.data() + begin, text_.data() + text_.size(), value);
    if (!atNumber() || problem != std::errc{}) {
        failExpecting(onlyTime ? Message("a time such as 30s or 5m") : Message("a number"));
        return 0;
    }
    skip(static_cast<std::size_t>(rest - text_.data()) - begin);
    std::string written(text_.substr(begin, at_ - begin));
    if (!onlyTime && takePercent()) return parseSample(written + "e-2").value_or(value / 100);
    const std::string_view word = peekWord(), unit = word.substr(0, word.find(':'));
    if (unit.empty() || goesOnAfterNumber(unit)) return value;
    skip(unit.size());
    written += unit;
    if (const std::optional<double> seconds = prometheusDuration(written)) return *seconds;
    for (const Dimension dimension : {Dimension::time, Dimension::number, Dimension::bytes, Dimension::bandwidth}) {
        if (const Result<double> quantity = parseQuantity(written, dimension)) return *quantity;
        if (onlyTime) break;
    }
    fail(last_ - unit.size(),
         Message("'%1%select{' is no unit|' is no unit of time; there are ms, s, m, h, d, w and y}2", {unit, onlyTime}));
    return 0;
}

std::string Scanner::string() {
    if (!atString()) {
        failExpecting(Message("a text in quotes"));
        return {};
    }
    const std::size_t begin = at_;
    const char quote = text_[begin];
    std::string value;
    for (std::size_t i = begin + 1; i < text_.size(); ++i) {
        if (text_[i] == quote) {
            skip(i + 1 - begin);
            return value;
        }
        if (text_[i] != '\\' || quote == '`' || i + 1 == text_.size()) {
            value += text_[i];
            continue;
        }
        const char escaped = text_[++i];
        if (std::string_view("ntr\\\"'").find(escaped) == std::string_view::npos) value += '\\';  // "\d" in a pattern
        value += escaped == 'n' ? '\n' : escaped == 't' ? '\t' : escaped == 'r' ? '\r' : escaped;
    }
    fail(begin, Message("the quotes are not closed"));
    return {};
}

void Scanner::fail(std::size_t offset, Message cause) {
    if (!failed_) error_ = failureAtColumn(offset, std::move(cause));
    failed_ = true;
    at_ = text_.size();
}

void Scanner::failExpecting(const Message& what) {
    const std::size_t offset = next();
    std::size_t length = std::max<std::size_t>(1, peekWord().size());
    while (offset + length < text_.size() && (text_[offset + length] & 0xC0) == 0x80) ++length;  // the rest of a UTF-8 character
    fail(offset, Message("expected %1%2",
                         {what, atEnd() ? Message(", but the text ends")
                                        : Message(", not '%1'", {text_.substr(offset, std::min<std::size_t>(length, 60))})}));
}

Result<double> parseDuration(std::string_view text) {
    Scanner scan(text);
    const double seconds = scan.number(true);
    if (scan.ok() && scan.atEnd()) return seconds;
    return parseQuantity(text, Dimension::time);
}

}  // namespace loom::promql
