#include "app/features/streams/stream_view.h"

#include <algorithm>
#include <cmath>

#include <QPainter>
#include <QPainterPath>

#include "app/state/view_state.h"
#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/study/figure_text.h"
#include "core/base/ranges.h"
#include "core/features/streams/stream_job.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

QString briefEventCount(double events) {
    const char* prefix = "";
    for (const char* next : {" k", " M", " G", " T"}) {
        if (events < 1000) break;
        events /= 1000;
        prefix = next;
    }
    return toQString(formatNumber(events, 3) + prefix);
}

QColor backpressureColor(double share) { return tintOfPanel(lateColor(), 0.5 * std::clamp(share, 0.0, 1.0)); }

PlotLegend::Entry streamLegendPatch(const QString& text, const QColor& color) {
    return {text, [color](QPainter& on, const QRectF& mark) {
                on.fillRect(QRectF(mark.left(), mark.center().y() - 5, mark.width(), 10), color);
            }};
}

}  // namespace

StreamView::StreamView(ViewState* state) : state_(state) {
    setAccessibleName(tr("Operators and lag"));
    setMinimumSize(320, 200);
    connect(state, &ViewState::runChanged, this, &StreamView::takeRun);
    connect(state, &ViewState::runGrew, this, &StreamView::readRecords);
    connect(state, &ViewState::cursorChanged, this, &StreamView::readRecords);
    takeRun();
}

void StreamView::takeRun() {
    const SystemJob* job = state_->run() ? state_->run()->scenario->job.get() : nullptr;
    job_ = job != nullptr && job->has<StreamJob>() ? *job->get<StreamJob>() : nullptr;
    places_.assign(job_ ? job_->operators.size() : 0, {});
    history_ = StreamHistory(places_.size());
    means_ = {};
    recordsRead_ = 0;
    std::vector<std::size_t> layers(places_.size());
    std::vector<int> sizes(places_.size());
    grid_ = {1, 1};
    for (std::size_t o = 0; o < places_.size(); ++o) {
        for (const std::uint32_t input : job_->operators[o].upstream) layers[o] = std::max(layers[o], layers[input] + 1);
        places_[o] = {static_cast<double>(layers[o]) + 0.5, sizes[layers[o]]++ + 0.5};
        grid_ = grid_.expandedTo({static_cast<int>(layers[o]) + 1, sizes[layers[o]]});
    }
    for (std::size_t o = 0; o < places_.size(); ++o)
        places_[o] = {places_[o].x() / grid_.width(), places_[o].y() / sizes[layers[o]]};
    readRecords();
    contentChanged();
}

void StreamView::readRecords() {
    if (!job_) return;
    const Trace& trace = *state_->run()->trace;
    for (const std::size_t count = trace.size(); recordsRead_ < count; ++recordsRead_)
        history_.read(recordsRead_, trace[recordsRead_]);
    if (means_.operators.empty() || means_.time != history_.latest.time) {
        means_ = history_.latest;
        for (std::size_t o = 0; o < places_.size(); ++o) means_.operators[o] = history_.meanOf(o);
    }
    contentChanged();
}

// A sample describes the time before it.
const StreamSample& StreamView::shown() const {
    const auto next = ranges::upper_bound(history_.samples, state_->cursor().seconds(), {}, &StreamSample::time);
    return next != history_.samples.end() ? *next : means_;
}

// The charts stand side by side where the view is too low for both.
StreamView::Areas StreamView::areasOf(const QRectF& whole) const {
    const QRectF box = whole.adjusted(12, 6, -12, -4);
    const double line = fontMetrics().height();
    const QRectF graph(box.left(), box.top() + line + 4, box.width(),
                       std::min(0.5 * box.height(), (5 * grid_.height() + 1) * line));
    QRectF chart(graph.bottomLeft(), box.bottomRight());
    const QPointF step = chart.height() > 14 * line ? QPointF(0, chart.height() / 2) : QPointF(chart.width() / 2 + 6, 0);
    chart.setBottomRight(chart.bottomRight() - step);
    return {{box.topLeft(), graph.topRight()}, graph, chart, chart.translated(step)};
}

QRectF StreamView::boxOf(std::size_t op, const QRectF& graph) const {
    const double line = fontMetrics().height();
    QRectF box(0, 0, std::min(10 * line, 0.84 * graph.width() / grid_.width()),
               std::min(3 * line + 16, 0.88 * graph.height() / grid_.height()));
    box.moveCenter(graph.topLeft() + QPointF(places_[op].x() * graph.width(), places_[op].y() * graph.height()));
    return box;
}

PlotFrame StreamView::frameOf(const QRectF& chart) const {
    const double line = fontMetrics().height();
    return {.area = chart.adjusted(3.5 * line, 1.7 * line, -4, -line - 6), .x = {.high = std::max(history_.latest.time, 1e-9)}};
}

void StreamView::paintVector(QPainter& painter, const QRect& target) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.fillRect(target, colors.panel);
    if (history_.samples.empty()) return;
    const Areas areas = areasOf(target);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(font());
    PlotLegend legend{{streamLegendPatch(tr("Backpressure"), backpressureColor(1)),
                       streamLegendPatch(tr("Utilisation of the busiest subtask"), colors.accent)}};
    if (&shown() == &means_) legend.entries.push_back(streamLegendPatch(tr("Means over the run"), Qt::transparent));
    legend.paint(painter, areas.heading.adjusted(0, 0, 0, -8));
    paintEdges(painter, areas.graph);
    for (std::size_t o = 0; o < places_.size(); ++o) paintOperator(painter, o, boxOf(o, areas.graph));
    paintChart(painter, areas.rates,
               {{StreamingGauge::throughput, tr("Events read per second"), QPen(colors.accent, 2)},
                {StreamingGauge::inputRate, tr("Arriving"), QPen(colors.text, 1.2, Qt::DashLine)}});
    paintChart(painter, areas.lag, {{StreamingGauge::lag, summary(), QPen(lateColor(), 2)}});
    painter.restore();
}

void StreamView::paintEdges(QPainter& painter, const QRectF& graph) const {
    const QColor color = Theme::instance().colors().mutedText;
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    for (std::size_t o = 0; o < places_.size(); ++o)
        for (const std::uint32_t input : job_->operators[o].upstream) {
            const QRectF sender = boxOf(input, graph), receiver = boxOf(o, graph);
            const QPointF from(sender.right(), sender.center().y()), to(receiver.left() - 6, receiver.center().y());
            // An edge that skips a layer bends around the operators there.
            const double bend = to.x() - from.x() > graph.width() / grid_.width() ? sender.height() : 0;
            const double reach = bend > 0 ? 8 : (to.x() - from.x()) / 2;
            QPainterPath path(from);
            path.cubicTo(from + QPointF(reach, bend), to + QPointF(-reach, bend), to);
            painter.strokePath(path, QPen(color, 1.3));
            painter.drawPolygon(QPolygonF{to + QPointF(6, 0), to + QPointF(-1, -4), to + QPointF(-1, 4)});
        }
}

void StreamView::paintOperator(QPainter& painter, std::size_t op, const QRectF& box) const {
    const ThemeColors& colors = Theme::instance().colors();
    const OperatorSample& sample = shown().operators[op];
    const bool isBottleneck = sample.busiest > 0.995;
    painter.setPen(isBottleneck ? QPen(colors.accent, 2.5) : QPen(colors.mutedText, 1));
    painter.setBrush(backpressureColor(sample.backpressure));
    painter.drawRoundedRect(box, 5, 5);
    QRectF bar(box.left() + 0.05 * box.width(), box.bottom() - 8, 0.9 * box.width(), 4);
    painter.fillRect(bar, colors.grid);
    QRectF row(bar.left(), box.top() + 3, bar.width(), fontMetrics().height());
    bar.setWidth(bar.width() * std::clamp(sample.busiest, 0.0, 1.0));
    painter.fillRect(bar, colors.accent);
    const QString status = isBottleneck                  ? tr("bottleneck")
                           : sample.backpressure > 0.005 ? tr("%1 blocked").arg(percentText(100 * sample.backpressure, 0))
                                                         : tr("%1 busy").arg(percentText(100 * sample.busiest, 0));
    painter.setPen(colors.text);
    painter.setFont(emphasised(font()));
    for (const QString& text :
         {toQString(state_->aliases().nameOf(job_->operators[op].name) + " ×" + formatNumber(sample.parallelism, 2)), status,
          QString(briefEventCount(sample.rate) + QStringLiteral("/s"))}) {
        if (row.bottom() <= bar.top() + 2)
            painter.drawText(row, Qt::AlignCenter, painter.fontMetrics().elidedText(text, Qt::ElideMiddle, qRound(row.width())));
        row.translate(0, row.height());
        painter.setFont(font());
    }
}

void StreamView::paintChart(QPainter& painter, const QRectF& chart, const std::vector<Curve>& curves) const {
    const ThemeColors& colors = Theme::instance().colors();
    PlotFrame frame = frameOf(chart);
    if (!frame.area.isValid()) return;
    PlotLegend legend{.markWidth = 18};
    for (const Curve& curve : curves) {
        for (const StreamSample& sample : history_.samples)
            frame.y.high = std::max(frame.y.high, std::min(sample[curve.gauge], 1e18));
        legend.entries.push_back({curve.name, [&curve](QPainter& on, const QRectF& mark) {
                                      on.setPen(curve.pen);
                                      on.drawLine(QLineF(mark.left(), mark.center().y(), mark.right(), mark.center().y()));
                                  }});
    }
    const bool isLag = curves.front().gauge == StreamingGauge::lag;
    const QColor restarting = withOpacity(colors.mutedText, 0.3);
    if (isLag && !history_.restarts.empty()) legend.entries.push_back(streamLegendPatch(tr("Restart"), restarting));
    legend.paint(painter, {chart.topLeft(), QSizeF(chart.width(), 1)});
    const double step = roundTickStep(frame.y.high / std::clamp(frame.area.height() / 24, 1.0, 4.0));
    frame.y.roundEnds(step);
    frame.y.setTicks(step, briefEventCount);
    frame.x.setTicks(timeTicks(Time::zero(), Time::fromSeconds(frame.x.high), std::max(2, qRound(frame.area.width() / 80))));
    frame.paintAxes(painter, chart);
    for (const StreamRestart& each : history_.restarts)
        painter.fillRect(
            QRectF(frame.at(each.stopped, frame.y.high), frame.at(std::min(each.resumed, frame.x.high), 0)).adjusted(-1, 0, 1, 0),
            restarting);
    for (const Curve& curve : curves) {
        QPolygonF points;
        for (const StreamSample& sample : history_.samples)
            if (sample.time > 0) points << frame.at(sample.time, sample[curve.gauge]);
        painter.setPen(curve.pen);
        painter.drawPolyline(points);
    }
    const double cursor = std::min(state_->cursor().seconds(), frame.x.high);
    painter.setPen(QPen(colors.text, 1));
    painter.drawLine(frame.at(cursor, 0), frame.at(cursor, frame.y.high));
}

bool StreamView::pressed(const CanvasPointer& pointer) {
    if (pointer.position.y() < areasOf(rect()).rates.top()) return false;
    dragMoved(pointer);
    return true;
}

void StreamView::dragMoved(const CanvasPointer& pointer) {
    const Areas areas = areasOf(rect());
    const PlotFrame frame = frameOf(areas.lag.contains(pointer.origin) ? areas.lag : areas.rates);
    state_->setCursor(
        Time::fromSeconds(frame.x.high * std::min(1.0, (pointer.position.x() - frame.area.left()) / frame.area.width())));
}

QString StreamView::summary() const {
    if (&shown() == &means_) return tr("Lag: up to %1 events").arg(briefEventCount(means_[StreamingGauge::maxLag]));
    if (shown()[StreamingGauge::latency] == 0) return tr("Lag: %1 events").arg(briefEventCount(shown()[StreamingGauge::lag]));
    return tr("Lag: %1 events; latency: %2")
        .arg(briefEventCount(shown()[StreamingGauge::lag]), secondsText(shown()[StreamingGauge::latency]));
}

QString StreamView::tipAt(QPointF position) const {
    const QList<TwinColumn> columns = twinColumns();
    QStringList lines;
    for (int row = 0; row < twinRowCount(); ++row)
        for (int column = 0; column < columns.size() && twinRect(row).contains(position); ++column)
            lines << labelled(columns[column].title, twinCell(row, column).text);
    return lines.join(u'\n');
}

// After the name, in the order of kOperatorSampleMembers.
QList<TwinColumn> StreamView::twinColumns() const {
    return {{tr("Operator")},
            {tr("Parallelism")},
            {tr("Events per second"), "1/s"},
            {tr("Utilisation")},
            {tr("Utilisation of the busiest subtask")},
            {tr("Backpressure")},
            {tr("Events waiting")}};
}

TwinCell StreamView::twinCell(int row, int column) const {
    const auto op = static_cast<std::size_t>(row);
    if (column == 0) return {state_->nameOf(job_->operators[op].name)};
    const double value = shown().operators[op].*kOperatorSampleMembers[column - 1];
    const bool isShare = column >= 3 && column <= 5;
    return {isShare ? percentText(100 * value, 0) : toQString(formatNumber(value, 3)), value};
}

}  // namespace loom
