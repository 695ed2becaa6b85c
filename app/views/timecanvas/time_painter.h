// Paints the labels, marks and axis over the plot of a scene.
#pragma once

#include "app/views/timecanvas/time_shapes.h"

namespace loom {

class TimePainter : public TimeShapes {
public:
    using TimeShapes::TimeShapes;

    // Names of rows, marks, ends and legend.
    void paintLabels();
    void paintLegend();
    // Paints the names on bars, flags and callouts. They cover lines, so they come last.
    void paintPlates();
    void paintRepeats(const std::vector<TimeRepeat>& repeats);
    // Leaves out the labels that would touch one of `taken`.
    void paintAxis(const std::vector<QRectF>& taken);

    // A text in a frame of the same colour.
    void paintPlate(const QRectF& box, const QString& text, const QColor& ink);
    void paintText(const QRectF& box, const QString& text, const QColor& ink, const QFont& font,
                   Qt::Alignment alignment = Qt::AlignHCenter);
    // A red that is legible as text.
    [[nodiscard]] const QColor& failureInk() const {
        return Theme::instance().isDark() ? colors_.down.outline : colors_.down.fill;
    }

private:
    void paintGutter();
    void paintGroupName(const TimeBand& band, QRectF box);
    void paintMarks();
    void paintEnds();
    void paintCallout(const TimeScene::PlacedCallout& placed);
    void paintNames();
    void paintChartLabels(const TimeScene::PlacedChart& placed);
    void paintClaim(const TimeClaim& claim);
    void paintCurve(const QRectF& from, const QRectF& to);
};

}  // namespace loom
