#include "app/features/panels/charts_panel.h"

#include <algorithm>
#include <cmath>

#include <QPainter>

#include "app/session/studio/studio.h"
#include "app/style/theme.h"
#include "app/views/canvas/time_range.h"
#include "app/views/study/figure_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/results/bill/bill_text.h"

namespace loom {

namespace {

constexpr int kValueGutter = 70;

double stepValue(const Series& series, Time time) {
    if (series.time.empty() || time > Time::fromSeconds(series.time.back())) return 0;
    const auto after = ranges::upper_bound(series.time, time, {}, Time::fromSeconds);
    return after == series.time.begin() ? 0 : series.value[after - series.time.begin() - 1];
}

// From the base line to the base line, cut off at the sides of `box`.
QPolygonF stepOutline(const Series& series, const TimeScale& scale, const QRectF& box, double top) {
    QPolygonF outline;
    const auto heightOf = [&](std::size_t step) { return box.bottom() - std::min(1.0, series.value[step] / top) * box.height(); };
    double y = box.bottom();
    for (std::size_t i = 0; i + 1 < series.time.size(); ++i) {
        const double from = scale.x(Time::fromSeconds(series.time[i])), to = scale.x(Time::fromSeconds(series.time[i + 1]));
        if (to < box.left() || from > box.right()) continue;
        if (outline.isEmpty()) outline << QPointF(std::max(from, box.left()), y);
        if (outline.size() > 2 && to - outline[outline.size() - 2].x() < 1) {  // steps within a pixel are one, the highest
            y = std::min(y, heightOf(i));
            outline[outline.size() - 2].setY(y);
            outline.last() = {std::min(to, box.right()), y};
            continue;
        }
        y = heightOf(i);
        outline << QPointF(std::max(from, box.left()), y) << QPointF(std::min(to, box.right()), y);
    }
    if (!outline.isEmpty()) outline << QPointF(outline.last().x(), box.bottom());
    return outline;
}

}  // namespace

ChartsPanel::ChartsPanel(Studio* studio, QWidget* parent) : Canvas(parent), studio_(studio) {
    setAccessibleName(tr("Throughput and utilisation over time"));
    setMinimumSize(160, 100);
    setZoomable(true);
    connect(studio_, &Studio::digestChanged, this, &ChartsPanel::followDigest);
    connect(&studio_->view(), &ViewState::cursorChanged, this, &ChartsPanel::contentChanged);
    connect(&studio_->view(), &ViewState::rangeChanged, this, &ChartsPanel::contentChanged);
    followDigest();
}

void ChartsPanel::setQueueShown(bool shown) {
    setPlots({shown ? Plot::queue : Plot::throughput, Plot::utilisation});
    setAccessibleName(listed({titleOf(0), titleOf(1)}));
}

void ChartsPanel::setPlots(const QList<Plot>& plots) {
    plots_ = plots;
    followDigest();
}

const Series& ChartsPanel::plottedSeries(const DigestPtr& digest, int plot) const {
    static const Series none;
    if (!digest) return none;
    // Money of another currency is not comparable.
    if (const DigestPtr own = studio_->digest(); plots_[plot] == Plot::money && own && own->currency != digest->currency) return none;
    const BillCurves& bill = digest->curves;
    const Series* byPlot[] = {&digest->throughput, &digest->ready, &digest->utilisation, &bill.nodes, &bill.money, &bill.power, &bill.carbon};
    return *byPlot[static_cast<int>(plots_[plot])];
}

QString ChartsPanel::titleOf(int plot) const {
    const QStringList titles{tr("Tasks per second"), tr("Waiting tasks"), tr("Busy cores"), tr("Nodes up"), tr("Money spent"), tr("Power"), tr("CO2e so far")};
    return titles[static_cast<int>(plots_[plot])];
}

QString ChartsPanel::plottedText(double value, int plot) const {
    switch (plots_[plot]) {
        case Plot::utilisation: return percentText(value * 100, 0);
        case Plot::money: return toQString(formatAmount(value));
        case Plot::power: return toQString(formatPower(value));
        case Plot::carbon: return toQString(formatCarbon(value)).section(' ', 0, 1);  // the title says of what
        default: return toQString(formatNumber(value, 3));
    }
}

// A round value that neither run exceeds.
double ChartsPanel::topOf(int plot) const {
    double top = 0;
    for (const DigestPtr& digest : {studio_->digest(), studio_->display().baselineDigest()})
        for (const double value : plottedSeries(digest, plot).value) top = std::max(top, value);
    if (plots_[plot] == Plot::utilisation || !(top > 0)) return 1;
    const double power = std::pow(10, std::floor(std::log10(top)));
    return std::ceil(top / power) * power;
}

void ChartsPanel::followDigest() {
    steps_.clear();
    const DigestPtr digest = studio_->digest();
    for (int plot = 0; plot < plots_.size(); ++plot)
        for (const double seconds : plottedSeries(digest, plot).time) steps_.push_back(Time::fromSeconds(seconds));
    stableSort(steps_);
    steps_.erase(std::unique(steps_.begin(), steps_.end()), steps_.end());
    contentChanged();
}

QRect ChartsPanel::plotBox(int plot, const QRect& target) const {
    const int count = plots_.contains(Plot::queue) ? 1 : static_cast<int>(plots_.size());
    if (plot >= count) return {};
    const QRect area = plotArea(target);
    const int rows = count == 1 || area.width() > 3 * area.height() ? 1 : 2, columns = (count + rows - 1) / rows;
    const QSize cell(area.width() / columns, area.height() / rows);
    const QPoint corner = area.topLeft() + QPoint(plot % columns * cell.width(), plot / columns * cell.height());
    return QRect(corner, cell).adjusted(kValueGutter, fontMetrics().height() + 12, -kTimelineMargin, -kTimeAxisHeight - 2);
}

TimeScale ChartsPanel::scaleOf(const QRect& box) const {
    return {studio_->view().rangeBegin(), studio_->view().rangeEnd(), QRectF(box).left(), QRectF(box).right()};
}

Time ChartsPanel::timeAt(QPointF position) const {
    QRect box = plotBox(0, rect());
    for (int plot = 1; plot < plots_.size(); ++plot)
        if (const QRect next = plotBox(plot, rect()); next.isValid() && position.x() >= next.left() - kValueGutter && next.left() > box.left()) box = next;
    const TimeScale scale = scaleOf(box);
    return scale.time(std::max(scale.left, std::min(position.x(), scale.right)));
}

void ChartsPanel::paintPlot(QPainter& painter, int plot, const QRect& box) const {
    const ThemeColors& colors = Theme::instance().colors();
    const DigestPtr now = studio_->digest(), before = studio_->display().baselineDigest();
    const double line = fontMetrics().height();
    const double top = topOf(plot);
    const QString title = titleOf(plot);
    const QRectF head(box.left(), box.top() - line - 6, box.width(), line);
    painter.setFont(emphasised(font()));
    paintIfFits(painter, head, title, colors.text, Qt::AlignLeft);
    const double taken = QFontMetricsF(painter.font()).horizontalAdvance(title) + 10;
    painter.setFont(font());
    if (before) paintIfFits(painter, head.adjusted(taken, 0, 0, 0), tr("dashed: baseline"), colors.mutedText, Qt::AlignLeft);
    for (const double part : {0.0, 0.5, 1.0}) {
        const double y = box.top() + (1 - part) * box.height();
        painter.setPen(colors.grid);
        painter.drawLine(QPointF(box.left(), y), QPointF(box.right(), y));
        paintIfFits(painter, QRectF(box.left() - kValueGutter, y - line / 2, kValueGutter - 6, line), plottedText(part * top, plot), colors.mutedText, Qt::AlignRight);
    }
    QColor color = plot % 2 == 0 ? Theme::instance().style(TaskState::done).fill : colors.accent;
    painter.setPen(color);
    color.setAlpha(36);
    painter.setBrush(color);
    painter.drawPolygon(stepOutline(plottedSeries(now, plot), scaleOf(box), box, top));
    painter.setPen(QPen(colors.ghost, 1, Qt::DashLine));
    painter.drawPolyline(stepOutline(plottedSeries(before, plot), scaleOf(box), box, top));
    paintTimeAxis(painter, scaleOf(box), {box.left(), box.bottom() + 1, box.width(), kTimeAxisHeight});
}

void ChartsPanel::paintVector(QPainter& painter, const QRect& target) {
    painter.save();
    painter.fillRect(target, Theme::instance().colors().panel);
    for (int plot = 0; plot < plots_.size(); ++plot)
        if (const QRect box = plotBox(plot, target); box.isValid()) paintPlot(painter, plot, box);
    painter.restore();
}

void ChartsPanel::paintCanvas(QPainter& painter) {
    paintVector(painter, rect());
    painter.setPen(Theme::instance().colors().accent);
    for (int plot = 0; plot < plots_.size(); ++plot) {
        const QRect box = plotBox(plot, rect());
        if (!box.isValid()) continue;
        const double x = scaleOf(box).x(studio_->view().cursor());
        if (x >= box.left() && x <= box.right() + 1) painter.drawLine(QPointF(x, box.top()), QPointF(x, box.bottom()));
    }
}

QString ChartsPanel::valuesAt(Time time) const {
    const DigestPtr digest = studio_->digest();
    const auto value = [&](int plot) { return plottedText(stepValue(plottedSeries(digest, plot), time), plot); };
    if (!digest || plots_.isEmpty()) return {};
    if (plots_[0] == Plot::queue) return tr("At %1: %2 tasks wait, %3 of the cores busy").arg(momentText(time), value(0), value(1));
    if (plots_[0] == Plot::throughput) return tr("At %1: %2 tasks per second, %3 of the cores busy").arg(momentText(time), value(0), value(1));
    QStringList values{momentText(time)};
    for (int plot = 0; plot < plots_.size(); ++plot) values << titleOf(plot) + ' ' + value(plot);
    return values.join(QStringLiteral(" · "));
}

QString ChartsPanel::tipAt(QPointF position) const { return plots_.isEmpty() ? QString() : valuesAt(timeAt(position)); }
QString ChartsPanel::summary() const { return valuesAt(studio_->view().cursor()); }
void ChartsPanel::clicked(const CanvasPointer& pointer) {
    if (!plots_.isEmpty() && pointer.position.x() >= plotArea(rect()).left()) studio_->view().setCursor(timeAt(pointer.position));
}
void ChartsPanel::zoomAt(QPointF position, double factor) {
    if (!plots_.isEmpty()) zoomRange(studio_->view(), 1 / factor, timeAt(position));
}
void ChartsPanel::pan(QPointF pixels) { panRange(studio_->view(), -pixels.x() / std::max(1, plotBox(0, rect()).width())); }
void ChartsPanel::fit() { studio_->view().fitRange(); }

QList<TwinColumn> ChartsPanel::twinColumns() const {
    const DigestPtr digest = studio_->digest();
    QList<TwinColumn> columns{{tr("Time"), "s"}};
    for (int plot = 0; plot < plots_.size(); ++plot) {
        const Plot what = plots_[plot];
        columns << TwinColumn{titleOf(plot), toQString(what == Plot::money && digest ? digest->currency : what == Plot::power ? "W" : what == Plot::carbon ? "g" : "")};
    }
    return columns;
}

TwinCell ChartsPanel::twinCell(int row, int column) const {
    if (column == 0) return {momentText(steps_[row]), steps_[row].seconds()};
    const double value = stepValue(plottedSeries(studio_->digest(), column - 1), steps_[row]);
    return {plottedText(value, column - 1), value};
}

int ChartsPanel::selectedTwinRow() const { return static_cast<int>(ranges::upper_bound(steps_, studio_->view().cursor()) - steps_.begin()) - 1; }

void ChartsPanel::selectTwinRow(int row) {
    if (row >= 0 && row < twinRowCount()) studio_->view().setCursor(steps_[row]);
}

}  // namespace loom
