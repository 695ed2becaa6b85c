#include "core/features/alerts/results/alert_report.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "core/base/join.h"
#include "core/features/alerts/results/alert_records.h"
#include "core/io/text/text_escape.h"
#include "core/model/laws/economy.h"

namespace loom {

namespace {

constexpr std::size_t kAlertsInSummary = 10;

ReportValue alertFigureData(std::optional<double> value) { return value ? seriesSampleData(*value) : ReportValue(); }
std::string alertPercent(double share) { return formatNumber(100 * share, 6) + " %"; }

std::vector<AlertMark> alertActionsOf(const Run* run) {
    std::vector<AlertMark> marks;
    for (std::size_t i = 0; run != nullptr && i < run->trace->size(); ++i)
        if (const Record& record = (*run->trace)[i];
            record.kind == RecordKind::alertActed && alertMarkOf(record).action != AlertAction::notify)
            marks.push_back(alertMarkOf(record));
    return marks;
}

// Empty if the alert is neither pending nor firing at that time.
std::optional<AlertState> alertStateAt(const AlertEpisode& episode, Time time) {
    if (time < episode.pending || time >= episode.end) return std::nullopt;
    return time < episode.firing ? AlertState::pending : AlertState::firing;
}

ReportTable burnAlertTable(const AlertPlan& plan, std::size_t goalIndex) {
    const ServiceGoalSpec& goal = plan.goals[goalIndex].spec;
    ReportTable table(
        {{"rule"},
         {"severity", Text("severity")},
         {"burn"},
         {"long", Text("long window"), seconds},
         {"short", Text("short window"), seconds},
         {"", Text("burn rate")},
         {"", Text("error rate"), alertPercent},
         {"budgetSpent", Text("budget spent"), alertPercent},
         {"errorRate"},
         {"budgetLasts", Text("budget lasts"), [](double time) { return formatNumber(time / kSecondsInDay, 5) + " d"; }},
         {"detectsOutageIn", Text("an outage fires it in")}});
    for (const PlannedRule& rule : plan.rules) {
        if (rule.goal != goalIndex) continue;
        const BurnAlertSpec& burn = rule.burn;
        const double errorRate = laws::burnThreshold(burn.burn, goal.objective);
        const double detection = laws::burnDetection(burn.burn, goal.objective, burn.longWindow);
        table.add(
            {rule.spec.name, rule.spec.severity, burn.burn, burn.longWindow, burn.shortWindow, formatNumber(burn.burn), errorRate,
             laws::burnConsumed(burn.burn, burn.longWindow, goal.period), errorRate, laws::burnExhausts(burn.burn, goal.period),
             ReportCell(detection, errorRate < 1 ? Message::verbatim(seconds(detection)) : Message(Text("never", "alerts")))});
    }
    return table;
}

ReportValue serviceGoalData(const AlertPlan& plan, std::size_t index) {
    const PlannedGoal& goal = plan.goals[index];
    return ReportValue::object({{"name", goal.spec.name},
                                {"objective", goal.spec.objective},
                                {"period", goal.spec.period},
                                {"budget", goal.budget() * goal.spec.period},
                                {"alerts", burnAlertTable(plan, index).data()}});
}

ReportValue serviceOutcomeData(const ServiceOutcome& outcome) {
    ReportValue largest = ReportValue::object();
    for (const auto& [window, burn] : outcome.largestBurns) largest[promql::durationText(window)] = seriesSampleData(burn);
    return ReportValue::object({{"events", seriesSampleData(outcome.events)},
                                {"bad", seriesSampleData(outcome.bad)},
                                {"reached", alertFigureData(outcome.reached)},
                                {"burnRate", alertFigureData(outcome.burn)},
                                {"budgetSpent", alertFigureData(outcome.spent)},
                                {"largestBurnRate", largest}});
}

ReportValue alertEpisodeData(const AlertPlan& plan, const AlertEpisode& episode) {
    const AlertRuleSpec& rule = plan.rules[episode.rule].spec;
    ReportValue data = ReportValue::object(
        {{"rule", rule.name},
         {"labels", seriesLabelsData(episode.labels)},
         {"pending", episode.pending},
         {"firing", episode.firing},
         {"notified", episode.notified},
         {"end", episode.end},
         {"value", seriesSampleData(episode.value)},
         {"verdict", episode.verdict == AlertVerdict::unjudged ? ReportValue() : alertVerdictWord(episode.verdict)},
         {"incident", episode.incident},
         {"flap", episode.flap}});
    if (!rule.summary.empty()) data["summary"] = alertSummary(plan, episode);
    return data;
}

ReportValue ruleQualityData(const AlertRuleSpec& rule, const RuleQuality& quality) {
    ReportValue data = ReportValue::object({{"name", rule.name},
                                            {"when", rule.when},
                                            {"for", rule.pending},
                                            {"severity", rule.severity},
                                            {"fired", quality.fired},
                                            {"dropped", quality.dropped},
                                            {"flaps", quality.flaps},
                                            {"notifications", quality.notifications},
                                            {"firingSeconds", quality.firingSeconds}});
    if (quality.truth.empty()) return data;
    ReportTable incidents({{"labels"}, {"begin"}, {"end"}, {"detected"}});
    for (const Incident& incident : quality.incidents)
        incidents.add({seriesLabelsData(incident.labels), incident.begin, incident.end, incident.detected});
    data.merge(ReportValue::object({{"truth", quality.truth},
                                    {"detected", quality.detected},
                                    {"late", quality.late},
                                    {"missed", quality.missed},
                                    {"falseAlarms", quality.falseAlarms},
                                    {"timeToDetect", alertFigureData(quality.timeToDetect)},
                                    {"worstTimeToDetect", alertFigureData(quality.worstTimeToDetect)},
                                    {"timeToResolve", alertFigureData(quality.timeToResolve)},
                                    {"precision", alertFigureData(quality.precision())},
                                    {"recall", alertFigureData(quality.recall())},
                                    {"incidents", incidents.data()}}));
    return data;
}

ReportValue alertAnalysisData(const AlertAnalysis& analysis, const AlertReportOptions& options) {
    const AlertPlan& plan = *analysis.plan;
    const ReportValue none = ReportValue::list();
    ReportValue data = ReportValue::object({{"scrape", plan.scrape},
                                            {"evaluate", plan.evaluate},
                                            {"end", analysis.end},
                                            {"pagesPerWeek", alertFigureData(pagesPerWeek(analysis))},
                                            {"rules", none},
                                            {"alerts", none},
                                            {"actions", none},
                                            {"notes", analysis.notes},
                                            {"goals", none}});
    for (std::size_t r = 0; r < plan.rules.size(); ++r) data["rules"].add(ruleQualityData(plan.rules[r].spec, analysis.rules[r]));
    for (const AlertEpisode& episode : analysis.episodes) data["alerts"].add(alertEpisodeData(plan, episode));
    for (const AlertMark& mark : alertActionsOf(options.run))
        data["actions"].add(ReportValue::object({{"time", mark.time},
                                                 {"action", alertActionRegistry()[static_cast<std::size_t>(mark.action)].name},
                                                 {"text", alertMarkText(*options.run->scenario, mark)}}));
    for (std::size_t g = 0; g < plan.goals.size(); ++g) {
        ReportValue goal = serviceGoalData(plan, g);
        if (g < analysis.goals.size()) goal.merge(serviceOutcomeData(analysis.goals[g]));
        data["goals"].add(std::move(goal));
    }
    if (!options.at) return data;
    const Time at = *options.at;
    data["at"] = ReportValue::object({{"time", at}, {"pending", none}, {"firing", none}});
    for (const AlertEpisode& episode : analysis.episodes)
        if (const std::optional<AlertState> state = alertStateAt(episode, at))
            data["at"][alertStateWord(*state)].add(ReportValue::object(
                {{"rule", plan.rules[episode.rule].spec.name}, {"labels", seriesLabelsData(episode.labels)}}));
    return data;
}

Message alertsHeadline(const AlertAnalysis& analysis) {
    std::size_t fired = 0, notifications = 0;
    for (const RuleQuality& rule : analysis.rules) {
        fired += rule.fired;
        notifications += rule.notifications;
    }
    return Message(
        "%1 %plural{alert|alerts}1 fired in %2, with %3 %plural{notification|notifications}3; rules were evaluated every %4",
        {fired, seconds(analysis.end.seconds()), notifications, seconds(analysis.plan->evaluate.seconds())});
}

void showAlertRules(ReportSection& section, const AlertAnalysis& analysis, const AlertReportOptions& options) {
    ReportTable table({{"", Text("rule")},
                       {"", Text("fired")},
                       {"", Text("incidents")},
                       {"", Text("missed", "alerts")},
                       {"", Text("late", "alerts")},
                       {"", Text("false", "alerts")},
                       {"", Text("flaps")},
                       {"", Text("to detect"), seconds},
                       {"", Text("to resolve"), seconds},
                       {"", Text("judged against")}});
    std::vector<std::string> quiet;
    for (std::size_t r = 0; r < analysis.rules.size(); ++r) {
        const RuleQuality& quality = analysis.rules[r];
        const PlannedRule& rule = analysis.plan->rules[r];
        if (!options.listsAll && rule.byDefault && quality.fired == 0 && quality.incidents.empty()) {
            quiet.push_back(rule.spec.name);
            continue;
        }
        const auto judged = [&](std::size_t count) { return quality.truth.empty() ? ReportCell() : ReportCell(count); };
        const bool isOwn = quality.truth.starts_with(rule.spec.when) && quality.truth.size() > 40;
        table.add({rule.spec.name, quality.fired, judged(quality.incidents.size()), judged(quality.missed), judged(quality.late),
                   judged(quality.falseAlarms), quality.flaps, quality.timeToDetect, quality.timeToResolve,
                   quality.truth.empty() ? Message(Text("nothing", "alerts"))
                   : isOwn               ? Message("its condition")
                                         : Message::verbatim(quality.truth)});
    }
    table.caption = joinMessages({options.label, alertsHeadline(analysis)}, Text("%1: %2"));
    if (table.size() == 0) section.line(table.caption);
    section.table(std::move(table));
    if (!quiet.empty()) section.line(Message("had nothing to report: %1", {joinTexts(quiet, ", ")}));
    if (options.run != nullptr && analysis.end < analysis.plan->scrape)
        section.line(Message("the run ends before the second scrape; set monitoring.scrape to less than %1",
                             {seconds(analysis.plan->scrape.seconds())}));
}

Message alertEpisodeRemark(const AlertPlan& plan, const AlertEpisode& episode) {
    Messages parts;
    if (episode.verdict == AlertVerdict::falseAlarm) parts.emplace_back(Text("false alarm"));
    if (!episode.incident.isNever())
        parts.push_back(Message("%1 after it began%select{|, when it was over}2",
                                {seconds((episode.firing - episode.incident).seconds()), episode.verdict == AlertVerdict::late}));
    if (episode.flap) parts.emplace_back(Text("flaps"));
    parts.push_back(Message::verbatim(alertSummary(plan, episode)));
    return joinMessages(parts, Text("%1; %2"));
}

void showAlertEpisodes(ReportSection& section, const AlertAnalysis& analysis, bool listsAll) {
    ReportTable table({{"", Text("alert")},
                       {"", Text("labels", "alerts")},
                       {"", Text("pending", "alerts"), formatElapsed},
                       {"", Text("firing"), formatElapsed},
                       {"", Text("notified"), formatElapsed},
                       {"", Text("ended", "alerts"), formatElapsed},
                       {"", Text("value")},
                       {"", Message()}});
    const std::size_t all = analysis.episodes.size();
    for (const AlertEpisode& episode : analysis.episodes) {
        if (!listsAll && all > kAlertsInSummary && (episode.firing.isNever() || table.size() == kAlertsInSummary)) continue;
        table.add({analysis.plan->rules[episode.rule].spec.name, alertLabelsText(episode.labels), episode.pending, episode.firing,
                   episode.notified, episode.end, formatNumber(episode.value, 4), alertEpisodeRemark(*analysis.plan, episode)});
    }
    section.table(table);
    if (table.size() < all) section.line(Message("(%1 of %2 alerts; --steps lists all)", {table.size(), all}));
}

void showAlertActions(ReportSection& section, const AlertReportOptions& options) {
    const std::vector<AlertMark> marks = alertActionsOf(options.run);
    const std::size_t shown = options.listsAll ? marks.size() : std::min(marks.size(), kAlertsInSummary);
    Messages lines;
    for (std::size_t i = 0; i < shown; ++i)
        lines.push_back(
            Message("at %1 %2", {formatElapsed(marks[i].time.seconds()), alertMarkText(*options.run->scenario, marks[i])}));
    if (shown < marks.size()) lines.push_back(Message("(%1 of %2 actions; --steps lists all)", {shown, marks.size()}));
    section.paragraphOfLines(lines);
}

void showServiceOutcome(ReportSection& section, const ServiceGoalSpec& goal, const ServiceOutcome& outcome) {
    const Message subject("goal %1, %2 good", {goal.name, alertPercent(goal.objective)});
    if (!outcome.reached || !outcome.burn || !outcome.spent) return section.paragraph(Message("%1: no events", {subject}));
    const double reached = *outcome.reached, burn = *outcome.burn, spent = *outcome.spent;
    section.paragraph(
        Message("%1: %select{missed|met}2, %3; %4 of %5 events were bad",
                {subject, burn <= 1, alertPercent(reached), formatNumber(outcome.bad), formatNumber(outcome.events)}));
    Message rate("burn rate %1, which spent %2 % of the budget of %3",
                 {formatNumber(burn, 4), formatNumber(100 * spent, 3), seconds(goal.period)});
    Messages largest;
    for (const auto& [window, peak] : outcome.largestBurns)
        largest.push_back(Message(Text("%1 over %2", "window"), {formatNumber(peak, 4), seconds(window)}));
    if (!largest.empty()) rate += Message("; at most %1", {joinMessages(largest, Text("%1, %2"))});
    section.details({rate});
}

void showAlertStates(ReportSection& section, const AlertAnalysis& analysis, Time at) {
    Messages states;
    for (const AlertEpisode& episode : analysis.episodes)
        if (const std::optional<AlertState> state = alertStateAt(episode, at))
            states.push_back(Message(
                "%select{pending|firing }1  %2 %3",
                {*state == AlertState::firing, analysis.plan->rules[episode.rule].spec.name, alertLabelsText(episode.labels)}));
    section.paragraph(Message("at %1:%select{| nothing is pending or firing}2", {formatElapsed(at.seconds()), states.empty()}));
    section.details(states);
}

}  // namespace

ReportValue seriesSampleData(double value) { return std::isfinite(value) ? ReportValue(value) : promql::sampleText(value); }

ReportValue seriesLabelsData(const promql::Labels& labels) {
    ReportValue data = ReportValue::object();
    for (const auto& [name, value] : labels) data[validUtf8(name)] = value;
    return data;
}

ReportSection errorBudgetSection(const AlertPlan& plan) {
    ReportSection section;
    section.data["goals"] = ReportValue::list();
    for (std::size_t g = 0; g < plan.goals.size(); ++g) {
        const ServiceGoalSpec& goal = plan.goals[g].spec;
        section.paragraph(Message(
            "%1 good over %2 leaves an error budget of %3 min",
            {alertPercent(goal.objective), seconds(goal.period), formatNumber(plan.goals[g].budget() * goal.period / 60)}));
        section.table(burnAlertTable(plan, g));
        section.data["goals"].add(serviceGoalData(plan, g));
    }
    return section;
}

ReportSection alertsSection(const AlertAnalysis& analysis, const AlertReportOptions& options, ReportAudience audience) {
    ReportSection section(Text("Alerts"));
    if (audience == ReportAudience::program) {
        section.data = alertAnalysisData(analysis, options);
        return section;
    }
    showAlertRules(section, analysis, options);
    showAlertEpisodes(section, analysis, options.listsAll);
    showAlertActions(section, options);
    for (std::size_t g = 0; g < analysis.goals.size(); ++g)
        showServiceOutcome(section, analysis.plan->goals[g].spec, analysis.goals[g]);
    if (options.at) showAlertStates(section, analysis, *options.at);
    for (const Message& note : analysis.notes) section.line(Message("note: %1", {note}));
    return section;
}

}  // namespace loom
