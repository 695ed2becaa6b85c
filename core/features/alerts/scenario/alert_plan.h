// The key "monitoring", resolved: default rules added, goals made into rules, every expression parsed and checked.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/base/time.h"
#include "core/features/alerts/promql/expression.h"
#include "core/features/alerts/scenario/monitoring.h"

namespace loom {

struct Scenario;

inline constexpr std::size_t kMaxAlertRules = 1000;  // a record has ten bits for the rule

// Append only: numbers are stored.
enum class AlertAction : std::uint8_t { notify, scale, drain, failOver, stop };

struct PlannedAction {
    AlertAction kind = AlertAction::notify;
    std::int32_t by = 0;                   // scale: nodes to add
    std::optional<std::uint32_t> to = {};  // scale: the target size, instead of `by`
    Time every = Time::never();            // the period at which the action repeats while the alert fires
    Time lasts = Time::never();            // duration of a drain (never(): while the alert fires), or downtime after a fail-over
    std::string node = {};                 // the target; empty: the node that the alert is about
};

// The ground truth against which a rule is scored.
struct AlertTruth {
    std::string text;
    promql::Expression expression;
    Time lasting = {};  // minimum duration of an incident
    Time gap = {};      // incidents closer than this are merged
};

struct PlannedRule {
    AlertRuleSpec spec;  // name and severity are filled in, and the threshold is substituted into `when`
    promql::Expression when = {};
    std::optional<promql::Expression> holds = {};  // what keeps an alert firing, under hysteresis
    Time pending = {}, keepFiring = {};
    Time reach = {};  // how far back the expression reads
    std::vector<PlannedAction> actions = {};
    // The first truth that ever holds in a run is used, or else the last.
    std::vector<AlertTruth> truths = {};
    std::optional<std::size_t> goal = {};  // for a burn-rate alert, the index of its goal
    BurnAlertSpec burn = {};
    bool byDefault = false;
    bool statesSeverity = true;  // if false, each series keeps its own severity label

    [[nodiscard]] const PlannedAction* action(AlertAction kind) const;
};

struct PlannedGoal {
    ServiceGoalSpec spec;  // name and selectors are filled in
    promql::Expression bad = {}, total = {};
    bool ofTasks = false;  // its events are counted in goal_events_total
    // The error budget, 1 - objective, without the rounding error of that subtraction.
    [[nodiscard]] double budget() const;
    // The PromQL expression of the burn rate over the last `window` seconds.
    [[nodiscard]] std::string burnOver(double window) const;
};

struct PlannedSeries {
    std::string name;
    promql::Expression expression;
    RuleTiming timing = {};
};

// Matchers are over the labels of an alert, with `alertname` and `severity`.
struct PlannedInhibition {
    std::vector<promql::LabelMatcher> source, target;
    std::vector<std::string> equal;
};
struct PlannedSilence {
    std::vector<promql::LabelMatcher> match;
    Time from, until;
};

struct AlertPlan {
    Monitoring spec;
    Time scrape = {}, evaluate = {};
    std::vector<double> buckets = {};  // s, ascending, without +Inf
    std::vector<PlannedSeries> series = {};
    std::vector<PlannedRule> rules = {};
    std::vector<PlannedGoal> goals = {};
    std::vector<PlannedInhibition> inhibitions = {};
    std::vector<PlannedSilence> silences = {};

    // Whether any rule has this action.
    [[nodiscard]] bool does(AlertAction kind) const;
    [[nodiscard]] bool movesNodes() const {
        return does(AlertAction::scale) || does(AlertAction::drain) || does(AlertAction::failOver);
    }
    [[nodiscard]] bool changesRun() const { return movesNodes() || does(AlertAction::stop); }
};

// Rows in the order of AlertAction.
const std::vector<RegistryEntry>& alertActionRegistry();
// A scenario uses only the default rules whose series it has.
std::vector<AlertRuleSpec> defaultAlertRules();
// Table 5-8 of the SRE workbook (Beyer et al. 2018).
std::vector<BurnAlertSpec> workbookBurnAlerts();

// `scenario` is null where the series come from elsewhere: then any name will do, and no rules are added. Places are JSON paths.
Result<AlertPlan> planAlerts(const Monitoring& monitoring, const Scenario* scenario);
// Parses an expression over the series of a run, and those that `plan` derives.
Result<promql::Expression> parseRunExpression(std::string_view text, const AlertPlan& plan);

}  // namespace loom
