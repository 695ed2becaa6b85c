#include "core/features/alerts/results/alert_measures.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/alerts/results/alert_analysis.h"
#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

namespace {

constexpr Text kNeedsMonitoring("the key 'monitoring' and the records that its rules read");
constexpr Text kNeedsDetection("monitoring, and an incident for which an alert fired");
constexpr Text kNeedsGoal("a goal under 'monitoring' that counted an event");

template <auto count>
std::optional<double> sumOverRules(const RunMeasures& of) {
    if (measuredAlerts(of) == nullptr) return std::nullopt;
    double sum = 0;
    for (const RuleQuality& rule : measuredAlerts(of)->rules) sum += static_cast<double>(rule.*count);
    return sum;
}

// Each rule counts by the incidents that it detected.
template <auto time>
std::optional<double> meanOverRules(const RunMeasures& of) {
    if (measuredAlerts(of) == nullptr) return std::nullopt;
    double sum = 0, count = 0;
    for (const RuleQuality& rule : measuredAlerts(of)->rules) {
        const std::optional<double>& mean = rule.*time;
        sum += mean.value_or(0) * static_cast<double>(rule.detected);
        count += mean ? static_cast<double>(rule.detected) : 0;
    }
    return count > 0 ? std::optional(sum / count) : std::nullopt;
}

std::optional<double> firstFiring(const AlertAnalysis* alerts, std::optional<std::size_t> rule) {
    if (alerts == nullptr) return std::nullopt;
    Time first = Time::never();
    for (const AlertEpisode& episode : alerts->episodes)
        if (!rule || episode.rule == *rule) first = std::min(first, episode.firing);
    return first.isNever() ? std::nullopt : std::optional(first.seconds());
}

std::optional<double> readFirstAlert(const RunMeasures& of) { return firstFiring(measuredAlerts(of), std::nullopt); }

std::optional<double> readPagesPerWeek(const RunMeasures& of) {
    return measuredAlerts(of) != nullptr ? pagesPerWeek(*measuredAlerts(of)) : std::nullopt;
}

std::optional<double> readWorstBurn(const RunMeasures& of) {
    std::optional<double> worst;
    if (measuredAlerts(of) != nullptr)
        for (const ServiceOutcome& goal : measuredAlerts(of)->goals) worst = std::max(worst, goal.burn);
    return worst;
}

constexpr MeasureDef kRuleMetrics[]{
    {"fired", Text(), MeasureUnit::count, Better::less},          {"incidents", Text(), MeasureUnit::count, Better::less},
    {"missed", Text(), MeasureUnit::count, Better::less},         {"late", Text(), MeasureUnit::count, Better::less},
    {"falseAlarms", Text(), MeasureUnit::count, Better::less},    {"flaps", Text(), MeasureUnit::count, Better::less},
    {"notifications", Text(), MeasureUnit::count, Better::less},  {"firstFired", Text(), MeasureUnit::seconds, Better::less},
    {"timeToDetect", Text(), MeasureUnit::seconds, Better::less}, {"timeToResolve", Text(), MeasureUnit::seconds, Better::less},
    {"precision", Text(), MeasureUnit::share, Better::more},      {"recall", Text(), MeasureUnit::share, Better::more}};
constexpr MeasureDef kGoalMetrics[]{{"reached", Text(), MeasureUnit::share, Better::more},
                                    {"badEvents", Text(), MeasureUnit::count, Better::less},
                                    {"burnRate", Text(), MeasureUnit::number, Better::less},
                                    {"budgetSpent", Text(), MeasureUnit::share, Better::less},
                                    {"largestBurn*", Text(), MeasureUnit::number, Better::less}};

}  // namespace

const AlertAnalysis* measuredAlerts(const RunMeasures& measures) {
    return measures.cached<AlertAnalysis>([](const Run& run) -> std::optional<AlertAnalysis> {
        if (run.scenario->part<AlertPlan>() == nullptr) return std::nullopt;
        Result<AlertAnalysis> analysis = analyseAlerts(run, run.scenario->part<AlertPlan>());
        if (!analysis) return std::nullopt;
        return std::move(*analysis);
    });
}

std::vector<MeasureDef> alertMeasures() {
    using enum MeasureUnit;
    constexpr MeasureListing kAsked = MeasureListing::onRequest;
    return {
        {"alertsFired", Text(), count, Better::less, "alerts that fired", sumOverRules<&RuleQuality::fired>, kAsked,
         kNeedsMonitoring},
        {"firstAlert", Text(), seconds, Better::less, "when the first alert fired", readFirstAlert, kAsked,
         Text("monitoring, and an alert that fired")},
        {"alertTimeToDetect", Text(), seconds, Better::less,
         "mean time from the start of an incident until an alert fires for it", meanOverRules<&RuleQuality::timeToDetect>, kAsked,
         kNeedsDetection},
        {"alertTimeToResolve", Text(), seconds, Better::less, "mean time from the end of an incident until its alert is resolved",
         meanOverRules<&RuleQuality::timeToResolve>, kAsked,
         Text("monitoring, and an alert that was resolved after its incident")},
        {"missedIncidents", Text(), count, Better::less, "incidents for which the rule that should have caught them did not fire",
         sumOverRules<&RuleQuality::missed>, kAsked, kNeedsMonitoring},
        {"falseAlerts", Text(), count, Better::less, "alerts that fired without an incident",
         sumOverRules<&RuleQuality::falseAlarms>, kAsked, kNeedsMonitoring},
        {"alertFlaps", Text(), count, Better::less, "alerts that fired again for the same incident, or within five minutes",
         sumOverRules<&RuleQuality::flaps>, kAsked, kNeedsMonitoring},
        {"notifications", Text(), count, Better::less, "notifications of firing alerts",
         sumOverRules<&RuleQuality::notifications>, kAsked, kNeedsMonitoring},
        {"pagesPerWeek", Text(), number, Better::less,
         "notifications of the severity page or critical, if the run went on so for a week", readPagesPerWeek, kAsked,
         kNeedsMonitoring},
        {"burnRate", Text(), number, Better::less,
         "bad events over those that a service goal allows; of several goals the greatest", readWorstBurn, kAsked, kNeedsGoal},
    };
}

std::optional<std::vector<MeasureDef>> metricsOfRuleOrGoal(const Scenario& scenario, const std::string& name) {
    const AlertPlan* plan = scenario.part<AlertPlan>().get();
    const auto isCalled = [&](const auto& each) { return each.spec.name == name; };
    std::vector<MeasureDef> metrics;
    if (plan != nullptr && ranges::any_of(plan->rules, isCalled))
        metrics.assign(std::begin(kRuleMetrics), std::end(kRuleMetrics));
    if (plan != nullptr && ranges::any_of(plan->goals, isCalled))
        metrics.insert(metrics.end(), std::begin(kGoalMetrics), std::end(kGoalMetrics));
    return metrics.empty() ? std::nullopt : std::optional(metrics);
}

void addRuleAndGoalMetrics(const RunMeasures& measures, const MetricVisitor& visit) {
    const AlertAnalysis* alerts = measuredAlerts(measures);
    if (alerts == nullptr) return;
    constexpr Text kNeeds("an alert that fired for an incident, or an event of the goal");
    const auto add = [&](const std::string& part, const std::string& key, std::optional<double> value) {
        const MeasureDef* declared = findPartMetric(kRuleMetrics, key);
        if (declared == nullptr) declared = findPartMetric(kGoalMetrics, key);
        visit(part, {.name = key.c_str(), .unit = declared->unit, .better = declared->better, .needs = kNeeds}, value);
    };
    for (std::size_t r = 0; r < alerts->rules.size(); ++r) {
        const RuleQuality& rule = alerts->rules[r];
        const std::string& name = alerts->plan->rules[r].spec.name;
        for (const auto& [key, value] : {std::pair("fired", rule.fired),
                                         {"incidents", rule.incidents.size()},
                                         {"missed", rule.missed},
                                         {"late", rule.late},
                                         {"falseAlarms", rule.falseAlarms},
                                         {"flaps", rule.flaps},
                                         {"notifications", rule.notifications}})
            add(name, key, static_cast<double>(value));
        add(name, "firstFired", firstFiring(alerts, r));
        add(name, "timeToDetect", rule.timeToDetect);
        add(name, "timeToResolve", rule.timeToResolve);
        add(name, "precision", rule.precision());
        add(name, "recall", rule.recall());
    }
    for (std::size_t g = 0; g < alerts->goals.size(); ++g) {
        const ServiceOutcome& goal = alerts->goals[g];
        const std::string& name = alerts->plan->goals[g].spec.name;
        add(name, "reached", goal.reached);
        add(name, "badEvents", goal.bad);
        add(name, "burnRate", goal.burn);
        add(name, "budgetSpent", goal.spent);
        for (const auto& [window, burn] : goal.largestBurns) add(name, "largestBurn" + promql::durationText(window), burn);
    }
}

std::optional<RecordDetail> detailForAlertMetric(const Scenario& scenario, std::string_view name) {
    const AlertPlan* plan = scenario.part<AlertPlan>().get();
    if (plan == nullptr) return std::nullopt;
    const auto owns = [name](const auto& each) { return name.starts_with(each.spec.name + "."); };
    const bool isOwn = ranges::any_of(plan->rules, owns) || ranges::any_of(plan->goals, owns) ||
                       ranges::any_of(alertMeasures(), [name](const MeasureDef& measure) { return measure.isCalled(name); });
    return isOwn ? std::optional(detailForAlerts(*plan)) : std::nullopt;
}

}  // namespace loom
