#include "app/views/timeline/timeline_view.h"

#include <QMetaMethod>
#include <QSplitter>
#include <QVBoxLayout>

#include "app/views/timeline/recorded_pane.h"

namespace loom {

namespace {
constexpr int kHeightForTwo = 260;  // below it the recorded run drops out
}

TimelineView::TimelineView(ViewState* state, QWidget* parent) : QWidget(parent), canvas_(new ScheduleCanvas(state, this)), recorded_(new RecordedPane(state, this)) {
    setObjectName(QStringLiteral("timelineView"));
    setAccessibleName(tr("Timeline"));
    setFocusProxy(canvas_);
    auto* split = new QSplitter(Qt::Vertical);
    split->setObjectName(QStringLiteral("timelineSplit"));
    split->addWidget(canvas_);
    split->addWidget(recorded_);
    split->setChildrenCollapsible(false);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(split);
    canvas_->alignWith(recorded_->canvas());
    recorded_->canvas()->alignWith(canvas_);
    connect(state, &ViewState::recordedChanged, canvas_, &TimeCanvas::refresh);
    connect(canvas_, &TimeCanvas::markMoved, this, &TimelineView::crashMoved);
}

void TimelineView::connectNotify(const QMetaMethod& signal) {
    if (signal == QMetaMethod::fromSignal(&TimelineView::crashMoved)) canvas_->setMarksMovable(true);
}

void TimelineView::resizeEvent(QResizeEvent*) { recorded_->setHasRoom(height() >= kHeightForTwo); }

void TimelineView::finishRendering() {
    canvas_->finishRendering();
    recorded_->finishRendering();
}

void TimelineView::fit() { canvas_->fit(); }

void TimelineView::paintVector(QPainter& painter, const QRect& target) {
    const int lower = canvas_->state()->recorded() && target.height() >= kHeightForTwo ? target.height() * 2 / 5 : 0;
    canvas_->paintVector(painter, target.adjusted(0, 0, 0, -lower));
    if (lower > 0) recorded_->paintVector(painter, target.adjusted(0, target.height() - lower, 0, 0));
}

FigureOptions TimelineView::figureOptions() const {
    FigureOptions options = canvas_->figureOptions();
    if (recorded_->available() && !canvas_->state()->recorded()) options["recorded"] = "off";
    return options;
}

void TimelineView::setFigureOptions(const FigureOptions& options) {
    recorded_->setWanted(options["recorded"] != "off");
    canvas_->setFigureOptions(options);
}

int TimelineView::figureHeight(int width) const {
    const int alone = canvas_->figureHeight(width);
    return canvas_->state()->recorded() ? std::max(alone * 2, kHeightForTwo) : alone;
}

}  // namespace loom
