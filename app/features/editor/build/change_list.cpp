#include "app/features/editor/build/change_list.h"

#include <algorithm>

#include <QAction>
#include <QHeaderView>
#include <QLabel>
#include <QTableWidget>
#include <QVBoxLayout>

#include "app/frame/controls.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/run_messages.h"

namespace loom {

namespace {
constexpr int kMaxChangeRows = 100;  // earlier ones appear as later ones are taken back
constexpr int kTakeBackColumn = 2;
}  // namespace

ChangeList::ChangeList(Studio* studio, QWidget* parent)
    : QWidget(parent), studio_(studio), title_(headingLabel()), table_(new QTableWidget(0, 3)) {
    table_->setObjectName("changeTable");
    table_->setAccessibleName(tr("Changes"));
    table_->setHorizontalHeaderLabels({tr("Change"), tr("Makespan"), tr("Undo")});
    for (QHeaderView* header : {table_->horizontalHeader(), table_->verticalHeader()}) {
        header->hide();
        header->setSectionResizeMode(QHeaderView::ResizeToContents);
    }
    table_->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->setSelectionBehavior(QAbstractItemView::SelectRows);
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setTextElideMode(Qt::ElideNone);
    table_->verticalHeader()->setMinimumSectionSize(fontMetrics().height() + 12);
    table_->setShowGrid(false);
    table_->setFrameShape(QFrame::NoFrame);
    table_->viewport()->setAutoFillBackground(false);
    auto* column = new QVBoxLayout(this);
    column->addWidget(title_);
    column->addWidget(table_, 1);

    auto* byKey = new QAction(table_);
    byKey->setShortcuts({Qt::Key_Return, Qt::Key_Enter});
    byKey->setShortcutContext(Qt::WidgetShortcut);
    table_->addAction(byKey);
    connect(byKey, &QAction::triggered, this, [this] { takeBack(table_->currentRow()); });
    connect(table_, &QTableWidget::cellClicked, this, [this](int row, int at) {
        if (at == kTakeBackColumn) takeBack(row);
    });
    connect(table_, &QTableWidget::cellDoubleClicked, this, [this](int row, int at) {
        if (at != kTakeBackColumn) takeBack(row);
    });
    connect(&studio->document(), &Document::historyChanged, this, &ChangeList::showChanges);
    connect(&studio->runs(), &RunList::changed, this, &ChangeList::showChanges);
    connect(&Theme::instance(), &Theme::changed, this, &ChangeList::showChanges);
}

void ChangeList::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showChanges();
}

void ChangeList::showChanges() {
    if (!isVisible()) return;
    const std::vector<DocumentChange> changes = studio_->document().changes();
    const int count = static_cast<int>(changes.size());
    title_->setText(count == 0 ? tr("No changes yet") : tr("%n change(s)", nullptr, count));
    table_->setRowCount(std::min(count, kMaxChangeRows));
    {
        const QSignalBlocker quiet(table_->model());  // otherwise each new cell measures all rows again
        for (int row = 0; row < table_->rowCount(); ++row) {
            const DocumentChange& change = changes[static_cast<std::size_t>(count - 1 - row)];
            const RunEntry* run = studio_->runs().byModel(change.after);
            const bool timed = run != nullptr && run->run->complete() && run->digest->metrics.tasks > 0;
            table_->setItem(row, 0, new QTableWidgetItem(change.text));
            table_->setItem(row, 1, new QTableWidgetItem(timed ? briefSeconds(run->digest->metrics.makespan) : QString()));
            auto* link = new QTableWidgetItem(tr("undo"));
            link->setForeground(Theme::instance().colors().accent);
            link->setToolTip(tr("Undoes this change and those after it"));
            link->setData(Qt::UserRole, change.index);
            table_->setItem(row, kTakeBackColumn, link);
        }
    }
    emit table_->model()->layoutChanged();
}

void ChangeList::takeBack(int row) {
    if (const QTableWidgetItem* link = table_->item(row, kTakeBackColumn))
        studio_->document().goBackTo(link->data(Qt::UserRole).toInt());
}

}  // namespace loom
