// A program's text as tokens, and the expressions among them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"
#include "core/features/ranks/model/rank_syntax.h"

namespace loom {

struct RankToken {
    enum class Kind : std::uint8_t { word, number, sign, endOfStatement, endOfText };
    Kind kind = Kind::endOfText;
    std::string text = {};
    RankTextPlace place = {};
};

// Keeps the first error, and afterwards behaves as if the text had ended.
class RankTokens {
public:
    explicit RankTokens(std::string_view text);

    [[nodiscard]] const Status& status() const { return status_; }
    void fail(const RankTextPlace& place, Message cause);
    // Fails with "expected WHAT, found ...".
    void expected(const Message& what);

    [[nodiscard]] const RankToken& peek(std::size_t ahead = 0) const;
    [[nodiscard]] bool atEndOfStatement() const { return peek().kind >= RankToken::Kind::endOfStatement; }
    RankToken take();
    // Takes this word or sign if it is next.
    bool take(std::string_view text);
    void require(std::string_view text);
    // `what` describes the expected word in an error.
    RankToken takeWord(const Message& what);
    // Takes a word including its hyphens: "all-reduce".
    RankToken takeHyphenatedWord(const Message& what);

private:
    void split(const std::string& line, std::uint32_t number);

    std::vector<RankToken> tokens_;
    std::size_t next_ = 0;
    Status status_ = Done{};
};

// The names that are in force at a place of the text.
struct RankName {
    bool isCommunicator = false;
    std::uint32_t slot = 0;
};
using RankScope = std::map<std::string, RankName>;

// Whether the word has a meaning in expressions, and so cannot be a name.
bool isReservedRankWord(std::string_view word);
RankExpression parseRankExpression(RankTokens& tokens, const RankScope& scope);
// Returns the communicator's slot.
std::uint32_t parseRankCommunicator(RankTokens& tokens, const RankScope& scope);

}  // namespace loom
