#include "core/systems/system_reasons.h"

#include <cmath>
#include <limits>
#include <utility>

#include "core/base/units.h"

namespace loom {

namespace {

std::string ruleNoun(const SystemPlan& plan, Noun noun, std::uint32_t number) {
    const TaskGraph& graph = *plan.graph;
    if (noun == Noun::task && number < graph.taskCount()) return std::string(graph.name(TaskId(number)));
    if (noun == Noun::node && number < plan.platform->nodeCount()) return plan.platform->node(NodeId(number)).name;
    if (noun == Noun::data && number < graph.dataCount()) {
        const DataId data(number);
        if (!graph.dataName(data).empty()) return std::string(graph.dataName(data));
        if (graph.producer(data).valid()) return std::string(graph.name(graph.producer(data))) + ".out";
    }
    return std::to_string(number);
}

Message ruleAmountText(const RuleText& rule, std::size_t which, double amount, Time end) {
    if (std::isnan(amount)) return Message::verbatim("?");
    if (std::isinf(amount)) return Message::verbatim("∞");
    if (which < rule.meanings.size() && rule.meanings[which] != nullptr)
        return amount >= 0 && amount < 256 ? rule.meanings[which](static_cast<std::size_t>(amount)) : Message::verbatim("?");
    if (rule.amounts[which] == Dimension::time) return Message::verbatim(formatDuration(amount, 4, end.seconds()));
    if (rule.amounts[which] != Dimension::number) return Message::verbatim(formatQuantity(amount, rule.amounts[which]));
    return Message::verbatim(formatNumber(amount, amount == std::floor(amount) ? 15 : 3));
}

Message filledRuleText(const SystemPlan& plan, const Trace& trace, std::size_t index, Text RuleText::*words) {
    const Record& record = trace[index];
    if (record.kind != RecordKind::ruleApplied || record.extra >= plan.system->words.rules.size()) return {};
    const RuleText& rule = plan.system->words.rules[record.extra];
    Messages amounts;
    for (std::size_t which = 0; which < rule.amounts.size(); ++which)
        amounts.push_back(ruleAmountText(rule, which, ruleAmount(trace, index, rule, which), trace.end()));
    return Message::ofList(rule.*words, std::move(amounts))
        .with("task", ruleNoun(plan, Noun::task, record.subject))
        .with("node", ruleNoun(plan, Noun::node, record.a))
        .with("other", ruleNoun(plan, rule.other, record.b))
        .with("named", plan.named(record.b));
}

}  // namespace

double ruleAmount(const Trace& trace, std::size_t index, const RuleText& rule, std::size_t which) {
    constexpr double kNotNoted = std::numeric_limits<double>::quiet_NaN();
    if (which >= rule.amounts.size() || index + which < rule.amounts.size()) return kNotNoted;
    const Record& noted = trace[index + which - rule.amounts.size()];
    return noted.kind == RecordKind::amountNoted && noted.subject == which ? amountOf(noted) : kNotNoted;
}

Message ruleSentence(const SystemPlan& plan, const Trace& trace, std::size_t index) {
    return filledRuleText(plan, trace, index, &RuleText::sentence);
}

Message ruleLabel(const SystemPlan& plan, const Trace& trace, std::size_t index) {
    return filledRuleText(plan, trace, index, &RuleText::label);
}

std::vector<std::size_t> rulesAbout(const SystemPlan& plan, const Trace& trace, TaskId task) {
    const std::vector<RuleText>& rules = plan.system->words.rules;
    std::vector<std::size_t> found;
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) {
        const Record& record = trace[i];
        if (record.kind != RecordKind::ruleApplied || record.extra >= rules.size()) continue;
        if (record.subject == task.value || (rules[record.extra].other == Noun::task && record.b == task.value))
            found.push_back(i);
    }
    return found;
}

}  // namespace loom
