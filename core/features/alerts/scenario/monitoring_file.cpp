#include "core/features/alerts/scenario/monitoring_file.h"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <utility>

#include "core/features/alerts/promql/expression.h"
#include "core/features/alerts/promql/label_matcher.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/alerts/scenario/alert_sentence.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/io/fields/field_renamer.h"
#include "core/io/fields/json_values.h"
#include "core/io/fields/number_walk.h"

namespace loom {

namespace {

constexpr double kShortestMonitorTime = 1e-3, kLongestMonitorTime = 10 * 365 * 86400.0;
constexpr std::size_t kMaxHistogramBuckets = 200;
constexpr NumberRange kAlertValueRange{Dimension::number, -1e30, 1e30};

Referent referentOfLabel(std::string_view label) {
    if (label == "node" || label == "rack") return Referent::place;
    if (label == "link") return Referent::link;
    return label == "workload" ? Referent::text : Referent::none;
}

// A matcher of what is deleted stays, and matches nothing.
void renameInMatchers(const Fields& f, std::initializer_list<std::string*> expressions) {
    if (f.nameChange() == nullptr) return;
    for (std::string* expression : expressions)
        promql::changeMatcherValues(*expression, [&](const std::string& label, std::string& value) {
            if (std::string name = value; f.nameChange()->follow(referentOfLabel(label), name)) value = name;
        });
}

// "5m" is five minutes here, as in Prometheus.
Status readMonitorTime(const Json& value, double& seconds) {
    const Result<double> duration = value.is_string() ? promql::parseDuration(value.get<std::string>()) : Error();
    if (!duration) return readQuantity(value, Dimension::time, seconds);
    seconds = *duration;
    return Done{};
}

void declareMonitorTime(FieldDef field, double& seconds, double least = 0) {
    field.readBy([&](const Json& value) { return readMonitorTime(value, seconds); }).seconds(seconds, least, kLongestMonitorTime);
    if (field.given() != nullptr && (seconds < least || seconds > kLongestMonitorTime))
        field.fail(Message("must be between %1 and 10 years", {formatQuantity(least, Dimension::time)}));
}

// A number, or text with a unit: "90 %", "10 GB", "5 min". `Member` is a double or an optional one.
template <class Member>
void declareAlertNumber(FieldDef field, Member& member) {
    const auto read = [&](const Json& value) -> Status {
        const Result<promql::Expression> text = promql::parseExpression(value.is_string() ? value.get<std::string>() : "");
        if (!value.is_number() && (!text || text->op != promql::Op::number || !std::isfinite(text->number)))
            return failure("must be a number, which may have a unit");
        member = value.is_number() ? value.get<double>() : text->number;
        return Done{};
    };
    field.readBy(read)
        .schema(R"({"type": ["number", "string"]})")
        .number(member, -FieldOptions::kNoLimit, FieldOptions::kNoLimit);
}

Status readAlertAction(const Json& value, Spec& action) {
    std::string text;
    if (Status read = readText(value, text); !read) return read;
    const Result<AlertRuleSpec> rule = parseAlertSentence("up then " + text);
    if (!rule) return failure(rule.error().cause);
    if (rule->actions.size() != 1) return failure("is one action; give several as a list");
    action = rule->actions[0];
    return Done{};
}

void declareAlertActions(Fields& f, std::vector<Spec>& actions) {
    f.key("do", "notify, scale[by=2], drain, fail-over or stop; absent: notify")
        .orOne()
        .list(actions, [](FieldDef& each, Spec& action) {
            each.readBy([&](const Json& value) { return readAlertAction(value, action); })
                .schema(R"({"type": "string"})")
                .registry(alertActionRegistry)
                .slidersBy([&](const NumberWalk& at) {
                    at.in({}, Message::verbatim(action.name)).parameters(action, alertActionRegistry());
                })
                .spec(action);
        });
}

void declareAlertLabel(FieldDef& label, std::string& value) {
    if (!promql::isLabelName(std::string(label.name())) || label.name().starts_with("__") || label.name() == "alertname")
        label.fail(Message("the name of a label has letters, digits and '_', and is not one of Prometheus's own"));
    label.names(referentOfLabel(label.name()), IfDeleted::keep).text(value);
}

// `when` may be a whole sentence; the keys beside it win.
Status readRuleSentence(const Json& value, bool keepsName, AlertRuleSpec& rule) {
    std::string text;
    if (Status read = readText(value, text); !read) return read;
    Result<AlertRuleSpec> said = parseAlertSentence(text);
    if (!said) return failure(said.error().message());
    if (std::max(said->pending, said->keepFiring) > kLongestMonitorTime) return failure("a rule waits 10 years at most");
    if (keepsName) said->name = rule.name;
    rule = std::move(*said);
    return Done{};
}

// Until it is set, the threshold is the number that the condition compares with.
void walkAlertThreshold(const NumberWalk& at, AlertRuleSpec& rule) {
    const Result<promql::Expression> when = promql::parseExpression(rule.when);
    const bool compares = when && promql::isComparison(when->op) && when->arguments[1].op == promql::Op::number;
    if (!compares && !rule.threshold.has_value()) return;
    double value = rule.threshold.has_value() ? *rule.threshold : when->arguments[1].number;
    if (at.number(Text("threshold"), value < 0 ? kAlertValueRange : NumberRange(), value))
        rule.threshold = compares && value == when->arguments[1].number ? std::nullopt : std::optional(value);
}

void describeRuleTiming(Fields& f, RuleTiming& timing) {
    declareMonitorTime(f.key("interval", "time between evaluations of the rule; default: the monitor's").since(kWithSites),
                       timing.interval);
    declareMonitorTime(f.key("queryOffset", "the rule is evaluated for a time this far in the past").since(kWithSites),
                       timing.queryOffset);
}

void describeAlertRule(Fields& f, AlertRuleSpec& rule) {
    f.about("an alerting rule");
    f.title(Text("rule %1"));
    if (!rule.name.empty()) f.title(Text("%1"), {rule.name});
    f.key("name", "absent: rule1, rule2 ...").text(rule.name);
    f.key("when", "PromQL expression; each series in its result is an alert")
        .required()
        .readBy([&](const Json& value) { return readRuleSentence(value, f.has("name"), rule); })
        .text(rule.when);
    declareMonitorTime(f.key("for", "how long an alert is pending before it fires").slider(Text("time pending")), rule.pending);
    declareMonitorTime(
        f.key("keepFiring", "how long an alert keeps firing after its condition has ended").slider(Text("time it keeps firing")),
        rule.keepFiring);
    declareAlertNumber(f.key("threshold", "replaces the number that 'when' compares with").slidersBy([&](const NumberWalk& at) {
        walkAlertThreshold(at, rule);
    }),
                       rule.threshold);
    declareAlertNumber(
        f.key("clear", "threshold at which a firing alert clears").slider(Text("threshold that clears it"), kAlertValueRange),
        rule.clear);
    f.key("severity", "absent: warning").text(rule.severity);
    f.key("labels", "labels added to the alerts").map(rule.labels, declareAlertLabel);
    f.key("summary", "may hold {{ $labels.NAME }} and {{ $value }}")
        .names(Referent::text)
        .mayHaveNoEffect("it is text for readers")
        .text(rule.summary);
    declareAlertActions(f, rule.actions);
    f.key("truth", "ground truth against which alerts are scored, such as fault{kind=\"crash\"} for 1m").text(rule.truth);
    renameInMatchers(f, {&rule.when, &rule.truth});
    describeRuleTiming(f, rule.timing);
}

void describeBurnAlert(Fields& f, BurnAlertSpec& alert) {
    f.about("fires while both windows spend the budget faster than 'burn'");
    f.title(Text("rule %1"));
    f.key("burn", "burn rate: a multiple of the error rate that the objective allows")
        .required()
        .schema(R"({"type": "number", "exclusiveMinimum": 0})")
        .slider(Text("burn rate"))
        .number(alert.burn, 1e-6, 1e9);
    declareMonitorTime(f.key("long", "the long window").required().slider(Text("long window")), alert.longWindow,
                       12 * kShortestMonitorTime);
    declareMonitorTime(f.key("short", "the short window; default: a twelfth of the long one").slider(Text("short window")),
                       alert.shortWindow, kShortestMonitorTime);
    declareMonitorTime(f.key("for", "how long an alert is pending before it fires").slider(Text("time pending")), alert.pending);
    f.key("severity", "absent: page").text(alert.severity);
    declareAlertActions(f, alert.actions);
}

void describeServiceGoal(Fields& f, ServiceGoalSpec& goal) {
    f.about("a service level objective: a target share of good events");
    f.title(Text("goal %1"));
    if (!goal.name.empty()) f.title(Text("%1"), {goal.name});
    f.key("name", "absent: goal1, goal2 ...").text(goal.name);
    declareAlertNumber(f.key("objective", "target share of good events, such as 0.999 or \"99.9 %\"")
                           .required()
                           .slider(Text("share of good events"), {Dimension::number, 1e-6, 1 - 1e-9, false, true}),
                       goal.objective);
    if (goal.objective <= 0 || goal.objective >= 1)
        f.fail("objective", Message("must be above 0 and below 1, such as 0.999 or \"99.9 %\""));
    declareMonitorTime(f.key("period", "period of the error budget; default 30 d")
                           .byDefault(ServiceGoalSpec().period)
                           .slider(Text("period of the goal")),
                       goal.period, 1);
    declareMonitorTime(f.key("latency", "tasks slower than this are bad events; absent: failed attempts are")
                           .slider(Text("latency"), {Dimension::time, kShortestMonitorTime, kLongestMonitorTime}),
                       goal.latency);
    f.key("workload", "the workload whose tasks count; default: all").names(Referent::text).text(goal.workload);
    f.key("bad", "selector of counters of bad events").text(goal.bad);
    f.key("total", "selector of counters of all events").text(goal.total);
    f.key("truth", "ground truth against which alerts are scored").text(goal.truth);
    renameInMatchers(f, {&goal.bad, &goal.total, &goal.truth});
    FieldDef alerts = f.key("alerts", "burn-rate alerts; default: the three of the SRE workbook");
    if (alerts.takes(true, goal.alerts.has_value()))
        alerts.alwaysWritten().objects("burnAlert", engaged(goal.alerts), describeBurnAlert);
}

void describeDerivedSeries(Fields& f, DerivedSeriesSpec& series) {
    f.about("a recording rule");
    f.key("name", "name of the new series").required().text(series.name);
    f.key("expr", "PromQL").required().text(series.expression);
    renameInMatchers(f, {&series.expression});
    describeRuleTiming(f, series.timing);
}

void describeInhibition(Fields& f, InhibitionSpec& inhibition) {
    f.about("while a source fires, targets are muted");
    f.key("source", "the alerts that mute others: a rule's name, or a selector").required().text(inhibition.source);
    f.key("target", "the alerts that are muted: a rule's name, or a selector").required().text(inhibition.target);
    renameInMatchers(f, {&inhibition.source, &inhibition.target});
    f.key("equal", "labels that source and target must share").texts(inhibition.equal);
}

void describeSilence(Fields& f, SilenceSpec& silence) {
    f.about("mutes alerts for a time");
    f.title(Text("silence %1"));
    f.key("match", "a rule's name, or a selector").required().text(silence.match);
    renameInMatchers(f, {&silence.match});
    declareMonitorTime(f.key("at", "absent: from the start").slider(Text("start time")), silence.at);
    declareMonitorTime(f.key("duration", "absent: to the end").slider(Text("duration", "slider")), silence.duration,
                       kShortestMonitorTime);
}

void describeNotify(Fields& f, NotifySpec& notify) {
    const NotifySpec absent;
    f.about("how firing alerts become notifications, as in Alertmanager");
    f.key("groupBy", "labels by which alerts are grouped; default alertname")
        .writtenIf(notify.groupBy != absent.groupBy)
        .texts(notify.groupBy);
    declareMonitorTime(
        f.key("wait", "wait before a group's first notification; default 30 s").byDefault(absent.wait).slider(Text("group wait")),
        notify.wait);
    declareMonitorTime(f.key("interval", "time between checks of a group for changes; default 5 min")
                           .byDefault(absent.interval)
                           .slider(Text("group interval")),
                       notify.interval, kShortestMonitorTime);
    declareMonitorTime(f.key("repeat", "time until an unchanged group is notified again; default 4 h")
                           .byDefault(absent.repeat)
                           .slider(Text("repeats after")),
                       notify.repeat, kShortestMonitorTime);
    f.key("inhibit", "alerts that mute others").objects("inhibition", notify.inhibit, describeInhibition);
    f.key("silences", "times at which alerts are muted").objects("silence", notify.silences, describeSilence);
}

void describeMonitor(Fields& f, Monitoring& monitoring) {
    f.about("scrapes, rules and goals; without rules and goals the default rules");
    declareMonitorTime(
        f.key("scrape", "scrape interval; default 15 s").byDefault(Monitoring().scrape).slider(Text("time between scrapes")),
        monitoring.scrape, kShortestMonitorTime);
    declareMonitorTime(
        f.key("evaluate", "evaluation interval; default: the scrape interval").slider(Text("time between evaluations")),
        monitoring.evaluate, kShortestMonitorTime);
    f.key("on", "the node that scrapes; default: outside the cluster").names(Referent::place).text(monitoring.on);
    f.key("extrapolate", "rate, increase and delta extrapolate as in Prometheus; absent: true")
        .byDefault(true)
        .boolean(monitoring.extrapolate);
    f.key("buckets", "upper bounds of the histograms of tasks")
        .atMost(kMaxHistogramBuckets, Text("more than %1 values"))
        .list(monitoring.buckets, [](FieldDef& each, double& bound) {
            each.readBy([&](const Json& value) { return readMonitorTime(value, bound); }).seconds(bound);
        });
    f.key("defaults", "whether the default rules apply in addition to 'rules'").boolean(monitoring.defaults);
    f.key("series", "recording rules").objects("derivedSeries", monitoring.series, describeDerivedSeries);
    f.key("rules", "sentences such as \"when utilisation > 0.9 for 30 s\", or objects")
        .unnamedAs("rule")
        .list(monitoring.rules,
              [](FieldDef& each, AlertRuleSpec& rule) { each.textFor("when").object("alertRule", rule, describeAlertRule); });
    f.key("goals", "service level objectives").unnamedAs("goal").objects("serviceGoal", monitoring.goals, describeServiceGoal);
    f.key("notify", "grouping, inhibition and silencing of alerts, as in Alertmanager")
        .writtenIf(monitoring.notify != NotifySpec())
        .title(Text("notifications"))
        .object("notify", monitoring.notify, describeNotify);
    if (std::max({monitoring.series.size(), monitoring.goals.size(), monitoring.notify.inhibit.size(),
                  monitoring.notify.silences.size()}) > kMaxAlertRules)
        f.fail(Message("a list has more than %1 elements", {kMaxAlertRules}));
}

}  // namespace

void describeMonitoring(Fields& f, std::optional<Monitoring>& monitoring) {
    f.key("monitoring", "series, alerting rules and service level objectives (see 'clusterloom alerts --list')")
        .since(kWithFailures)
        .orFlag()
        .orWord("default")
        .orWord("none")
        .title(Text("Monitoring"))
        .object("monitoring", monitoring, describeMonitor);
    if (f.says("monitoring", "default")) monitoring.emplace();
}

Status resolveMonitoring(Scenario& scenario) {
    scenario.part<AlertPlan>() = nullptr;
    if (!scenario.file.of<MonitoringSettings>()) return Done{};
    Result<AlertPlan> plan = planAlerts(*scenario.file.of<MonitoringSettings>(), &scenario);
    if (!plan) return plan.error();
    scenario.part<AlertPlan>() = std::make_shared<const AlertPlan>(std::move(*plan));
    return Done{};
}

LOOM_DEFINE_SPECIAL_MEMBERS(Monitoring);
bool Monitoring::operator==(const Monitoring& other) const = default;

}  // namespace loom
