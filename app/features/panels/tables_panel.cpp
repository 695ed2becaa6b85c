#include "app/features/panels/tables_panel.h"

#include <algorithm>

#include <QComboBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QStyledItemDelegate>
#include <QTableView>
#include <QVBoxLayout>

#include "app/features/panels/job_table.h"
#include "app/session/engine/job_ledger.h"
#include "app/state/view_state.h"
#include "app/views/answers/plain_table.h"
#include "app/text/text.h"

namespace loom {

namespace {

constexpr std::size_t kMostRows = 1'000'000;

bool hasEnded(const RunPtr& run) {
    return run && !run->trace->empty() && (*run->trace)[run->trace->size() - 1].kind == RecordKind::runEnd;
}

// Qt would lay out a thousand cells of each column. Rows spread over the table also find the long names and numbers at its end.
void fitColumnsToSample(QTableView& table) {
    constexpr int kMaxMeasured = 64, kPadding = 16, kMaxLetters = 30;
    const QAbstractItemModel& model = *table.model();
    for (int column = 0; column < model.columnCount(); ++column) {
        int width = table.horizontalHeader()->sectionSizeHint(column);
        for (int row = model.rowCount() - 1; row >= 0; row -= 1 + model.rowCount() / kMaxMeasured)
            width = std::max(width, table.fontMetrics().horizontalAdvance(model.index(row, column).data().toString()) + kPadding);
        table.setColumnWidth(column, std::min(width, kMaxLetters * table.fontMetrics().horizontalAdvance(u'N')));
    }
}

// Tables are of the whole run; tasks that have not been added at the cursor are grey.
class NotAddedDelegate final : public QStyledItemDelegate {
public:
    NotAddedDelegate(const ViewState* state, RunTableModel* model) : QStyledItemDelegate(model), state_(state), model_(model) {}

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        const RunTable& table = *model_->table();
        if (table.run != state_->run() || std::string_view(table.def->name) != "tasks") return;
        const auto task = static_cast<std::size_t>(*model_->number(index.row(), "id"));
        if (state_->replay()->tasks()[task].state != TaskState::notAdded) return;
        option->palette.setColor(QPalette::Text, option->palette.color(QPalette::Disabled, QPalette::Text));
    }

private:
    const ViewState* state_;
    const RunTableModel* model_;
};

}  // namespace

TablesPanel::TablesPanel(ViewState* state, QWidget* parent)
    : QWidget(parent),
      state_(state),
      model_(new RunTableModel(this)),
      choice_(new QComboBox),
      words_(new QLabel),
      table_(plainTable(this, model_, QStringLiteral("runTable"))),
      job_([this](const RunTablePtr& table) {
          asked_ = {};
          if (!table || table->run != state_->run()) return;
          model_->setTable(table);
          fitColumnsToSample(*table_);
          showWords();
          followSelection();
      }) {
    choice_->setObjectName(QStringLiteral("runTableChoice"));
    choice_->setAccessibleName(tr("Table"));
    const std::pair<const char*, QString> tables[] = {{"tasks", tr("Tasks")},
                                                      {"attempts", tr("Attempts")},
                                                      {"nodes", tr("Nodes")},
                                                      {"transfers", tr("Transfers")},
                                                      {"links", tr("Links")},
                                                      {"workloads", tr("Workloads")},
                                                      {"additions", tr("Additions")},
                                                      {"payers", tr("Who pays")}};
    for (const auto& [name, title] : tables) choice_->addItem(title, QLatin1String(name));
    words_->setObjectName(QStringLiteral("runTableWords"));
    words_->setWordWrap(true);  // a long sentence must not widen the window
    words_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    table_->setAccessibleName(tr("Table of the run"));
    table_->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    table_->horizontalHeader()->setSortIndicatorClearable(true);
    table_->setSortingEnabled(true);
    table_->setTextElideMode(Qt::ElideLeft);  // long names differ in their last words
    table_->setItemDelegate(new NotAddedDelegate(state_, model_));
    auto* top = new QHBoxLayout;
    top->setContentsMargins(4, 4, 4, 0);
    top->addWidget(choice_);
    top->addWidget(words_, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(4);
    layout->addLayout(top);
    layout->addWidget(table_);
    connect(choice_, &QComboBox::currentIndexChanged, this, [this] {
        table_->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
        read();
    });
    connect(table_, &QTableView::clicked, this, &TablesPanel::rowChosen);
    connect(table_, &QTableView::activated, this, &TablesPanel::rowChosen);
    connect(state_, &ViewState::runChanged, this, &TablesPanel::read);
    connect(state_, &ViewState::runGrew, this, &TablesPanel::read);
    connect(state_, &ViewState::selectionChanged, this, &TablesPanel::followSelection);
    connect(state_, &ViewState::cursorChanged, this, [this] {
        if (!shows("tasks") || model_->table()->run->scenario->graph->additions().empty()) return;
        showWords();
        table_->viewport()->update();
    });
    showWords();
}

void TablesPanel::showEvent(QShowEvent*) { read(); }

bool TablesPanel::shows(const char* table) const {
    return model_->table() && std::string_view(model_->table()->def->name) == table;
}

void TablesPanel::read() {
    const RunPtr run = state_->run();
    if (run && isOfJobs(*run->scenario) != (choice_->findData("jobs") >= 0)) {
        const QSignalBlocker quiet(choice_);
        isOfJobs(*run->scenario) ? choice_->insertItem(0, tr("Jobs"), "jobs") : choice_->removeItem(0);
        choice_->setCurrentIndex(0);
        table_->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    }
    const std::string name = choice_->currentData().toString().toStdString();
    const RunTableDef* def = name == "jobs" ? &jobTable() : findRunTable(name);
    const bool there = model_->table() && model_->table()->run == run && model_->table()->def == def;
    if (there || !isVisible()) return;
    if (!run || model_->table()) model_->setTable(nullptr);
    const std::pair wanted(run.get(), def);
    if (hasEnded(run) && wanted != asked_) {
        asked_ = wanted;
        job_.request([run, def](const Progress* progress) { return readRunTable(run, *def, kMostRows, progress); }, true);
    }
    showWords();
}

void TablesPanel::showWords() {
    const RunTablePtr& table = model_->table();
    if (!table)
        words_->setText(hasEnded(state_->run()) ? tr("Reading the run …") : tr("The tables appear once the run has ended."));
    else if (table->cut)
        words_->setText(QStringLiteral("⚠ ") + tr("the first %1 rows").arg(countText(table->rows)));
    else
        words_->setText(tr("%n row(s)", nullptr, static_cast<int>(table->rows)));
    const std::size_t notAdded = shows("tasks") && state_->run() ? state_->replay()->countOf(TaskState::notAdded) : 0;
    if (notAdded > 0) words_->setText(words_->text() + QStringLiteral(" · ") + tr("grey: %1 not added yet at the cursor").arg(countText(notAdded)));
}

// What is selected elsewhere is brought into sight here.
void TablesPanel::followSelection() {
    if (choosing_ || !isVisible()) return;
    int row = -1;
    if ((shows("tasks") || shows("jobs")) && state_->selection().task().valid())
        row = model_->rowOf(state_->selection().task().index());
    if (shows("nodes") && state_->selection().node().valid()) row = model_->rowOf(state_->selection().node().index());
    if (shows("links") && state_->selection().link().valid()) row = model_->rowOf(state_->selection().link().index());
    if (row < 0) return table_->clearSelection();
    table_->selectRow(row);
    table_->scrollTo(model_->index(row, 0));
}

void TablesPanel::rowChosen(const QModelIndex& index) {
    if (!index.isValid() || !model_->table() || shows("payers")) return;
    const auto id = [&](const char* column) {
        const std::optional<double> value = model_->number(index.row(), column);
        return value ? static_cast<std::uint32_t>(*value) : Record::kNone;
    };
    choosing_ = true;
    if (shows("links")) {
        state_->select(LinkId(id("id")));
    } else if (shows("workloads") || shows("additions")) {
        state_->select(TaskId(id("first_task")));
    } else if (shows("transfers")) {
        state_->setCursor(Time::fromSeconds(model_->number(index.row(), "begin").value_or(0)));
        state_->select(TransferKey{DataId(id("data")), NodeId(id("from_node")), NodeId(id("to_node"))});
    } else {
        state_->select(shows("nodes") ? Selection(NodeId(id("id"))) : TaskId(id(shows("tasks") ? "id" : "task")));
    }
    choosing_ = false;
}

}  // namespace loom
