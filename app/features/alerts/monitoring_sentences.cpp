#include "app/features/alerts/monitoring_sentences.h"

#include <algorithm>
#include <map>
#include <utility>

#include <QCoreApplication>
#include <QRegularExpression>

#include "app/features/editor/build/file_part.h"
#include "app/features/editor/edits/names.h"
#include "app/text/text.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/alerts/scenario/alert_sentence.h"
#include "core/features/alerts/scenario/monitoring.h"

namespace loom {

namespace {

Monitoring& monitoringWithItsDefaults(ScenarioFile& file) {
    if (!file.of<MonitoringSettings>()) return file.of<MonitoringSettings>().emplace();
    Monitoring& monitoring = *file.of<MonitoringSettings>();
    if (!monitoring.defaults && monitoring.rules.empty() && monitoring.goals.empty()) monitoring.defaults = true;
    return monitoring;
}

class MonitoringPhrases {
    Q_DECLARE_TR_FUNCTIONS(MonitoringWords)
    using AlertLabels = std::map<std::string, std::string>;

public:
    static std::vector<EditableSentence> rules(const FilePart<std::optional<Monitoring>>& key) {
        std::vector<EditableSentence> all;
        if (*key.now) {
            const FilePart<Monitoring> monitoring = key.value();
            all = entrySentences(monitoring.at("rules", &Monitoring::rules), tr("alerting rule removed"), rule);
            appendSentences(all, entrySentences(monitoring.at("goals", &Monitoring::goals), tr("SLO removed"), goal));
            appendSentences(all,
                            entrySentences(monitoring.at("series", &Monitoring::series), tr("recording rule removed"), series));
        }
        EditableSentence adding{"monitoring/add", tr("Conditions are written in PromQL.")};
        adding.adders = {{"addAlertRule", tr("Add a rule"),
                          [](ScenarioFile& file) { addAlertRule(file, {.when = "up == 0", .pending = 30}); }},
                         {"addServiceGoal", tr("Add an SLO"),
                          [](ScenarioFile& file) { monitoringWithItsDefaults(file).goals.emplace_back(); }},
                         {"addDerivedSeries", tr("Add a recording rule"), addSeries}};
        all.push_back(std::move(adding));
        return all;
    }

    static std::vector<EditableSentence> monitor(const FilePart<std::optional<Monitoring>>& key) {
        std::vector<EditableSentence> all{
            key.sentence({}, tr("The cluster is %1"), {key.presence(tr("Monitoring"), tr("not monitored"), tr("monitored"))})};
        all.front().key += "/on";
        if (!*key.now) return all;
        const FilePart<Monitoring> monitoring = key.value();
        all.push_back(monitoring.sentence("scrape", tr("Its series are scraped every %1"), {monitoring.number("scrape")}));
        all.back().details = {
            monitoring.sentence("evaluate",
                                monitoring->evaluate > 0 ? tr("Rules are evaluated every %1") : tr("Rules are evaluated %1"),
                                {monitoring.number("evaluate", &Monitoring::evaluate, tr("at every scrape"))}),
            monitoring.sentence(
                "on", tr("The monitor runs on %1"),
                {textBlank(monitoring.at({}, &Monitoring::on), tr("Node of the monitor"), NameKind::node, tr("no node"))}),
            monitoring.sentence(
                "extrapolate", tr("Rates are %1"),
                {monitoring.at({}, &Monitoring::extrapolate)
                     .choice(tr("Extrapolation"), {tr("anchored at samples"), tr("extrapolated, as in Prometheus")})}),
            monitoring.sentence("buckets", tr("The buckets of histograms end at %1"),
                                {timesBlank(monitoring.at({}, &Monitoring::buckets), tr("Buckets"), tr("the default bounds"))})};
        all.push_back(defaults(monitoring));
        appendSentences(all, notify(monitoring.at("notify", &Monitoring::notify)));
        return all;
    }

private:
    static void addSeries(ScenarioFile& file) {
        Monitoring& monitoring =
            file.of<MonitoringSettings>() ? *file.of<MonitoringSettings>() : file.of<MonitoringSettings>().emplace();
        NameSet taken;
        for (const DerivedSeriesSpec& each : monitoring.series) taken.insert(each.name);
        monitoring.series.push_back({FreshNames(std::move(taken)).like("busy1"), "avg_over_time(utilisation[5m])"});
    }

    static QString grammarError(const QString& sentence) {
        const Result<AlertRuleSpec> read = parseAlertSentence(sentence.toStdString());
        return read ? QString() : errorText(read.error());
    }

    // The field also accepts a whole rule. Settings that the text omits keep their values.
    static SentenceBlank condition(const FilePart<AlertRuleSpec>& one) {
        const Result<std::string> shown = one->threshold ? withAlertThreshold(one->when, *one->threshold) : one->when;
        SentenceBlank blank =
            one.blank(tr("Condition"), toQString(shown ? *shown : one->when), [](AlertRuleSpec& changed, const QString& typed) {
                const Result<AlertRuleSpec> read = parseAlertSentence(typed.toStdString());
                if (!read) return;
                changed.when = read->when;
                changed.threshold.reset();
                if (!read->name.empty()) changed.name = read->name;
                if (read->pending > 0) changed.pending = read->pending;
                if (read->keepFiring > 0) changed.keepFiring = read->keepFiring;
                if (read->clear) changed.clear = read->clear;
                if (!read->severity.empty()) changed.severity = read->severity;
                if (!read->actions.empty()) changed.actions = read->actions;
            });
        blank.check = grammarError;
        return blank;
    }

    static SentenceBlank actions(const FilePart<std::vector<Spec>>& part) {
        QStringList shown, known;
        for (const Spec& action : *part.now) shown << toQString(action.text());
        for (const RegistryEntry& entry : alertActionRegistry()) known << toQString(entry.name);
        const auto read = [](const QString& typed) {
            return parseAlertSentence(typed.trimmed().isEmpty() ? "up" : "up then " + typed.toStdString());
        };
        SentenceBlank blank = part.blank(tr("Actions"), shown.isEmpty() ? "notify" : shown.join(", "),
                                         [read](std::vector<Spec>& list, const QString& typed) {
                                             if (const Result<AlertRuleSpec> rule = read(typed)) list = rule->actions;
                                         });
        blank.check = [read, known](const QString& typed) {
            return read(typed) ? QString() : tr("Write one or more of %1, such as scale[by=2].").arg(known.join(", "));
        };
        return blank;
    }

    // Edits labels as text, such as team=a, site="x, y".
    static SentenceBlank labels(const FilePart<AlertLabels>& part) {
        static const QRegularExpression pair(R"re(\s*(\w+)\s*=\s*(?:"((?:[^"]|"")*+)"|([^,"]*))\s*(?:,|$))re");
        QStringList shown;
        for (const auto& [name, value] : *part.now)
            shown << toQString(name) + "=\"" + toQString(value).replace("\"", "\"\"") + '"';
        const QString none = tr("none");
        SentenceBlank blank =
            part.blank(tr("Labels"), shown.isEmpty() ? none : shown.join(", "), [](AlertLabels& all, const QString& typed) {
                all.clear();
                for (const QRegularExpressionMatch& match : pair.globalMatch(typed))
                    all[match.captured(1).toStdString()] =
                        (match.captured(2).replace("\"\"", "\"") + match.captured(3).trimmed()).toStdString();
            });
        blank.check = [none](const QString& typed) {
            return typed == none || QString(typed).remove(pair).trimmed().isEmpty()
                       ? QString()
                       : tr("Write labels such as team=storage, site=eu.");
        };
        return blank;
    }

    template <class Alert>
    static EditableSentence severity(const FilePart<Alert>& one) {
        return one.sentence("severity", tr("Its severity is %1"),
                            {textBlank(one.at({}, &Alert::severity), tr("Severity"), NameKind::none, tr("the default"))});
    }
    template <class Alert>
    static EditableSentence truth(const FilePart<Alert>& one) {
        return one.sentence(
            "truth", tr("It is meant to detect %1"),
            {textBlank(one.at({}, &Alert::truth), tr("What it should detect"), NameKind::none, tr("what it reads"))});
    }

    static EditableSentence rule(const FilePart<AlertRuleSpec>& one) {
        EditableSentence said =
            one.sentence({}, tr("%1 fires when %2 for %3; then %4"),
                         {textBlank(one.at({}, &AlertRuleSpec::name), tr("Name of the rule"), NameKind::none, tr("A rule")),
                          condition(one), one.number("for"), actions(one.at({}, &AlertRuleSpec::actions))});
        said.details = {
            one.sentence("keepFiring", tr("It keeps firing for %1"), {one.number("keepFiring", &AlertRuleSpec::keepFiring)}),
            one.sentence("clear", tr("It clears at %1"), {one.number("clear", &AlertRuleSpec::clear, tr("its threshold"))}),
            severity(one),
            one.sentence("labels", tr("Its labels are %1"), {labels(one.at({}, &AlertRuleSpec::labels))}),
            one.sentence(
                "summary", tr("Its summary is %1"),
                {textBlank(one.at({}, &AlertRuleSpec::summary), tr("Summary of the alert"), NameKind::none, tr("none"))}),
            truth(one)};
        return said;
    }

    static EditableSentence burn(const FilePart<BurnAlertSpec>& one) {
        EditableSentence said =
            one.sentence({}, tr("At a burn rate of %1 over both %2 and %3: %4"),
                         {one.number("burn"), one.number("long"), one.number("short", tr("a twelfth of that")),
                          actions(one.at({}, &BurnAlertSpec::actions))});
        said.details = {one.sentence("for", tr("It must hold for %1"), {one.number("for", &BurnAlertSpec::pending)}),
                        severity(one)};
        return said;
    }

    static EditableSentence goal(const FilePart<ServiceGoalSpec>& one) {
        using Goal = ServiceGoalSpec;
        EditableSentence said = one.sentence(
            {}, tr("The SLO %1 requires %2 good events over %3"),
            {textBlank(one.at({}, &Goal::name), tr("Name of the SLO"), NameKind::none, tr("A service level objective (SLO)")),
             one.number("objective"), one.number("period")});
        const auto alerts = one.at("alerts", &Goal::alerts);
        const QStringList whose{tr("those of the SRE workbook"), tr("its own")};
        SentenceBlank own =
            alerts.blank(tr("Burn-rate alerts"), whose[one->alerts ? 1 : 0], [whose](auto& list, const QString& chosen) {
                list = chosen == whose[1] ? std::optional(list.value_or(workbookBurnAlerts())) : std::nullopt;
            });
        own.choices = whose;
        EditableSentence burning = alerts.sentence({}, tr("Its alerts are %1"), {own});
        if (one->alerts) {
            burning.details = entrySentences(alerts.value(), tr("alerting rule removed"), burn);
            burning.adders = {
                {alerts.key + "/add", tr("Add a rule"), alerts.value().change([](auto& list) { list.emplace_back(); })}};
        }
        said.details = {
            one.sentence("latency", tr("A task is bad if it takes longer than %1"),
                         {one.number("latency", &Goal::latency, tr("any time"))}),
            one.sentence("workload", tr("It counts the tasks of %1"),
                         {textBlank(one.at({}, &Goal::workload), tr("Workload"), NameKind::none, tr("all workloads"))}),
            one.sentence("bad", tr("Bad events are %1 out of %2"),
                         {textBlank(one.at({}, &Goal::bad), tr("Bad events"), NameKind::none, tr("the attempts that fail")),
                          textBlank(one.at({}, &Goal::total), tr("All events"), NameKind::none, tr("all attempts"))}),
            truth(one), std::move(burning)};
        return said;
    }

    static EditableSentence series(const FilePart<DerivedSeriesSpec>& one) {
        return one.sentence({}, tr("The series %1 is %2"),
                            {textBlank(one.at({}, &DerivedSeriesSpec::name), tr("Name of the series")),
                             textBlank(one.at({}, &DerivedSeriesSpec::expression), tr("Expression"))});
    }

    static EditableSentence defaults(const FilePart<Monitoring>& monitoring) {
        const bool apply = monitoring->defaults.value_or(monitoring->rules.empty() && monitoring->goals.empty());
        const QStringList words{tr("are left out"), tr("are in force")};
        SentenceBlank blank =
            monitoring.blank(tr("Default rules"), words[apply ? 1 : 0],
                             [words](Monitoring& changed, const QString& chosen) { changed.defaults = chosen == words[1]; });
        blank.choices = words;
        EditableSentence said = monitoring.sentence("defaults", tr("The default rules %1"), {blank});
        for (const AlertRuleSpec& each : apply ? defaultAlertRules() : std::vector<AlertRuleSpec>())
            said.details.push_back(
                {.key = said.key + "/" + each.name, .pattern = toQString(each.name), .note = toQString(alertSentence(each))});
        return said;
    }

    static std::vector<EditableSentence> notify(const FilePart<NotifySpec>& part) {
        EditableSentence said =
            part.sentence({}, tr("A notification is sent %1 after the first alert of a group"), {part.number("wait")});
        said.details = {part.sentence("groupBy", tr("Alerts are grouped by %1"),
                                      {wordsBlank(part.at({}, &NotifySpec::groupBy), tr("Labels"), tr("no label"))}),
                        part.sentence("interval", tr("Changes in a group are sent every %1"),
                                      {part.number("interval", &NotifySpec::interval)}),
                        part.sentence("repeat", tr("An unchanged notification is repeated after %1"),
                                      {part.number("repeat", &NotifySpec::repeat)})};
        appendSentences(said.details,
                        entrySentences(part.at("inhibit", &NotifySpec::inhibit), tr("inhibition removed"),
                                       [](const FilePart<InhibitionSpec>& one) {
                                           return one.sentence(
                                               {}, tr("While %1 fires, %2 is inhibited if both have the same %3"),
                                               {textBlank(one.at({}, &InhibitionSpec::source), tr("Inhibiting alerts")),
                                                textBlank(one.at({}, &InhibitionSpec::target), tr("Inhibited alerts")),
                                                wordsBlank(one.at({}, &InhibitionSpec::equal), tr("Labels"), tr("no label"))});
                                       }));
        appendSentences(said.details, entrySentences(part.at("silences", &NotifySpec::silences), tr("silence removed"),
                                                     [](const FilePart<SilenceSpec>& one) {
                                                         return one.sentence(
                                                             {}, tr("%1 is silenced from %2 for %3"),
                                                             {textBlank(one.at({}, &SilenceSpec::match), tr("Inhibited alerts")),
                                                              one.number("at"), one.number("duration", tr("ever"))});
                                                     }));
        said.adders = {{"addInhibition", tr("Add an inhibition"), part.change([](NotifySpec& changed) {
                            changed.inhibit.push_back({R"({severity="page"})", R"({severity="warning"})", {"node"}});
                        })},
                       {"addSilence", tr("Add a silence"), part.change([](NotifySpec& changed) {
                            changed.silences.push_back({R"({severity="warning"})", 0, 3600});
                        })}};
        return {said};
    }
};

}  // namespace

std::vector<EditableSentence> alertRuleSentences(const ScenarioFile& file) {
    return MonitoringPhrases::rules(wholeFile(file).of<MonitoringSettings>("monitoring"));
}

std::vector<EditableSentence> monitorSentences(const ScenarioFile& file) {
    return MonitoringPhrases::monitor(wholeFile(file).of<MonitoringSettings>("monitoring"));
}

void addAlertRule(ScenarioFile& file, const AlertRuleSpec& rule) { monitoringWithItsDefaults(file).rules.push_back(rule); }

}  // namespace loom
