#include "core/features/alerts/results/alert_records.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>
#include <unordered_map>

#include "core/base/units.h"
#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

namespace {

// `extra`: the rule in ten bits, then three for what it is about and three for the state or action.
constexpr unsigned kAlertAboutShift = 10, kAlertWordShift = 13;

// One NaN for all, as processors differ in theirs.
std::uint32_t alertValueBits(double value) {
    if (std::isnan(value)) return 0x7FC00000U;
    const float endless = std::numeric_limits<float>::infinity();
    const bool fits = std::abs(value) <= std::numeric_limits<float>::max();
    return std::bit_cast<std::uint32_t>(fits ? static_cast<float>(value) : value > 0 ? endless : -endless);
}

const PlannedRule* plannedRuleOf(const Scenario& scenario, std::uint32_t rule) {
    return scenario.part<AlertPlan>() != nullptr && rule < scenario.part<AlertPlan>()->rules.size()
               ? &scenario.part<AlertPlan>()->rules[rule]
               : nullptr;
}

}  // namespace

std::size_t alertEntityCount(const Scenario& scenario, AlertAbout about) {
    if (about == AlertAbout::node || about == AlertAbout::rack) return scenario.platform->nodeCount();
    if (about == AlertAbout::link) return scenario.platform->linkCount();
    if (about == AlertAbout::workload) return scenario.members.size();
    if (about == AlertAbout::nothing || scenario.population == nullptr) return 0;
    return about == AlertAbout::process ? scenario.population->processes.size() : scenario.population->programs.size();
}

std::string alertEntityName(const Scenario& scenario, AlertAbout about, std::uint32_t entity) {
    if (entity >= alertEntityCount(scenario, about)) return {};
    switch (about) {
        case AlertAbout::node:
            return scenario.platform->node(NodeId(entity)).name;
        case AlertAbout::rack:
            return scenario.platform->node(NodeId(entity)).group;
        case AlertAbout::link:
            return scenario.platform->link(LinkId(entity)).name;
        case AlertAbout::workload:
            return scenario.members[entity].name;
        case AlertAbout::process:
            return scenario.population->processes[entity].name;
        default:
            return scenario.population->programs[entity].name;
    }
}

Record recordOf(const AlertMark& mark) {
    const unsigned word = mark.acted ? static_cast<unsigned>(mark.action) : static_cast<unsigned>(mark.state);
    const auto extra =
        static_cast<std::uint16_t>(mark.rule | static_cast<unsigned>(mark.about) << kAlertAboutShift | word << kAlertWordShift);
    return {mark.time,
            mark.acted ? RecordKind::alertActed : RecordKind::alertChanged,
            0,
            extra,
            mark.alert,
            mark.entity,
            mark.acted ? mark.count : alertValueBits(mark.value)};
}

AlertMark alertMarkOf(const Record& record) {
    const unsigned extra = record.extra;
    AlertMark mark{record.time,
                   record.kind == RecordKind::alertActed,
                   record.subject,
                   extra & ((1U << kAlertAboutShift) - 1),
                   static_cast<AlertAbout>(std::min(extra >> kAlertAboutShift & 7U, static_cast<unsigned>(AlertAbout::program))),
                   record.a};
    if (mark.acted) {
        mark.action = static_cast<AlertAction>(std::min(extra >> kAlertWordShift, static_cast<unsigned>(AlertAction::stop)));
        mark.count = record.b;
    } else {
        mark.state = static_cast<AlertState>(std::min(extra >> kAlertWordShift, static_cast<unsigned>(AlertState::dropped)));
        mark.value = std::bit_cast<float>(record.b);
    }
    return mark;
}

std::vector<AlertSpan> alertSpans(const Run& run) {
    std::vector<AlertSpan> spans;
    if (run.scenario->part<AlertPlan>() == nullptr) return spans;
    std::unordered_map<std::uint32_t, std::size_t> open;
    for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) {
        if ((*run.trace)[i].kind != RecordKind::alertChanged) continue;
        const AlertMark mark = alertMarkOf((*run.trace)[i]);
        const auto [place, added] = open.try_emplace(mark.alert, spans.size());
        if (added)
            spans.push_back({mark.alert, mark.rule, alertNode(*run.scenario, mark), mark.time, Time::never(), Time::never(),
                             mark.value, mark.about, mark.entity});
        AlertSpan& span = spans[place->second];
        if (mark.state == AlertState::firing) {
            span.firing = mark.time;
            span.value = mark.value;
        } else if (mark.state != AlertState::pending) {
            span.end = mark.time;
            open.erase(place);
        }
    }
    return spans;
}

std::string alertName(const Scenario& scenario, const AlertMark& mark) {
    const PlannedRule* rule = plannedRuleOf(scenario, mark.rule);
    const std::string entity = alertEntityName(scenario, mark.about, mark.entity);
    return (rule != nullptr ? rule->spec.name : "rule" + std::to_string(mark.rule + 1)) + (entity.empty() ? "" : " " + entity);
}

std::string alertName(const Scenario& scenario, const AlertSpan& span) {
    return alertName(scenario, AlertMark{span.pending, false, span.alert, span.rule, span.about, span.entity});
}

NodeId alertNode(const Scenario& scenario, const AlertMark& mark) {
    if (mark.entity >= alertEntityCount(scenario, mark.about)) return NodeId::none();
    if (mark.about == AlertAbout::node) return NodeId(mark.entity);
    return mark.about == AlertAbout::process ? scenario.population->processes[mark.entity].node : NodeId::none();
}

const char* alertStateWord(AlertState state) {
    constexpr const char* kWords[] = {"pending", "firing", "resolved", "dropped"};
    return kWords[static_cast<std::size_t>(state)];
}

Message alertMarkText(const Scenario& scenario, const AlertMark& mark) {
    const std::string name = alertName(scenario, mark);
    if (!mark.acted) {
        if (mark.state == AlertState::resolved) return Message("%1 is resolved", {name});
        if (mark.state == AlertState::dropped) return Message("%1 is over before it fired", {name});
        return Message("%1 %select{is pending|fires}2, value %3",
                       {name, mark.state == AlertState::firing, formatNumber(mark.value, 4)});
    }
    switch (mark.action) {
        case AlertAction::notify:
            return mark.count > 0 ? Message("%1 notifies: %2 firing", {name, mark.count})
                                  : Message("%1 notifies: all resolved", {name});
        case AlertAction::scale:
            return Message("%1 asks for %2 %plural{node|nodes}2", {name, mark.count});
        case AlertAction::drain:
            return Message("%1 drains the node", {name});
        case AlertAction::failOver:
            return Message("%1 fails the node over", {name});
        default:
            return Message("%1 stops the run", {name});
    }
}

}  // namespace loom
