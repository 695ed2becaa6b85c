#include "app/features/crowd/accuracy_chart.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include <QPainter>
#include <QPainterPath>

#include "app/features/crowd/crowd_text.h"
#include "app/style/theme.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr double kRunRing = 8;  // radius in pixels

QRectF squareAround(QPointF centre, double radius) { return {centre - QPointF(radius, radius), QSizeF(2 * radius, 2 * radius)}; }

// Candidate label positions above and below a point, the nearest first.
std::vector<QRectF> labelPlacesAround(QPointF point, QSizeF size) {
    std::vector<QRectF> places;
    for (const double gap : {10.0, 24.0})
        for (const double down : {gap, -gap - size.height()})
            for (const double across : {6.0, -size.width() / 2, -size.width() - 6})
                places.emplace_back(point + QPointF(across, down), size);
    return places;
}

}  // namespace

double valueOfPoint(const FrontierPoint& point) {
    const Result<double> value = parseQuantity(point.value, Dimension::number);
    return value ? *value : std::numeric_limits<double>::quiet_NaN();
}

AccuracyChart::AccuracyChart(AccuracyFigure figure, const QFont& font, const QRectF& box)
    : figure_(std::move(figure)),
      isByCost_(!figure_.frontier->model.empty() &&
                ranges::any_of(figure_.frontier->points, [](const FrontierPoint& point) { return point.cost.mean > 0; })),
      font_(font),
      detail_(detailFontOf(font)),
      box_(box) {
    const Frontier& frontier = *figure_.frontier;
    heading_.title = isByCost_ ? tr("What accuracy costs") : tr("Accuracy by number of answers");
    key_.entries = {{CrowdMark::point, isByCost_ ? tr("threshold · finish time") : tr("cost · finish time")}};
    if (frontier.repeat > 1) heading_.note = tr("means of %1 seeds").arg(frontier.repeat);
    if (figure_.run) key_.entries.push_back({CrowdMark::thisRun, tr("this run")});
    if (ranges::any_of(frontier.points, [this](const FrontierPoint& point) { return std::isfinite(formulaOf(point)); }))
        key_.entries.push_back({CrowdMark::formula, frontier.parameter == "answers" ? tr("Condorcet's formula") : tr("formula")});
    const QFontMetricsF metrics(detail_);
    frame_.area = box.adjusted(0, heading_.height(font, box.width()) + key_.height(detail_, box.width()) + metrics.height(), -10,
                               -2 * metrics.height() - 8);
    fitAxes();
}

void AccuracyChart::fitAxes() {
    double left = isByCost_ ? 0 : std::numeric_limits<double>::max(), right = 0, worst = 1, best = 0;
    const auto reach = [&](double value, double accuracy) {
        if (!std::isfinite(value) || !std::isfinite(accuracy)) return;
        left = std::min(left, value);
        right = std::max(right, value);
        worst = std::min(worst, std::max(0.0, accuracy));
        best = std::max(best, std::min(1.0, accuracy));
    };
    for (const FrontierPoint& point : figure_.frontier->points) {
        const FrontierEstimate& accuracy = point.accuracy;
        for (const double each : {accuracy.mean - accuracy.half95, accuracy.mean + accuracy.half95, formulaOf(point)})
            reach(xOf(point), each);
    }
    if (figure_.run) reach(isByCost_ ? figure_.run->cost : figure_.run->value, figure_.run->accuracy);
    const double line = QFontMetricsF(detail_).height();
    PlotAxis &x = frame_.x, &y = frame_.y;
    const auto roundAxis = [](PlotAxis& axis, double steps, double leastStep) {
        const double step = roundTickStep(std::max(leastStep, (axis.high - axis.low) / std::clamp(steps, 2.0, 8.0)));
        axis.roundEnds(step);
        return step;
    };
    y = {std::min(worst, best), best};
    const double rise = roundAxis(y, frame_.area.height() / (2.2 * line), 0.001);
    y.setTicks(rise, [rise](double accuracy) { return CrowdText::share(accuracy, rise < 0.009 ? 1 : 0); });
    frame_.reserveLabelColumn(detail_);
    const QString cost = figure_.currency.empty() ? tr("Cost") : tr("Cost in %1").arg(toQString(figure_.currency));
    x = {.low = std::min(left, right), .high = right, .title = isByCost_ ? cost : figure_.parameter};
    x.setTicks(roundAxis(x, frame_.area.width() / (3.5 * line), isByCost_ || right <= 1 ? 0.01 : 1),
               [](double value) { return toQString(formatNumber(value, 6)); });
}

// The formulas assume equally hard items, which does not hold for the items that a model passes to people.
double AccuracyChart::formulaOf(const FrontierPoint& point) const {
    return figure_.frontier->model.empty() ? point.accuracy.formula : std::numeric_limits<double>::quiet_NaN();
}

QPointF AccuracyChart::at(double x, double accuracy) const { return frame_.at(x, std::clamp(accuracy, 0.0, 1.0)); }

std::optional<QPointF> AccuracyChart::placeOf(const FrontierPoint& point) const {
    if (!std::isfinite(xOf(point)) || !std::isfinite(point.accuracy.mean)) return std::nullopt;
    return at(xOf(point), point.accuracy.mean);
}

std::optional<QPointF> AccuracyChart::placeOfRun() const {
    if (!figure_.run) return std::nullopt;
    return at(isByCost_ ? figure_.run->cost : figure_.run->value, figure_.run->accuracy);
}

QString AccuracyChart::labelOf(const FrontierPoint& point) const {
    using Who = FrontierPoint::Who;
    const QString what = !isByCost_                      ? CrowdText::money(point.cost.mean, figure_.currency)
                         : point.who == Who::modelAlone  ? tr("model alone")
                         : point.who == Who::peopleAlone ? tr("people alone")
                                                         : toQString(point.value);
    return what + QStringLiteral(" · ") + briefSeconds(point.makespan.mean);
}

// The two ends come first. A label takes the nearest place where it covers no curve, point or other label, or is left out.
void AccuracyChart::paintLabels(QPainter& painter, const QPainterPath& curves) const {
    const ThemeColors& colors = Theme::instance().colors();
    const std::vector<FrontierPoint>& points = figure_.frontier->points;
    const QPainterPath stroke = QPainterPathStroker(QPen(Qt::black, 5)).createStroke(curves);
    std::vector<QRectF> taken;
    for (const FrontierPoint& point : points)
        if (const auto place = placeOf(point)) taken.push_back(squareAround(*place, 6));
    if (const auto run = placeOfRun()) taken.push_back(squareAround(*run, kRunRing));
    const auto isFree = [&](const QRectF& label) {
        return frame_.area.adjusted(0, -label.height(), 10, 0).contains(label) && !stroke.intersects(label) &&
               ranges::none_of(taken, [&](const QRectF& other) { return other.intersects(label); });
    };
    for (std::size_t turn = 0; turn < points.size(); ++turn) {
        const FrontierPoint& point = points[(turn + points.size() - 1) % points.size()];
        const std::optional<QPointF> place = placeOf(point);
        if (!place) continue;
        const QString text = labelOf(point);
        const std::vector<QRectF> places = labelPlacesAround(*place, QSizeF(painter.fontMetrics().size(0, text)) + QSizeF(2, 0));
        const auto label = ranges::find_if(places, isFree);
        if (label == places.end()) continue;
        taken.push_back(label->adjusted(-6, -2, 6, 2));
        painter.setPen(colors.edge);
        painter.drawLine(*place, QPointF(std::clamp(place->x(), label->left(), label->right()),
                                         std::clamp(place->y(), label->top(), label->bottom())));
        painter.fillRect(*label, colors.panel);
        paintIfFits(painter, *label, text, colors.text);
    }
}

void AccuracyChart::paint(QPainter& painter) const {
    const ThemeColors& colors = Theme::instance().colors();
    painter.setFont(font_);
    heading_.paint(painter, box_);
    painter.setFont(detail_);
    key_.paint(painter, box_.adjusted(0, heading_.height(font_, box_.width()) - 3, 0, 0));
    if (!frame_.area.isValid()) return;
    frame_.paintAxes(painter, box_);
    QPolygonF line, formula;
    painter.setPen(QPen(tintOfPanel(colors.accent, 0.35), 1.5));
    for (const FrontierPoint& point : figure_.frontier->points) {
        const FrontierEstimate& accuracy = point.accuracy;
        if (!placeOf(point)) continue;
        line << *placeOf(point);
        if (std::isfinite(formulaOf(point))) formula << at(xOf(point), formulaOf(point));
        if (accuracy.half95 > 0)
            painter.drawLine(at(xOf(point), accuracy.mean - accuracy.half95), at(xOf(point), accuracy.mean + accuracy.half95));
    }
    painter.setPen(QPen(colors.accent, 2));
    painter.drawPolyline(line);
    painter.setPen(QPen(colors.text, 1.4, Qt::DashLine));
    painter.drawPolyline(formula);
    QPainterPath curves;
    curves.addPolygon(line);
    curves.addPolygon(formula);
    paintLabels(painter, curves);
    for (const QPointF& point : line) paintCrowdMark(painter, squareAround(point, 4), CrowdMark::point);
    if (const auto run = placeOfRun()) paintCrowdMark(painter, squareAround(*run, kRunRing - 1), CrowdMark::thisRun);
}

}  // namespace loom
