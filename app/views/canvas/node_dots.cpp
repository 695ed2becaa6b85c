#include "app/views/canvas/node_dots.h"

#include <algorithm>

#include <QPainter>

#include "app/style/theme.h"
#include "app/views/canvas/pixels.h"
#include "app/views/canvas/state_glyph.h"

namespace loom {

std::size_t NodeDots::shadeOf(const NodeStatus& status, std::uint32_t lanes) {
    if (!status.up) return status.down == DownCause::starting ? kStarting : kOff;
    if (status.busyCores == 0) return status.heldCores > 0 ? kLoading : kFree;
    return std::clamp<std::size_t>(kFull * status.busyCores / std::max(1U, lanes), 1, kFull);
}

QColor NodeDots::colorOfShade(std::size_t shade) {
    const Theme& theme = Theme::instance();
    if (shade == kLoading) return theme.style(TaskState::transfer).fill;
    if (shade == kOff) return QColor::fromRgb(mixRgb(theme.colors().panel.rgb(), theme.colors().border.rgb(), 80));
    if (shade == kStarting) return QColor::fromRgb(mixRgb(theme.colors().panel.rgb(), theme.colors().accent.rgb(), 90));
    if (shade == kFree) return theme.colors().border;
    return QColor::fromRgb(mixRgb(theme.colors().border.rgb(), theme.style(TaskState::running).fill.rgb(),
                                  static_cast<unsigned>(64 + 192 * shade / kFull)));
}

void NodeDots::add(const QRectF& box, const NodeStatus& status, std::uint32_t lanes) {
    const double least = status.hasFailed() ? 7 : 1;
    QRectF dot(QPointF(), box.size().expandedTo({least, least}));
    dot.moveCenter(box.center());
    (status.hasFailed() ? down_ : up_[shadeOf(status, lanes)]) << dot;
}

void NodeDots::paint(QPainter& painter) const {
    const QColor down = Theme::instance().colors().down.fill;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing, false);
    painter.setPen(Qt::NoPen);
    for (std::size_t shade = 0; shade < up_.size(); ++shade) {
        painter.setBrush(colorOfShade(shade));
        painter.drawRects(up_[shade]);
    }
    painter.setBrush(down);
    painter.drawRects(down_);
    painter.setPen(inkOn(down));
    for (const QRectF& box : down_) {
        const QRectF cross = box.adjusted(1, 1, -2, -2);
        painter.drawLine(cross.topLeft(), cross.bottomRight());
        painter.drawLine(cross.topRight(), cross.bottomLeft());
    }
    painter.restore();
}

}  // namespace loom
