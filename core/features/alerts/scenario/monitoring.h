// The key "monitoring" of a scenario, as written. Pure data; alert_plan.h is what it resolves to.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/spec.h"
#include "core/base/special_members.h"

namespace loom {

struct AlertPlan;

// When a rule is evaluated: what Prometheus states for its group.
struct RuleTiming {
    double interval = 0;     // s; 0: at every evaluation
    double queryOffset = 0;  // s; the expression is evaluated for a time so much earlier
    friend bool operator==(const RuleTiming&, const RuleTiming&) = default;
};

// An alerting rule. Expressions are PromQL.
struct AlertRuleSpec {
    std::string name = {};                 // empty: "rule1", "rule2" ... by its place
    std::string when = {};                 // every series that it gives is an alert
    double pending = 0;                    // s for which the condition must hold before the alert fires (the key "for")
    double keepFiring = 0;                 // s that it goes on firing after the condition has ended
    std::optional<double> threshold = {};  // stands in place of the number that `when` first compares with
    std::optional<double> clear = {};      // hysteresis: the threshold of an alert that fires
    std::string severity = {};             // empty: "warning"
    std::map<std::string, std::string> labels = {};
    std::string summary = {};
    std::vector<Spec> actions = {};  // "do": alertActionRegistry(); empty: notify
    std::string truth = {};          // the ground truth, "EXPRESSION [for TIME]"; empty: derived from the rule
    RuleTiming timing = {};
    friend bool operator==(const AlertRuleSpec&, const AlertRuleSpec&) = default;
};

// Fires while both windows spend the error budget more than `burn` times as fast as the goal allows.
struct BurnAlertSpec {
    double burn = 1;
    double longWindow = 3600;  // s
    double shortWindow = 0;    // s; 0: a twelfth of the long one
    double pending = 0;        // s, "for"
    std::string severity = {};
    std::vector<Spec> actions = {};
    friend bool operator==(const BurnAlertSpec&, const BurnAlertSpec&) = default;
};

// A service level objective: the share of good events. By default an event is an attempt of a task, and bad if it fails.
struct ServiceGoalSpec {
    std::string name = {};  // empty: "goal1", "goal2" ...
    double objective = 0.999;
    double period = 30 * 86400.0;      // s
    double latency = 0;                // s; above 0: an event is a task, and bad if it takes longer or never commits
    std::string workload = {};         // the workload whose tasks count; empty: all
    std::string bad = {}, total = {};  // selectors of counters, in place of the tasks'
    std::string truth = {};
    std::optional<std::vector<BurnAlertSpec>> alerts = {};  // absent: the three alerts of the SRE workbook
    friend bool operator==(const ServiceGoalSpec&, const ServiceGoalSpec&) = default;
};

// A recording rule: the series `name` is `expression` at every evaluation.
struct DerivedSeriesSpec {
    std::string name = {}, expression = {};
    RuleTiming timing = {};
    friend bool operator==(const DerivedSeriesSpec&, const DerivedSeriesSpec&) = default;
};

// While an alert that matches `source` fires, those that match `target` and agree with it in `equal` are muted. Both are
// selectors whose name is the rule's: NodeDown, {severity="ticket"}.
struct InhibitionSpec {
    std::string source = {}, target = {};
    std::vector<std::string> equal = {};
    friend bool operator==(const InhibitionSpec&, const InhibitionSpec&) = default;
};

struct SilenceSpec {
    std::string match = {};
    double at = 0;        // s
    double duration = 0;  // s; 0: to the end
    friend bool operator==(const SilenceSpec&, const SilenceSpec&) = default;
};

// How firing alerts become notifications. The defaults are Alertmanager's.
struct NotifySpec {
    std::vector<std::string> groupBy = {"alertname"};
    double wait = 30;          // s from the first alert of a group to its first notification
    double interval = 300;     // s between checks of a group
    double repeat = 4 * 3600;  // s after which a group that has not changed is notified again
    std::vector<InhibitionSpec> inhibit = {};
    std::vector<SilenceSpec> silences = {};
    friend bool operator==(const NotifySpec&, const NotifySpec&) = default;
};

struct Monitoring {
    double scrape = 15;            // s
    double evaluate = 0;           // s; 0: at every scrape
    std::string on;                // the node that scrapes; empty: beside the cluster
    bool extrapolate = true;       // rate, increase and delta do as in Prometheus; false: they are anchored
    std::vector<double> buckets;   // s, upper bounds of the histograms of tasks; empty: from 5 ms to a day
    std::optional<bool> defaults;  // whether the default rules apply; absent: only if there are no rules or goals
    std::vector<DerivedSeriesSpec> series;
    std::vector<AlertRuleSpec> rules;
    std::vector<ServiceGoalSpec> goals;
    NotifySpec notify = {};

    LOOM_DECLARE_SPECIAL_MEMBERS(Monitoring);
    bool operator==(const Monitoring& other) const;
};

using MonitoringSettings = std::optional<Monitoring>;  // none: the scenario has no monitoring

}  // namespace loom
