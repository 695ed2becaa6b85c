// The rules of monitoring and their alerts.
#include <QCoreApplication>
#include <QLabel>
#include <QLineEdit>

#include "app/features/alerts/alerts_panel.h"
#include "app/features/alerts/monitoring_sentences.h"
#include "app/features/editor/build/failures_page.h"
#include "app/features/editor/editor_hooks.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/session/document/follow_list.h"
#include "app/text/text.h"
#include "core/features/alerts/results/alert_records.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/alerts/scenario/alert_sentence.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace {

class AlertHooks {
    Q_DECLARE_TR_FUNCTIONS(AlertHooks)

public:
    static QString subjectOfRecord(const Record& record, const Scenario& scenario) {
        if (record.kind != RecordKind::alertChanged && record.kind != RecordKind::alertActed) return {};
        return toQString(alertName(scenario, alertMarkOf(record)));
    }

    static QString describeRecord(const Record& record, const Scenario& /*scenario*/) {
        if (record.kind != RecordKind::alertChanged && record.kind != RecordKind::alertActed) return {};
        const AlertMark mark = alertMarkOf(record);
        if (!mark.acted) {
            if (mark.state == AlertState::resolved) return tr("resolved");
            if (mark.state == AlertState::dropped) return tr("cleared before it fired");
            return (mark.state == AlertState::firing ? tr("fires, value %1") : tr("pending, value %1"))
                .arg(toQString(formatNumber(mark.value, 4)));
        }
        switch (mark.action) {
            case AlertAction::notify:
                return mark.count > 0 ? tr("notification: %1 firing").arg(mark.count) : tr("notification: all resolved");
            case AlertAction::scale:
                return tr("nodes asked for: %1").arg(mark.count);
            case AlertAction::drain:
                return tr("drains the node");
            case AlertAction::failOver:
                return tr("fails the node over");
            default:
                return tr("stops the run");
        }
    }

    static void addForm(FailuresPage& page) {
        QBoxLayout* column = page.addForm("alert-rules", tr("Alerts"));
        auto* line = new QLineEdit;
        QLabel* preview = mutedLabel();
        line->setObjectName("typedRule");
        line->setPlaceholderText("when utilisation > 0.9 for 30 s");
        preview->setObjectName("understoodRule");
        page.addTypingLine(column, tr("Describe an alerting rule"), line, preview, [&page, line, preview] {
            if (line->text().trimmed().isEmpty()) return line->setText(line->placeholderText());
            const Result<AlertRuleSpec> rule = parseAlertSentence(line->text().toStdString());
            if (!rule) return preview->setForegroundRole(QPalette::BrightText);
            if (page.change(line->text().simplified(), [&](ScenarioFile& changed) { addAlertRule(changed, *rule); }))
                line->setText({});
        });
        const auto showPreview = [line, preview] {
            preview->setForegroundRole(QPalette::PlaceholderText);
            preview->setText(previewOf(line->text()));
            line->setAccessibleDescription(preview->text());
        };
        QObject::connect(line, &QLineEdit::textChanged, preview, showPreview);
        showPreview();
        page.addSection(column, tr("Alerting rules"), alertRuleSentences);
        page.addSection(column, tr("Scraping and notifications"), monitorSentences);
    }

private:
    static QString previewOf(const QString& typed) {
        if (typed.trimmed().isEmpty()) return tr("Or: “NodeDown: when up == 0 for 1 min then drain”.");
        const Result<AlertRuleSpec> rule = parseAlertSentence(typed.toStdString());
        return rule ? tr("Enter adds: %1").arg(toQString(alertSentence(*rule))) : errorText(rule.error());
    }
};

void followMonitoringLists(std::string& path, const ScenarioFile& before, const ScenarioFile& after) {
    const MonitoringSettings &old = before.of<MonitoringSettings>(), &now = after.of<MonitoringSettings>();
    if (!old || !now) return;
    followList(path, "monitoring.rules.", old->rules, now->rules);
    followList(path, "monitoring.goals.", old->goals, now->goals);
    followList(path, "monitoring.notify.silences.", old->notify.silences, now->notify.silences);
}

}  // namespace

Feature alertsFeature() {
    Feature feature;
    feature.of<EditorHooks>().addFailureForm = AlertHooks::addForm;
    feature.describeRecord = AlertHooks::describeRecord;
    feature.subjectOfRecord = AlertHooks::subjectOfRecord;
    feature.followLists = followMonitoringLists;
    feature.addDifferences = [](const ScenarioFile& file, const ScenarioFile& other, QStringList& phrases) {
        if (file.of<MonitoringSettings>() != other.of<MonitoringSettings>())
            phrases << QCoreApplication::translate("RunWords", "changed monitoring");
    };
    feature.addParts("failures", {panelRow("alert-rules", QT_TRANSLATE_NOOP("Views", "Alerting rules"))});
    feature.addParts("watch",
                     {{.key = "alerts",
                       .english = QT_TRANSLATE_NOOP("Views", "Alerts"),
                       .kind = ViewKind::figure,
                       .slot = ViewSlot::fold,
                       .make = makeWithStudio<AlertsPanel>,
                       .isRelevant = [](Studio&, const Scenario& scenario) { return scenario.part<AlertPlan>() != nullptr; },
                       .manual = "how-to/test-alert-rules.md"}});
    return feature;
}

}  // namespace loom
