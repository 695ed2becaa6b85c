#include "app/features/studies/compare/pane_grid.h"

#include <algorithm>
#include <cmath>

#include <QLabel>
#include <QPainter>
#include <QRegularExpression>

#include "app/features/formats/export_hooks.h"
#include "app/features/studies/compare/compared_runs.h"
#include "app/features/studies/compare/pane_legend.h"
#include "app/frame/controls.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/views/timeline/timeline_view.h"
#include "core/results/trace/limiting_path.h"

namespace loom {

namespace {
constexpr int kPaneMargin = 8, kLeastPaneHeight = 60, kNarrowPane = 600, kLegendDelayMs = 100;
}  // namespace

PaneGrid::PaneGrid(Comparison* comparison)
    : comparison_(comparison), panes_(comparison->sides().size()), legend_(new PaneLegend(this)) {
    setBackgroundRole(QPalette::Base);
    // A long run is read in slices, so what the legend has to explain becomes known late.
    legendDelay_.setSingleShot(true);
    connect(&legendDelay_, &QTimer::timeout, this, [this] {
        shareQueueScale();
        if (gatherLegend()) placePanes();
    });
    for (std::size_t i = 0; i < panes_.size(); ++i) {
        Pane& pane = panes_[i];
        const QString letter = Comparison::letterOf(i);
        pane.side = comparison->sides()[i].get();
        pane.title = plainLabel();
        pane.title->setParent(this);
        pane.title->setObjectName(QStringLiteral("compareTitle") + letter);
        pane.timeline = new TimelineView(&comparison->sides()[i]->view, this);
        pane.timeline->canvas()->showGraph();
        pane.timeline->setObjectName(QStringLiteral("comparePane") + letter);
        connect(pane.timeline->canvas(), &Canvas::twinChanged, &legendDelay_, [this] {
            if (!legendDelay_.isActive()) legendDelay_.start(kLegendDelayMs);
        });
    }
    connect(comparison_, &Comparison::sideChanged, this, &PaneGrid::refresh);
    connect(comparison_, &Comparison::measured, this, &PaneGrid::refresh);
    connect(comparison_, &Comparison::linkedChanged, this, &PaneGrid::placePanes);
    connect(&Theme::instance(), &Theme::changed, this, &PaneGrid::refresh);
    setFocusProxy(timeline(0));
}

int PaneGrid::columnsFor(std::size_t panes) { return panes <= kMaxStacked ? 1 : panes <= 8 ? 2 : panes <= 12 ? 3 : 4; }
int PaneGrid::rowsFor(std::size_t panes) { return (static_cast<int>(panes) + columnsFor(panes) - 1) / columnsFor(panes); }

QString PaneGrid::waitsText(const PathTimes& path) const {
    const QString waits = comparison_->valueText(path.waitingForCore + path.waitingForData);
    return path.failures > 0 ? tr("the critical path waits %1 for cores and data, and failures and checkpoints add %2")
                                   .arg(waits, comparison_->valueText(path.failures))
                             : tr("the critical path waits %1").arg(waits);
}

QString PaneGrid::titleOf(std::size_t place) const {
    using Runs = ComparedRuns;
    const CompareSide& side = *panes_[place].side;
    const auto cell = [&](int column) { return Runs::cell(*comparison_, side, column).text; };
    QStringList parts{cell(Runs::nameColumn)};
    if (columns() == 1 && !side.wrong.isEmpty() && !side.isRefused() && !comparison_->hasErrorInEditor(side))
        parts << QStringLiteral("⚠ ") + side.wrong;
    else if (side.value && !comparison_->metric().isMakespan())
        parts << labelled(messageText(comparison_->metric().title), comparison_->valueText(*side.value));
    else
        parts << (side.value ? comparison_->valueText(*side.value) : cell(Runs::makespanColumn));
    const QList<int> shown = Runs::columnsOf(*comparison_);
    if (side.seconds() > 0 && shown.contains(Runs::accuracyColumn)) parts << tr("%1 right").arg(cell(Runs::accuracyColumn));
    if (side.seconds() > 0 && shown.contains(Runs::payColumn))
        parts << cell(Runs::payColumn);
    else if (columns() == 1 && side.seconds() > 0 && side.digest->jobs)
        parts << tr("mean wait %1").arg(cell(Runs::meanWaitColumn));
    else if (const auto path = side.view.path(); path && columns() == 1 && comparison_->metric().isMakespan())
        parts << waitsText(path->total);
    if (columns() == 1 && side.seconds() > 0 && side.digest->bill && side.digest->bill->cost) parts << cell(Runs::costColumn);
    return parts.join(QStringLiteral(" · "));
}

void PaneGrid::refresh() {
    for (std::size_t i = 0; i < count(); ++i) {
        const Pane& pane = panes_[i];
        const CompareSide& side = *pane.side;
        pane.title->setText(titleOf(i));
        pane.title->setToolTip(side.wrong.isEmpty() ? QString() : plainTip(side.wrong));
        QFont weight = font();
        weight.setBold(side.value && i == comparison_->ranked().front());
        pane.title->setFont(weight);
        pane.timeline->canvas()->setAccessibleName(tr("Timeline of %1").arg(comparison_->nameOf(side)));
        pane.timeline->setProperty(kScreenshotTitle, pane.timeline->canvas()->accessibleName());
        pane.timeline->canvas()->setEmptyText(
            side.isRefused() ? side.wrong.section(QRegularExpression(QStringLiteral("^system\\W ?")), -1) : QString());
    }
    shareQueueScale();
    gatherLegend();
    placePanes();
}

std::vector<PaneGrid::Cell> PaneGrid::arrange(const QRect& area, int headHeight) {
    const int axis = comparison_->linked() ? fontMetrics().height() + 9 : 0;
    const int cellWidth = area.width() / columns(), cellHeight = (area.height() - axis) / rows();
    std::vector<Cell> cells;
    std::size_t drawn = count();  // a pane without a run has no axis
    while (columns() == 1 && drawn > 1 && !panes_[drawn - 1].side->run) --drawn;
    double gutter = cellWidth < kNarrowPane ? 0 : kTimelineGutter;
    for (const Pane& pane : panes_) {
        const int i = static_cast<int>(cells.size());
        const bool isBelow = cells.size() >= drawn, lowest = !isBelow && i + columns() >= static_cast<int>(drawn);
        const QPoint corner =
            area.topLeft() + QPoint(i % columns() * cellWidth, i / columns() * cellHeight + (isBelow ? axis : 0));
        const QSize body(cellWidth, std::max(1, cellHeight - headHeight + (lowest ? axis : 0)));
        cells.push_back({QRect(corner.x() + kPaneMargin, corner.y(), cellWidth - 2 * kPaneMargin, headHeight),
                         QRect(corner + QPoint(0, headHeight), body)});
        TimeCanvas* canvas = pane.timeline->canvas();
        canvas->setAxisShown(lowest || !comparison_->linked());
        gutter = std::max(gutter, TimeLayout::widestGutter(canvas->source().outline(), canvas->font(), cellWidth));
    }
    gutter = std::min(gutter, std::ceil(cellWidth / 3.0));  // the same limit as in a single timeline
    const double best = comparison_->metric().isMakespan() ? comparison_->metric().typical : 0;
    for (const Pane& pane : panes_) pane.timeline->canvas()->setPaneGutter(gutter, best);
    return cells;
}

std::vector<const TimeCanvas*> PaneGrid::canvases() const {
    std::vector<const TimeCanvas*> all;
    all.reserve(panes_.size());
    for (const Pane& pane : panes_) all.push_back(pane.timeline->canvas());
    return all;
}

void PaneGrid::shareQueueScale() {
    std::vector<ScheduleCanvas*> all;
    all.reserve(panes_.size());
    for (const Pane& pane : panes_) all.push_back(pane.timeline->canvas());
    ScheduleCanvas::shareQueueScale(all);
}

bool PaneGrid::gatherLegend() { return legend_->gather(canvases(), timeline(0)->size(), false); }

void PaneGrid::placePanes() {
    const int room = width() / columns() - 2 * kPaneMargin;
    int headHeight = 0;
    for (const Pane& pane : panes_) headHeight = std::max(headHeight, pane.title->heightForWidth(room) + 4);
    const int foot = legend_->heightForWidth(width());
    setMinimumHeight(rows() * (headHeight + kLeastPaneHeight) + foot + fontMetrics().height() + 9);
    const std::vector<Cell> cells = arrange(rect().adjusted(0, 0, 0, -foot), headHeight);
    for (std::size_t i = 0; i < count(); ++i) {
        panes_[i].title->setGeometry(cells[i].head);
        panes_[i].timeline->setGeometry(cells[i].body);
    }
    legend_->setGeometry(0, height() - foot, width(), foot);
}

void PaneGrid::resizeEvent(QResizeEvent*) {
    placePanes();
    if (gatherLegend()) placePanes();  // rows fold at small sizes
}

void PaneGrid::paintFigure(QPainter& painter, const QRect& target) {
    constexpr int kTitleFlags = int{Qt::AlignVCenter} | int{Qt::TextWordWrap};
    const QRect room(0, 0, target.width() / columns() - 2 * kPaneMargin, 0);
    int headHeight = 0;
    for (std::size_t i = 0; i < count(); ++i)
        headHeight =
            std::max(headHeight, panes_[i].title->fontMetrics().boundingRect(room, kTitleFlags, titleOf(i)).height() + 8);
    for (const Pane& pane : panes_) pane.timeline->finishRendering();
    shareQueueScale();
    PaneLegend legend;
    legend.gather(canvases(), arrange(target, headHeight).front().body.size(), true);
    legend.paintAtFoot(painter, target);
    const std::vector<Cell> cells = arrange(target.adjusted(0, 0, 0, -legend.heightForWidth(target.width())), headHeight);
    for (std::size_t i = 0; i < count(); ++i) {
        painter.save();
        painter.setFont(panes_[i].title->font());
        painter.setPen(Theme::instance().colors().text);
        painter.drawText(cells[i].head, kTitleFlags, titleOf(i));
        painter.restore();
        panes_[i].timeline->paintVector(painter, cells[i].body);
    }
    placePanes();
}

}  // namespace loom
