#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/features/alerts/results/alert_measures.h"
#include "core/features/alerts/results/alert_records.h"
#include "core/features/alerts/results/alert_report.h"
#include "core/features/alerts/results/alert_rules.h"
#include "core/features/alerts/results/series_text.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/features/alerts/scenario/monitoring_file.h"
#include "core/features/formats/export/report_parts.h"
#include "core/files/export/exporter.h"
#include "core/results/sections/run_sections.h"
#include "core/results/trace/checker/added_rules.h"
#include "core/results/trace/explain/task_account.h"
#include "core/scenario/key_group.h"
#include "core/scenario/resolve/resolve_steps.h"

namespace loom {

namespace {

template <SeriesFormat format>
Status seriesOfRun(const ExportSource& source, const std::string& path, Progress& progress) {
    return saveSeries(*source.run, format, path, progress);
}

bool hasMonitor(const Scenario& scenario) { return scenario.part<AlertPlan>() != nullptr; }

void addFiredAlerts(const ReportView& view, Listing<Message>& harms) {
    const Scenario& scenario = *view.run.scenario;
    if (!hasMonitor(scenario)) return;
    std::vector<std::string> fired;
    for (const AlertSpan& alert : alertSpans(view.run))
        if (!alert.firing.isNever()) fired.push_back(alertName(scenario, alert) + " @ " + secondsText(alert.firing));
    if (!fired.empty()) harms.add(kAtEnd, {Message("Alerts that fired: %1 (%2).", {fired.size(), listedNames(fired)})});
}

void addAlertsScenarioKeys(Listing<KeyGroup<ScenarioFile>>& keys) {
    keys.add("power", {{"monitoring", describeSettings<MonitoringSettings, describeMonitoring>, "storage"}});
}

void addAlertsResolveSteps(Listing<ResolveStep>& steps) {
    steps.add("disks", {{"monitoring", resolveMonitoring, resolveMonitoring, RestoreStage::prices}});
}

void addAlertCheckerRules(AddedRules& rules) {
    const Scenario& scenario = *rules.state.run.scenario;
    if (scenario.file.of<MonitoringSettings>()) rules.detectsEarly = true;
    if (scenario.part<AlertPlan>() != nullptr) rules.ofProcesses.push_back(alertRulesFor(scenario));
}

ReportSection alertsOfRun(const RunSectionInput& in) {
    if (const AlertAnalysis* analysis = measuredAlerts(in.measures)) {
        ReportSection section = alertsSection(*analysis, {&in.run(), Text("monitoring"), in.listsAll}, in.audience);
        section.data = ReportValue::object({{"monitoring", section.data}});
        return section;
    }
    const auto fired = ranges::count_if(alertSpans(in.run()), [](const AlertSpan& span) { return !span.firing.isNever(); });
    ReportSection section(Text("Alerts"));
    section.line(Message("monitoring: %1 fired; to judge the rules needs --record %2",
                         {fired, wordOf(detailForAlerts(*in.scenario().part<AlertPlan>()))}));
    return section;
}

void addMonitoringSection(Listing<RunSection>& sections) {
    sections.add("timeSplit", {{"monitoring",
                                [](const RunSectionInput& in) { return in.scenario().part<AlertPlan>() != nullptr; },
                                alertsOfRun,
                                "failovers",
                                {"monitoring"}}});
}

}  // namespace

CoreFeature alertsCoreFeature() {
    CoreFeature feature;
    feature.addExporters = [](Listing<Exporter>& list) {
        list.add("tables", {{"prometheus",
                             "the monitor's series in Prometheus's text format",
                             {"prom"},
                             ExportSubject::run,
                             "what happens between two scrapes",
                             nullptr,
                             nullptr,
                             seriesOfRun<SeriesFormat::prometheus>,
                             false,
                             hasMonitor},
                            {"openmetrics",
                             "the monitor's series as OpenMetrics, for backfilling",
                             {"om"},
                             ExportSubject::run,
                             "what happens between two scrapes",
                             nullptr,
                             nullptr,
                             seriesOfRun<SeriesFormat::openMetrics>,
                             false,
                             hasMonitor}});
    };
    feature.addHarms = addFiredAlerts;
    feature.addScenarioKeys = addAlertsScenarioKeys;
    feature.addResolveSteps = addAlertsResolveSteps;
    feature.addCheckerRules = addAlertCheckerRules;
    feature.addMetrics = [](Listing<MeasureDef>& metrics) { metrics.add(kAtEnd, alertMeasures()); };
    feature.metricsOfPart = metricsOfRuleOrGoal;
    feature.addPartMetrics = addRuleAndGoalMetrics;
    feature.detailToMeasure = detailForAlertMetric;
    feature.addSections = addMonitoringSection;
    return feature;
}

}  // namespace loom
