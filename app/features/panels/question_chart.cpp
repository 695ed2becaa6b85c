#include "app/features/panels/question_chart.h"

#include <algorithm>
#include <cmath>
#include <set>

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/views/study/figure_text.h"
#include "app/views/study/plot_frame.h"

namespace loom {

namespace {

// An axis whose ticks are values of the data. It is logarithmic where they are positive and far apart.
struct QuestionAxis {
    QuestionAxis(const std::vector<double>& ascending, const Function<QString(double)>& label)
        : isLogarithmic(areFarApart(ascending.front(), ascending.back())) {
        const double low = place(ascending.front()), high = place(ascending.back());
        const double margin = high > low ? (high - low) * 0.07 : std::max(1.0, std::abs(low));
        axis = {low - margin, high + margin};
        for (const double value : ascending) axis.ticks.push_back({place(value), label(value)});
    }
    static bool areFarApart(double low, double high) { return low > 0 && high > 35 * low; }
    [[nodiscard]] double place(double value) const { return isLogarithmic ? std::log(value) : value; }

    bool isLogarithmic;
    PlotAxis axis;
};

}  // namespace

void QuestionChart::setCurve(QuestionCurve curve) {
    curve_ = std::move(curve);
    std::set<double> values;
    for (const QuestionCurve::Metric& metric : curve_.metrics)
        for (const auto& point : metric.points) values.insert(point.first);
    tried_.assign(values.begin(), values.end());
    if (const ScenarioFile* file = curve_.scenario.get(); !tried_.empty() && file->question) {
        slider_ = findNumber(*file, file->question->slider).value_or(ScenarioNumber());
        ticks_ = questionValues(*file);
        if (ticks_.empty() || tried_.front() < ticks_.front()) ticks_.insert(ticks_.begin(), tried_.front());
        if (tried_.back() > ticks_.back()) ticks_.push_back(tried_.back());
    }
    contentChanged();
}

void QuestionChart::paintVector(QPainter& painter, const QRect& target) {
    dots_.clear();
    tips_.clear();
    paintFitted(painter, target, font(), {}, [&](QSizeF room) {
        QRectF box(0, 0, room.width() / std::max(1.0, static_cast<double>(curve_.metrics.size())), room.height());
        for (const QuestionCurve::Metric& metric : curve_.metrics) {
            if (!metric.points.empty()) paintMetric(painter, box.adjusted(8, 4, -8, -2), metric);
            box.translate(box.width(), 0);
        }
    });
}

void QuestionChart::paintMetric(QPainter& painter, const QRectF& box, const QuestionCurve::Metric& metric) {
    const ThemeColors& colors = Theme::instance().colors();
    const auto [least, most] = std::ranges::minmax_element(metric.points, {}, [](const auto& point) { return point.second; });
    const double low = QuestionAxis::areFarApart(least->second, most->second) ? least->second : std::min(0.0, least->second);
    const QuestionAxis across(ticks_, [this](double value) { return fieldText(value, slider_.range); });
    const QuestionAxis up({low, most->second}, [&](double value) { return metric.text(value); });
    const double head =
        paintWrapped(painter, box, up.isLogarithmic ? tr("%1 (log scale)").arg(metric.title) : metric.title, colors.text);
    PlotFrame frame{box.adjusted(0, head + 6, 0, -fontMetrics().height() - 4), across.axis, up.axis};
    frame.reserveLabelColumn(font());
    frame.paintAxes(painter, box);

    std::optional<double> previous;
    painter.setBrush(colors.accent);
    for (const auto& [value, result] : metric.points) {
        const QPointF dot = frame.at(across.place(value), up.place(result));
        if (previous) {  // a line that passes an untried value is only a guess
            const bool skips = *std::ranges::upper_bound(ticks_, *previous) < value;
            painter.setPen(QPen(colors.accent, 2, skips ? Qt::DotLine : Qt::SolidLine));
            painter.drawLine(dots_.back(), dot);
        }
        previous = value;
        dots_ << dot;
        painter.setPen(Qt::NoPen);
        const double radius = value == curve_.current ? 6 : 3;
        painter.drawEllipse(dot, radius, radius);
        tips_ << labelled(slider_.name, fieldText(value, slider_.range)) + u'\n' + labelled(metric.title, metric.text(result));
    }
}

QString QuestionChart::tipAt(QPointF position) const { return tips_.value(nearestPoint(dots_, position, {16, 16})); }

QList<TwinColumn> QuestionChart::twinColumns() const {
    QList<TwinColumn> columns{{slider_.name}};
    for (const QuestionCurve::Metric& metric : curve_.metrics) columns << TwinColumn{metric.title};
    return columns;
}

TwinCell QuestionChart::twinCell(int row, int column) const {
    const double value = tried_[row];
    if (column == 0) return {fieldText(value, slider_.range), value};
    const QuestionCurve::Metric& metric = curve_.metrics[column - 1];
    const auto point = metric.points.find(value);
    return point == metric.points.end() ? TwinCell() : TwinCell{metric.text(point->second), point->second};
}

}  // namespace loom
