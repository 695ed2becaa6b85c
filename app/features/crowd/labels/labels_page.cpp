#include "app/features/crowd/labels/labels_page.h"

#include <QAction>
#include <QBoxLayout>
#include <QComboBox>
#include <QFileDialog>
#include <QFontDatabase>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>

#include "app/features/crowd/labels/label_figures.h"
#include "app/features/crowd/participant.h"
#include "app/features/studies/study_figure.h"
#include "app/frame/controls.h"
#include "app/frame/view_table.h"
#include "app/session/studio/studio.h"
#include "app/text/file_filters.h"
#include "app/text/text.h"
#include "app/views/canvas/canvas.h"
#include "app/views/form/quantity_edit.h"
#include "app/views/form/scrolled.h"
#include "core/features/crowd/model/label_report.h"
#include "core/features/crowd/model/label_tables.h"

namespace loom {

namespace {

// A scroll area that exports as the figure inside it. A panel's widget must both scroll and export.
class ScrolledFigure : public QScrollArea, public VectorPaintable {
public:
    // Owns the figure.
    explicit ScrolledFigure(Canvas* figure) : figure_(figure) {
        setWidget(figure);
        setWidgetResizable(true);
        setFrameShape(QFrame::NoFrame);
        setFocusProxy(figure);
    }

    void paintVector(QPainter& painter, const QRect& target) override { figure_->paintVector(painter, target); }
    [[nodiscard]] int figureHeight(int room) const override { return figure_->figureHeight(room); }
    [[nodiscard]] FigureOptions figureOptions() const override { return figure_->figureOptions(); }
    void setFigureOptions(const FigureOptions& options) override { figure_->setFigureOptions(options); }

private:
    Canvas* figure_;
};

}  // namespace

LabelsPage::LabelsPage(Studio* studio)
    : Page(studio),
      study_(&studio->part<LabelSetStudy>()),
      spam_(plainLabel()),
      methods_(new CellTableView("labelMethods", tr("Aggregation methods"))),
      forecast_(new StudyFigure<ForecastChart, LabelSetStudy>(study_)),
      skills_(new StudyFigure<HeatMap, LabelSetStudy>(study_)),
      confusion_(new StudyFigure<HeatMap, LabelSetStudy>(study_)),
      items_(new CellTableView("labelItems", tr("Hard items"))),
      workers_(new CellTableView("labelWorkers", tr("All workers"))),
      votes_(new CellTableView("labelVotes", tr("Who said what"))) {
    for (CellTableView* table : {items_, workers_, votes_}) table->allowSorting();
    makeTools();
    invitation_ = makeInvitation();
    results_ = makeResults();
    auto* body = new QWidget;
    auto* column = new QVBoxLayout(body);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(invitation_);
    column->addWidget(results_);
    setBody(body);
    makePanels();
    connect(skills_, &HeatMap::selectionChanged, this, [this] {
        const int cell = skills_->selectedTwinRow(),
                  perRow = skills_->twinRowCount() / std::max(1, static_cast<int>(heatRows_.size()));
        chooseWorker(cell < 0 ? std::nullopt : std::optional(heatRows_[static_cast<std::size_t>(cell / perRow)]));
    });
    connect(skills_, &HeatMap::cellOpened, this, [this] { reveal("label-confusion"); });
    connect(workers_, &CellTableView::rowSelected, this,
            [this](int row) { chooseWorker(shown_->study.ranking[static_cast<std::size_t>(row)]); });
    connect(items_, &CellTableView::rowSelected, this, [this](int row) { showItem(static_cast<std::size_t>(row)); });
    connect(study_, &LabelSetStudy::changed, this, &LabelsPage::refresh);
    refresh();
}

LabelsPage::~LabelsPage() {
    study_->disconnect(this);  // a field that loses the focus commits
    if (isVisible()) study_->setWanted(false);
}

void LabelsPage::showEvent(QShowEvent* /*event*/) { study_->setWanted(true); }

void LabelsPage::hideEvent(QHideEvent* /*event*/) { study_->setWanted(false); }

bool LabelsPage::applyEdits() {
    for (QuantityEdit* field : {pay_, fee_, more_}) field->commit();
    return true;
}

QuantityEdit* LabelsPage::makeField(const char* key, const NumberRange& range) {
    auto* field = new QuantityEdit(range);
    field->setObjectName(QStringLiteral("labels-") + key);
    field->setFixedWidth(fontMetrics().horizontalAdvance("0.00000") + 12);
    connect(field, &QuantityEdit::valueEdited, this,
            [this, key](double value) { study_->setOption(key, QString::number(value, 'g', 12)); });
    return field;
}

void LabelsPage::makeTools() {
    more_ = makeField(LabelSetStudy::kMore, {Dimension::number, 1, kMaxFurtherAnswers, true});
    pay_ = makeField(LabelSetStudy::kPay, {Dimension::number, 0, 1e6});
    fee_ = makeField(LabelSetStudy::kFee, kChanceRange);
    sort_ = new QComboBox;
    sort_->setObjectName("labelsSort");
    sort_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    sort_->setMinimumContentsLength(13);
    connect(sort_, &QComboBox::activated, this,
            [this] { study_->setOption(LabelSetStudy::kSort, sort_->currentData().toString()); });
    addToolField(tr("More answers"), more_);
    addToolField(tr("Workers"), sort_);
    addTool("openLabels", tr("Open a label set…"), [this] { chooseFile(); });
    replay_ = addSentenceAction("replayLabels", tr("Replay as a run"), [this] { replay(); });
    source_ = addSentenceAction("labelSource", tr("Study the run"), [this] { study_->preferRun(!study_->ofRun()); });
}

QWidget* LabelsPage::makeInvitation() {
    auto* open = new QPushButton(tr("Open a label set…"));
    makePrimary(open);
    connect(open, &QPushButton::clicked, this, &LabelsPage::chooseFile);
    auto* simulate = new QPushButton(tr("Study a simulated crowd"));
    simulate->setObjectName("studyDigits");
    connect(simulate, &QPushButton::clicked, this, [this] {
        study_->preferRun(true);
        if (!study_->crowdOnShow()) studio().part<Participant>().openDigits();
        emit viewRequested("labels");
    });
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(open);
    buttons->addWidget(simulate);
    buttons->addStretch();
    QLabel* sample = plainLabel("worker,item,label,truth\nann,photo1,cat,cat\nbo,photo1,dog,cat");
    sample->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    sample->setMargin(10);
    auto* invitation = new QWidget;
    auto* column = new QVBoxLayout(invitation);
    column->setContentsMargins(24, 24, 24, 24);
    column->setSpacing(14);
    column->addWidget(plainLabel(tr("A label set is a CSV file with a line for each answer. Drop one anywhere in this window.")));
    column->addWidget(cardAround(sample), 0, Qt::AlignLeft);
    column->addWidget(
        mutedLabel(tr("The truth may be left out. You learn who is good at what, which items are hard, what more "
                      "answers would bring and what the spammers cost.")));
    column->addLayout(buttons);
    column->addStretch();
    return invitation;
}

QWidget* LabelsPage::makeSummaryColumn() {
    addView("label-methods", methods_);
    addView("label-forecast", forecast_);
    methods_->setFixedHeight(4 * methods_->verticalHeader()->defaultSectionSize());
    methods_->setFrameShape(QFrame::NoFrame);
    forecast_->setMinimumHeight(200);
    spam_->setObjectName("labelSpam");
    auto* fields = new QHBoxLayout;
    for (const auto& [name, field] : {std::pair(tr("Pay per answer"), pay_), std::pair(tr("Platform's fee"), fee_)}) {
        field->setAccessibleName(name);
        fields->addWidget(new QLabel(name));
        fields->addWidget(field);
        fields->addStretch();
    }
    auto* spam = new QVBoxLayout;
    spam->setContentsMargins(14, 8, 14, 8);
    spam->setSpacing(5);
    spam->addWidget(headingLabel(tr("What the spammers cost"), 1.15));
    spam->addWidget(spam_);
    spam->addLayout(fields);
    auto* summary = new QWidget;
    auto* column = new QVBoxLayout(summary);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(1);
    column->addWidget(methods_);
    column->addWidget(forecast_, 1);
    column->addLayout(spam);
    QScrollArea* area = squeezable(summary);
    area->setFocusPolicy(Qt::NoFocus);
    area->setFixedWidth(31 * QFontInfo(font()).pixelSize() + 20);
    return area;
}

QWidget* LabelsPage::makeResults() {
    addView("label-skills", skills_);
    addView("label-items", items_);
    auto* itemsAndVotes = new QSplitter;
    itemsAndVotes->addWidget(items_);
    itemsAndVotes->addWidget(votes_);
    itemsAndVotes->setSizes({6500, 3500});
    auto* details = new QSplitter(Qt::Vertical);
    details->setObjectName("labelDetails");
    details->addWidget(scrolledBothWays(skills_));
    details->addWidget(itemsAndVotes);
    details->setSizes({5800, 4200});
    details->setChildrenCollapsible(false);
    auto* study = new QWidget;
    auto* row = new QHBoxLayout(study);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(4);
    row->addWidget(makeSummaryColumn());
    row->addWidget(details, 1);
    return study;
}

void LabelsPage::makePanels() {
    confusion_->setAccessibleName(findView("label-confusion")->title());
    QWidget* confusion = new ScrolledFigure(confusion_);
    for (QWidget* each : {static_cast<QWidget*>(workers_), confusion}) {
        each->setParent(this);  // until its panel is opened
        each->hide();
    }
    addPanel("label-workers", [this] { return workers_; });
    addPanel("label-confusion", [confusion] { return confusion; });
}

void LabelsPage::chooseFile() {
    const QString path = QFileDialog::getOpenFileName(this, tr("Open a label set"), study_->heldFile(), labelSetFilters());
    if (!path.isEmpty()) study_->open(path);
}

void LabelsPage::replay() {
    studio().open({study_->heldFile()});
    emit viewRequested("watch");
}

void LabelsPage::refresh() {
    const bool studied = study_->labels() != nullptr;
    setSentence(LabelFigures::headline(*study_));
    invitation_->setVisible(!studied && !study_->busy());
    results_->setVisible(studied);
    showActions();
    const bool isNew = std::exchange(shown_, study_->labels()) != study_->labels();
    if (isNew) showReport();
    const QString order = study_->options().value(LabelSetStudy::kSort);
    if (std::exchange(order_, order) != order || isNew) showSkills();
    const LabelResults results = study_->results();
    methods_->setTable(studied ? cellTableOf(labelMethodTable(results)) : CellTable{});
    forecast_->setFigure(studied ? LabelFigures::forecast(results) : ForecastFigure{});
    confusion_->setFigure(studied ? LabelFigures::confusion(results, study_->worker()) : HeatFigure{});
    spam_->setText(studied ? messageText(labelSpamCost(results)) : QString());
}

void LabelsPage::showActions() {
    const LabelStudySettings settings = study_->settings();
    pay_->setValue(settings.pay);
    fee_->setValue(settings.fee);
    more_->setValue(settings.more);
    more_->setEnabled(study_->labels() != nullptr);
    sort_->setEnabled(study_->labels() != nullptr);
    replay_->setVisible(study_->labels() && !study_->ofRun());
    source_->setVisible(study_->crowdOnShow() && !study_->heldFile().isEmpty());
    source_->setText(study_->ofRun() ? tr("Study the file") : tr("Study the run"));
}

void LabelsPage::showReport() {
    const LabelResults results = study_->results();
    setNotice(shown_ ? LabelFigures::notice(results) : QString());
    items_->setTable(shown_ ? cellTableOf(labelItemTable(results, shown_->study.hardest)) : CellTable{});
    workers_->setTable(shown_ ? cellTableOf(labelWorkerTable(results, shown_->study.ranking)) : CellTable{});
    showItem(0);
    sort_->clear();
    if (!shown_) return;
    sort_->addItem(tr("best first"));
    sort_->addItem(tr("worst first"), "worst");
    sort_->addItem(tr("most answers"), "answers");
    sort_->addItem(tr("by name"), "name");
    for (std::size_t label = 0; label < std::min(shown_->set.classes.size(), kMaxClassColumns); ++label)
        sort_->addItem(tr("best at %1").arg(toQString(shown_->set.classes[label])), QStringLiteral("class-%1").arg(label + 1));
}

void LabelsPage::showSkills() {
    sort_->setCurrentIndex(std::max(0, sort_->findData(order_)));
    heatRows_ = shown_ ? LabelFigures::sortedWorkers(*shown_, order_) : std::vector<std::uint32_t>();
    skills_->setFigure(shown_ ? LabelFigures::skills(study_->results(), heatRows_) : HeatFigure{});
}

void LabelsPage::chooseWorker(std::optional<std::uint32_t> worker) {
    study_->setOption(LabelSetStudy::kWorker, worker ? toQString(shown_->set.workers[*worker].name) : QString());
}

void LabelsPage::showItem(std::size_t place) {
    votes_->setTable(shown_ ? cellTableOf(itemVoteTable(study_->results(), shown_->study.hardest[place])) : CellTable{});
}

}  // namespace loom
