#include "app/features/studies/compare/compared_runs_panel.h"

#include <utility>

#include <QBoxLayout>
#include <QPushButton>

#include "app/features/studies/compare/compared_runs.h"
#include "app/features/studies/compare/pane_grid.h"
#include "app/features/studies/compare/run_chooser.h"

namespace loom {

ComparedRunsPanel::ComparedRunsPanel(Comparison* comparison, QWidget* parent)
    : QWidget(parent),
      comparison_(comparison),
      table_(new CellTableView("compareTable", tr("The runs compared"))),
      controls_(new QHBoxLayout) {
    table_->setToolTip(tr("A double click or Enter opens the run"));
    auto* open = new QPushButton(tr("Open this run"));
    controls_->addStretch(1);
    controls_->addWidget(open);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(8, 6, 8, 6);
    column->addWidget(table_, 1);
    column->addLayout(controls_);
    const auto openCurrent = [this] {
        if (table_->currentIndex().isValid()) emit openRequested(table_->currentIndex().row());
    };
    connect(open, &QPushButton::clicked, this, openCurrent);
    connect(table_, &QTableView::activated, this, openCurrent);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &ComparedRunsPanel::showChooser);
    connect(comparison_, &Comparison::sidesChanged, this, &ComparedRunsPanel::showChooser);
}

void ComparedRunsPanel::refresh() {
    table_->setTable(ComparedRuns::table(*comparison_));
    if (!table_->currentIndex().isValid()) table_->setCurrentIndex(table_->model()->index(table_->model()->rowCount() - 1, 0));
    if (chooser_ != nullptr) chooser_->fillChoices();
}

void ComparedRunsPanel::showChooser() {
    delete std::exchange(chooser_, nullptr);
    const auto place = static_cast<std::size_t>(table_->currentIndex().row()), count = comparison_->sides().size();
    if (count <= PaneGrid::kMaxStacked || place >= count) return;
    chooser_ = new RunChooser(comparison_, place);
    connect(chooser_, &RunChooser::wrong, this, &ComparedRunsPanel::wrong);
    controls_->insertWidget(0, chooser_);
}

}  // namespace loom
