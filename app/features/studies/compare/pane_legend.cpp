#include "app/features/studies/compare/pane_legend.h"

#include <QPainter>

#include "app/text/marks.h"
#include "app/views/timecanvas/time_canvas.h"
#include "app/views/timecanvas/time_painter.h"
#include "core/base/ranges.h"

namespace loom {

namespace {
constexpr int kLegendMargin = 8;
}  // namespace

bool PaneLegend::gather(const std::vector<const TimeCanvas*>& canvases, QSize paneSize, bool isFigure) {
    sheetHeight_ = isFigure ? 1000 : 320;  // a figure explains every colour
    entries_.clear();
    QStringList texts;
    for (const TimeCanvas* canvas : canvases)
        for (const TimeLegendEntry& entry : canvas->legendAt(paneSize, isFigure)) {
            const auto same = [&](const TimeLegendEntry& other) {
                return other.text == entry.text && other.look.fill == entry.look.fill;
            };
            if (ranges::any_of(entries_, same)) continue;
            entries_.push_back(entry);
            texts << entry.text;
            source_ = &canvas->source();
        }
    update();
    if (listed(texts) == accessibleName()) return false;
    setAccessibleName(listed(texts));
    return true;
}

TimeLayout PaneLegend::laidOut(int width) const {
    // An empty range, so that no bars are laid out.
    TimeLayout sheet(*source_, {.showsLegend = false}, {}, QSizeF(width, sheetHeight_), font());
    sheet.placeLegend(entries_, kLegendMargin, width - kLegendMargin);
    return sheet;
}

int PaneLegend::heightForWidth(int width) const {
    if (entries_.empty()) return 0;
    const TimeLayout sheet = laidOut(width);
    return sheet.legend.empty() ? 0 : sheetHeight_ - static_cast<int>(sheet.legend.front().box.top());
}

void PaneLegend::paintAtFoot(QPainter& painter, const QRect& target) const {
    if (entries_.empty()) return;
    const TimeScene scene(*source_, laidOut(target.width()), 1);
    painter.save();
    painter.translate(target.left(), target.top() + target.height() - sheetHeight_);
    TimePainter(painter, scene, std::nullopt).paintLegend();
    painter.restore();
}

void PaneLegend::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paintAtFoot(painter, rect());
}

}  // namespace loom
