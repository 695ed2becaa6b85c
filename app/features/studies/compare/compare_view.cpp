#include "app/features/studies/compare/compare_view.h"

#include <algorithm>
#include <utility>

#include <QPainter>

#include "app/features/studies/cell_table.h"
#include "app/features/studies/chart_board.h"
#include "app/features/studies/compare/compared_runs.h"
#include "app/features/studies/compare/comparison.h"
#include "app/features/studies/compare/pane_grid.h"
#include "app/features/studies/study_hooks.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/session/engine/job_ledger.h"
#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "app/views/study/figure_text.h"
#include "app/views/timeline/timeline_view.h"

namespace loom {

CompareView::CompareView(Studio* studio)
    : QSplitter(Qt::Vertical),
      comparison_(&studio->part<Comparison>()),
      area_(squeezable(new QWidget)),
      board_(askFeatures(&StudyHooks::makeComparisonCharts, *studio)) {
    setObjectName(QStringLiteral("compareView"));
    setAccessibleName(tr("Runs side by side"));
    setChildrenCollapsible(false);
    addWidget(area_);
    addWidget(board_);
    setSizes({6000, 3500});
    board_->hide();
    connect(board_, &ChartBoard::chartsChanged, this, [this] { board_->setVisible(!board_->charts().empty()); });
    connect(comparison_, &Comparison::sidesChanged, this, &CompareView::buildPanes);
    buildPanes();
}

bool CompareView::hasSmallPanes() const { return comparison_->sides().size() > PaneGrid::kMaxStacked; }

bool CompareView::hasMovableTasks() const {
    const ScenarioPtr& scenario = comparison_->scenario();
    return scenario && isWorkflow(*scenario) && scenario->graph->additions().empty() && scenario->file.workloads.size() < 2;
}

// The panes of sides that are gone go at once: their view states are about to be destroyed.
void CompareView::buildPanes() {
    const bool focused = hasFocus() || isAncestorOf(window()->focusWidget());
    setFocusProxy(nullptr);
    delete std::exchange(grid_, nullptr);
    if (comparison_->sides().empty()) return;
    grid_ = new PaneGrid(comparison_);
    for (std::size_t pane = 0; pane < grid_->count() && hasMovableTasks(); ++pane)
        if (const CompareSide& side = *comparison_->sides()[pane]; side.serial < 0 && !isSystemChoice(side.scheduler))
            connect(  // queued, because a further pane destroys this canvas
                grid_->timeline(pane)->canvas(), &ScheduleCanvas::taskMoved, this,
                [this, pane](TaskId task, NodeId node, Time time) { comparison_->moveTask(pane, task, node, time); }, Qt::QueuedConnection);
    area_->setWidget(grid_);
    grid_->refresh();
    setFocusProxy(grid_);
    if (focused) setFocus();
}

void CompareView::reveal(std::size_t pane, NodeId node) { grid_->timeline(pane)->canvas()->reveal(node); }

void CompareView::showCause(int pane, const GapCause& cause) {
    for (std::size_t i = 0; grid_ != nullptr && i < grid_->count(); ++i)
        grid_->timeline(i)->canvas()->setCause(std::cmp_equal(i, pane) ? cause : GapCause());
}

void CompareView::finishRendering() {
    for (const auto& side : comparison_->sides()) side->view.finishTravelling();
    for (std::size_t i = 0; grid_ != nullptr && i < grid_->count(); ++i) grid_->timeline(i)->finishRendering();
    if (grid_ != nullptr) grid_->refresh();
}

void CompareView::paintVector(QPainter& painter, const QRect& target) {
    painter.fillRect(target, Theme::instance().colors().panel);
    if (grid_ == nullptr) return;
    QRect panes = target;
    if (hasSmallPanes()) {  // their titles have room for one value only
        const CellTable table = ComparedRuns::table(*comparison_);
        const QSizeF least(cellTableWidth(font(), table), cellTableHeight(font(), table));
        panes.setHeight(std::max(target.height() / 2, target.height() - qRound(least.height()) - 2));
        paintFitted(painter, target.adjusted(0, panes.height(), 0, 0), font(), least, [&](QSizeF room) { paintCellTable(painter, {{}, room}, table); });
    }
    if (!board_->charts().empty()) {
        const int height = panes.height() / 3;
        panes.setHeight(panes.height() - height);
        board_->paintVector(painter, QRect(panes.left(), panes.bottom() + 1, panes.width(), height));
    }
    grid_->paintFigure(painter, panes);
}

int CompareView::figureHeight(int width) const {
    const int rows = PaneGrid::rowsFor(comparison_->sides().size());
    const int panes = rows * std::max(hasSmallPanes() ? 130 : 180, width / 6) + 50;
    return panes + (board_->charts().empty() ? 0 : panes / 2) +
           (hasSmallPanes() ? qRound(cellTableHeight(font(), ComparedRuns::table(*comparison_))) : 0);
}

}  // namespace loom
