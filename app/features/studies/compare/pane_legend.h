// One legend for several time canvases.
#pragma once

#include <vector>

#include <QWidget>

#include "app/views/timecanvas/time_layout.h"

namespace loom {

class TimeCanvas;

class PaneLegend : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    // Collects the distinct legend entries of the canvases at this size. Returns whether the texts have changed.
    bool gather(const std::vector<const TimeCanvas*>& canvases, QSize paneSize, bool isFigure);
    [[nodiscard]] int heightForWidth(int width) const override;
    void paintAtFoot(QPainter& painter, const QRect& target) const;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    [[nodiscard]] TimeLayout laidOut(int width) const;

    std::vector<TimeLegendEntry> entries_;
    int sheetHeight_ = 0;                 // of the layout at whose foot the legend stands; it takes a quarter at most
    const TimeSource* source_ = nullptr;  // the source of any one canvas; set while there are entries
};

}  // namespace loom
