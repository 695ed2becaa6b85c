// A random value of the key "monitoring", for RapidCheck properties.
#pragma once

#include <rapidcheck.h>

#include <optional>
#include <string>
#include <vector>

#include "core/features/alerts/scenario/monitoring.h"

namespace loom::test {

inline bool anyMonitoringChoice() { return *rc::gen::arbitrary<bool>(); }
inline double anyMonitoringTime(double otherwise = 0) {
    return anyMonitoringChoice() ? *rc::gen::inRange(1, 100'000) / 8.0 : otherwise;
}
inline std::string anyMonitoringWord() { return *rc::gen::element<std::string>("", "page", "two words", "a: \"b\"", "告警"); }

inline AlertRuleSpec anyAlertRule() {
    AlertRuleSpec rule{anyMonitoringWord(),
                       *rc::gen::element<std::string>("up == 0", "utilisation > 90 %",
                                                      "sum by (rack) (rate(node_errors_total{node=~\"n.*\"}[5m])) > 1"),
                       anyMonitoringTime(), anyMonitoringTime()};
    if (anyMonitoringChoice()) rule.clear = *rc::gen::inRange(-100, 100) / 7.0;
    rule.severity = anyMonitoringWord();
    if (anyMonitoringChoice()) rule.actions = {{"scale", {{"by", "-2"}, {"every", "1min"}}}, {"fail-over", {}}};
    return rule;
}

inline std::optional<Monitoring> anyMonitoring() {
    if (anyMonitoringChoice()) return std::nullopt;
    Monitoring monitoring;
    monitoring.scrape = anyMonitoringTime(15);
    monitoring.evaluate = anyMonitoringTime();
    monitoring.on = anyMonitoringWord();
    monitoring.extrapolate = anyMonitoringChoice();
    if (anyMonitoringChoice()) monitoring.buckets = {anyMonitoringTime(), 2};
    if (anyMonitoringChoice()) monitoring.defaults = anyMonitoringChoice();
    if (anyMonitoringChoice()) monitoring.series.push_back({"job:up", "sum(up)", {anyMonitoringTime(), 30}});
    for (int count = *rc::gen::inRange(0, 3); count > 0; --count) {
        AlertRuleSpec& rule = monitoring.rules.emplace_back(anyAlertRule());
        if (anyMonitoringChoice()) rule.threshold = *rc::gen::inRange(-100, 100) / 7.0;
        if (anyMonitoringChoice()) rule.labels["team"] = anyMonitoringWord();
        rule.timing = {anyMonitoringTime(), anyMonitoringTime()};
        rule.summary = anyMonitoringWord();
        rule.truth = anyMonitoringWord();
    }
    if (anyMonitoringChoice()) {
        monitoring.goals.push_back({anyMonitoringWord(), *rc::gen::inRange(1, 1000) / 1000.0, 1 + anyMonitoringTime(),
                                    anyMonitoringTime(), anyMonitoringWord(), anyMonitoringWord(), anyMonitoringWord(),
                                    anyMonitoringWord()});
        if (anyMonitoringChoice())
            monitoring.goals[0].alerts = std::vector(
                anyMonitoringChoice() ? 1U : 0U,
                BurnAlertSpec{
                    14.4, anyMonitoringTime(60), anyMonitoringTime(), anyMonitoringTime(), anyMonitoringWord(), {{"stop", {}}}});
    }
    if (anyMonitoringChoice())
        monitoring.notify = {std::vector<std::string>(anyMonitoringChoice() ? 1U : 0U, "rack"),
                             anyMonitoringTime(),
                             anyMonitoringTime(1),
                             anyMonitoringTime(1),
                             {{"A", "B", {"node"}}},
                             {{"A", anyMonitoringTime(), anyMonitoringTime()}}};
    return monitoring;
}

}  // namespace loom::test
