#include "app/features/studies/compare/compare_view.h"

#include <algorithm>
#include <utility>

#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QSplitter>
#include <QStackedWidget>

#include "app/features/studies/cell_table.h"
#include "app/features/studies/chart_board.h"
#include "app/features/studies/compare/compared_runs.h"
#include "app/features/studies/compare/compared_runs_panel.h"
#include "app/features/studies/compare/comparison_headline.h"
#include "app/features/studies/compare/pane_grid.h"
#include "app/features/studies/compare/parting_panel.h"
#include "app/features/studies/compare/ratio_panel.h"
#include "app/features/studies/study_hooks.h"
#include "app/frame/controls.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/form/scrolled.h"
#include "app/views/study/figure_text.h"
#include "app/views/timeline/timeline_view.h"

namespace loom {

CompareView::CompareView(Studio* studio, QWidget* parent)
    : QWidget(parent),
      studio_(studio),
      comparison_(&studio->part<Comparison>()),
      choice_(new Segments({tr("Timelines only"), tr("Table"), tr("Differences"), tr("Ratios")})),
      add_(new QPushButton(tr("&Add a pane"))),
      empty_(mutedLabel(tr("Compare two to sixteen runs on one time axis. Open a scenario first (Ctrl+O)."))),
      split_(new QSplitter),
      area_(squeezable(new QWidget)),
      details_(new QStackedWidget),
      table_(new ComparedRunsPanel(comparison_)),
      parting_(new PartingPanel(comparison_)),
      board_(askFeatures(&StudyHooks::makeComparisonCharts, *studio)) {
    setObjectName(QStringLiteral("compareView"));
    setAccessibleName(tr("Runs side by side"));
    details_->addWidget(table_);
    details_->addWidget(squeezable(parting_));
    details_->addWidget(new RatioPanel(comparison_));
    auto* panes = new QSplitter(Qt::Vertical);
    panes->setChildrenCollapsible(false);
    panes->addWidget(area_);
    panes->addWidget(board_);
    panes->setSizes({6000, 3500});
    board_->hide();
    connect(board_, &ChartBoard::chartsChanged, this, [this] { board_->setVisible(!board_->charts().empty()); });
    split_->addWidget(panes);
    split_->addWidget(details_);
    split_->setStretchFactor(0, 1);
    split_->setSizes({780, 490});
    split_->setChildrenCollapsible(false);
    empty_->setObjectName(QStringLiteral("compareEmpty"));
    empty_->setAlignment(Qt::AlignCenter);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(makeBar());
    column->addWidget(empty_, 1);
    column->addWidget(split_, 1);
    connect(comparison_, &Comparison::sidesChanged, this, &CompareView::followSides);
    connect(comparison_, &Comparison::sideChanged, this, &CompareView::refresh);
    connect(&studio_->runs(), &RunList::changed, this, &CompareView::refresh);
    connect(parting_, &PartingPanel::stepRequested, this, &CompareView::step);
    connect(table_, &ComparedRunsPanel::openRequested, this, &CompareView::openRun);
    connect(table_, &ComparedRunsPanel::wrong, this, &CompareView::message);
    followSides();
    showDetail(comparison_->diff().parting() >= 0 && comparison_->sides().size() == Comparison::kFewest ? partingDetail : detail_);
}

QWidget* CompareView::makeBar() {
    auto* link = new QCheckBox(tr("&Linked"));
    link->setObjectName(QStringLiteral("compareLink"));
    link->setToolTip(tr("One cursor, zoom and selection for all panes (L)"));
    link->setChecked(comparison_->linked());
    add_->setObjectName(QStringLiteral("compareAdd"));
    add_->setToolTip(tr("Add another scheduler, up to sixteen"));
    choice_->setObjectName(QStringLiteral("compareDetail"));
    connect(link, &QCheckBox::toggled, comparison_, &Comparison::setLinked);
    connect(comparison_, &Comparison::linkedChanged, link, [this, link] { link->setChecked(comparison_->linked()); });
    connect(add_, &QPushButton::clicked, this, [this] { comparison_->add(); });
    connect(choice_, &Segments::chosen, this, &CompareView::showDetail);
    auto* systems = new QPushButton(tr("All systems"));
    systems->setObjectName(QStringLiteral("compareSystems"));
    systems->setToolTip(tr("The same job under every system"));
    connect(systems, &QPushButton::clicked, comparison_, &Comparison::compareSystems);
    auto* bar = new QWidget;
    auto* row = new QHBoxLayout(bar);
    row->setContentsMargins(8, 3, 8, 3);
    row->setSpacing(12);
    row->addWidget(add_);
    row->addWidget(systems);
    row->addWidget(link);
    row->addStretch(1);
    row->addWidget(choice_);
    return bar;
}

void CompareView::showDetail(int detail) {
    const bool otherPanes = (std::exchange(detail_, detail) == partingDetail) != (detail == partingDetail);
    choice_->setCurrent(detail);
    details_->setVisible(detail != noDetail);
    if (detail != noDetail) details_->setCurrentIndex(detail - tableDetail);
    if (otherPanes) buildPanes();
}

// The panes of sides that are gone go at once: their view states are about to be destroyed.
void CompareView::followSides() {
    const std::size_t count = comparison_->sides().size();
    const bool wereMultiples = std::exchange(multiples_, count > PaneGrid::kMaxStacked);
    if (detail_ == partingDetail) detail_ = noDetail;  // it would hide the pane that came
    buildPanes();
    showDetail(multiples_ && !wereMultiples ? tableDetail : detail_);
    add_->setEnabled(count > 0 && count < Comparison::kMost);
    empty_->setVisible(count == 0);
    split_->setVisible(count > 0);
}

void CompareView::buildPanes() {
    const bool focused = grid_ != nullptr && grid_->isAncestorOf(window()->focusWidget());
    setFocusProxy(nullptr);
    delete std::exchange(grid_, nullptr);
    if (!comparison_->sides().empty()) {
        grid_ = new PaneGrid(comparison_, detail_ == partingDetail);
        connect(grid_, &PaneGrid::wrong, this, &CompareView::message);
        connect(grid_, &PaneGrid::timeChosen, this, [this](Time time) {
            studio_->playback().setPlaying(false);
            comparison_->sides().front()->view.setCursor(time);
        });
        area_->setWidget(grid_);
        setFocusProxy(grid_);
        if (focused) setFocus();
    }
    refresh();
    emit panesChanged();
}

void CompareView::refresh() {
    if (grid_ != nullptr) grid_->refresh();
    table_->refresh();
    emit headlineChanged();
}

Headline CompareView::headline() const {
    Headline said = comparisonHeadline(*comparison_);
    if (said.detail.isEmpty() && !studio_->document().empty() && studio_->document().model().file->workloads.size() > 1)
        said.detail = tr("The scheduler of a pane places all workloads. Choose a run to see each under its own.");
    QStringList networks;
    for (const auto& side : comparison_->sides())
        if (side->run && side->serial < 0) networks << toQString(side->run->scenario->file.network.text());
    networks.removeDuplicates();
    if (networks.size() > 1)
        said.detail = joinedSentences({said.detail, tr("Systems share the links, so the networks differ: %1.").arg(listed(networks))});
    return said;
}

void CompareView::openRun(int place) {
    const CompareSide& side = *comparison_->sides()[static_cast<std::size_t>(place)];
    if (!side.run) return;
    // First, so that the comparison is put away and does not follow the edit.
    emit runOpened();
    if (const RunEntry* entry = studio_->runs().byRun(side.run))
        studio_->showRun(entry->serial);
    else if (side.serial < 0)
        studio_->tryScheduler(toQString(side.scheduler.text()));
    else  // the list has forgotten it
        studio_->document().edit({std::make_shared<const ScenarioFile>(side.run->scenario->file), {}}, comparison_->nameOf(side));
}

void CompareView::step(int direction) {
    showDetail(partingDetail);
    studio_->playback().setPlaying(false);
    const RunDifferencePtr& difference = comparison_->diff().difference();
    if (comparison_->goToParting(direction)) {
        const Parting& parting = difference->partings[static_cast<std::size_t>(comparison_->diff().parting())];
        grid_->timeline(0)->canvas()->reveal(parting.a);
        grid_->timeline(1)->canvas()->reveal(parting.b);
    } else if (difference && !difference->partings.empty()) {
        parting_->say(direction > 0 ? tr("No divergent decision after this.") : tr("No divergent decision before this."));
    }
}

void CompareView::showRatios() { showDetail(ratioDetail); }

void CompareView::fit() {
    for (std::size_t i = 0; grid_ != nullptr && i < grid_->count(); ++i) grid_->timeline(i)->fit();
}

void CompareView::finishRendering() {
    for (const auto& side : comparison_->sides()) side->view.finishTravelling();
    for (std::size_t i = 0; grid_ != nullptr && i < grid_->count(); ++i) grid_->timeline(i)->finishRendering();
    if (grid_ != nullptr) grid_->refresh();
    ViewHooks::finishAll(*board_);
}

void CompareView::paintVector(QPainter& painter, const QRect& target) {
    painter.fillRect(target, Theme::instance().colors().panel);
    if (grid_ == nullptr) return;
    QRect panes = target;
    if (multiples_) {  // their titles have room for the makespan only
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
    if (grid_->count() == comparison_->sides().size()) return grid_->paintFigure(painter, panes);
    // The figure has all runs, also while the screen shows only the first two.
    PaneGrid all(comparison_, false, this);
    all.refresh();
    all.paintFigure(painter, panes);
}

int CompareView::figureHeight(int width) const {
    const int rows = PaneGrid::rowsFor(comparison_->sides().size());
    const int panes = rows * std::max(multiples_ ? 130 : 180, width / 6) + 50;
    return panes + (board_->charts().empty() ? 0 : panes / 2) +
           (multiples_ ? qRound(cellTableHeight(font(), ComparedRuns::table(*comparison_))) : 0);
}

}  // namespace loom
