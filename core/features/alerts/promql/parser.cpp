// The grammar is that of Prometheus's promql/parser/generated_parser.y, for series of floats.
#include <limits>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/features/alerts/promql/expression.h"

namespace loom::promql {

namespace {

// Both bound the depth of everything that walks the tree.
constexpr int kMaxExpressionParts = 300;
constexpr int kDeepestExpression = 40;
constexpr double kLongestRange = 100 * 365 * 86400.0;

struct BinaryRow {
    std::string_view sign;
    Op op;
    int precedence;
};
constexpr int kPowerPrecedence = 6;
constexpr BinaryRow kBinaryRows[] = {{"or", Op::either, 1}, {"and", Op::both, 2},   {"unless", Op::unless, 2},
                                     {"==", Op::equal, 3},  {"!=", Op::unequal, 3}, {">=", Op::atLeast, 3},
                                     {"<=", Op::atMost, 3}, {">", Op::greater, 3},  {"<", Op::less, 3},
                                     {"+", Op::add, 4},     {"-", Op::subtract, 4}, {"*", Op::multiply, 5},
                                     {"/", Op::divide, 5},  {"%", Op::modulo, 5},   {"^", Op::power, kPowerPrecedence}};

Message typeWords(Type type) {
    return type == Type::scalar   ? Message("a number")
           : type == Type::vector ? Message("series")
           : type == Type::range  ? Message("a range such as x[5m]")
                                  : Message("a text");
}

std::string readLabelName(Scanner& scan) {
    if (scan.atString()) return scan.string();
    std::string name(scan.peekWord());
    if (name.empty()) scan.failExpecting(Message("the name of a label"));
    scan.skip(name.size());
    return name;
}

std::vector<std::string> readLabelList(Scanner& scan) {
    std::vector<std::string> names;
    scan.expect("(");
    while (scan.ok() && scan.peek() != ')') {
        names.push_back(readLabelName(scan));
        if (!scan.take(",")) break;
    }
    scan.expect(")");
    return names;
}

void compileMatcher(Scanner& scan, std::size_t offset, LabelMatcher& matcher) {
    if (!scan.ok()) return;
    Result<LabelPattern> pattern = LabelPattern::compile(matcher.value);
    if (!pattern) return scan.fail(offset, pattern.error().cause);
    matcher.pattern = std::move(*pattern);
}

LabelMatcher readMatcher(Scanner& scan) {
    LabelMatcher matcher{readLabelName(scan), {}};
    matcher.negated = scan.peek() == '!';
    const bool isPattern = scan.take("=~") || scan.take("!~");
    if (!isPattern && !scan.take("!=") && !scan.take("=")) scan.failExpecting(Message("=, !=, =~ or !~"));
    const std::size_t offset = scan.next();
    matcher.value = scan.string();
    if (isPattern) compileMatcher(scan, offset, matcher);
    return matcher;
}

class ExpressionParser {
public:
    explicit ExpressionParser(Scanner& scan) : scan_(scan) {}

    Expression binary(int least) {
        if (++depth_ > kDeepestExpression) scan_.fail(scan_.next(), Message("the expression is nested too deeply"));
        Expression left = unary();
        for (std::size_t offset = scan_.next(); const BinaryRow* row = takeOperator(least); offset = scan_.next()) {
            Expression joined = part(row->op, left.begin);
            readModifiers(joined);
            joined.arguments.push_back(std::move(left));
            joined.arguments.push_back(binary(row->precedence + (row->op == Op::power ? 0 : 1)));
            joined.end = scan_.last();
            checkOperands(joined, offset, row->sign);
            left = std::move(joined);
        }
        if (least == 1 && scan_.peek() == '=') scan_.fail(scan_.next(), Message("'=' compares nothing; write '=='"));
        --depth_;
        return left;
    }

private:
    Expression part(Op op, std::size_t begin) {
        if (++parts_ > kMaxExpressionParts)
            scan_.fail(begin, Message("the expression has more than %1 parts", {kMaxExpressionParts}));
        return Expression{.op = op, .begin = begin};
    }

    const BinaryRow* takeOperator(int least) {
        for (const BinaryRow& row : kBinaryRows)
            if (row.precedence >= least && (isSetOperator(row.op) ? scan_.takeWord(row.sign) : scan_.take(row.sign))) return &row;
        return nullptr;
    }

    void readModifiers(Expression& joined) {
        joined.asBool = isComparison(joined.op) && scan_.takeWord("bool");
        joined.only = scan_.takeWord("on");
        if (!joined.only && !scan_.takeWord("ignoring")) return;
        joined.labels = readLabelList(scan_);
        if (isSetOperator(joined.op)) return;
        joined.many = scan_.takeWord("group_left") ? Many::left : scan_.takeWord("group_right") ? Many::right : Many::none;
        if (joined.many != Many::none && scan_.peek() == '(') joined.copied = readLabelList(scan_);
    }

    void checkOperands(Expression& joined, std::size_t offset, std::string_view sign) {
        const std::string quoted = "'" + std::string(sign) + "'";
        for (const Expression& side : joined.arguments) {
            if (side.type == Type::vector) joined.type = Type::vector;
            if (side.type == Type::range)
                scan_.fail(side.begin,
                           Message("%1 cannot take a range; put it into a function such as rate() or avg_over_time()", {quoted}));
            if (side.type == Type::text || (side.type == Type::scalar && isSetOperator(joined.op)))
                scan_.fail(side.begin, Message("%1 cannot take %2", {quoted, typeWords(side.type)}));
        }
        if (joined.type == Type::scalar && isComparison(joined.op) && !joined.asBool)
            scan_.fail(offset, Message("a comparison of two numbers needs 'bool', or vector() around one of them"));
    }

    Expression unary() {
        const std::size_t begin = scan_.next();
        const bool minus = scan_.take("-");
        if (!minus && !scan_.take("+")) return suffixed(primary());
        Expression operand = binary(kPowerPrecedence);
        if (operand.type != Type::scalar && operand.type != Type::vector)
            scan_.fail(begin, Message("a sign cannot take %1", {typeWords(operand.type)}));
        operand.begin = operand.op == Op::number ? begin : operand.begin;
        if (minus && operand.op == Op::number) operand.number = -operand.number;
        if (!minus || operand.op == Op::number) return operand;
        Expression negated = part(Op::negate, begin);
        negated.type = operand.type;
        negated.end = operand.end;
        negated.arguments.push_back(std::move(operand));
        return negated;
    }

    Time duration() {
        const std::size_t offset = scan_.next();
        const double seconds = scan_.number(true);
        if (seconds < 1e-3 || seconds > kLongestRange) scan_.fail(offset, Message("the time must be between 1 ms and 100 years"));
        return Time::fromSeconds(seconds);
    }

    Expression suffixed(Expression inner) {
        if (const std::size_t offset = scan_.next(); scan_.take("[")) {
            const Time range = duration();
            if (inner.type != Type::vector)
                scan_.fail(offset, Message("only series have a range, not %1", {typeWords(inner.type)}));
            if (scan_.take(":")) {
                Expression subquery = part(Op::subquery, inner.begin);
                if (scan_.peek() != ']') subquery.step = duration();
                subquery.arguments.push_back(std::move(inner));
                inner = std::move(subquery);
            } else if (inner.op != Op::selector) {
                scan_.fail(offset, Message("only a selector has a range; for an expression write [%1:]",
                                           {durationText(range.seconds())}));
            }
            scan_.expect("]");
            inner.range = range;
            inner.type = Type::range;
        }
        if (inner.op == Op::selector || inner.op == Op::subquery) {
            inner.anchored = inner.anchored || (inner.type == Type::range && scan_.takeWord("anchored"));
            if (scan_.takeWord("offset")) inner.offset = duration();
            inner.anchored = inner.anchored || (inner.type == Type::range && scan_.takeWord("anchored"));
        }
        if (scan_.peek() == '@') scan_.fail(scan_.next(), Message("the modifier '@' is not supported; use 'offset'"));
        inner.end = scan_.last();
        return inner;
    }

    Expression primary() {
        Expression value = part(Op::number, scan_.next());
        if (scan_.take("(")) {
            Expression inner = binary(1);
            scan_.expect(")");
            inner.begin = value.begin;
            return inner;
        }
        if (scan_.atNumber()) {
            value.number = scan_.number(false);
        } else if (scan_.takeWord("inf")) {
            value.number = std::numeric_limits<double>::infinity();
        } else if (scan_.takeWord("nan")) {
            value.number = std::numeric_limits<double>::quiet_NaN();
        } else if (scan_.atString()) {
            value.op = Op::text;
            value.type = Type::text;
            value.name = scan_.string();
        } else {
            Scanner ahead = scan_;
            const std::string_view word = ahead.peekWord();
            ahead.skip(word.size());
            const bool called = !word.empty() && (ahead.peek() == '(' || ahead.takeWord("by") || ahead.takeWord("without"));
            return called ? call(std::move(value)) : readSelector(scan_);
        }
        return value;
    }

    bool readGrouping(Expression& aggregation) {
        const bool by = scan_.takeWord("by");
        if (!by && !scan_.takeWord("without")) return false;
        aggregation.only = by;
        aggregation.labels = readLabelList(scan_);
        return true;
    }

    Expression call(Expression called) {
        const std::string word(scan_.peekWord());
        const auto row = ranges::find_if(functionRows(), [&](const FunctionRow& each) { return scan_.takeWord(each.name); });
        if (row == functionRows().end()) {
            std::vector<std::string> known;
            for (const FunctionRow& each : functionRows()) known.emplace_back(each.name);
            scan_.fail(called.begin, unknownWord(Message("function"), word.substr(0, 60), known));
            return called;
        }
        called.op = row->op;
        called.type = row->gives;
        called.reduction = row->reduction;
        const bool aggregates = isBetween(row->op, Op::sum, Op::bottomk);
        called.only = aggregates;
        const bool grouped = aggregates && readGrouping(called);
        scan_.expect("(");
        while (scan_.ok() && scan_.peek() != ')') {
            called.arguments.push_back(binary(1));
            if (!scan_.take(",")) break;
        }
        scan_.expect(")");
        if (aggregates && !grouped) readGrouping(called);
        checkArguments(called, *row);
        return called;
    }

    void checkArguments(Expression& called, const FunctionRow& row) {
        const std::size_t most = row.arguments.size(), least = most - (row.arguments.ends_with('S') ? 1 : 0);
        if (called.arguments.size() < least || called.arguments.size() > most)
            return scan_.fail(called.begin, Message("%1() takes %2 %plural{argument, not|arguments, not}2 %3",
                                                    {row.name, most, called.arguments.size()}));
        for (std::size_t i = 0; i < called.arguments.size(); ++i) {
            const Expression& argument = called.arguments[i];
            if (const auto wanted = static_cast<Type>(row.arguments[i] | 0x20); argument.type != wanted)
                scan_.fail(argument.begin,
                           Message("%1() takes %2 here, not %3", {row.name, typeWords(wanted), typeWords(argument.type)}));
        }
        if (called.op != Op::labelReplace) return;
        if (!isLabelName(called.arguments[1].name)) scan_.fail(called.arguments[1].begin, Message("this is not a label name"));
        called.matchers.push_back({called.arguments[3].name, called.arguments[4].name});
        compileMatcher(scan_, called.arguments[4].begin, called.matchers.back());
    }

    Scanner& scan_;
    int parts_ = 0, depth_ = 0;
};

}  // namespace

Expression readSelector(Scanner& scan) {
    Expression selector{.op = Op::selector, .type = Type::vector, .begin = scan.next()};
    selector.name = scan.peekWord();
    if (selector.name.empty() && scan.peek() != '{') scan.failExpecting(Message("a series, a function or a number"));
    if (!selector.name.empty()) scan.skip(selector.name.size());
    if (scan.take("{")) {
        while (scan.ok() && scan.peek() != '}') {
            LabelMatcher matcher = readMatcher(scan);
            if (matcher.label == kNameLabel && selector.name.empty() && !matcher.negated && !matcher.pattern)
                selector.name = matcher.value;
            else
                selector.matchers.push_back(std::move(matcher));
            if (selector.matchers.size() > kMaxExpressionParts)
                scan.fail(selector.begin, Message("the selector has too many labels"));
            if (!scan.take(",")) break;
        }
        scan.expect("}");
    }
    selector.end = scan.last();
    return selector;
}

Expression readExpression(Scanner& scan) {
    Expression expression = ExpressionParser(scan).binary(1);
    if (expression.type == Type::range)
        scan.fail(expression.begin, Message("a range has no value; put it into a function such as rate() or avg_over_time()"));
    if (expression.type == Type::text) scan.fail(expression.begin, Message("a text has no value"));
    return expression;
}

Result<Expression> parseExpression(std::string_view text) {
    Scanner scan(text);
    Expression expression = readExpression(scan);
    if (!scan.atEnd()) scan.failExpecting(Message("an operator"));
    if (!scan.ok()) return scan.error();
    return expression;
}

}  // namespace loom::promql
