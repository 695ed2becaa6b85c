#include "app/features/training/training_page.h"

#include <QAction>
#include <QComboBox>
#include <QCoreApplication>
#include <QLabel>

#include <cmath>
#include <utility>
#include <vector>
#include "app/features/studies/band_chart.h"
#include "app/features/studies/chart_board.h"
#include "app/features/studies/study_figure.h"
#include "app/features/studies/study_form.h"
#include "app/features/training/training_plan_study.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/model/platform/gpu_catalogue.h"

namespace loom {

namespace {

// A plan for training as the figures of its page.
class TrainingCharts {
    Q_DECLARE_TR_FUNCTIONS(TrainingCharts)

public:
    // A column for each of `sizes`, which include the answer. The answer is marked unless `selected` is given.
    static BandFigure chart(const TrainingPlan& plan, const std::vector<TrainingOption>& sizes,
                            std::optional<std::size_t> selected);
    static std::vector<BoardChart> terms(const TrainingOption& option);
};

BandFigure TrainingCharts::chart(const TrainingPlan& plan, const std::vector<TrainingOption>& sizes,
                                 std::optional<std::size_t> selected) {
    ReportTable table = trainingSizesTable(plan, sizes);
    const auto answer = static_cast<int>(table.markedRow.value_or(0));
    if (selected) table.markedRow = selected;
    BandFigure figure{
        .heading = {tr("Training time"), tr("each size with its best parallelism; the band is the range of published runs")},
        .barHeading = {tr("Cost"), messageText(trainingCostUnit(plan.question))},
        .axisTitle = messageText(Text("GPUs")),
        .answer = answer,
        .table = cellTableOf(std::move(table))};
    if (plan.question.deadline) {
        figure.limit = *plan.question.deadline;
        figure.limitText = tr("deadline %1").arg(messageText(trainingTimeText(figure.limit)));
    }
    for (const TrainingOption& option : sizes) {
        const double low = plan.low.factor * option.time, high = plan.high.factor * option.time;
        const double cost = shownTrainingCost(plan.question, option.cost);
        const QString title = labelled(messageText(trainingGpusText(option)), messageText(trainingTimeText(option.time)));
        const QStringList tip{title, messageText(trainingCostText(plan.question, option.cost)),
                              messageText(splitText(option.setup.split))};
        figure.columns.push_back({countText(option.gpus()),
                                  title,
                                  tip.join(u'\n'),
                                  {low, low, option.time, high, high},
                                  cost,
                                  messageText(largeNumberText(cost))});
    }
    return figure;
}

std::vector<BoardChart> TrainingCharts::terms(const TrainingOption& option) {
    const GpuMemory& memory = option.memory;
    TermChart held{{{tr("weights"), memory.weights},
                    {tr("gradients"), memory.gradients},
                    {tr("optimiser"), memory.optimiser},
                    {tr("activations"), memory.activations}},
                   memory.capacity};
    QString filled = quantityText(memory.total(), Dimension::bytes);
    if (memory.capacity > 0)
        filled = messageText(Message("%1 of %2", {filled.toStdString(), formatQuantity(memory.capacity, Dimension::bytes)}));
    TermChart taken;
    for (const auto& [term, share] : trainingSharesOf(option))
        taken.terms.push_back({messageText(wordsOf(term).title), share * option.time});
    return {{QStringLiteral("memory"), {tr("Memory of the fullest GPU"), filled}, Dimension::bytes, std::move(held)},
            {QStringLiteral("time"),
             {tr("Where the time goes"), messageText(trainingTimeText(option.time))},
             Dimension::time,
             std::move(taken)}};
}

// Sizes further from the answer would flatten the chart's scale.
constexpr double kTimesFewerGpusShown = 3, kTimesMoreGpusShown = 4;

// Those facts that neither the form, the charts nor the table of sizes show, in two lines.
QString trainingFactsText(const TrainingPlan& plan, const TrainingOption& option) {
    using enum TrainingFact;
    const CellTable facts = cellTableOf(trainingFactsTable(plan, option));
    const auto line = [&](std::initializer_list<TrainingFact> rows) {
        QStringList parts;
        for (const TrainingFact row : rows)
            parts << labelled(facts.cell(static_cast<int>(row), 0).text, facts.cell(static_cast<int>(row), 1).text);
        return parts.join(QStringLiteral(" · "));
    };
    return line({split, steps}) + u'\n' + line({stops});
}

// The window exports the change that it shows (-0.1), where the command line's JSON has the factor (0.9).
ReportTable leversAsRelativeChanges(const TrainingPlan& plan) {
    const ReportTable factors = trainingLeversTable(plan);
    ReportTable changes(factors.columns);
    for (std::size_t index = 0; index < factors.size(); ++index) {
        ReportRow row = factors.row(index);
        for (ReportCell& cell : row)
            if (const double factor = cell.value().number(); std::isfinite(factor))
                cell = ReportCell(factor - 1, percentDifference(factor, 1));
        changes.add(std::move(row));
    }
    return changes;
}

}  // namespace

TrainingPage::TrainingPage(Studio* studio)
    : StudyPage(studio, &studio->part<TrainingPlanStudy>(), "training", tr("Searching for the best parallelism…")),
      study_(&studio->part<TrainingPlanStudy>()),
      form_(new StudyForm(study_, "training")),
      facts_(plainLabel()),
      chart_(new StudyFigure<BandChart, TrainingPlanStudy>(study_)),
      terms_(new StudyFigure<ChartBoard, TrainingPlanStudy>(study_)) {
    watch_ = addTool("watchTraining", tr("Watch this run"), [this] { watchOption(); });
    setPrimary(watch_);
    addView("training-chart", chart_);
    addView("training-terms", terms_);
    facts_->setObjectName("trainingFacts");
    facts_->setContentsMargins(14, 2, 14, 2);
    facts_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    fillForm();
    setColumns(form_, {{chart_, 5}, {facts_, 0}, {terms_, 3}});
    addPanels();
    connect(chart_, &BandChart::columnSelected, this, [this](int column) {
        selected_ = column >= 0 && column < std::ssize(sizes_) ? std::optional<std::size_t>(column) : std::nullopt;
        refresh();
    });
    connect(chart_, &BandChart::selectionOpened, this, &TrainingPage::watchOption);
}

void TrainingPage::fillForm() {
    QStringList models, gpus;
    for (const KnownTransformer& known : knownTransformers()) models << toQString(known.name);
    for (const Gpu& gpu : gpuCatalogue()) gpus << toQString(gpu.name);
    form_->addRow(headingLabel(tr("What is trained")));
    form_->addChoice(TrainingPlanStudy::kModel, tr("Model"), models, tr("another"));
    form_->addField(TrainingPlanStudy::kWeights, tr("Or parameters"), tr("such as 70B"));
    form_->addField(TrainingPlanStudy::kTokens, tr("Tokens"), tr("such as 15T"));
    gpu_ = form_->addChoice(TrainingPlanStudy::kGpu, tr("GPU"), gpus, tr("another"));
    form_->addField("price", tr("Price of a GPU-hour"));
    form_->addRow(headingLabel(tr("Goal")));
    form_->addField("deadline", tr("Done within"), tr("any time"));
    form_->addField("budget", tr("Budget"), tr("no limit"));
    form_->addField("gpus", tr("GPUs"), tr("as many as needed"));
    form_->addRow(headingLabel(tr("Failures")));
    form_->addField("stops", tr("Interruptions per\n1000 server-days"));
    form_->addField("save", tr("A checkpoint blocks for"));
    form_->addField("restart", tr("A restart takes"));
    form_->addField("repair", tr("A repair takes"));
    form_->addField("spares", tr("Spare servers"), tr("as needed"));
}

void TrainingPage::addPanels() {
    const auto addTable = [this](const char* key, const char* name, const QString& title,
                                 ReportTable (*table)(const TrainingPlan&)) {
        addPanel(key,
                 [=, this] { return makeTable(name, title, [this, table] { return cellTableOf(table(*study_->plan())); }); });
    };
    addPanel("training-sizes", [this] {
        CellTableView* sizes = makeTable("trainingSizes", tr("Sizes of the cluster"), [this] {
            return plan_ ? TrainingCharts::chart(*plan_, sizes_, selected_).table : CellTable();
        });
        connect(sizes, &CellTableView::rowSelected, chart_, &BandChart::columnSelected);
        return sizes;
    });
    addTable("training-levers", "trainingLevers", tr("What would change the answer most?"), leversAsRelativeChanges);
    addTable("training-spares", "trainingSpares", tr("Spare servers"), trainingSparesTable);
    addCommandFold([this] { return study_->command(); });
}

// A field that is empty shows what the planner has assumed.
void TrainingPage::showAssumed(const TrainingQuestion& question) {
    const InterruptionModel& stops = question.stops;
    form_->setUnset(
        "price", question.countsMoney() ? toQString(formatNumber(question.price, 4) + ' ' + question.currency) : tr("not given"));
    form_->setUnset("stops", toQString(formatNumber(stops.serverMttf > 0 ? 1000 * kSecondsInDay / stops.serverMttf : 0, 3)));
    form_->setUnset("save", briefSeconds(stops.save));
    form_->setUnset("restart", briefSeconds(stops.restart));
    form_->setUnset("repair", briefSeconds(stops.repair));
    if (gpu_->currentIndex() < 0) gpu_->setCurrentIndex(gpu_->findText(toQString(question.cluster.gpu.name)));
}

const TrainingOption& TrainingPage::option() const { return selected_ ? sizes_[*selected_] : plan_->answer; }

void TrainingPage::watchOption() {
    if (isAnswered()) study_->watch(option());
}

Report TrainingPage::report() const {
    ReportSection head = describeTraining(*plan_, option());
    for (const Message& warning : study_->warnings()) head.line(Message("Warning: %1.", {warning}));
    return {head};
}

void TrainingPage::showAnswer() {
    if (plan_ != study_->plan()) {
        plan_ = study_->plan();
        sizes_ = plan_ ? sizesNearAnswer(*plan_, kTimesFewerGpusShown, kTimesMoreGpusShown) : std::vector<TrainingOption>();
        selected_.reset();
    }
    form_->showValues();
    if (plan_) showAssumed(plan_->question);
    watch_->setEnabled(isAnswered());
    setNotice(study_->isOfDocument() ? tr("computed by formulas; the inputs are saved with the scenario")
                                     : tr("computed by formulas; independent of the open scenario"));
    chart_->setFigure(plan_ ? TrainingCharts::chart(*plan_, sizes_, selected_) : BandFigure());
    facts_->setText(plan_ ? trainingFactsText(*plan_, option()) : QString());
    terms_->setCharts(plan_ ? TrainingCharts::terms(option()) : std::vector<BoardChart>());
}

}  // namespace loom
