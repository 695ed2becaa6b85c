// A small chart for each metric of a question, against the value of its slider.
#pragma once

#include "app/session/document/question_curve.h"
#include "app/session/document/scenario_numbers.h"
#include "app/views/canvas/canvas.h"

namespace loom {

// The twin has a row for each value of the slider that has a point.
class QuestionChart : public Canvas {
    Q_OBJECT

public:
    void setCurve(QuestionCurve curve);
    [[nodiscard]] const QuestionCurve& curve() const { return curve_; }

    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override { return curve_.readings.join(u'\n'); }
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(tried_.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {160, 8 * fontMetrics().height()}; }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }

private:
    void paintMetric(QPainter& painter, const QRectF& box, const QuestionCurve::Metric& metric);

    QuestionCurve curve_;
    ScenarioNumber slider_;
    std::vector<double> tried_, ticks_;  // values of the slider, ascending
    QPolygonF dots_;                     // as last painted
    QStringList tips_;                   // by dot
};

}  // namespace loom
