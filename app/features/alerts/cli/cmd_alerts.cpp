// `alerts`: rules and queries over the series of a scenario, a saved run or a recording.
#include <fstream>
#include <optional>
#include <sstream>
#include <utility>

#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/common/unused_options.h"
#include "app/cli/common/watched.h"
#include "app/cli/scenario_options.h"
#include "app/features/alerts/cli/commands.h"
#include "app/features/alerts/cli/series_report.h"
#include "core/base/trim.h"
#include "core/features/alerts/results/alert_report.h"
#include "core/features/alerts/results/rule_file.h"
#include "core/features/alerts/results/series_text.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/alerts/scenario/alert_sentence.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/files/runfile/run_file.h"
#include "core/io/archive/run_file_open.h"
#include "core/io/text/plain_text.h"
#include "sim/session/session.h"

namespace loom::cli {

namespace {

struct AlertsOptions {
    std::string input, recorded;
    Overrides overrides;
    std::vector<std::string> series, rules, ruleFiles, goals, burns;
    std::string interval = "1m", scrape, evaluate, truth;
    std::string period, latency, bad, total;
    std::string query, at, exportFile, format;
    bool anchored = false, list = false, steps = false, json = false;
};

// Series, and the rules over them. One of `run` and `recorded` is set.
struct AlertSubject {
    RunPtr run;
    std::optional<RecordedSeries> recorded;
    std::shared_ptr<const AlertPlan> plan;
};

std::string headOfFile(const std::string& path) {
    std::string head(4096, '\0');
    head.resize(static_cast<std::size_t>(std::ifstream(path, std::ios::binary).read(head.data(), std::ssize(head)).gcount()));
    return head;
}

bool holdsSeries(const std::string& path) {
    const Result<std::string> head = plainText(headOfFile(path));
    const auto has = [&](const char* word) { return head && head->find(word) != std::string::npos; };
    if (has("\"clusterloom\"")) return false;
    return path.ends_with(".prom") || path.ends_with(".om") || has("\"resultType\"") || has("\"errorType\"") ||
           (has("\"metric\"") && has("\"value")) || has("# TYPE ") || (head && trim(*head).starts_with("load "));
}

// Leaves `out` as it is for an empty text.
Status readAlertsTime(const char* option, const std::string& text, double& out) {
    if (text.empty()) return Done{};
    const Result<double> seconds = promql::parseDuration(text);
    if (!seconds) return failureAt(option, seconds.error().cause);
    if (*seconds > 100 * 365 * kSecondsInDay) return failureAt(option, "is more than 100 years");
    out = *seconds;
    return Done{};
}

Result<BurnAlertSpec> parseBurnOption(const std::string& text) {
    std::istringstream parts(text);
    std::string rate, longWindow, shortWindow;
    BurnAlertSpec alert;
    for (std::string* part : {&rate, &longWindow, &shortWindow, &alert.severity}) std::getline(parts, *part, ',');
    alert.burn = promql::parseSample(trim(rate)).value_or(0);
    if (!(alert.burn > 0 && alert.burn <= 1e9) || longWindow.empty())
        return failureAt("--burn", "is a rate and a long window, then perhaps a short one and a severity: 14.4,1h,5m,page");
    for (const Status& read :
         {readAlertsTime("--burn", longWindow, alert.longWindow), readAlertsTime("--burn", shortWindow, alert.shortWindow)})
        if (!read) return read.error();
    return alert;
}

Status addGoalOptions(const AlertsOptions& options, Monitoring& monitoring) {
    ServiceGoalSpec goal{.bad = options.bad, .total = options.total, .truth = options.truth};
    for (const Status& read :
         {readAlertsTime("--period", options.period, goal.period), readAlertsTime("--latency", options.latency, goal.latency)})
        if (!read) return read;
    if (goal.period < 1) return failureAt("--period", "must be at least 1 s");
    std::vector<BurnAlertSpec> burns;
    for (const std::string& text : options.burns) {
        Result<BurnAlertSpec> alert = parseBurnOption(text);
        if (!alert) return alert.error();
        burns.push_back(std::move(*alert));
    }
    if (!burns.empty()) goal.alerts = std::move(burns);
    for (const std::string& text : options.goals) {
        const Result<double> objective = parseQuantity(text, Dimension::number);
        if (!objective || *objective <= 0 || *objective >= 1)
            return failureAt("--goal", "is the share of good events, above 0 and below 1: 0.999 or 99.9%");
        goal.objective = *objective;
        monitoring.goals.push_back(goal);
    }
    return Done{};
}

Result<Monitoring> withAlertOptions(const AlertsOptions& options, Monitoring monitoring) {
    for (const Status& read : {readAlertsTime("--scrape", options.scrape, monitoring.scrape),
                               readAlertsTime("--evaluate", options.evaluate, monitoring.evaluate)})
        if (!read) return read.error();
    monitoring.extrapolate = monitoring.extrapolate && !options.anchored;
    const std::size_t own = monitoring.rules.size();
    for (const std::string& text : options.rules) {
        Result<AlertRuleSpec> rule = parseAlertSentence(text);
        if (!rule) return failureAt("--rule '" + text.substr(0, 60) + "'", rule.error().message());
        monitoring.rules.push_back(std::move(*rule));
    }
    for (const std::string& path : options.ruleFiles)
        if (const Status read = loadRuleFile(path, monitoring); !read) return read.error();
    for (std::size_t r = own; r < monitoring.rules.size(); ++r) monitoring.rules[r].truth = options.truth;
    if (const Status added = addGoalOptions(options, monitoring); !added) return added.error();
    return monitoring;
}

Result<std::shared_ptr<const AlertPlan>> sharedAlertPlan(const Result<Monitoring>& monitoring, const Scenario* scenario) {
    Result<AlertPlan> plan = monitoring ? planAlerts(*monitoring, scenario) : monitoring.error();
    if (!plan) return plan.error();
    return std::make_shared<const AlertPlan>(std::move(*plan));
}

// A saved run stays as it was, whatever the rules are, unless other options change its scenario.
Result<AlertSubject> simulatedSubject(const AlertsOptions& options) {
    const Overrides& changes = options.overrides;
    const bool unchanged = changes.settings.empty() && !changes.seed && changes.assume.empty() &&
                           (changes.system + changes.platform + changes.scheduler + changes.network + changes.compute).empty();
    if (unchanged && headOfFile(options.input).starts_with("SQLite format 3")) {
        const Result<RunPtr> run = loadRun(options.input);
        if (!run) return run.error();
        const Scenario& scenario = *(*run)->scenario;
        const auto plan =
            sharedAlertPlan(withAlertOptions(options, scenario.file.of<MonitoringSettings>().value_or(Monitoring{})), &scenario);
        if (!plan) return plan.error();
        if ((*plan)->changesRun() && (*plan)->spec != scenario.file.of<MonitoringSettings>())
            reportWarning(Message("the run is saved, so no action of these rules changes it"));
        return AlertSubject{*run, std::nullopt, *plan};
    }
    const Result<ScenarioPtr> loaded = loadScenario(options.input, changes);
    if (!loaded) return loaded.error();
    ScenarioFile file = (*loaded)->file;
    Result<Monitoring> monitoring = withAlertOptions(options, file.of<MonitoringSettings>().value_or(Monitoring{}));
    if (!monitoring) return monitoring.error();
    file.of<MonitoringSettings>() = std::move(*monitoring);
    const Result<ScenarioPtr> scenario = resolveScenario(std::move(file), **loaded);
    if (!scenario) return scenario.error().in(options.input);
    if (const Status free = checkReplacesNone(options.exportFile, filesRead(options.input, **scenario)); !free)
        return free.error();
    RunControl control;
    const Watched watched(control.progress, "simulating");
    const Result<RunPtr> run = simulate(*scenario, control);
    if (!run) return run.error().in(options.input);
    return AlertSubject{*run, std::nullopt, (*scenario)->part<AlertPlan>()};
}

// `base` is the monitoring of the scenario that the recording is compared with.
Result<AlertSubject> recordedSubject(const AlertsOptions& options, Monitoring base) {
    double interval = 0;
    if (const Status read = readAlertsTime("--interval", options.interval, interval); !read) return read.error();
    Result<RecordedSeries> recorded =
        options.series.empty() ? loadRecordedSeries(options.recorded) : expandSeries(options.series, Time::fromSeconds(interval));
    if (!recorded) return recorded.error().in("--series");
    base.scrape = recorded->step.seconds();
    const auto plan = sharedAlertPlan(withAlertOptions(options, std::move(base)), nullptr);
    if (!plan) return plan.error();
    return AlertSubject{nullptr, std::move(*recorded), *plan};
}

// Evaluates the query; an empty query selects all series.
Result<std::vector<SampledSeries>> coursesOfSubject(AlertSubject& subject, const std::string& query, std::optional<Time> at,
                                                    bool besideRun) {
    Result<promql::Expression> expression = query.empty()            ? everySeries()
                                            : subject.run != nullptr ? parseRunExpression(query, *subject.plan)
                                                                     : promql::parseExpression(query);
    if (!expression) return expression.error().in("--query");
    if (!subject.recorded) return coursesOf(*subject.run, *subject.plan, *expression, {.at = at});
    if (besideRun) return coursesBeside(*subject.recorded, *subject.plan, query, {.at = at});
    if (!subject.plan->rules.empty() || !subject.plan->series.empty()) analyseAlerts(*subject.recorded, subject.plan);
    if (const std::string lacking = lackingSeries(*subject.recorded, *expression); !lacking.empty())
        return failureAt("--query", Message::verbatim(lacking));
    return coursesOf(*subject.recorded, *subject.plan, *expression, {.at = at});
}

Status exportSubject(const AlertsOptions& options, const AlertSubject& subject, std::span<const SampledSeries> courses) {
    const std::string& path = options.exportFile;
    const std::string word = !options.format.empty()   ? options.format
                             : path.ends_with(".om")   ? "openmetrics"
                             : path.ends_with(".json") ? "json"
                                                       : "prometheus";
    const SeriesFormat format = word == "json"          ? SeriesFormat::rangeQuery
                                : word == "openmetrics" ? SeriesFormat::openMetrics
                                                        : SeriesFormat::prometheus;
    const double origin = subject.recorded ? subject.recorded->store.origin() : seriesOrigin(*subject.run->scenario);
    return writeFileAtomically(path, [&](const TextSink& sink) { writeSeries(courses, format, origin, sink); });
}

// Of two subjects the first is a run and the second a recording.
Status reportSeries(const AlertsOptions& options, std::vector<AlertSubject>& subjects, std::optional<Time> at) {
    std::vector<std::vector<SampledSeries>> courses;
    for (AlertSubject& subject : subjects) {
        Result<std::vector<SampledSeries>> own = coursesOfSubject(subject, options.query, at, !courses.empty());
        if (!own) return own.error();
        courses.push_back(std::move(*own));
    }
    if (!options.exportFile.empty()) return exportSubject(options, subjects[0], courses[0]);
    const bool listsAll = options.steps && !options.json;
    Report report{coursesSection(courses[0], "series", {}, listsAll)};
    if (courses.size() > 1) {
        report.push_back(coursesSection(courses[1], "recorded", Text("recorded:"), listsAll));
        report.push_back(coursePairsSection(pairSeries(courses[0], courses[1], subjects[0].plan->scrape)));
    }
    printReport(report, options.json);
    return Done{};
}

Status reportAlerts(const AlertsOptions& options, std::vector<AlertSubject>& subjects, std::optional<Time> at) {
    Report report;
    for (AlertSubject& subject : subjects) {
        if (subject.recorded && at) subject.recorded->end = std::max(subject.recorded->end, *at);
        const Result<AlertAnalysis> analysis =
            subject.recorded ? analyseAlerts(*subject.recorded, subject.plan) : analyseAlerts(*subject.run, subject.plan);
        if (!analysis) return analysis.error().in(options.input);
        const bool isSecond = !report.empty();
        report.push_back(alertsSection(*analysis, {subject.run.get(), isSecond ? Text("recorded") : Text(), options.steps, at},
                                       audienceOf(options.json)));
        if (isSecond) report.back().data = ReportValue::object({{"recorded", report.back().data}});
    }
    printReport(report, options.json);
    return Done{};
}

Status reportGoalsAlone(const AlertsOptions& options) {
    if (options.goals.empty()) return failure("name a scenario, a saved run or a recording; or give --series, --goal or --list");
    warnOfUnused("--rule --rules --at --scrape --evaluate --anchored --truth --steps --query --export --latency --bad --total",
                 "without a scenario or series, only the error budget of a goal is shown");
    const auto plan = sharedAlertPlan(withAlertOptions(options, {}), nullptr);
    if (!plan) return plan.error();
    printReport({errorBudgetSection(**plan)}, options.json);
    return Done{};
}

Result<std::vector<AlertSubject>> alertSubjects(const AlertsOptions& options) {
    std::vector<AlertSubject> subjects;
    if (!options.input.empty()) {
        Result<AlertSubject> simulated = simulatedSubject(options);
        if (!simulated) return simulated.error();
        subjects.push_back(std::move(*simulated));
    } else if (const Status plain = checkNoSettings(options.overrides, "a recording"); !plain) {
        return plain.error();
    }
    if (options.recorded.empty() && options.series.empty()) return subjects;
    // The run's rules have those of the options among them already.
    AlertsOptions source;
    source.recorded = options.recorded;
    source.series = options.series;
    source.interval = options.interval;
    Result<AlertSubject> recorded =
        subjects.empty() ? recordedSubject(options, {}) : recordedSubject(source, subjects[0].plan->spec);
    if (!recorded) return recorded.error();
    subjects.push_back(std::move(*recorded));
    return subjects;
}

int runAlertsCommand(AlertsOptions options) {
    if (options.list) {
        printReport({monitoringCatalogueSection()}, options.json);
        return kDone;
    }
    if (options.recorded.empty() && options.series.empty() && holdsSeries(options.input))
        options.recorded = std::exchange(options.input, {});
    double seconds = 0;
    std::vector<NamedFile> read{{FileRole::input, options.input}, {FileRole::input, options.recorded}};
    for (const std::string& path : options.ruleFiles) read.push_back({FileRole::input, path});
    for (const Status& fine : {readAlertsTime("--at", options.at, seconds), checkOutput(options.exportFile, options.json),
                               checkReplacesNone(options.exportFile, read)})
        if (!fine) return reportError(fine.error());
    const std::optional<Time> at = options.at.empty() ? std::nullopt : std::optional(Time::fromSeconds(seconds));
    if (!options.query.empty() && options.query.find("ALERTS") == std::string::npos)
        warnOfUnused(
            "--rule --rules --goal --truth --steps",
            "--query prints series instead of alerts; query ALERTS to see them (actions and recording rules still count)");
    Result<std::vector<AlertSubject>> subjects = alertSubjects(options);
    if (!subjects) return reportError(subjects.error());
    if (!subjects->empty() && subjects->front().run != nullptr && subjects->front().run->outcome == Outcome::cancelled &&
        !looksLikeRun(options.input))
        return runStatus(*subjects->front().run, options.input);
    const bool ofSeries = !options.query.empty() || !options.exportFile.empty() ||
                          (!subjects->empty() && subjects->front().recorded && subjects->front().plan->rules.empty());
    const Status done = subjects->empty() ? reportGoalsAlone(options)
                        : ofSeries        ? reportSeries(options, *subjects, at)
                                          : reportAlerts(options, *subjects, at);
    if (!done) return reportError(done.error());
    return subjects->empty() || subjects->front().run == nullptr ? kDone : runStatus(*subjects->front().run, options.input);
}

}  // namespace

CommandAction declareAlerts(CLI::App& command) {
    static AlertsOptions options;
    command.add_option("INPUT", options.input, "scenario, workload file, saved run or recording")->transform(inputFile());
    addList(command, "--rule", options.rules,
            "one more rule: 'when utilisation > 0.9 for 30 s', 'Down: up == 0 for 5m'; repeatable");
    addList(command, "--rules", options.ruleFiles, "a rule file of Prometheus; repeatable")->transform(inputFile());
    addText(command, "--truth", options.truth, "what these rules and goals are judged against: 'fault{kind=\"crash\"}'");
    CLI::Option* goal =
        addList(command, "--goal", options.goals,
                "a service level objective, such as 99.9%, with burn-rate alerts; alone: its error budget; repeatable");
    addText(command, "--period", options.period, "period of the goal (default: 30d)")->needs(goal);
    addText(command, "--latency", options.latency, "the goal counts tasks that take longer as bad, not errors")->needs(goal);
    addText(command, "--bad", options.bad, "selector of the counters of the goal's bad events")->needs(goal);
    addText(command, "--total", options.total, "selector of the counters of all its events")->needs(goal);
    addList(command, "--burn", options.burns,
            "an alert of the goal, 14.4,1h,5m, in place of the SRE workbook's three; repeatable")
        ->needs(goal);
    CLI::Option* recorded =
        command.add_option("--recorded", options.recorded, "a range query's JSON, or Prometheus text; is compared with INPUT")
            ->transform(inputFile());
    addList(command, "--series", options.series, "a series as in promtool's tests: 'up{job=\"a\"} 1x6 0x8'; repeatable")
        ->excludes(recorded);
    addText(command, "--interval", options.interval, "time between the values of --series (default: 1m)");
    addText(command, "--scrape", options.scrape, "time between scrapes (default: the scenario's, or 15s)");
    addText(command, "--evaluate", options.evaluate,
            "time between evaluations (default: that between scrapes or recorded samples)");
    command.add_flag("--anchored", options.anchored, "rate, increase and delta do not extrapolate");
    addText(command, "--query", options.query, "print the series of this PromQL expression, not the alerts");
    addText(command, "--at", options.at, "the query's value, or the states of the alerts, at this time from the start");
    command.add_option("--export", options.exportFile, "write all series, or those of --query, to this file")
        ->transform(outputFile());
    command.add_option("--format", options.format, "format of --export (default: by .prom, .om or .json)")
        ->transform(CLI::IsMember({"prometheus", "openmetrics", "json"}, CLI::ignore_case));
    addOverrides(command, options.overrides);
    command.add_flag("--list", options.list, "the series of a run, functions, actions and default rules");
    command.add_flag("--steps", options.steps, "list every alert, action or sample");
    addJson(command, options.json);
    return [](const CLI::App&) { return runAlertsCommand(options); };
}

}  // namespace loom::cli
