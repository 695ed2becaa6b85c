// Statements: a word, its amount, and clauses in any order.
#include <set>
#include <utility>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/model/rank_tokens.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

using RankVerb = RankStatement::Kind;

constexpr std::size_t kDeepestRankBlock = 100;  // each 'elif' counts as another level
constexpr std::size_t kMaxRankStatements = 100'000;
constexpr const char* kRankClauseWords[]{"",      "to",  "from", "tag",       "root", "segments",
                                         "color", "key", "by",   "algorithm", "in",   "as"};
constexpr std::string_view kRankKeywords[]{"ranks", "const", "let",    "compute", "wait", "waitall",
                                           "save",  "split", "repeat", "for",     "if"};

const char* rankClauseWord(RankClause clause) { return kRankClauseWords[static_cast<std::size_t>(clause)]; }

std::string plainRankWord(std::string_view word) {
    std::string plain = lowerCase(word);
    return plain.starts_with("mpi_") ? plain.substr(4) : plain;
}

std::optional<RankCall> blockingCallOf(const std::string& name) {
    if (name == "send") return RankCall{};
    if (name == "ssend") return RankCall{.mode = SendMode::synchronous};
    if (name == "bsend") return RankCall{.mode = SendMode::buffered};
    if (name == "recv" || name == "receive") return RankCall{RankVerb::receive};
    if (const Result<CollectiveKind> kind = parseCollectiveKind(name))
        return RankCall{.kind = RankVerb::collective, .collective = *kind};
    return std::nullopt;
}

class RankStatementParser {
public:
    explicit RankStatementParser(std::string_view text) : tokens_(text) {}

    Result<RankSyntax> parse() {
        syntax_.statements = block();
        const RankToken& rest = tokens_.peek();
        if (rest.kind != RankToken::Kind::endOfText)
            tokens_.fail(rest.place, Message("%1 has no 'repeat', 'for' or 'if'", {shown(rest.text)}));
        for (const RankToken& name : awaited_)
            if (tokens_.status() && !requestNames_.contains(name.text))
                tokens_.fail(name.place,
                             Message("no call has 'as %1'%2",
                                     {name.text, didYouMean(name.text, {requestNames_.begin(), requestNames_.end()})}));
        if (!tokens_.status()) return tokens_.status().error();
        if (syntax_.statements.empty()) return failure("the program has no statement");
        syntax_.requests = static_cast<std::uint32_t>(requestSlots_.size());
        return std::move(syntax_);
    }

private:
    std::vector<RankStatement> block() {
        if (++depth_ > kDeepestRankBlock) tokens_.fail(tokens_.peek().place, Message("too many blocks are nested"));
        const std::size_t names = declared_.size();
        std::vector<RankStatement> statements;
        for (;;) {
            while (tokens_.peek().kind == RankToken::Kind::endOfStatement) tokens_.take();
            const std::string& word = tokens_.peek().text;
            if (tokens_.atEndOfStatement() || word == "end" || word == "else" || word == "elif" || word == "elseif") break;
            if (++statements_ > kMaxRankStatements)
                tokens_.fail(tokens_.peek().place, Message("the program has too many statements"));
            if (tokens_.take("ranks"))
                rankCount();
            else
                statements.push_back(statement());
            endOfStatement();
        }
        forget(names);
        --depth_;
        return statements;
    }

    void forget(std::size_t keptNames) {
        for (; declared_.size() > keptNames; declared_.pop_back()) scope_.erase(declared_.back());
    }

    void endOfStatement() {
        if (tokens_.peek().text == "=") tokens_.fail(tokens_.peek().place, Message("'equal' is written =="));
        if (!tokens_.atEndOfStatement()) tokens_.expected(Message("the end of the line"));
    }

    // Accept the words with which other languages end the head of a block.
    std::vector<RankStatement> body() {
        for (const char* word : {"times", "then", "do", ":"}) tokens_.take(word);
        endOfStatement();
        return block();
    }

    void endOfBlock(const RankToken& head) {
        if (tokens_.peek().kind == RankToken::Kind::endOfText)
            tokens_.fail(head.place, Message("%1 has no 'end'", {shown(head.text)}));
        tokens_.require("end");
    }

    void rankCount() {
        tokens_.take("=");
        const RankToken number = tokens_.take();
        const std::optional<std::uint64_t> ranks = wholeNumber(number.text);
        if (depth_ > 1 || syntax_.ranks)
            tokens_.fail(number.place, Message("'ranks' may appear only once, outside of all blocks"));
        if (!ranks || *ranks < 1 || *ranks > kMaxProgramRanks)
            return tokens_.fail(number.place, Message("expected a number of ranks from 1 to %1", {kMaxProgramRanks}));
        syntax_.ranks = static_cast<std::uint32_t>(*ranks);
    }

    RankStatement statement() {
        const RankToken head = tokens_.takeHyphenatedWord(Message("a statement"));
        const std::string word = plainRankWord(head.text);
        RankStatement out{.place = head.place};
        if (word == "let" || word == "const")
            definition(out, word == "const");
        else if (word == "compute")
            value(out, RankClause::amount);
        else if (word == "wait")
            wait(out);
        else if (word == "waitall")
            out.kind = RankVerb::waitAll;
        else if (word == "save")
            out.kind = RankVerb::save;
        else if (word == "split")
            split(out);
        else if (word == "repeat")
            repeat(out, head);
        else if (word == "for")
            count(out, head);
        else if (word == "if")
            branch(out, head);
        else if (const std::optional<RankCall> known = rankCallOf(word))
            call(out, *known, head);
        else
            unknown(head);
        return out;
    }

    void unknown(const RankToken& head) {
        if (tokens_.peek().text == "=")
            return tokens_.fail(head.place, Message("a name gets its value once, by 'let %1 = ...'", {head.text}));
        std::vector<std::string> known(std::begin(kRankKeywords), std::end(kRankKeywords));
        known.insert(known.end(), rankCallNames().begin(), rankCallNames().end());
        known.insert(known.end(), {"else", "elif", "end"});
        tokens_.fail(head.place, unknownWord(Message("statement"), head.text, known));
    }

    void value(RankStatement& out, RankClause clause) {
        out.values[static_cast<std::size_t>(clause)] = parseRankExpression(tokens_, scope_);
    }

    std::uint32_t declare(const RankToken& name, bool isCommunicator) {
        const std::uint32_t slot = isCommunicator ? syntax_.communicators++ : syntax_.variables++;
        if (isReservedRankWord(name.text) || !scope_.emplace(name.text, RankName{isCommunicator, slot}).second)
            tokens_.fail(name.place, Message("%1 already has a meaning; choose another name", {shown(name.text)}));
        declared_.push_back(name.text);
        return slot;
    }

    void definition(RankStatement& out, bool isConstant) {
        out.kind = RankVerb::let;
        const RankToken name = tokens_.takeWord(Message("a name"));
        if (isConstant && depth_ > 1)
            tokens_.fail(out.place, Message("'const' belongs outside of all blocks; inside, use 'let'"));
        if (isConstant) out.constant = name.text;
        tokens_.require("=");
        value(out, RankClause::amount);
        out.slot = declare(name, false);
    }

    std::uint32_t requestSlot(const std::string& name) {
        return requestSlots_.emplace(name, static_cast<std::uint32_t>(requestSlots_.size())).first->second;
    }

    void wait(RankStatement& out) {
        out.kind = RankVerb::wait;
        do {
            awaited_.push_back(tokens_.takeWord(Message("a name that a call has after 'as', or 'waitall'")));
            out.requests.push_back(requestSlot(awaited_.back().text));
        } while (tokens_.take(","));
    }

    void split(RankStatement& out) {
        out.kind = RankVerb::split;
        const RankToken name = tokens_.takeWord(Message("a name for the communicator"));
        clauses(out, {RankClause::color, RankClause::key, RankClause::in}, {RankClause::color});
        out.slot = declare(name, true);
    }

    void repeat(RankStatement& out, const RankToken& head) {
        out.kind = RankVerb::repeat;
        value(out, RankClause::amount);
        out.body = body();
        endOfBlock(head);
    }

    void count(RankStatement& out, const RankToken& head) {
        out.kind = RankVerb::count;
        const RankToken name = tokens_.takeWord(Message("a name"));
        if (!tokens_.take("from")) tokens_.require("=");
        value(out, RankClause::amount);
        tokens_.require("to");
        value(out, RankClause::to);
        if (tokens_.take("by")) value(out, RankClause::by);
        const std::size_t names = declared_.size();
        out.slot = declare(name, false);
        out.body = body();
        forget(names);
        endOfBlock(head);
    }

    void branch(RankStatement& out, const RankToken& head) {
        out.kind = RankVerb::branch;
        value(out, RankClause::amount);
        out.body = body();
        const RankTextPlace place = tokens_.peek().place;
        const bool hasElse = tokens_.take("else");
        if (hasElse ? tokens_.take("if") : tokens_.take("elif") || tokens_.take("elseif")) {
            ++depth_;
            branch(out.otherwise.emplace_back(RankStatement{.place = place}), head);
            --depth_;
            return;
        }
        if (hasElse) out.otherwise = body();
        endOfBlock(head);
    }

    void call(RankStatement& out, const RankCall& call, const RankToken& head) {
        out.kind = call.kind;
        out.style = call.style;
        out.mode = call.mode;
        out.collective.kind = call.collective;
        const bool isCollective = call.kind == RankVerb::collective;
        std::vector<RankClause> required;
        if (call.kind == RankVerb::send || call.kind == RankVerb::sendReceive) required.push_back(RankClause::to);
        if (call.kind == RankVerb::receive || call.kind == RankVerb::sendReceive) required.push_back(RankClause::from);
        std::vector<RankClause> allowed = isCollective ? std::vector{RankClause::algorithm, RankClause::segments} : required;
        if (!isCollective) allowed.push_back(RankClause::tag);
        if (isCollective && hasRoot(call.collective)) allowed.push_back(RankClause::root);
        allowed.push_back(RankClause::in);
        if (call.style == CallStyle::immediate) allowed.push_back(RankClause::as);

        const bool isBarrier = isCollective && call.collective == CollectiveKind::barrier;
        if (!isBarrier && !tokens_.atEndOfStatement() && !nextClause(allowed))
            value(out, RankClause::amount);
        else if (!isBarrier && call.kind != RankVerb::receive)
            tokens_.expected(Message("a size such as '1 MB' after %1", {shown(head.text)}));
        clauses(out, allowed, required);
    }

    [[nodiscard]] std::optional<RankClause> nextClause(const std::vector<RankClause>& allowed) const {
        const auto found = ranges::find(allowed, tokens_.peek().text, rankClauseWord);
        return found != allowed.end() ? std::optional(*found) : std::nullopt;
    }

    void clauses(RankStatement& out, std::vector<RankClause> allowed, const std::vector<RankClause>& required) {
        while (const std::optional<RankClause> clause = nextClause(allowed)) {
            tokens_.take();
            tokens_.take("=");
            std::erase(allowed, *clause);
            if (clause == RankClause::algorithm)
                algorithm(out.collective);
            else if (clause == RankClause::in)
                out.communicator = parseRankCommunicator(tokens_, scope_);
            else if (clause == RankClause::as)
                request(out);
            else
                value(out, *clause);
        }
        for (const RankClause clause : required)
            if (!out.value(clause)) tokens_.expected(Message::verbatim(shown(rankClauseWord(clause))));
        if (!tokens_.atEndOfStatement() && !allowed.empty())
            tokens_.expected(Message("%1 or the end of the line",
                                     {joinTexts(allowed, ", ", [](RankClause each) { return shown(rankClauseWord(each)); })}));
    }

    void request(RankStatement& out) {
        const RankToken name = tokens_.takeWord(Message("a name for the request"));
        requestNames_.insert(name.text);
        out.requests = {requestSlot(name.text)};
    }

    void algorithm(Collective& collective) {
        const RankToken name = tokens_.takeHyphenatedWord(Message("an algorithm"));
        const Result<CollectiveAlgorithm> known = parseCollectiveAlgorithm(name.text);
        if (!known) return tokens_.fail(name.place, known.error().cause);
        collective.algorithm = *known;
        if (const Status sound = checkCollective(collective, 1); !sound) tokens_.fail(name.place, sound.error().cause);
    }

    RankTokens tokens_;
    RankSyntax syntax_;
    RankScope scope_{{"world", {true, 0}}};
    std::vector<std::string> declared_;  // the names of the scope, in order
    std::map<std::string, std::uint32_t> requestSlots_;
    std::set<std::string> requestNames_;  // the names that follow 'as'
    std::vector<RankToken> awaited_;
    std::size_t depth_ = 0, statements_ = 0;
};

}  // namespace

std::optional<RankCall> rankCallOf(std::string_view name) {
    const std::string plain = plainRankWord(name);
    if (plain == "sendrecv") return RankCall{RankVerb::sendReceive};
    if (!plain.starts_with('i')) return blockingCallOf(plain);
    std::optional<RankCall> call = blockingCallOf(plain.substr(1));
    if (call) call->style = CallStyle::immediate;
    return call;
}

const std::vector<std::string>& rankCallNames() {
    static const std::vector<std::string> names = [] {
        std::vector<std::string> all{"sendrecv"};
        for (const char* prefix : {"", "i"})
            for (const char* name : {"send", "ssend", "bsend", "recv", "barrier", "bcast", "reduce", "allreduce",
                                     "reduce_scatter", "gather", "scatter", "allgather", "alltoall", "scan"})
                all.push_back(prefix + std::string(name));
        return all;
    }();
    return names;
}

bool beginsRankStatement(std::string_view word) {
    return ranges::count(kRankKeywords, plainRankWord(word)) > 0 || rankCallOf(word).has_value();
}

Result<RankSyntax> parseRankText(std::string_view text) { return RankStatementParser(text).parse(); }

}  // namespace loom
