#include "core/features/alerts/scenario/alert_sentence.h"

#include <utility>

#include "core/base/join.h"
#include "core/base/trim.h"
#include "core/features/alerts/promql/expression.h"
#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

namespace {

constexpr std::string_view kNotInBareRuleNames = ":\"'`[({#\n";

// A name is in quotes, or is all that stands before a colon with a blank behind it. Names of series may have colons too, but
// no blank follows those.
std::string readRuleName(std::string_view text, promql::Scanner& scan) {
    if (scan.atString()) {
        std::string name = scan.string();
        scan.expect(":");
        return name;
    }
    const std::size_t begin = scan.next(), colon = text.find_first_of(kNotInBareRuleNames, begin);
    if (colon == std::string_view::npos || text.substr(colon, 2) != ": ") return {};
    scan.skip(colon + 1 - begin);
    return std::string(trim(text.substr(begin, colon - begin)));
}

double readSignedNumber(promql::Scanner& scan) {
    const bool minus = scan.take("-");
    return minus ? -scan.number(false) : scan.number(false);
}

std::string readWordOrString(promql::Scanner& scan, const Message& what) {
    if (scan.atString()) return scan.string();
    std::string word(scan.peekWord());
    if (word.empty()) scan.failExpecting(what);
    scan.skip(word.size());
    return word;
}

// scale[by=2], or in words: "scale by 2", "scale to 8", "fail over".
Spec readAlertAction(std::string_view text, promql::Scanner& scan) {
    const std::size_t begin = scan.next();
    std::string written = readWordOrString(scan, Message("an action: notify, scale, drain, fail-over or stop"));
    if (written == "fail" || written == "failover") {
        scan.take("-");
        if (!scan.takeWord("over") && written == "fail") scan.failExpecting(Message("'fail over', or 'stop' to end the run"));
        written = "fail-over";
    }
    if (const bool by = scan.takeWord("by"); by || scan.takeWord("to")) {
        written += (by ? "[by=" : "[to=") + promql::sampleText(readSignedNumber(scan)) + "]";
    } else if (scan.peek() == '[') {
        const std::size_t open = scan.next(), length = std::min(text.find(']', open), text.size() - 1) + 1 - open;
        written += text.substr(open, length);
        scan.skip(length);
    }
    Result<Spec> action = parseSpec(written);
    if (action) action = asRegistered(*action, alertActionRegistry(), Message("action"));
    if (action) return std::move(*action);
    scan.fail(begin, action.error().cause);
    return {};
}

// "clear below" suits a rule that fires above its threshold, and "clear above" one that fires below.
void readClearDirection(promql::Scanner& scan, const promql::Expression& when) {
    const std::size_t begin = scan.next();
    const bool below = scan.takeWord("below");
    if (!below && !scan.takeWord("above")) return;
    const std::optional<promql::Threshold> threshold = promql::thresholdOf(when);
    if (threshold && below != (threshold->comparison == promql::Op::greater || threshold->comparison == promql::Op::atLeast))
        scan.fail(begin, Message("this rule can only clear %select{below|above}1 a threshold", {below}));
}

void readAlertClause(std::string_view text, promql::Scanner& scan, const promql::Expression& when, AlertRuleSpec& rule) {
    const std::size_t begin = scan.next();
    const auto once = [&](bool stated) {
        if (stated) scan.fail(begin, Message("this clause appears twice"));
    };
    if (scan.takeWord("for")) {
        once(rule.pending > 0);
        rule.pending = scan.number(true);
    } else if (scan.takeWord("keep_firing_for") || scan.takeWord("keep")) {
        once(rule.keepFiring > 0);
        scan.takeWord("firing");
        scan.takeWord("for");
        rule.keepFiring = scan.number(true);
    } else if (scan.takeWord("clear")) {
        once(rule.clear.has_value());
        if (!scan.takeWord("at")) readClearDirection(scan, when);
        rule.clear = readSignedNumber(scan);
    } else if (scan.takeWord("severity")) {
        once(!rule.severity.empty());
        rule.severity = readWordOrString(scan, Message("a severity such as page"));
    } else if (scan.takeWord("then")) {
        do rule.actions.push_back(readAlertAction(text, scan));
        while (scan.take(",") || scan.takeWord("and"));
    } else {
        scan.failExpecting(Message("an operator, 'for', 'keep firing', 'clear at', 'severity' or 'then'"));
    }
}

std::string sentenceTime(double seconds) {
    std::string text = promql::durationText(seconds);
    text.insert(text.size() - 1, " ");
    return text.ends_with('m') ? text + "in" : text;
}

}  // namespace

Result<AlertRuleSpec> parseAlertSentence(std::string_view text) {
    AlertRuleSpec rule;
    promql::Scanner scan(text);
    rule.name = readRuleName(text, scan);
    scan.takeWord("when");
    const std::size_t begin = scan.next();
    const promql::Expression when = promql::readExpression(scan);
    if (when.type != promql::Type::vector)
        scan.fail(begin, Message("a rule needs series, as in 'utilisation > 0.9'; this is a number"));
    if (scan.ok()) rule.when = text.substr(begin, scan.last() - begin);
    while (scan.ok() && !scan.atEnd()) {
        scan.take(",");
        readAlertClause(text, scan, when, rule);
    }
    if (!scan.ok()) return scan.error();
    return rule;
}

std::string alertSentence(const AlertRuleSpec& rule) {
    const bool bare = rule.name.find_first_of(kNotInBareRuleNames) == std::string::npos && trim(rule.name) == rule.name;
    std::string text = rule.name.empty() ? "" : (bare ? rule.name : promql::quotedLabel(rule.name)) + ": ";
    const Result<std::string> when = rule.threshold ? withAlertThreshold(rule.when, *rule.threshold) : rule.when;
    text += "when " + (when ? *when : rule.when);
    if (rule.pending > 0) text += " for " + sentenceTime(rule.pending);
    if (rule.keepFiring > 0) text += " keep firing " + sentenceTime(rule.keepFiring);
    if (rule.clear) text += " clear at " + promql::sampleText(*rule.clear);
    if (!rule.severity.empty())
        text += " severity " + (promql::isLabelName(rule.severity) ? rule.severity : promql::quotedLabel(rule.severity));
    if (!rule.actions.empty()) text += " then " + joinTexts(rule.actions, ", ", &Spec::text);
    return text;
}

Result<std::string> withAlertThreshold(const std::string& when, double number) {
    const Result<promql::Expression> parsed = promql::parseExpression(when);
    if (!parsed) return parsed.error();
    const std::optional<promql::Threshold> threshold = promql::thresholdOf(*parsed);
    if (!threshold) return failure("the rule compares nothing with a number");
    return when.substr(0, threshold->number->begin) + promql::sampleText(number) + when.substr(threshold->number->end);
}

}  // namespace loom
