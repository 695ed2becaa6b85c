#include "app/text/system_text.h"

#include <cmath>
#include <string_view>

#include <QCoreApplication>
#include <QLocale>

#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/systems/system_reasons.h"

namespace loom {

QString taskKindText(std::string_view name) {
    return name == "known item" ? QCoreApplication::translate("TaskKinds", "gold item") : toQString(name);
}

QString stageText(std::string_view name) {
    const bool isNumbered = !name.empty() && name.back() >= '0' && name.back() <= '9';
    return isNumbered ? messageText(Message::stored(name)) : taskKindText(name);
}

QString phaseText(AttemptPhase phase) { return messageText(attemptPhaseText(phase).title); }

QString purposeText(FlowPurpose purpose) { return messageText(flowPurposeText(purpose).title); }

QString stageWord(const Scenario& scenario) { return messageText(scenario.system->system->words.stage); }

QString ruleText(const Run& run, std::size_t index) {
    return messageText(ruleSentence(*run.scenario->system, *run.trace, index));
}

QString ruleLabelText(const Run& run, std::size_t index) {
    return messageText(ruleLabel(*run.scenario->system, *run.trace, index));
}

QString rankText(const Scenario& scenario, TaskId rank) { return toQString(scenario.graph->name(rank)); }

QString kindOfRankText(const Scenario& scenario, TaskId rank) {
    const std::string_view kind = scenario.graph->kindName(scenario.graph->kind(rank));
    if (kind == "workers") return QCoreApplication::translate("RankTerms", "workers");
    return kind == "servers" ? QCoreApplication::translate("RankTerms", "parameter servers") : stageText(kind);
}

QString replicaText(const Platform& platform, std::span<const NodeId> nodes, const picture::Aliases& aliases) {
    QStringList names;
    for (const NodeId node : nodes) names << toQString(aliases.nameOf(platform.node(node).name));
    names.removeDuplicates();
    return names.size() <= 2 ? listed(names) : names.front() + QStringLiteral(" – ") + names.back();
}

QString systemAmountText(double amount, Dimension dimension) {
    constexpr double kMaxExactCount = 9e15;
    if (std::isnan(amount)) return QStringLiteral("–");
    if (std::isinf(amount)) return amount > 0 ? QStringLiteral("∞") : QStringLiteral("−∞");
    if (dimension == Dimension::time) return secondsText(amount);
    // The systems' own pages and papers count what moves in bytes, not in bits.
    if (dimension == Dimension::bandwidth) return quantityText(amount, Dimension::bytes) + QStringLiteral("/s");
    if (dimension != Dimension::number) return quantityText(amount, dimension);
    const bool isCount = amount >= 0 && amount <= kMaxExactCount && (amount >= 1000 || amount == std::floor(amount));
    return isCount ? countText(static_cast<qulonglong>(std::round(amount))) : toQString(formatNumber(amount, 4));
}

}  // namespace loom
