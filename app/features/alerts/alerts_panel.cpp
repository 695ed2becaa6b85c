#include "app/features/alerts/alerts_panel.h"

#include <QCompleter>
#include <QFileDialog>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSplitter>
#include <QStringList>
#include <QVBoxLayout>
#include <utility>

#include "app/features/alerts/alert_chart.h"
#include "app/features/alerts/alert_list.h"
#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/features/alerts/scenario/series_catalog.h"

namespace loom {

namespace {

QCompleter* seriesNameCompleter(QObject* parent) {
    QStringList names;
    for (const SeriesFamily& family : seriesFamilies())
        for (const std::string& name : family.seriesNames())
            if (family.kind != SeriesKind::truth) names << toQString(name);
    auto* completer = new QCompleter(names, parent);
    completer->setFilterMode(Qt::MatchContains);
    return completer;
}

// A remark that adds to the list of alerts; may be empty.
QString alertsRemark(const Run& run, const AlertAnalysis& analysis) {
    if (!analysis.notes.empty()) return messageText(analysis.notes[0]);
    if (analysis.end < analysis.plan->scrape)
        return AlertsPanel::tr("The run ends before the second scrape, at %1.").arg(momentText(analysis.plan->scrape));
    return run.scenario->part<AlertPlan>() == nullptr
               ? AlertsPanel::tr("This scenario has no monitoring; these are the default rules.")
               : QString();
}

}  // namespace

AlertsPanel::AlertsPanel(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      choice_(&studio->part<AlertChoice>()),
      sentence_(new QLabel),
      list_(new AlertList),
      query_(new QLineEdit),
      recorded_(new QPushButton),
      chart_(new AlertChart(&studio->view())),
      analysing_([this](Analysed analysed) { showAnalysis(std::move(analysed)); }),
      plotting_([this](std::shared_ptr<const AlertPlot> plot) { chart_->setPlot(std::move(plot)); }) {
    sentence_->setObjectName(QStringLiteral("alertsRemark"));
    sentence_->setTextFormat(Qt::PlainText);
    sentence_->setWordWrap(true);
    sentence_->setContentsMargins(8, 4, 8, 4);
    query_->setAccessibleName(tr("Series to show"));
    query_->setPlaceholderText(tr("A series or a PromQL expression"));
    query_->setCompleter(seriesNameCompleter(this));
    auto* halves = new QSplitter;
    halves->setChildrenCollapsible(false);
    const auto addHalf = [halves](int share) {
        halves->addWidget(new QWidget);
        halves->setStretchFactor(halves->count() - 1, share);
        auto* column = new QVBoxLayout(halves->widget(halves->count() - 1));
        column->setContentsMargins(0, 0, 0, 0);
        column->setSpacing(0);
        return column;
    };
    QVBoxLayout *left = addHalf(2), *right = addHalf(3);
    left->addWidget(sentence_);
    left->addWidget(list_, 1);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(4, 2, 4, 2);
    head->setSpacing(6);
    head->addWidget(query_, 1);
    head->addWidget(recorded_);
    right->addLayout(head);
    right->addWidget(chart_, 1);
    halves->setSizes({4000, 5000});
    auto* all = new QHBoxLayout(this);
    all->setContentsMargins(0, 0, 0, 0);
    all->addWidget(halves);
    setFocusProxy(list_);
    setRecordedFile(choice_->recordedFile);
    connect(list_, &AlertList::chosen, this, &AlertsPanel::followRow);
    connect(query_, &QLineEdit::returnPressed, this, [this] {
        choice_->query = query_->text().trimmed();
        requestPlot();
    });
    connect(recorded_, &QPushButton::clicked, this, &AlertsPanel::chooseRecordedFile);
    connect(studio, &Studio::digestChanged, this, [this] {
        if (isVisible()) read();
    });
}

void AlertsPanel::showEvent(QShowEvent*) { read(); }

// A run has its digest once it has ended.
void AlertsPanel::read() {
    const RunEntry* entry = studio_->runs().byRun(studio_->view().run());
    const RunPtr run = entry != nullptr && entry->digest ? entry->run : nullptr;
    if (run != nullptr && run == asked_) return;
    asked_ = run;
    if (run == nullptr) return showAnalysis({nullptr, nullptr, tr("Alerts appear here once a run has ended.")});
    analysing_.request(
        [run](const Progress*) {
            const Result<std::shared_ptr<const AlertPlan>> plan = alertPlanOf(*run->scenario);
            Result<AlertAnalysis> analysis = plan ? analyseAlerts(*run, *plan) : plan.error();
            if (!analysis) return Analysed{run, nullptr, errorText(analysis.error())};
            return Analysed{run, std::make_shared<const AlertAnalysis>(std::move(*analysis)), {}};
        },
        true);
}

void AlertsPanel::showAnalysis(Analysed analysed) {
    if (analysed.run != asked_) return;
    shown_ = std::move(analysed);
    sentence_->setText(shown_.analysis != nullptr ? alertsRemark(*shown_.run, *shown_.analysis) : shown_.problem);
    sentence_->setVisible(!sentence_->text().isEmpty());
    list_->setAnalysis(shown_.analysis, choice_->rule);
    requestPlot();
}

void AlertsPanel::followRow() {
    const AlertRow* row = list_->current();
    if (row == nullptr) return;
    const QString rule = toQString(shown_.analysis->plan->rules[row->rule].spec.name);
    choice_->rule = rule;
    choice_->query.clear();
    ViewState& view = studio_->view();
    if (!row->time.isNever()) {
        if (row->time < view.rangeBegin() || row->time > view.rangeEnd()) view.fitRange();
        view.setCursor(row->time);
    }
    requestPlot();
}

void AlertsPanel::requestPlot() {
    if (shown_.analysis == nullptr)
        return plotting_.request([](const Progress*) { return std::make_shared<const AlertPlot>(); }, true);
    AlertPlotRequest request{shown_.run, shown_.analysis, {}, {}, "utilisation", choice_->recordedFile.toStdString()};
    if (const AlertRow* row = list_->current()) {
        request.rule = row->rule;
        request.labels = choice_->query.isEmpty() ? row->labels : std::nullopt;
        request.query = shown_.analysis->plan->rules[row->rule].spec.when;
    }
    if (!choice_->query.isEmpty()) request.query = choice_->query.toStdString();
    query_->setText(toQString(request.query));
    query_->setCursorPosition(0);
    plotting_.request(
        [request](const Progress* progress) { return std::make_shared<const AlertPlot>(makeAlertPlot(request, progress)); },
        true);
}

void AlertsPanel::chooseRecordedFile() {
    if (!choice_->recordedFile.isEmpty()) return setRecordedFile({});
    setRecordedFile(QFileDialog::getOpenFileName(this, tr("Open recorded series"), QFileInfo(studio_->document().path()).path(),
                                                 tr("Range queries and Prometheus text (*.json *.prom *.om *.txt)")));
}

void AlertsPanel::setRecordedFile(const QString& path) {
    choice_->recordedFile = path;
    recorded_->setText(path.isEmpty() ? tr("Add a recording…") : tr("Remove the recording"));
    if (shown_.analysis != nullptr) requestPlot();
}

void AlertsPanel::finishReading() {
    read();
    analysing_.wait();
    plotting_.wait();
}

void AlertsPanel::paintVector(QPainter& painter, const QRect& target) {
    finishReading();
    chart_->paintVector(painter, target);
}

FigureOptions AlertsPanel::figureOptions() const {
    FigureOptions options;
    for (const auto& [key, value] :
         {std::pair("rule", choice_->rule), {"query", choice_->query}, {"recorded", choice_->recordedFile}})
        if (!value.isEmpty()) options[QLatin1String(key)] = value;
    return options;
}

void AlertsPanel::setFigureOptions(const FigureOptions& options) {
    choice_->rule = options.value(QStringLiteral("rule"));
    choice_->query = options.value(QStringLiteral("query"));
    list_->setAnalysis(shown_.analysis, choice_->rule);
    setRecordedFile(options.value(QStringLiteral("recorded")));
}

}  // namespace loom
