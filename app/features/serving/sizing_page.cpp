#include "app/features/serving/sizing_page.h"

#include <QAction>
#include <QBoxLayout>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>

#include "app/features/serving/load_chart.h"
#include "app/features/studies/study_figure.h"
#include "app/features/studies/study_form.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/features/serving/model/serving_job.h"
#include "core/features/serving/workload/quantization.h"
#include "core/io/report/write_html.h"
#include "core/model/platform/gpu_catalogue.h"
#include "sim/features/serving/plan/serving_fit.h"
#include "sim/features/serving/plan/sizing_messages.h"
#include "sim/features/serving/plan/vllm_launch.h"

namespace loom {

SizingPage::SizingPage(Studio* studio)
    : StudyPage(studio, &studio->part<ServingPlanStudy>(), "sizing", tr("Simulating fleets of GPUs…")),
      study_(&studio->part<ServingPlanStudy>()),
      form_(new StudyForm(study_, "sizing")),
      chart_(new StudyFigure<LoadChart, ServingPlanStudy>(study_)) {
    addStopTool("stopSizing");
    watch_ = addTool("watchFleet", tr("Watch this run"), [this] { study_->watch(sizing_->options[selected_]); });
    setPrimary(watch_);
    addView("sizing-chart", chart_);
    fillForm();
    CellTableView* fleets = makeTable("sizingOptions", tr("Configurations"), [this] {
        CellTable table = cellTableOf(sizingOptionsTable(*study_->sizing()));
        table.marked = static_cast<int>(selected_);
        return table;
    });
    fleets->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    connect(fleets, &CellTableView::rowSelected, this, [this](int row) {
        selected_ = static_cast<std::size_t>(std::max(row, 0));
        showAnswer();
    });
    connect(fleets, &CellTableView::doubleClicked, watch_, &QAction::trigger);
    setColumns(form_, {{chart_, 3}, {fleets, 2}});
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
    form_->addFile("workload.model", tr("Model name\nor config.json"), {});
    form_->addChoice("workload.quantization", tr("Quantisation"), schemes, schemes.front());
    form_->addFile("workload.requests", tr("Request file"), tr("optional"));
    form_->addField("workload.only", tr("Only its model"), tr("optional"));
    form_->addField("workload.rate", tr("Requests/s"));
    form_->addField("workload.concurrency", tr("Or users"), tr("optional"));
    form_->addField("workload.prompt", tr("Prompt tokens"));
    form_->addField("workload.output", tr("Output tokens"));
    form_->addRow(headingLabel(tr("Goals for the 99th percentile")));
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
    ReportSection head = sizingReport(*sizing_).front();
    for (const Message& warning : sizing_->question.warnings) head.line(Message("Warning: %1.", {warning}));
    return {head};
}

// The error may lie in any of three files, so it is given with its place.
Headline SizingPage::obstacle() const {
    return study_->error() ? Headline{StudyPage::obstacle().text, errorText(*study_->error())} : Headline{};
}

// Empty fields show what the planner has assumed or read.
void SizingPage::showSizing() {
    if (!sizing_) return chart_->setRemark({});
    LatencyLimits limits;
    const auto readLimit = [this](const char* metric, const char* key, double& limit) {
        for (const PlanGoal& goal : sizing_->question.plan.goals)
            if (goal.measure.name == metric) limit = goal.limit;
        form_->setUnset(key, std::isfinite(limit) ? briefSeconds(limit) : tr("no limit"));
    };
    readLimit("system.p99Ttft", "system.ttftGoal", limits.ttft);
    readLimit("system.p99Tpot", "system.tpotGoal", limits.tpot);
    readLimit("system.p99Latency", "system.latencyGoal", limits.endToEnd);
    form_->setUnset("workload.model", toQString(sizing_->question.job->name));
    form_->setUnset("workload.rate", toQString(formatNumber(offeredRateOf(*sizing_->question.job), 3)));
    if (sizing_->meetsGoals()) return chart_->setCurve(sizing_->curve, limits);
    chart_->setRemark(tr("The curve appears when a configuration meets the goals."));
}

void SizingPage::showAnswer() {
    if (std::exchange(sizing_, study_->sizing()) != study_->sizing()) {
        selected_ = 0;
        showSizing();
    }
    const bool hasTokens = study_->paramOf("workload.model") != nullptr;
    for (const char* key : {"workload.model", "workload.quantization", "system.ttftGoal", "system.tpotGoal"})
        form_->setRowVisible(key, hasTokens);
    const bool hasFile = !study_->value("workload.requests").isEmpty();
    form_->setRowVisible("workload.only", hasFile || !study_->value("workload.only").isEmpty());
    // A usage export without numbers of requests is refused until the length of a prompt is given.
    for (const char* key : {"workload.prompt", "workload.output"}) {
        form_->setRowVisible(key, hasTokens && (!hasFile || study_->error() || !study_->value(key).isEmpty()));
        if (hasTokens) form_->setUnset(key, toQString(study_->paramOf(key)->defaultValue));
    }
    form_->showValues();
    watch_->setEnabled(isAnswered() && sizing_->options[selected_].replicas > 0);
    setNotice(study_->isOfDocument() ? tr("the inputs are saved with the scenario") : tr("independent of the open scenario"));
}

}  // namespace loom
