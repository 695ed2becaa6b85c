#include "app/views/dag/task_board.h"

#include <algorithm>
#include <cmath>

#include <QPainter>

#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/paint_helpers.h"
#include "core/base/ranges.h"
#include "core/model/graph/graph_measures.h"

namespace loom {

namespace {

constexpr double kBoardGap = 5;  // pixels

}  // namespace

TaskBoard::TaskBoard(const DagScene& scene, std::span<const KindId> kinds, const QRectF& area, const QFont& font) {
    constexpr std::size_t kMostChips = 260;  // this bounds the cost of a frame
    for (const KindId kind : kinds)
        tasks_.insert(tasks_.end(), scene.kinds->tasksOf(kind).begin(), scene.kinds->tasksOf(kind).end());
    const std::span<TaskId> longest = std::span(tasks_).first(std::min(tasks_.size(), kMostChips));
    std::ranges::partial_sort(tasks_, tasks_.begin() + std::ssize(longest), {},
                              [&](TaskId task) { return std::pair(-referenceSeconds(*scene.graph, task), task.value); });
    const QFontMetricsF metrics(detailFontOf(font));
    double width = 0;
    for (const TaskId task : longest) width = std::max(width, metrics.horizontalAdvance(toQString(scene.labelOf(task))));
    const QSizeF room = area.size() + QSizeF(kBoardGap, kBoardGap);
    const double columns =
        std::max(1.0, std::floor(room.width() / (std::min(width, 14 * metrics.height()) + kChipPadding + 2 * kBoardGap)));
    first_ = {area.topLeft(), QSizeF(std::floor(room.width() / columns), std::ceil(metrics.height()) + 3 * kBoardGap)};
    columns_ = static_cast<std::size_t>(columns);
    const auto rows = static_cast<std::size_t>(std::max(1.0, room.height() / first_.height()));
    for (const TaskId task : longest.first(std::min(longest.size(), rows * columns_)))
        labels_ << fittingName(metrics, scene.labelOf(task), first_.width() - 2 * kBoardGap);
}

QRectF TaskBoard::chipAt(std::size_t place) const {
    const std::size_t row = place / columns_;
    return first_.adjusted(0, 0, -kBoardGap, -kBoardGap)
        .translated(first_.width() * static_cast<double>(place % columns_), first_.height() * static_cast<double>(row));
}

QRectF TaskBoard::boxOf(TaskId task) const {
    for (std::size_t place = 0; place < chips(); ++place)
        if (tasks_[place] == task) return chipAt(place);
    return {};
}

TaskId TaskBoard::taskAt(QPointF position) const {
    for (std::size_t place = 0; place < chips(); ++place)
        if (chipAt(place).contains(position)) return tasks_[place];
    return {};
}

void TaskBoard::paint(QPainter& painter, const GraphFrame& frame) const {
    painter.setFont(detailFontOf(frame.font));
    for (std::size_t place = 0; const QString& label : labels_) {
        const TaskId task = tasks_[place];
        paintTaskChip(painter, chipAt(place++), lookOfAttempt(frame.status(task)), frame.colorOf(task), label);
    }
}

}  // namespace loom
