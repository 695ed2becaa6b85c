#include "app/features/studies/band_chart.h"

#include <algorithm>
#include <cmath>

#include <QKeyEvent>
#include <QPainter>

#include "app/style/theme.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/study/plot_frame.h"

namespace loom {

namespace {

constexpr QMarginsF kBandMargins(14, 10, 18, 6);
constexpr double kLeastHeightForBars = 300;

struct BandLayout {
    PlotFrame frame;  // y is in seconds; column i spans x from i to i + 1
    QRectF bars;      // has no height in a flat figure
    double line = 0, step = 0;

    BandLayout(const QFont& font, const QRectF& box, const BandFigure& figure) : line(QFontMetricsF(font).height()) {
        double low = figure.limit, high = figure.limit;
        for (const BandColumn& column : figure.columns)
            for (const double seconds : column.seconds)
                if (std::isfinite(seconds)) {
                    low = std::min(low, seconds);
                    high = std::max(high, seconds);
                }
        for (const BandAlternative& each : figure.alternatives) low = std::min(low, each.seconds);
        const double margin = std::max((high - low) * 0.1, high * 0.02);
        low = std::max(0.0, low - margin);
        high = std::max(high + margin, figure.limit + 3 * margin);  // room for the limit's label
        const bool withBars = box.height() >= kLeastHeightForBars;
        const double bottom = box.bottom() - 2 * line - 8, barsTop = bottom - (withBars ? box.height() * 0.15 : 0);
        const double top = box.top() + figure.heading.height(font, box.width()) + line + 8;
        const double height = std::max(1.0, barsTop - top - (withBars ? figure.barHeading.height(font, box.width()) + 12 : 0));
        frame = {.area = {box.left(), top, box.width(), height},
                 .x = {0, std::max(1.0, static_cast<double>(figure.columns.size()))},
                 .y = {low, high}};
        frame.y.setTicks(
            ticksOfClockOrDuration(low, high, std::clamp(static_cast<int>(height / (2 * line)), 2, 10), figure.clock));
        frame.reserveLabelColumn(font);
        bars = {frame.area.left(), barsTop, frame.area.width(), bottom - barsTop};
        step = frame.area.width() / frame.x.high;
    }

    [[nodiscard]] double x(double column) const { return frame.xOf(column + 0.5); }
    [[nodiscard]] double y(double seconds) const { return frame.yOf(std::min(seconds, frame.y.high)); }
    [[nodiscard]] QRectF column(int index) const {
        return {QPointF(frame.xOf(index), frame.area.top() - line - 6), QPointF(frame.xOf(index + 1), bars.bottom())};
    }
};

// A box for one line of text around `x`, kept within the plot.
QRectF labelBox(const QPainter& painter, const BandLayout& layout, const QString& text, double x, double top) {
    const double width = std::min(layout.frame.area.width(), QFontMetricsF(painter.font()).horizontalAdvance(text) + 12);
    return {std::max(layout.frame.area.left(), std::min(x - width / 2, layout.frame.area.right() - width)), top, width,
            layout.line + 6};
}

void paintBands(QPainter& painter, const BandLayout& layout, const BandFigure& figure, int marked) {
    const ThemeColors& colors = Theme::instance().colors();
    const int count = static_cast<int>(figure.columns.size());
    const auto at = [&](int column, int quantile) {
        return QPointF(layout.x(column), layout.y(figure.columns[column].seconds[quantile]));
    };
    const auto finishes = [&](int column) { return std::isfinite(figure.columns[column].seconds[2]); };
    for (int first = 0, end = 1; first < count; first = end++) {
        if (!finishes(first)) continue;
        while (figure.joined && end < count && finishes(end)) ++end;
        painter.setPen(Qt::NoPen);
        for (const int band : {0, 1}) {
            QPolygonF outline;
            for (int i = first; i < end; ++i) outline << at(i, band);
            for (int i = end; i-- > first;) outline << at(i, 4 - band);
            const double half = std::min(24.0, layout.step / 4);
            painter.setBrush(withOpacity(colors.accent, (45 + 20 * band) / 255.0));
            painter.drawPolygon(end - first > 1 ? outline : QPolygonF(outline.boundingRect().adjusted(-half, 0, half, 0)));
        }
        painter.setPen(QPen(colors.accent, 2.5));
        for (int i = first + 1; i < end; ++i) painter.drawLine(at(i - 1, 2), at(i, 2));
    }
    painter.setBrush(colors.accent);
    for (int i = 0; i < count; ++i) {
        const double radius = i == marked ? 7.5 : 4.5;
        painter.setPen(QPen(colors.panel, 1.5));
        if (finishes(i))
            painter.drawEllipse(at(i, 2), radius, radius);
        else
            paintIfFits(painter, labelBox(painter, layout, "×", layout.x(i), layout.frame.area.top()), "×", lateColor());
    }
}

void paintTag(QPainter& painter, const QRectF& box, const QString& text, const QColor& color) {
    painter.setPen(color);
    painter.setBrush(Theme::instance().colors().panel);
    painter.drawRoundedRect(box, 4, 4);
    paintIfFits(painter, box, text, color);
}

// Returns the box of its label.
QRectF paintLimit(QPainter& painter, const BandLayout& layout, const BandFigure& figure) {
    const double y = layout.y(figure.limit);
    painter.setPen(QPen(lateColor(), 2, Qt::DashLine));
    painter.drawLine(QPointF(layout.frame.area.left(), y), QPointF(layout.frame.area.right(), y));
    const bool above = figure.columns.back().seconds[2] <= figure.limit;  // keeps the label clear of the medians
    const QRectF label =
        labelBox(painter, layout, figure.limitText, layout.frame.area.right(), above ? y - layout.line - 11 : y + 5);
    paintTag(painter, label, figure.limitText, lateColor());
    return label;
}

// Each is a diamond with its label on the roomier side. A label moves up until it covers none in `taken`.
void paintAlternatives(QPainter& painter, const BandLayout& layout, const BandFigure& figure, QRegion taken) {
    constexpr double kRadius = 7, kGap = 12;
    const QColor color = Theme::instance().colors().text;
    const QRectF& plot = layout.frame.area;
    for (const BandAlternative& each : figure.alternatives) {
        const QPointF at(layout.x(each.column), layout.y(each.seconds)), across(kRadius, 0), down(0, kRadius);
        const double room = std::max(at.x() - plot.left(), plot.right() - at.x()) - 3 * kGap;
        const QString text = QFontMetricsF(painter.font()).elidedText(each.text, Qt::ElideRight, room);
        QRectF label =
            labelBox(painter, layout, text, 0, std::min(at.y() - layout.line / 2 - 3, plot.bottom() - layout.line - 3));
        const bool isRight = at.x() < plot.center().x();
        label.moveLeft(isRight ? at.x() + kGap : at.x() - kGap - label.width());
        while (taken.intersects(label.toRect())) label.translate(0, -4);
        taken += label.toRect();
        paintTag(painter, label, text, color);
        painter.setPen(color);
        painter.setBrush(color);
        painter.drawLine(at, QPointF(isRight ? label.left() : label.right(), label.center().y()));
        painter.drawPolygon(QPolygonF({at - across, at - down, at + across, at + down}));
    }
}

void paintBarsAndTicks(QPainter& painter, const BandLayout& layout, const BandFigure& figure, int marked) {
    const ThemeColors& colors = Theme::instance().colors();
    double tallest = 0, widest = 0;
    for (const BandColumn& column : figure.columns) {
        if (std::isfinite(column.bar)) tallest = std::max(tallest, column.bar);
        widest = std::max(widest, QFontMetricsF(painter.font()).horizontalAdvance(column.tick) + 10);
    }
    const int every = static_cast<int>(std::ceil(widest / layout.step));
    const double base = layout.bars.bottom();
    for (int i = 0; i < std::ssize(figure.columns); ++i) {
        const BandColumn& column = figure.columns[i];
        const double left = layout.column(i).left();
        if (!figure.joined && wrappedHeight(painter.font(), column.tick, layout.step - 4) < 2.5 * layout.line)
            paintWrapped(painter, {left + 2, base + 4, layout.step - 4, 2.5 * layout.line}, column.tick, colors.text,
                         Qt::AlignHCenter);
        else if (figure.joined && (i - std::max(marked, 0)) % every == 0)
            paintIfFits(painter, labelBox(painter, layout, column.tick, layout.x(i), base + 1), column.tick, colors.text);
        if (layout.bars.height() == 0 || !std::isfinite(column.bar) || tallest == 0) continue;
        const double height = column.bar / tallest * (layout.bars.height() - layout.line - 2);
        painter.fillRect(QRectF(left + layout.step * 0.12, base - height, layout.step * 0.76, height),
                         i == marked ? colors.accent : colors.border);
        paintIfFits(painter, {left, base - height - layout.line - 2, layout.step, layout.line}, column.barText, colors.text);
    }
    painter.setPen(colors.edge);
    painter.drawLine(layout.bars.bottomLeft(), layout.bars.bottomRight());
    if (figure.joined)
        paintIfFits(painter, {layout.frame.area.left(), base + layout.line + 7, layout.frame.area.width(), layout.line},
                    figure.axisTitle, colors.mutedText);
}

int sidewaysStep(const QKeyEvent& event) { return event.key() == Qt::Key_Left ? -1 : event.key() == Qt::Key_Right ? 1 : 0; }

}  // namespace

void paintBandFigure(QPainter& painter, const QRectF& box, const BandFigure& figure, int marked) {
    if (figure.columns.empty()) return;
    const ThemeColors& colors = Theme::instance().colors();
    const QFont font = painter.font();
    const BandLayout layout(font, box, figure);
    const QRectF& plot = layout.frame.area;
    figure.heading.paint(painter, box);
    if (!figure.limitText.isEmpty())
        painter.fillRect(QRectF(plot.topLeft(), QPointF(plot.right(), layout.y(figure.limit))), tintOfPanel(lateColor(), 0.06));
    layout.frame.paintAxes(painter, box);
    if (marked >= 0) {
        painter.setPen(colors.accent);
        painter.setBrush(withOpacity(colors.accent, 20 / 255.0));
        painter.drawRoundedRect(layout.column(marked) & plot, 4, 4);
    }
    if (layout.bars.height() > 0) figure.barHeading.paint(painter, {QPointF(box.left(), plot.bottom() + 12), box.bottomRight()});
    paintBarsAndTicks(painter, layout, figure, marked);
    painter.setFont(emphasised(font));
    paintBands(painter, layout, figure, marked);
    const QRectF limitLabel = figure.limitText.isEmpty() ? QRectF() : paintLimit(painter, layout, figure);
    paintAlternatives(painter, layout, figure, limitLabel.toRect());
    if (marked >= 0) {
        const QString& title = figure.columns[marked].title;
        paintIfFits(painter, labelBox(painter, layout, title, layout.x(marked), layout.column(marked).top()), title,
                    colors.accent);
    }
    painter.setFont(font);
}

void BandChart::setFigure(BandFigure figure) {
    figure_ = std::move(figure);
    contentChanged();
}

void BandChart::paintCanvas(QPainter& painter) {
    paintFitted(painter, rect(), font(), {},
                [&](QSizeF size) { paintBandFigure(painter, QRectF({}, size) - kBandMargins, figure_, selectedTwinRow()); });
}

void BandChart::paintVector(QPainter& painter, const QRect& target) {
    paintFitted(painter, target, font(), {420, kLeastHeightForBars + 20},
                [&](QSizeF size) { paintBandFigure(painter, QRectF({}, size) - kBandMargins, figure_, figure_.answer); });
}

QRectF BandChart::twinRect(int row) const { return BandLayout(font(), QRectF(rect()) - kBandMargins, figure_).column(row); }

int BandChart::columnAt(QPointF position) const {
    const QRectF first = twinRect(0);
    const int column = static_cast<int>(std::floor((position.x() - first.left()) / first.width()));
    return position.y() >= first.top() && column >= 0 && column < twinRowCount() ? column : -1;
}

QString BandChart::tipAt(QPointF position) const {
    const int column = columnAt(position);
    return column < 0 ? QString() : figure_.columns[column].tip;
}

QString BandChart::summary() const { return selectedTwinRow() < 0 ? QString() : figure_.columns[selectedTwinRow()].tip; }

void BandChart::doubleClicked(const CanvasPointer& pointer) {
    if (columnAt(pointer.position) < 0) return;
    clicked(pointer);
    openSelected();
}

bool BandChart::openSelected() {
    if (selectedTwinRow() < 0) return false;
    emit selectionOpened();
    return true;
}

bool BandChart::goBack() {
    const int before = selectedTwinRow();
    selectTwinRow(-1);
    return selectedTwinRow() != before;
}

bool BandChart::keepsKey(const QKeyEvent& event) const { return sidewaysStep(event) != 0 || Canvas::keepsKey(event); }

void BandChart::keyPressEvent(QKeyEvent* event) {
    if (sidewaysStep(*event) == 0 || figure_.columns.empty()) return Canvas::keyPressEvent(event);
    selectTwinRow(std::clamp(selectedTwinRow() + sidewaysStep(*event), 0, twinRowCount() - 1));
}

}  // namespace loom
