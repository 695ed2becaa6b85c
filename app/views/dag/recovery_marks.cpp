#include "app/views/dag/recovery_marks.h"

#include <algorithm>
#include <set>
#include <tuple>

#include <QPainter>
#include <QPainterPath>

#include "app/picture/failure_history.h"
#include "app/views/canvas/failure_overlay.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

void paintRecoveryMarks(QPainter& painter, const GraphFrame& frame, const Function<QRectF(TaskId)>& boxOf,
                        const Function<QRectF(TaskId)>& groupOf) {
    constexpr std::ptrdiff_t kMaxMarked = 32;
    if (frame.failures == nullptr) return;
    const std::vector<Redo>& redos = frame.failures->redos();
    const auto end = ranges::upper_bound(redos, frame.replay.time(), {}, &Redo::lostAt);
    std::set<std::tuple<double, double, double, double>> drawn;  // tasks of a group share a box
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    for (auto redo = end - std::min(kMaxMarked, end - redos.begin()); redo != end; ++redo) {
        const QRectF box = boxOf(redo->task), reader = redo->neededBy.valid() ? groupOf(redo->neededBy) : QRectF();
        if (box.isEmpty()) continue;
        if (box.height() >= 10 && drawn.emplace(box.x(), box.y(), 0, 0).second) {
            const QPointF corner = box.topRight();
            QPainterPath loop(corner + QPointF(-10, 0));
            loop.cubicTo(corner + QPointF(-8, -10), corner + QPointF(6, -9), corner + QPointF(-2, 6));
            paintRecoveryArrow(painter, loop);
        }
        const QRectF maker = groupOf(redo->task);
        if (reader.isEmpty() || reader == maker || !drawn.emplace(maker.x(), maker.y(), reader.x(), reader.y()).second) continue;
        const auto levelOf = [](const QRectF& end) { return std::max(end.center().y(), end.bottom() - 14); };
        const QPointF tail(reader.left(), levelOf(reader)), tip(maker.right() + 1, levelOf(maker));
        const QPointF bend(std::max(12.0, (tail.x() - tip.x()) / 2), 0);
        QPainterPath back(tail);
        back.cubicTo(tail - bend, tip + bend, tip);
        paintRecoveryArrow(painter, back, Qt::DashLine);
    }
    painter.restore();
}

}  // namespace loom
