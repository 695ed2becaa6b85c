#include "app/views/timeline/gantt_view.h"

#include <cmath>

#include <QPainter>

#include "app/theme.h"
#include "app/views/canvas/time_range.h"

namespace loom {

GanttView::GanttView(ViewState* state, QWidget* parent)
    : QWidget(parent), state_(state), reading_(kSlice, [this](std::size_t records) {
          update();
          return model_->update(records);
      }) {
    setObjectName(QStringLiteral("ganttView"));
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("One row for each slot of each node, one bar for each attempt of a task"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    connect(state_, &ViewState::runChanged, this, &GanttView::onRunChanged);
    connect(state_, &ViewState::runGrew, this, &GanttView::onGrowth);
    for (const auto signal : {&ViewState::cursorChanged, &ViewState::rangeChanged, &ViewState::selectionChanged,
                              &ViewState::hoverChanged, &ViewState::ghostChanged}) {
        connect(state_, signal, this, qOverload<>(&QWidget::update));
    }
    connect(&Theme::instance(), &Theme::changed, this, [this] {
        layOutRows();  // the legend comes and goes with the colours
        update();
    });
    onRunChanged();
}

GanttView::~GanttView() = default;

void GanttView::onRunChanged() {
    reading_.stop();  // of the run before
    revealed_ = NodeId::none();
    notes_.reset();
    model_ = state_->run() ? std::make_unique<GanttModel>(state_->run()) : nullptr;
    if (model_) reading_.start();
    knownEnd_ = state_->end();
    layOutRows();
    update();
}

// While a run is written the range follows it, unless a person looks at a part of it.
void GanttView::onGrowth() {
    if (!model_) return;
    reading_.start();
    if (state_->rangeBegin() == Time::zero() && state_->rangeEnd() >= knownEnd_) state_->fitRange();
    knownEnd_ = state_->end();
    update();
}

void GanttView::setAxisShown(bool shown) {
    axisHeight_ = shown ? kTimeAxisHeight : 0;
    layOutRows();
    update();
}

QRect GanttView::axisArea() const { return QRect(0, height() - axisHeight_, width(), axisHeight_); }

TimeScale GanttView::scale(double ratio) const {
    TimeScale scale = timelineScale(state_->rangeBegin(), state_->rangeEnd(), width());
    scale.left *= ratio;
    scale.right *= ratio;
    return scale;
}

void GanttView::layOutRows() {
    const double ratio = devicePixelRatioF();
    if (model_) {
        notes_.emplace(*model_, colorBy(), height() * 3 / 8);
        const Platform& platform = *model_->run()->scenario->platform;
        const int page = static_cast<int>(pageHeight() * ratio);
        geometry_ = laneHeight_ > 0
                        ? GanttGeometry::withLane(platform, laneHeight_)
                        : GanttGeometry::fitting(platform, page, static_cast<int>(6 * ratio), static_cast<int>(30 * ratio));
        // Jobs over several nodes and shares of workloads are only understood with all rows in sight.
        const Scenario& scenario = *model_->run()->scenario;
        if (laneHeight_ == 0 && geometry_.contentHeight > page && (notes_->height() > 0 || !scenario.graph->distinctTerms().empty())) {
            const GanttGeometry thin = GanttGeometry::fitting(platform, page, static_cast<int>(2 * ratio), geometry_.laneHeight);
            if (thin.contentHeight <= page) geometry_ = thin;
        }
    } else {
        geometry_ = {};
    }
    scroll_ = std::clamp(scroll_, 0, scrollRange());
    showRevealed();
    emit geometryChanged();
}

int GanttView::pageHeight() const { return std::max(1, height() - axisHeight_ - (notes_ ? notes_->height() : 0)); }
int GanttView::scrollRange() const {
    return std::max(0, geometry_.contentHeight - static_cast<int>(pageHeight() * devicePixelRatioF()));
}

void GanttView::setScroll(int pixels) {
    revealed_ = NodeId::none();
    scrollTo(pixels);
}

void GanttView::scrollTo(int pixels) {
    pixels = std::clamp(pixels, 0, scrollRange());
    if (pixels == scroll_) return;
    scroll_ = pixels;
    emit geometryChanged();
    update();
}

void GanttView::reveal(NodeId node) {
    revealed_ = node;
    showRevealed();
}

void GanttView::showRevealed() {
    if (!model_ || !revealed_.valid() || geometry_.bandTop[revealed_.index()] < 0) return;
    const int top = geometry_.bandTop[revealed_.index()];
    const int bottom = top + geometry_.bandHeight(model_->run()->scenario->platform->lanes(revealed_));
    const int page = static_cast<int>(pageHeight() * devicePixelRatioF());
    if (bottom > scroll_ + page) scrollTo(bottom - page);
    if (top < scroll_) scrollTo(top);
}

void GanttView::changeLaneHeight(int steps) {
    const double ratio = devicePixelRatioF();
    laneHeight_ =
        std::clamp(geometry_.laneHeight + steps * std::max(1, geometry_.laneHeight / 8), 1, static_cast<int>(60 * ratio));
    layOutRows();
    update();
}

void GanttView::zoomBy(double factor, Time around) {
    if (model_) zoomRange(*state_, factor, around);
}

void GanttView::panBy(double fraction) { panRange(*state_, fraction); }

void GanttView::fit() {
    laneHeight_ = 0;
    layOutRows();
    state_->fitRange();
    update();
}

void GanttView::resizeEvent(QResizeEvent*) { layOutRows(); }

void GanttView::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    if (!model_) {
        paintEmpty(painter);
        return;
    }
    const double ratio = devicePixelRatioF();
    const QSize pixels = size() * ratio;
    if (frame_.size() != pixels) frame_ = QImage(pixels, QImage::Format_RGB32);
    frame_.setDevicePixelRatio(1);
    const ThemeColors& colors = Theme::instance().colors();
    frame_.fill(colors.panel.rgb());
    GanttFrame view;
    view.scale = scale(ratio);
    view.bottom = static_cast<int>(pageHeight() * ratio);
    view.scroll = scroll_;
    view.cursor = state_->cursor();
    view.labelWidth = static_cast<int>(18 * ratio);
    view.colorBy = colorBy();
    std::vector<PaintedBar> wide;
    bars_.paint(frame_, *model_, geometry_, view, colors, wide);
    frame_.setDevicePixelRatio(ratio);
    paintFrame(painter, rect(), frame_, colors.panel);
    const QRect area(0, 0, width(), pageHeight());
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(area);
    paintBarTexts(painter, wide, ratio);
    paintSaves(painter, scale(1), ratio);
    paintRings(painter, scale(1), ratio);
    paintCopyLines(painter, wide);
    paintGutter(painter, scroll_, geometry_, area, ratio);
    painter.setClipping(false);
    if (axisHeight_ > 0) paintTimeAxis(painter, scale(1), axisArea());
    notes_->paint(painter, scale(1), pageHeight(), font());
    paintMarks(painter, scale(1), area.adjusted(0, 0, 0, notes_->height()));
    paintReading(painter, area);
    if (hasFocus()) {
        painter.setRenderHint(QPainter::Antialiasing, false);
        painter.setPen(QPen(colors.accent, 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }
}

QPointF GanttView::position(NodeId node, std::uint32_t lane, Time time) const {
    const double y = (geometry_.laneTop(node, lane) + geometry_.laneHeight / 2 - scroll_) / devicePixelRatioF();
    return {scale(1).x(time), y};
}

}  // namespace loom
