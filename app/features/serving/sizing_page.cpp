#include "app/features/serving/sizing_page.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>
#include <functional>

#include "app/features/planning/page/question_bar.h"
#include "app/features/serving/load_chart.h"
#include "app/features/studies/study_figure.h"
#include "app/features/studies/study_form.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/serving/model/serving_job.h"
#include "core/features/serving/workload/quantization.h"
#include "core/io/report/write_html.h"
#include "core/model/platform/gpu_catalogue.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/serving/plan/serving_fit.h"
#include "sim/features/serving/plan/sizing_messages.h"
#include "sim/features/serving/plan/sizing_summary.h"
#include "sim/features/serving/plan/vllm_launch.h"

namespace loom {

namespace {

struct LatencyGoal {
    const char *metric, *key;
    double LatencyLimits::*limit;
};
constexpr LatencyGoal kLatencyGoals[]{{"system.p99Ttft", "system.ttftGoal", &LatencyLimits::ttft},
                                      {"system.p99Tpot", "system.tpotGoal", &LatencyLimits::tpot},
                                      {"system.p99Latency", "system.latencyGoal", &LatencyLimits::endToEnd}};

LatencyLimits latencyLimitsOf(const SizingQuestion& question) {
    LatencyLimits limits;
    for (const LatencyGoal& each : kLatencyGoals)
        for (const PlanGoal& goal : question.plan.goals)
            if (goal.measure.name == each.metric) limits.*each.limit = goal.limit;
    return limits;
}

}  // namespace

SizingPage::SizingPage(Studio* studio)
    : PlannerPage(studio, &studio->part<ServingPlanStudy>(), "sizing", "sizing-fleet", tr("Simulating fleets of GPUs…")),
      study_(&studio->part<ServingPlanStudy>()),
      form_(new StudyForm(study_, "sizing")) {
    form_->divert({"platform.gpu", "workload.model", "workload.rate", "system.ttftGoal", "system.tpotGoal"},
                  std::bind_front(&QuestionBar::addPart, question()));
    fillForm();
    setForm(form_);
    addPanel("sizing-options", [this] {
        CellTableView* fleets = makeTable("sizingOptions", tr("Configurations"),
                                          [this] { return cellTableOf(sizingOptionsTable(*study_->sizing())); });
        connect(fleets, &QTableView::activated, this, [this](const QModelIndex& index) {
            if (isAnswered() && study_->sizing()->options[index.row()].replicas > 0)
                study_->watch(study_->sizing()->options[index.row()]);
        });
        return fleets;
    });
    addPanel("sizing-chart", [this] {
        auto* chart = new StudyFigure<LoadChart, ServingPlanStudy>(study_);
        keepUpToDate([this, chart] {
            const std::shared_ptr<const Sizing> sizing = study_->sizing();
            if (sizing && sizing->meetsGoals()) return chart->setCurve(sizing->curve, latencyLimitsOf(sizing->question));
            chart->setRemark(sizing ? tr("The curve appears when a configuration meets the goals.") : QString());
        });
        return chart;
    });
    addPanel("sizing-fit", [this] { return makeFitPanel(); });
    addPanel("sizing-vllm", [this] { return makeVllmPanel(); });
    addCommandFold([this] { return study_->command(); });
}

QWidget* SizingPage::makeFitPanel() {
    auto* panel = new QTextBrowser;
    panel->setObjectName("sizingFit");
    panel->setPlaceholderText(tr("Open a benchmark result to fit the engine to it."));
    panel->document()->setDefaultStyleSheet(QStringLiteral("p { margin: 2px 0 } td, th { padding-right: 16px }"));
    const auto showFit = [study = study_, panel] {
        const ServingFit* fit = study->hasAnswer() ? study->sizing()->question.fit.get() : nullptr;
        panel->setHtml(fit != nullptr ? toQString(writeHtml(servingFitSection(*fit), windowLanguage())) : QString());
    };
    connect(study_, &BackgroundStudy::changed, panel, showFit);
    showFit();
    return panel;
}

QWidget* SizingPage::makeVllmPanel() {
    auto* text = new QTextBrowser;
    text->setObjectName("sizingVllm");
    text->setAccessibleName(tr("vLLM command"));
    text->setPlaceholderText(tr("The command appears when a language model meets the goals."));
    text->document()->setDefaultStyleSheet(QStringLiteral("p, pre { margin: 2px 0; white-space: pre-wrap }"));
    auto* copy = new QPushButton(tr("Copy"));
    copy->setObjectName("copyVllm");
    const auto launch = [study = study_] {
        const bool isFound = study->hasAnswer() && !study->isStale() && study->sizing()->hasRange();
        return isFound ? vllmLaunchSection(*study->sizing()->fleet) : ReportSection();
    };
    connect(copy, &QPushButton::clicked, text, [launch] {
        const ReportSection section = launch();
        for (const ReportBlock& block : section.blocks)
            if (block.kind == ReportBlock::Kind::command) QGuiApplication::clipboard()->setText(toQString(block.text.english()));
    });
    const auto showLaunch = [launch, text, copy] {
        ReportSection section = launch();
        section.title = {};
        text->setHtml(toQString(writeHtml(section, windowLanguage())));
        copy->setEnabled(!section.blocks.empty());
    };
    connect(study_, &BackgroundStudy::changed, text, showLaunch);
    showLaunch();
    auto* panel = new QWidget;
    auto* row = new QHBoxLayout(panel);
    row->addWidget(text);
    row->addWidget(copy, 0, Qt::AlignTop);
    return panel;
}

void SizingPage::fillForm() {
    QStringList schemes{"auto"}, gpus{ServingPlanStudy::anyGpu()};
    for (const std::string& name : quantizationNames()) schemes << toQString(name);
    schemes.removeDuplicates();
    for (const Gpu& gpu : gpuCatalogue()) gpus << toQString(gpu.name);
    form_->addRow(headingLabel(tr("What is served")));
    form_->addFile("workload.model", tr("Model name or config.json"), {});
    form_->addChoice("workload.quantization", tr("Quantisation"), schemes, schemes.front());
    form_->addFile("workload.requests", tr("Request file"), tr("optional"));
    form_->addField("workload.only", tr("Only its model"), tr("optional"));
    form_->addField("workload.rate", tr("Requests/s"));
    form_->addField("workload.concurrency", tr("Concurrent users"), tr("optional"));
    form_->addField("workload.prompt", tr("Prompt tokens"));
    form_->addField("workload.output", tr("Output tokens"));
    form_->addRow(headingLabel(tr("Further goals for the 99th percentile")));
    form_->addField("system.ttftGoal", tr("First token"));
    form_->addField("system.tpotGoal", tr("Per token"));
    form_->addField("system.latencyGoal", tr("End to end"));
    form_->addField("plan.goals", tr("Or other goals"), tr("such as %1").arg("p95(ttft) < 2 s"));
    form_->addRow(headingLabel(tr("Hardware")));
    form_->addChoice("platform.gpu", tr("GPU"), gpus, tr("another"));
    form_->addField("plan.gpus", tr("GPUs you have"), tr("finds their highest load"));
    form_->addField("plan.gpuPrices", tr("Hourly prices"), tr("such as %1").arg("h100=2.5, l4=0.8"));
    form_->addFile("plan.benchmark", tr("Benchmark"), tr("to calibrate on"));
}

Report SizingPage::report() const {
    ReportSection head = sizingReport(*study_->sizing()).front();
    head.line(keptAnswerSentence(study_->file()->plan, shownSummary()));
    for (const Message& warning : study_->sizing()->question.warnings) head.line(Message("Warning: %1.", {warning}));
    return {head};
}

// The error may lie in any of three files, so it is given with its place.
Headline SizingPage::obstacle() const {
    if (const std::optional<Error>& error = study_->error()) return {StudyPage::obstacle().text, errorText(*error)};
    if (isAnswered() || study_->stopped() || study_->firstEstimate().empty()) return {};
    return {messageText(study_->firstEstimate()), tr("Simulating fleets of GPUs…")};
}

PlanSummary SizingPage::summary() const { return summaryOf(*study_->sizing()); }

CellTable SizingPage::table() const {
    return shownSummary().options.empty() ? CellTable() : cellTableOf(pointsTable(shownSummary()));
}

void SizingPage::watch(std::size_t source, bool /*worst*/) {
    const Sizing& sizing = *study_->sizing();
    const std::size_t charted = sizing.neighbours.size();
    study_->watch(source < charted ? sizing.neighbours[source].option : sizing.options[source - charted]);
}

void SizingPage::moveGoal(double limit) {
    const std::shared_ptr<const Sizing> sizing = study_->sizing();
    const std::size_t index = chartedGoal(*sizing);
    const PlanGoal& goal = sizing->question.plan.goals[index];
    const QString goals = study_->value("plan.goals");
    const std::size_t first = study_->value("plan.deadline").isEmpty() ? 0 : 1;
    const auto* usual = ranges::find(kLatencyGoals, goal.measure.name, &LatencyGoal::metric);
    if (index < first)
        study_->type("plan.deadline", toQString(formatStatedDuration(limit)));
    else if (goals.isEmpty() && first == 0 && usual != std::end(kLatencyGoals))
        study_->type(usual->key, toQString(formatStatedDuration(limit)));
    else
        study_->type("plan.goals", toQString(withGoalAt(goals.toStdString(), index - first, goalText(goal, limit))));
}

void SizingPage::showAssumed(const SizingQuestion& asked) {
    const LatencyLimits limits = latencyLimitsOf(asked);
    for (const LatencyGoal& goal : kLatencyGoals)
        form_->setUnset(goal.key, std::isfinite(limits.*goal.limit) ? briefSeconds(limits.*goal.limit) : tr("no limit"));
    form_->setUnset("workload.model", toQString(asked.job->name));
    form_->setUnset("workload.rate", toQString(formatNumber(offeredRateOf(*asked.job), 3)));
}

QString SizingPage::sentence() const {
    const bool hasTokens = study_->paramOf("workload.model") != nullptr;
    const int gpus = study_->value("plan.gpus").toInt(), users = study_->value("workload.concurrency").toInt();
    const QString model = hasTokens ? QStringLiteral("{workload.model}{workload.model-choose}") : tr("the model");
    const QString goal = hasTokens && study_->value("plan.goals").isEmpty()
                             ? tr("with the first token in {system.ttftGoal} and each further one in {system.tpotGoal}")
                             : tr("within the goals");
    const bool hasRate = !study_->value("workload.rate").isEmpty() || (users == 0 && gpus == 0);
    const QString load = (users > 0 ? tr(" for %1 users").arg(users) : QString()) +
                         (hasRate ? tr(" at {workload.rate} requests a second") : QString());
    return gpus > 0 ? tr("Using %1 of {platform.gpu} GPUs, what is the highest load of %2%3, %4?")
                          .arg(QString::number(gpus), model, load, goal)
                    : tr("Using {platform.gpu} GPUs, how many serve %1%2, %3?").arg(model, load, goal);
}

void SizingPage::showInputs() {
    if (study_->hasAnswer()) showAssumed(study_->sizing()->question);
    const bool hasTokens = study_->paramOf("workload.model") != nullptr;
    form_->setRowVisible("workload.quantization", hasTokens);
    const bool hasFile = !study_->value("workload.requests").isEmpty();
    form_->setRowVisible("workload.only", hasFile || !study_->value("workload.only").isEmpty());
    // A usage export without numbers of requests is refused until the length of a prompt is given.
    for (const char* key : {"workload.prompt", "workload.output"}) {
        form_->setRowVisible(key, hasTokens && (!hasFile || study_->error() || !study_->value(key).isEmpty()));
        if (hasTokens) form_->setUnset(key, toQString(study_->paramOf(key)->defaultValue));
    }
    form_->showValues();
    question()->ask(sentence());
    setNotice(study_->isOfDocument() ? tr("the inputs are saved with the scenario") : tr("independent of the open scenario"));
}

}  // namespace loom
