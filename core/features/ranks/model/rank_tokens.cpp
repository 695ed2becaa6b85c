#include "core/features/ranks/model/rank_tokens.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "core/base/typed_text.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

constexpr std::size_t kLongestRankText = 4U << 20U;  // B
constexpr std::size_t kMaxStatementTokens = 500;     // bounds the depth of an expression

bool isRankDigit(char c) { return c >= '0' && c <= '9'; }

bool isRankLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || static_cast<unsigned char>(c) >= 0x80;
}

std::pair<RankToken::Kind, std::size_t> firstRankToken(std::string_view rest) {
    if (isRankLetter(rest[0])) {
        const auto end = std::ranges::find_if_not(rest, [](char c) { return isRankLetter(c) || isRankDigit(c); });
        return {RankToken::Kind::word, static_cast<std::size_t>(end - rest.begin())};
    }
    if (isRankDigit(rest[0]) || (rest.size() > 1 && rest[0] == '.' && isRankDigit(rest[1]))) {
        double value = 0;
        const char* end = std::from_chars(rest.data(), rest.data() + rest.size(), value).ptr;
        return {RankToken::Kind::number, static_cast<std::size_t>(end - rest.data())};
    }
    for (const std::string_view sign : {"==", "!=", "<=", ">=", "//"})
        if (rest.starts_with(sign)) return {RankToken::Kind::sign, sign.size()};
    return {rest[0] == ';' ? RankToken::Kind::endOfStatement : RankToken::Kind::sign, 1};
}

}  // namespace

RankTokens::RankTokens(std::string_view text) {
    if (text.size() > kLongestRankText) status_ = failure("a program may have at most 4 MB");
    Lines lines(text);
    std::uint32_t number = 0;
    for (std::string_view line; status_ && lines.next(line);) split(plainTyped(line), ++number);
    tokens_.push_back({RankToken::Kind::endOfText, {}, {number + 1, 1}});
}

void RankTokens::split(const std::string& line, std::uint32_t number) {
    const std::string_view code = std::string_view(line).substr(0, line.find('#'));
    const auto placeAt = [number](std::size_t at) { return RankTextPlace{number, static_cast<std::uint32_t>(at + 1)}; };
    std::size_t count = 0;
    for (std::size_t at = code.find_first_not_of(" \t"); at != std::string_view::npos; at = code.find_first_not_of(" \t", at)) {
        const auto [kind, length] = firstRankToken(code.substr(at));
        count = kind == RankToken::Kind::endOfStatement ? 0 : count + 1;
        if (count > kMaxStatementTokens)
            return fail(placeAt(at), Message("the statement is too long; name parts of it with 'let'"));
        tokens_.push_back({kind, std::string(code.substr(at, length)), placeAt(at)});
        at += length;
    }
    if (count > 0) tokens_.push_back({RankToken::Kind::endOfStatement, {}, placeAt(code.size())});
}

void RankTokens::fail(const RankTextPlace& place, Message cause) {
    if (status_) status_ = place.wrong(std::move(cause));
}

void RankTokens::expected(const Message& what) {
    fail(peek().place, Message("expected %1, found %2", {what, peek().text.empty() ? Message("the end of the line")
                                                                                   : Message::verbatim(shown(peek().text))}));
}

const RankToken& RankTokens::peek(std::size_t ahead) const {
    return status_ && next_ + ahead < tokens_.size() ? tokens_[next_ + ahead] : tokens_.back();
}

RankToken RankTokens::take() {
    RankToken token = peek();
    ++next_;
    return token;
}

bool RankTokens::take(std::string_view text) {
    if (peek().text != text) return false;
    ++next_;
    return true;
}

void RankTokens::require(std::string_view text) {
    if (!take(text)) expected(Message::verbatim(shown(text)));
}

RankToken RankTokens::takeWord(const Message& what) {
    if (peek().kind != RankToken::Kind::word) expected(what);
    return take();
}

RankToken RankTokens::takeHyphenatedWord(const Message& what) {
    RankToken word = takeWord(what);
    while (peek().text == "-" && peek(1).kind == RankToken::Kind::word &&
           peek(1).place.column == word.place.column + word.text.size() + 1) {
        word.text += take().text;
        word.text += take().text;
    }
    return word;
}

}  // namespace loom
