// Expressions, by precedence climbing. Operators and their order are those of Python, but for ^ as the power.
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/features/ranks/model/rank_tokens.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

using RankOperator = RankExpression::Kind;

constexpr int kDeepestRankExpression = 64;
constexpr int kNegationBinding = 3, kComparisonBinding = 4, kSignBinding = 7;

struct RankInfix {
    std::string_view text;
    RankOperator kind;
    int binding;
};
constexpr RankInfix kRankInfixes[]{
    {"or", RankOperator::either, 1},   {"and", RankOperator::both, 2},    {"==", RankOperator::equal, 4},
    {"!=", RankOperator::unequal, 4},  {"<", RankOperator::less, 4},      {"<=", RankOperator::atMost, 4},
    {">", RankOperator::greater, 4},   {">=", RankOperator::atLeast, 4},  {"+", RankOperator::plus, 5},
    {"-", RankOperator::minus, 5},     {"*", RankOperator::times, 6},     {"/", RankOperator::divided, 6},
    {"//", RankOperator::quotient, 6}, {"%", RankOperator::remainder, 6}, {"^", RankOperator::power, 8}};

struct RankFunction {
    std::string_view name;
    RankOperator kind;
    std::size_t arguments;
};
constexpr RankFunction kRankFunctions[]{
    {"min", RankOperator::min, 2},   {"max", RankOperator::max, 2},         {"floor", RankOperator::floor, 1},
    {"ceil", RankOperator::ceil, 1}, {"abs", RankOperator::abs, 1},         {"sqrt", RankOperator::sqrt, 1},
    {"log2", RankOperator::log2, 1}, {"xor", RankOperator::exclusiveOr, 2}, {"random", RankOperator::random, 0}};

// Any other word behind a number is its unit.
bool mayFollowRankNumber(std::string_view word) {
    constexpr std::string_view kWords[]{"to", "from", "tag", "root", "segments", "color", "key",
                                        "by", "in",   "as",  "then", "do",       "times", "algorithm"};
    return isReservedRankWord(word) || ranges::count(kWords, word) > 0;
}

class RankExpressionParser {
public:
    RankExpressionParser(RankTokens& tokens, const RankScope& scope) : tokens_(tokens), scope_(scope) {}

    RankExpression whole() {
        RankExpression value = bindingAtLeast(1);
        const RankTextPlace place = tokens_.peek().place;
        if (!tokens_.take("if")) return value;
        RankExpression choice = around(RankOperator::choice, place, std::move(value));
        choice.operands.push_back(bindingAtLeast(1));
        tokens_.require("else");
        choice.operands.push_back(whole());
        return choice;
    }

private:
    static RankExpression around(RankOperator kind, RankTextPlace place, RankExpression first) {
        RankExpression outer{kind, place};
        outer.operands.push_back(std::move(first));
        return outer;
    }

    RankExpression bindingAtLeast(int binding) {
        if (++depth_ > kDeepestRankExpression) tokens_.fail(tokens_.peek().place, Message("the expression is nested too deeply"));
        RankExpression left = prefixed();
        for (int before = 0;;) {
            const RankInfix* infix = ranges::find(kRankInfixes, tokens_.peek().text, &RankInfix::text);
            if (infix == std::end(kRankInfixes) || infix->binding < binding) break;
            const RankTextPlace place = tokens_.take().place;
            if (std::exchange(before, infix->binding) == kComparisonBinding && infix->binding == kComparisonBinding)
                tokens_.fail(place, Message("a < b < c is written a < b and b < c"));
            left = around(infix->kind, place, std::move(left));
            left.operands.push_back(bindingAtLeast(infix->kind == RankOperator::power ? kSignBinding : infix->binding + 1));
        }
        --depth_;
        return left;
    }

    RankExpression prefixed() {
        const RankTextPlace place = tokens_.peek().place;
        if (tokens_.take("not")) return around(RankOperator::negation, place, bindingAtLeast(kNegationBinding));
        if (tokens_.take("-")) return around(RankOperator::negative, place, bindingAtLeast(kSignBinding));
        if (tokens_.peek().kind == RankToken::Kind::number) return quantity();
        if (!tokens_.take("(")) return named(tokens_.takeWord(Message("a value")));
        RankExpression inner = whole();
        tokens_.require(")");
        return inner;
    }

    RankExpression quantity() {
        RankToken number = tokens_.take();
        if (tokens_.peek().kind == RankToken::Kind::word && !mayFollowRankNumber(tokens_.peek().text)) {
            number.text += " " + tokens_.take().text;
            if (tokens_.peek(1).text == "s" && !scope_.contains("s") && tokens_.take("/"))
                number.text += "/" + tokens_.take().text;
        }
        const Result<RankQuantity> value = parseRankQuantity(number.text);
        if (!value) tokens_.fail(number.place, value.error().cause);
        return {RankOperator::quantity, number.place, value ? *value : RankQuantity{}};
    }

    RankExpression named(const RankToken& word) {
        if (word.text == "any") return {RankOperator::quantity, word.place, {MessageCall::kAny}};
        if (word.text == "none") return {RankOperator::quantity, word.place, {MessageCall::kNobody}};
        if (word.text == "rank" || word.text == "size") {
            RankExpression value{word.text == "rank" ? RankOperator::rank : RankOperator::size, word.place};
            if (!tokens_.take("(")) return value;
            value.slot = parseRankCommunicator(tokens_, scope_);
            tokens_.require(")");
            return value;
        }
        if (tokens_.take("(")) return call(word);
        if (const auto found = scope_.find(word.text); found != scope_.end() && !found->second.isCommunicator)
            return {.kind = RankOperator::variable, .place = word.place, .slot = found->second.slot};
        std::vector<std::string> known{"rank", "size", "any", "none"};
        for (const auto& [name, meaning] : scope_)
            if (!meaning.isCommunicator) known.push_back(name);
        tokens_.fail(word.place, unknownWord(Message("name"), word.text, known));
        return {};
    }

    RankExpression call(const RankToken& name) {
        const RankFunction* function = ranges::find(kRankFunctions, name.text, &RankFunction::name);
        if (function == std::end(kRankFunctions)) {
            std::vector<std::string> known;
            for (const RankFunction& each : kRankFunctions) known.emplace_back(each.name);
            tokens_.fail(name.place, unknownWord(Message("function"), name.text, known));
            return {};
        }
        RankExpression value{function->kind, name.place};
        for (std::size_t i = 0; i < function->arguments; ++i) {
            if (i > 0) tokens_.require(",");
            value.operands.push_back(whole());
        }
        tokens_.require(")");
        return value;
    }

    RankTokens& tokens_;
    const RankScope& scope_;
    int depth_ = 0;
};

}  // namespace

bool isReservedRankWord(std::string_view word) {
    constexpr std::string_view kWords[]{"rank", "size", "any", "none", "if", "else", "and", "or", "not"};
    return ranges::count(kWords, word) > 0;
}

RankExpression parseRankExpression(RankTokens& tokens, const RankScope& scope) {
    return RankExpressionParser(tokens, scope).whole();
}

std::uint32_t parseRankCommunicator(RankTokens& tokens, const RankScope& scope) {
    const RankToken word = tokens.takeWord(Message("a communicator"));
    if (const auto found = scope.find(word.text); found != scope.end() && found->second.isCommunicator) return found->second.slot;
    std::vector<std::string> known;
    for (const auto& [name, meaning] : scope)
        if (meaning.isCommunicator) known.push_back(name);
    tokens.fail(word.place, unknownWord(Message("communicator"), word.text, known));
    return 0;
}

}  // namespace loom
