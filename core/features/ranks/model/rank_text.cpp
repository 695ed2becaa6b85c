#include "core/features/ranks/model/rank_text.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/hash.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/base/typed_text.h"
#include "core/features/ranks/model/rank_arithmetic.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

constexpr std::size_t kLinesThatTellRankText = 200;
constexpr double kCallsOfOperand = 0.1;    // an operand's weight against kMaxRankCalls
constexpr double kRoundingOfCount = 1e-9;  // tolerance as a share of a step: 0 to 0.3 by 0.1 has four rounds
constexpr double kLargestSplitNumber = 1e15;

struct RankTextProgram {
    RankSyntax syntax;
    std::map<std::string, RankQuantity> constants;
    std::uint64_t seed = 1;
};

// Runs the text for one rank.
class RankInterpreter {
public:
    RankInterpreter(const RankTextProgram& program, RankRecorder& mpi)
        : program_(program),
          mpi_(mpi),
          stream_(program.seed, Purpose::rankProgram, mpi.rank()),
          variables_(program.syntax.variables),
          communicators_(program.syntax.communicators, {0, mpi.rank()}) {}

    Status run() {
        run(program_.syntax.statements);
        if (mpi_.status()) return Done{};
        return failedAt_.value_or(RankTextPlace{}).wrong(Message("rank %1: %2", {mpi_.rank(), mpi_.status().error().cause}));
    }

private:
    void fail(const RankTextPlace& place, Message cause) {
        if (mpi_.status()) failedAt_ = place;
        mpi_.fail(std::move(cause));
    }

    void run(const std::vector<RankStatement>& statements) {
        for (const RankStatement& statement : statements) {
            if (!mpi_.status()) return;
            mpi_.at(statement.place.line);
            run(statement);
            if (!mpi_.status() && !failedAt_) failedAt_ = statement.place;
        }
    }

    void run(const RankStatement& statement) {
        using enum RankStatement::Kind;
        mpi_.spend(kCallsOfOperand);
        // clang-format off
        switch (statement.kind) {
            case let:         return define(statement);
            case compute:     return work(*statement.value(RankClause::amount));
            case send:        return name(statement, mpi_.send(message(statement, RankClause::to), statement.style));
            case receive:     return name(statement, mpi_.receive(message(statement, RankClause::from), statement.style));
            case sendReceive: return exchange(statement);
            case collective:  return join(statement);
            case wait:        return waitFor(statement.requests);
            case waitAll:     return waitForAll();
            case save:        return mpi_.save();
            case split:       return divide(statement);
            case repeat:      return repeatBody(statement);
            case count:       return countThrough(statement);
            case branch:      return run(holds(*statement.value(RankClause::amount)) ? statement.body : statement.otherwise);
        }
        // clang-format on
    }

    void define(const RankStatement& statement) {
        RankQuantity& variable = variables_[statement.slot] = evaluate(*statement.value(RankClause::amount));
        if (const auto given = program_.constants.find(statement.constant); given != program_.constants.end())
            variable = valueOf(overriddenConstant(statement.constant, variable, given->second), statement.place);
    }

    void work(const RankExpression& expression) {
        const RankQuantity amount = evaluate(expression);
        if (amount.unit == RankQuantity::kFlop) return mpi_.compute(amount.value);
        if (amount.unit == RankQuantity::kSeconds || amount.value == 0) return mpi_.computeFor(amount.value);
        fail(expression.place, Message("expected a time or work, such as '10 ms' or '2 Gflop', found %1", {amount.text()}));
    }

    MessageCall message(const RankStatement& statement, RankClause peer) {
        return {number(statement, peer, 0), bytes(statement), number(statement, RankClause::tag, 0),
                membership(statement.communicator, statement.place).group, statement.mode};
    }

    void exchange(const RankStatement& statement) {
        const MessageCall out = message(statement, RankClause::to);
        MessageCall in = out;
        in.peer = number(statement, RankClause::from, 0);
        mpi_.sendReceive(out, in);
    }

    void join(const RankStatement& statement) {
        Collective collective = statement.collective;
        collective.bytes = bytes(statement);
        collective.root = static_cast<std::uint32_t>(whole(statement, RankClause::root, 0, 0, UINT32_MAX));
        collective.segments = static_cast<std::uint32_t>(whole(statement, RankClause::segments, 0, 0, UINT32_MAX));
        name(statement, mpi_.collective(collective, membership(statement.communicator, statement.place).group, statement.style));
    }

    void name(const RankStatement& statement, std::uint32_t request) {
        if (statement.requests.empty() || request == RankOperation::kBlocking) return;
        requests_[statement.requests.front()].push_back(request);
        namesHash_ += mix64((std::uint64_t{statement.requests.front()} << 32U | request) + 1);
    }

    void waitFor(const std::vector<std::uint32_t>& names) {
        for (const std::uint32_t slot : names)
            for (const std::uint32_t request : std::exchange(requests_[slot], {})) {
                mpi_.wait(request);
                namesHash_ -= mix64((std::uint64_t{slot} << 32U | request) + 1);
            }
    }

    void waitForAll() {
        mpi_.waitAll();
        requests_.clear();
        namesHash_ = 0;
    }

    void divide(const RankStatement& statement) {
        const RankExpression& color = *statement.value(RankClause::color);
        const double given = number(statement, RankClause::color, 0);
        const std::int64_t chosen = given == MessageCall::kNobody ? -1 : whole(given, color.place, 0, kLargestSplitNumber);
        const std::int64_t key = whole(statement, RankClause::key, 0, -kLargestSplitNumber, kLargestSplitNumber);
        communicators_[statement.slot] = mpi_.split(membership(statement.communicator, statement.place), chosen, key);
    }

    // Names keep their values, so a round differs from the last only by what it draws and by the requests that it finds.
    void repeatBody(const RankStatement& statement) {
        mpi_.repeat(number(statement, RankClause::amount, 0), [&] {
            const std::pair before(draws_, namesHash_);
            run(statement.body);
            return before == std::pair(draws_, namesHash_);
        });
    }

    void countThrough(const RankStatement& statement) {
        const double first = number(statement, RankClause::amount, 0);
        const double last = number(statement, RankClause::to, 0);
        const double step = number(statement, RankClause::by, 1);
        if (step == 0) return fail(statement.place, Message("'by' cannot be 0"));
        const double rounds = std::max(0.0, std::floor((last - first) / step + kRoundingOfCount) + 1);
        mpi_.spend(rounds);
        for (std::uint64_t i = 0; static_cast<double>(i) < rounds && mpi_.status(); ++i) {
            variables_[statement.slot] = {first + static_cast<double>(i) * step};
            run(statement.body);
        }
    }

    Communicators::Membership membership(std::uint32_t slot, const RankTextPlace& place) {
        if (communicators_[slot].group != Communicators::kNone) return communicators_[slot];
        fail(place, Message("its color was 'none', so it is not in this communicator"));
        return communicators_.front();
    }

    double bytes(const RankStatement& statement) {
        const std::optional<RankExpression>& expression = statement.value(RankClause::amount);
        const RankQuantity size = expression ? evaluate(*expression) : RankQuantity{};
        if (size.unit != RankQuantity::kBytes && size.unit != RankQuantity::kPlain)
            fail(expression->place, Message("expected a size such as '1 MB', found %1", {size.text()}));
        return size.value;
    }

    double number(const RankStatement& statement, RankClause clause, double absent) {
        const std::optional<RankExpression>& expression = statement.value(clause);
        if (!expression) return absent;
        const RankQuantity value = evaluate(*expression);
        if (value.unit != RankQuantity::kPlain)
            fail(expression->place, Message("expected a number without a unit, found %1", {value.text()}));
        return value.value;
    }

    std::int64_t whole(const RankStatement& statement, RankClause clause, std::int64_t absent, double low, double high) {
        const std::optional<RankExpression>& expression = statement.value(clause);
        return expression ? whole(number(statement, clause, 0), expression->place, low, high) : absent;
    }

    std::int64_t whole(double value, const RankTextPlace& place, double low, double high) {
        if (value >= low && value <= high && value == std::floor(value)) return static_cast<std::int64_t>(value);
        fail(place, Message("expected a whole number%select{| from 0}1, found %2%select{|; // divides and rounds down}3",
                            {low == 0, RankQuantity{value}.text(), value != std::floor(value)}));
        return 0;
    }

    bool holds(const RankExpression& condition) { return evaluate(condition).value != 0; }

    RankQuantity valueOf(const Result<RankQuantity>& result, const RankTextPlace& place) {
        if (!result) fail(place, result.error().cause);
        return result ? *result : RankQuantity{};
    }

    RankQuantity evaluate(const RankExpression& expression) {
        using Kind = RankExpression::Kind;
        const std::vector<RankExpression>& operands = expression.operands;
        const auto truth = [](bool is) { return RankQuantity{is ? 1.0 : 0.0}; };
        const auto count = [](std::uint32_t value) { return RankQuantity{static_cast<double>(value)}; };
        // clang-format off
        switch (expression.kind) {
            case Kind::quantity: return expression.quantity;
            case Kind::variable: return variables_[expression.slot];
            case Kind::rank:     return count(membership(expression.slot, expression.place).place);
            case Kind::size:     return count(mpi_.size(membership(expression.slot, expression.place).group));
            case Kind::random:   ++draws_; return {stream_.uniform()};
            case Kind::choice:   return evaluate(operands[holds(operands[1]) ? 0 : 2]);
            case Kind::either:   return truth(holds(operands[0]) || holds(operands[1]));
            case Kind::both:     return truth(holds(operands[0]) && holds(operands[1]));
            case Kind::negation: return truth(!holds(operands[0]));
            default:             break;
        }
        // clang-format on
        mpi_.spend(kCallsOfOperand);
        const RankQuantity a = evaluate(operands[0]);
        const RankQuantity b = operands.size() > 1 ? evaluate(operands[1]) : RankQuantity{};
        return valueOf(applyRankOperator(expression.kind, a, b), expression.place);
    }

    const RankTextProgram& program_;
    RankRecorder& mpi_;
    RandomStream stream_;
    std::vector<RankQuantity> variables_;
    std::vector<Communicators::Membership> communicators_;
    std::map<std::uint32_t, std::vector<std::uint32_t>> requests_;  // open requests, by the slot of their name
    std::uint64_t namesHash_ = 0;                                   // hash of requests_
    std::uint64_t draws_ = 0;
    std::optional<RankTextPlace> failedAt_;
};

}  // namespace

// Tolerates a misspelt first statement, but must not match prose or other languages that use the same words.
bool looksLikeRankText(std::string_view content) {
    int statements = 0, others = 0;
    for (const std::string_view line : firstLines(content, kLinesThatTellRankText)) {
        const std::string plain = plainTyped(line.substr(0, 200));
        const std::string_view code = std::string_view(plain).substr(0, plain.find('#'));
        const std::vector<std::string_view> first = words(code.substr(0, code.find(';')), 1);
        if (code.find_first_of("{}\"") != std::string_view::npos) return false;
        if (!first.empty() && (first[0] == "function" || first[0] == "local")) return false;
        if (first.empty() || first[0] == "end" || first[0].starts_with("el")) continue;
        ++(beginsRankStatement(first[0]) ? statements : others);
    }
    return statements > 0 && statements >= others;
}

Result<RankJob> readRankText(std::string_view text, const RankSource& source) {
    Result<RankSyntax> syntax = parseRankText(text);
    if (!syntax) return syntax.error();
    Result<std::map<std::string, RankQuantity>> constants = parseRankConstants(source.constants);
    if (!constants) return constants.error();
    std::vector<std::string> known;
    for (const RankStatement& statement : syntax->statements)
        if (!statement.constant.empty()) known.push_back(statement.constant);
    for (const auto& [name, value] : *constants)
        if (ranges::count(known, name) == 0)
            return failure(known.empty() ? Message("the program has no 'const %1 = ...'", {name})
                                         : unknownWord(Message("constant"), name, known));
    const std::optional<std::uint32_t> ranks = source.ranks ? source.ranks : syntax->ranks;
    const auto program =
        std::make_shared<const RankTextProgram>(RankTextProgram{std::move(*syntax), std::move(*constants), source.seed});
    RankJob job = jobOfProgram({}, ranks, [program](RankRecorder& mpi) { return RankInterpreter(*program, mpi).run(); });
    job.format = "program of ranks";
    return job;
}

}  // namespace loom
