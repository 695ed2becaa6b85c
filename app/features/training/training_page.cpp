#include "app/features/training/training_page.h"

#include <QComboBox>
#include <QCoreApplication>
#include <QLabel>

#include <cmath>
#include <functional>
#include <utility>
#include <vector>
#include "app/features/planning/page/question_bar.h"
#include "app/features/studies/chart_board.h"
#include "app/features/studies/study_figure.h"
#include "app/features/studies/study_form.h"
#include "app/features/training/training_plan_study.h"
#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/units.h"
#include "core/model/platform/gpu_catalogue.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/training/plan/training_summary.h"

namespace loom {

namespace {

// A plan for training as the figures of its page.
class TrainingCharts {
    Q_DECLARE_TR_FUNCTIONS(TrainingCharts)

public:
    static std::vector<BoardChart> terms(const TrainingOption& option);
};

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
    : PlannerPage(studio, &studio->part<TrainingPlanStudy>(), "training", "training-chart",
                  tr("Searching for the best parallelism…")),
      study_(&studio->part<TrainingPlanStudy>()),
      form_(new StudyForm(study_, "training")) {
    form_->divert({TrainingPlanStudy::kGpu, TrainingPlanStudy::kModel, TrainingPlanStudy::kTokens, "deadline", "price"},
                  std::bind_front(&QuestionBar::addPart, question()));
    fillForm();
    setForm(form_);
    addPanels();
}

void TrainingPage::fillForm() {
    QStringList models, gpus;
    for (const KnownTransformer& known : knownTransformers()) models << toQString(known.name);
    for (const Gpu& gpu : gpuCatalogue()) gpus << toQString(gpu.name);
    form_->addRow(headingLabel(tr("What is trained")));
    form_->addChoice(TrainingPlanStudy::kModel, tr("Model"), models, tr("another"));
    form_->addField(TrainingPlanStudy::kWeights, tr("Parameters"), tr("such as 70B"));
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
    addPanel("training-terms", [this] {
        auto* terms = new StudyFigure<ChartBoard, TrainingPlanStudy>(study_);
        keepUpToDate([this, terms] {
            terms->setCharts(study_->hasAnswer() ? TrainingCharts::terms(option()) : std::vector<BoardChart>());
        });
        return terms;
    });
    addPanel("training-sizes", [this] {
        CellTableView* sizes = makeTable("trainingSizes", tr("Sizes of the cluster"), [this] { return table(); });
        connect(sizes, &CellTableView::rowSelected, this,
                [this](int row) { select(row < 0 ? std::nullopt : std::optional<std::size_t>(row)); });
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

TrainingOption TrainingPage::option() const {
    const std::optional<std::size_t> size = selected();
    return size ? chartedSizes(*study_->plan())[*size] : study_->plan()->answer;
}

PlanSummary TrainingPage::summary() const { return summaryOf(*study_->plan()); }

CellTable TrainingPage::table() const {
    ReportTable sizes = trainingSizesTable(*study_->plan(), chartedSizes(*study_->plan()));
    if (selected()) sizes.markedRow = selected();
    return cellTableOf(std::move(sizes));
}

void TrainingPage::watch(std::size_t source, bool /*worst*/) { study_->watch(chartedSizes(*study_->plan())[source]); }

void TrainingPage::moveGoal(double goal) { study_->type("deadline", toQString(formatStatedDuration(goal))); }

Report TrainingPage::report() const {
    ReportSection head = describeTraining(*study_->plan(), option());
    head.line(keptAnswerSentence(study_->file()->plan, shownSummary()));
    for (const Message& warning : study_->warnings()) head.line(Message("Warning: %1.", {warning}));
    ReportTable facts = trainingFactsTable(*study_->plan(), option());
    facts.caption = Text("What is planned:");
    head.table(std::move(facts));
    return {head};
}

void TrainingPage::showInputs() {
    form_->showValues();
    if (study_->hasAnswer()) showAssumed(study_->plan()->question);
    const int gpus = study_->value("gpus").toInt();
    question()->ask(
        gpus > 0 ? tr("Do %1 {gpu} train {model} on {tokens} tokens within {deadline} if a GPU-hour costs {price}?").arg(gpus)
                 : tr("How many {gpu} train {model} on {tokens} tokens within {deadline} if a GPU-hour costs {price}?"));
    setNotice(study_->isOfDocument() ? tr("computed by formulas; the inputs are saved with the scenario")
                                     : tr("computed by formulas; independent of the open scenario"));
}

}  // namespace loom
