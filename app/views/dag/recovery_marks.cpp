#include "app/views/dag/recovery_marks.h"

#include <algorithm>
#include <set>
#include <tuple>

#include <QPainter>
#include <QPainterPath>

#include "app/common/picture/failure_history.h"
#include "app/style/theme.h"
#include "app/views/canvas/paint_helpers.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// An arrow in the colour of retries, with a pale outline.
void paintRecoveryArrow(QPainter& painter, const QPainterPath& path, Qt::PenStyle style = Qt::SolidLine) {
    const QColor& color = Theme::instance().style(TaskState::retry).outline;
    const QPointF tip = path.currentPosition();
    const QLineF way = QLineF(path.pointAtPercent(path.percentAtLength(std::max(0.0, path.length() - 7))), tip);
    if (way.length() < 1) return;
    const QPointF along = QPointF(way.dx(), way.dy()) * (8 / way.length()), across = QPointF(-along.y(), along.x()) * 0.45;
    painter.strokePath(path, QPen(withOpacity(Theme::instance().colors().panel, 0.8), 3.6));
    painter.strokePath(path, QPen(color, 1.6, style));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF({tip, tip - along + across, tip - along - across}));
}

}  // namespace

void paintRecoveryMarks(QPainter& painter, const GraphFrame& frame, const Function<QRectF(TaskId)>& boxOf) {
    constexpr std::ptrdiff_t kMaxMarked = 32;
    if (frame.failures == nullptr) return;
    const std::vector<Redo>& redos = frame.failures->redos();
    const auto end = ranges::upper_bound(redos, frame.replay.time(), {}, &Redo::lostAt);
    std::set<std::tuple<double, double, double, double>> drawn;  // tasks of a kind may share a box
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    for (auto redo = end - std::min(kMaxMarked, end - redos.begin()); redo != end; ++redo) {
        const QRectF box = boxOf(redo->task), reader = redo->neededBy.valid() ? boxOf(redo->neededBy) : QRectF();
        if (box.isEmpty()) continue;
        if (box.height() >= 10 && drawn.emplace(box.x(), box.y(), 0, 0).second) {
            // The loop lies beside the box, where it cannot be taken for that of the box above.
            const QPointF side(box.left(), box.center().y());
            QPainterPath loop(side + QPointF(0, -4));
            loop.cubicTo(side + QPointF(-18, -10), side + QPointF(-18, 10), side + QPointF(0, 4));
            paintRecoveryArrow(painter, loop);
        }
        if (reader.isEmpty() || reader == box || !drawn.emplace(box.x(), box.y(), reader.x(), reader.y()).second) continue;
        const auto levelOf = [](const QRectF& end) { return std::max(end.center().y(), end.bottom() - 14); };
        const QPointF tail(reader.left(), levelOf(reader)), tip(box.right() + 1, levelOf(box));
        const QPointF bend(std::max(12.0, (tail.x() - tip.x()) / 2), 0);
        QPainterPath back(tail);
        back.cubicTo(tail - bend, tip + bend, tip);
        paintRecoveryArrow(painter, back, Qt::DashLine);
    }
    painter.restore();
}

}  // namespace loom
