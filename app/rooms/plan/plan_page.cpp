#include "app/rooms/plan/plan_page.h"

#include <algorithm>
#include <array>

#include <QAction>
#include <QBoxLayout>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>

#include "app/frame/controls.h"
#include "app/frame/fold_bar.h"
#include "app/rooms/plan/plan_figures.h"
#include "app/rooms/plan/plan_form.h"
#include "app/rooms/plan/plan_report.h"
#include "app/rooms/plan/plan_text.h"
#include "app/session/document/examples.h"
#include "app/session/studio/studio.h"
#include "app/session/study/planner.h"
#include "app/views/form/scrolled.h"
#include "app/views/study/study_figure.h"
#include "app/words/text.h"

namespace loom {

namespace {

constexpr std::array kShownAxes{kClusterNodes, kClusterBandwidth, kPlanScheduler};

QWidget* stackedWidgets(const QList<QWidget*>& parts, int margin) {
    auto* box = new QWidget;
    auto* layout = new QVBoxLayout(box);
    layout->setContentsMargins(margin, margin, margin, margin);
    layout->setSpacing(4);
    for (QWidget* part : parts) layout->addWidget(part);
    return box;
}

}  // namespace

PlanPage::PlanPage(Studio* studio)
    : Page(studio),
      planner_(&studio->part<Planner>()),
      form_(new PlanForm(planner_)),
      chart_(new StudyFigure<BandChart, Planner>(planner_)),
      heat_(new StudyFigure<HeatMap, Planner>(planner_)),
      report_(new StudyFigure<PlanReport, Planner>(planner_)),
      table_(new CellTableView("planTable", tr("Plan"))),
      rates_(new CellTableView("planRates", tr("What if nodes fail more or less often?"))),
      links_(new CellTableView("planLinks", tr("What if the links are faster or slower?"))),
      nights_(headingLabel()),
      sureness_(mutedLabel()),
      kept_(mutedLabel()) {
    kept_->setObjectName("planKept");
    kept_->setTextFormat(Qt::PlainText);
    kept_->setContentsMargins(14, 4, 14, 4);
    makeTools();
    auto* body = new QWidget;
    auto* row = new QHBoxLayout(body);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(1);
    row->addWidget(inputs_ = makeInputs());
    row->addWidget(makeFigures(), 1);
    row->addWidget(tables_ = makeTables());
    setBody(body);
    addFold("plan-command", [this] { return makeCommand(); });
    connect(planner_, &Planner::changed, this, &PlanPage::refresh);
    connect(&studio->document(), &Document::modifiedChanged, this, &PlanPage::refresh);
    connect(&studio->document(), &Document::pathChanged, this, &PlanPage::refresh);
    connect(this, &Page::compactChanged, this, &PlanPage::askPlanner);
    connect(foldBar(), &FoldBar::openedChanged, this, &PlanPage::askPlanner);
}

PlanPage::~PlanPage() {
    // A field that loses the focus commits, and the planner would answer to a page that is half gone.
    planner_->disconnect(this);
    if (isVisible()) planner_->setWanted(false, false);
}

void PlanPage::makeTools() {
    axes_ = new Segments({tr("Nodes"), tr("Links"), tr("Schedulers"), tr("Other…")});
    axes_->setObjectName("planShow");
    addToolField(tr("Show"), axes_);
    connect(axes_, &Segments::chosen, this, [this](int index) {
        if (index < std::ssize(kShownAxes)) return planner_->vary(&PlanInputs::axis, kShownAxes[index]);
        refresh();
        form_->findChild<QComboBox*>("planAxis")->showPopup();
    });
    badNight_ = addTool("watchBadNight", tr("Watch a bad night"), [this] { watchNight(true); });
    usualNight_ = addTool("watchUsualNight", tr("Watch a usual night"), [this] { watchNight(false); });
    keep_ = addTool("keepPlan", tr("Keep this answer"),
                    [this] { planner_->keepAnswer(PlanText::headline(*planner_->answer(), planner_->selected()).text); });
    boss_ = addTool("planReport", tr("One page for the boss…"), [this] {
        reveal("plan-report");
        emit commandRequested("export");
    });
    setPrimary(boss_);
    stop_ = addTool("stopPlan", tr("Stop"), [this] { planner_->setStopped(!planner_->stopped()); });
    advice_ = addSentenceAction("planAdvice", tr("Let nodes fail"), [this] {
        if (const Advice next = advice(); next.change) planner_->edit(next.change);
    });
    open_ = addSentenceAction("planOpen", tr("Open a workflow…"), [this] { emit commandRequested("open"); });
    back_ = addSentenceAction("planBack", tr("Back to the chart"), [this] { reveal("plan-chart"); });
}

QWidget* PlanPage::makeInputs() {
    QWidget* evidence = stackedWidgets({cardAround(stackedWidgets({nights_, sureness_}, 8))}, 12);
    QWidget* column = stackedWidgets({form_, evidence}, 0);
    static_cast<QBoxLayout*>(column->layout())->insertStretch(1, 1);
    QScrollArea* area = squeezable(column);
    area->setFixedWidth(322);
    return area;
}

QWidget* PlanPage::makeFigures() {
    addView("plan-chart", chart_);
    addView("plan-heat-map", heat_);
    addView("plan-report", report_);
    heatArea_ = scrolledBothWays(heat_);
    reportArea_ = scrolledBothWays(report_);
    reportArea_->setAlignment(Qt::AlignHCenter);
    QWidget* figures = stackedWidgets({chart_, heatArea_, reportArea_, kept_}, 0);
    for (const int index : {0, 1}) static_cast<QBoxLayout*>(figures->layout())->setStretch(index, 2 + index);
    reportArea_->hide();
    const auto select = [this](int column) {
        heat_->selectTwinRow(-1);
        planner_->select(column < 0 ? std::nullopt : std::optional<std::size_t>(column));
    };
    connect(chart_, &BandChart::columnSelected, this, select);
    connect(table_, &CellTableView::rowSelected, this, select);
    connect(chart_, &BandChart::selectionOpened, usualNight_, &QAction::trigger);
    connect(table_, &QTableView::activated, usualNight_, &QAction::trigger);
    connect(heat_, &HeatMap::cellOpened, usualNight_, &QAction::trigger);
    connect(heat_, &HeatMap::selectionChanged, this, &PlanPage::showSentence);
    return figures;
}

QWidget* PlanPage::makeTables() {
    const auto alternatives = [this](CellTableView* table, std::vector<PlanAlternative> PlanAnswer::*rows,
                                     double PlanInputs::*input) {
        table->setToolTip(tr("Double-click a row to plan with it"));
        connect(table, &QTableView::activated, this, [this, rows, input](const QModelIndex& index) {
            const PlanAnswerPtr answer = planner_->answer();
            if (answer && index.row() < std::ssize(*answer.*rows))
                planner_->edit([&](PlanInputs& inputs) { inputs.*input = (*answer.*rows)[index.row()].value; });
        });
        return stackedWidgets({headingLabel(table->accessibleName()), table}, 6);
    };
    QWidget* column =
        stackedWidgets({addFoldingView("plan-table", stackedWidgets({table_}, 6)),
                        addFoldingView("plan-rates", alternatives(rates_, &PlanAnswer::rates, &PlanInputs::mttf)),
                        addFoldingView("plan-links", alternatives(links_, &PlanAnswer::links, &PlanInputs::bandwidth))},
                       6);
    static_cast<QBoxLayout*>(column->layout())->addStretch(1);
    QScrollArea* area = squeezable(column);
    area->setFixedWidth(500);
    return area;
}

QWidget* PlanPage::makeCommand() {
    command_ = new QPlainTextEdit;
    command_->setObjectName("planCommand");
    command_->setAccessibleName(tr("This command prints the same figures"));
    command_->setReadOnly(true);
    command_->setTabChangesFocus(true);
    auto* copy = new QPushButton(tr("Copy"));
    copy->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    connect(copy, &QPushButton::clicked, this, [this] { QGuiApplication::clipboard()->setText(command_->toPlainText()); });
    return stackedWidgets({headingLabel(command_->accessibleName()), command_, copy}, 8);
}

void PlanPage::reveal(const QString& key) {
    reportArea_->setVisible(key == "plan-report");
    heatWanted_ = key == "plan-heat-map";
    refresh();
    Page::reveal(key);
}

bool PlanPage::idle() const { return !planner_->busy(); }

void PlanPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    askPlanner();
}

void PlanPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    askPlanner();
}

void PlanPage::askPlanner() {
    planner_->setWanted(isVisible(), !compact() || foldBar()->opened() == "plan-rates");
    refresh();
}

void PlanPage::refresh() {
    if (!isVisible()) return;
    if (planner_->basis() && std::exchange(heatWanted_, false)) planner_->showHeatMap();
    form_->refresh();
    const PlanAnswerPtr answer = planner_->answer();
    const bool known = planner_->basis() != nullptr, reporting = !reportArea_->isHidden();
    inputs_->setVisible(known);
    tables_->setVisible(known && !compact() && !reporting);
    chart_->setVisible(!reporting);
    heatArea_->setVisible(heatWanted_ || (known && !reporting && !planner_->inputs().second.path.empty()));
    axes_->setEnabled(known);
    axes_->setCurrent(known ? static_cast<int>(std::ranges::find(kShownAxes, planner_->inputs().axis.path) - kShownAxes.begin())
                            : 0);
    const BandFigure figure = answer ? PlanFigures::chart(answer, planner_->selected()) : BandFigure{};
    chart_->setFigure(figure);
    table_->setTable(figure.table);
    heat_->setFigure(answer ? PlanFigures::heatMap(answer) : HeatFigure{});
    rates_->setTable(answer ? PlanFigures::rates(answer) : CellTable{});
    links_->setTable(answer ? PlanFigures::links(answer) : CellTable{});
    report_->setAnswer(answer);
    const Headline evidence = answer ? PlanText::evidence(*answer) : Headline{tr("No night simulated yet")};
    nights_->setText(evidence.text);
    sureness_->setText(evidence.detail);
    const QString command = answer && command_ != nullptr ? PlanText::command(*answer, studio().document().state()) : QString();
    if (command_ != nullptr && command_->toPlainText() != command) command_->setPlainText(command);
    for (QAction* action : {badNight_, usualNight_, boss_}) action->setEnabled(answer != nullptr);
    stop_->setText(planner_->stopped() ? tr("Go on") : tr("Stop"));
    stop_->setVisible(planner_->stopped() || planner_->busy());
    open_->setVisible(!planner_->hasJob() || (!reporting && cameWithTheProgram(studio().document().path())));
    back_->setVisible(reporting);
    const QString next = advice().text;
    advice_->setVisible(!next.isEmpty() && !reporting);
    if (!next.isEmpty()) advice_->setText(next);
    setNotice(answer ? PlanText::caveats(*answer).value(0) : QString());
    showKeptAnswer();
    showSentence();
}

void PlanPage::showKeptAnswer() {
    const PlanAnswerPtr answer = planner_->answer();
    const bool present = answer && answer->settled && answer->inputs == planner_->inputs();
    keep_->setEnabled(present);
    const QString sentence = planner_->stored("answer").left(300);
    kept_->setVisible(answer && !sentence.isEmpty());
    const bool outdated = present && !sentence.isEmpty() && !PlanText::stillHolds(sentence, *answer);
    kept_->setForegroundRole(outdated ? QPalette::BrightText : QPalette::PlaceholderText);
    kept_->setText((outdated ? tr("⚠ The kept answer differs from the present one: %1 (seeds %2, Clusterloom %3)")
                             : tr("Kept in the scenario: %1 (seeds %2, Clusterloom %3)"))
                       .arg(sentence, planner_->stored("seeds").left(50), planner_->stored("version").left(50)));
}

void PlanPage::showSentence() {
    const PlanAnswerPtr answer = planner_->answer();
    const int cell = heat_->selectedTwinRow();
    if (!planner_->hasJob())
        setSentence(
            {tr("Open a workflow first."), tr("A plan says how many nodes finish a job in time. A spreadsheet with the columns "
                                              "task, duration and depends on will do: open it, or paste its cells.")});
    else if (const std::optional<Error>& error = planner_->error())
        setSentence({tr("The scenario cannot run."), registryText(error->text())});
    else if (!answer || answer->inputs != planner_->inputs())
        setSentence({planner_->stopped() ? tr("Stopped.") : tr("Simulating the first nights…"),
                     answer ? tr("The chart shows the previous answer.") : QString()});
    else if (cell >= 0 && cell < std::ssize(answer->cells))
        setSentence(PlanText::outcome(*answer, PlanFigures::cellName(*answer, cell), answer->cells[cell]));
    else
        setSentence(PlanText::headline(*answer, planner_->selected()));
}

PlanPage::Advice PlanPage::advice() const {
    const PlanAnswerPtr answer = planner_->answer();
    if (!answer || !answer->settled || answer->inputs != planner_->inputs()) return {};
    if (PlanText::chainIsTooLong(*answer) || answer->columns[answer->chosen].nodes == 0) return {};
    if (const PlanAlternative* faster = PlanText::savingLinks(*answer))
        return {tr("Use faster links"), [value = faster->value](PlanInputs& inputs) { inputs.bandwidth = value; }};
    if (answer->inputs.axis.path == kClusterNodes) {
        const auto sizes = [](double from, double to) {
            return [=](PlanInputs& inputs) { inputs.axis = {kClusterNodes, kPlanNodes, from, std::min(to, kPlanNodes.high)}; };
        };
        const auto sizeAt = [&](std::size_t column) { return settingNumber(answer->values[column]); };
        const double step = answer->basis->cluster.nodeStep, chosen = sizeAt(answer->chosen),
                     largest = sizeAt(answer->values.size() - 1);
        if (!answer->columns[answer->chosen].enough) return {tr("Try more nodes"), sizes(largest, 4 * largest)};
        if (answer->chosen == 0 && chosen > step) return {tr("Try fewer nodes"), sizes(step, chosen)};
    }
    if (answer->steady)
        return {tr("Let nodes fail"), [mttf = answer->basis->noticeableMttf](PlanInputs& inputs) { inputs.mttf = mttf; }};
    return {};
}

void PlanPage::watchNight(bool worst) {
    const PlanAnswerPtr answer = planner_->answer();
    if (!answer) return;
    const int cell = heat_->selectedTwinRow();
    const bool ofCell = cell >= 0 && cell < std::ssize(answer->cells);
    const PlanOutcome& outcome = ofCell ? answer->cells[cell] : answer->columns[planner_->selected()];
    if (outcome.nodes == 0) {
        emit message(registryText(outcome.failure));
        return;
    }
    const QString name = ofCell ? PlanFigures::cellName(*answer, cell) : PlanText::column(*answer, planner_->selected());
    planner_->watch(outcome.point, worst ? outcome.worstNight : outcome.medianNight,
                    (worst ? tr("%1, a bad night") : tr("%1, a usual night")).arg(name));
}

}  // namespace loom
