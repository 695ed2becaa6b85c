#include "app/features/systems/system_figures_panel.h"

#include <QHeaderView>
#include <QLabel>
#include <QTableWidget>
#include <QVBoxLayout>

#include "app/features/systems/system_cells.h"
#include "app/frame/controls.h"
#include "app/models/table_text.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"

namespace loom {

namespace {

// The tooltip shows the formula and its deviation.
void fillFigureRow(QTableWidget& table, int row, const QList<TwinCell>& cells) {
    const QString law = (cells[figureLawColumn].text + u'\n' + cells[figureOffByColumn].text).trimmed();
    for (int column = 0; column < table.columnCount(); ++column) {
        auto* item = new QTableWidgetItem(cells[column].text);
        item->setTextAlignment((column == 0 ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
        if (!law.isEmpty()) item->setToolTip(plainTip(law));
        table.setItem(row, column, item);
    }
}

}  // namespace

SystemFiguresPanel::SystemFiguresPanel(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      table_(new QTableWidget(0, 3)),
      empty_(mutedLabel(tr("Metrics appear here when a system such as Spark runs the job."))) {
    table_->setObjectName(QStringLiteral("systemFigures"));
    table_->setAccessibleName(tr("System metrics"));
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->setSelectionBehavior(QAbstractItemView::SelectRows);
    table_->setSelectionMode(QAbstractItemView::SingleSelection);
    table_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    table_->setTabKeyNavigation(false);
    table_->setTextElideMode(Qt::ElideNone);
    table_->setShowGrid(false);
    table_->setAlternatingRowColors(true);
    table_->setFrameShape(QFrame::NoFrame);
    table_->verticalHeader()->hide();
    table_->verticalHeader()->setMinimumSectionSize(fontMetrics().height() + 6);
    table_->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    table_->horizontalHeader()->setHighlightSections(false);
    table_->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    table_->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    empty_->setMargin(12);
    empty_->setAlignment(Qt::AlignTop);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->addWidget(table_);
    column->addWidget(empty_);
    connect(table_->horizontalHeader(), &QHeaderView::sectionResized, table_, &QTableWidget::resizeRowsToContents,
            Qt::QueuedConnection);
    connect(studio, &Studio::digestChanged, this, [this] {
        if (isVisible()) refresh();
    });
}

void SystemFiguresPanel::showEvent(QShowEvent* /*event*/) { refresh(); }

void SystemFiguresPanel::refresh() {
    const RunPtr& run = studio_->view().run();
    const DigestPtr digest = studio_->digest();
    const SystemFigureCells figures = run && digest ? systemFigureCells(*run, *digest) : SystemFigureCells();
    table_->setVisible(figures.table.rows > 0);
    empty_->setVisible(figures.table.rows == 0);
    table_->clearSpans();
    table_->clearContents();
    table_->setRowCount(figures.table.rows + static_cast<int>(figures.notes.size()));
    if (figures.table.rows == 0) return;
    for (int column = 0; column < figureOffByColumn; ++column) {
        auto* heading = new QTableWidgetItem(figures.table.columns[column].title);
        heading->setData(kExportHeadingRole, figures.table.columns[column].exportTitle);
        table_->setHorizontalHeaderItem(column, heading);
    }
    int row = 0;
    bool hasLaws = false;
    for (; row < figures.table.rows; ++row) {
        const QList<TwinCell> cells = figures.table.row(row);
        hasLaws = hasLaws || !cells[figureFormulaColumn].text.isEmpty();
        fillFigureRow(*table_, row, cells);
    }
    table_->setColumnHidden(figureFormulaColumn, !hasLaws);
    for (const QString& note : figures.notes) {
        table_->setItem(row, 0, new QTableWidgetItem(note));
        table_->item(row, 0)->setToolTip(plainTip(note));
        table_->setSpan(row++, 0, 1, table_->columnCount());
    }
}

}  // namespace loom
