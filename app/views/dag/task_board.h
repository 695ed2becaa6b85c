// The tasks of an opened kind as named chips, with the longest first.
#pragma once

#include "app/views/dag/dag_scene.h"
#include "app/views/dag/graph_frame.h"

class QPainter;

namespace loom {

class TaskBoard {
public:
    TaskBoard() = default;
    // As many tasks get a chip as fit the area.
    TaskBoard(const DagScene& scene, std::span<const KindId> kinds, const QRectF& area, const QFont& font);

    // Those without a chip come last, in no order.
    [[nodiscard]] const std::vector<TaskId>& tasks() const { return tasks_; }
    [[nodiscard]] std::size_t chips() const { return static_cast<std::size_t>(labels_.size()); }
    // Empty for a task without a chip.
    [[nodiscard]] QRectF boxOf(TaskId task) const;
    [[nodiscard]] TaskId taskAt(QPointF position) const;
    void paint(QPainter& painter, const GraphFrame& frame) const;

private:
    [[nodiscard]] QRectF chipAt(std::size_t place) const;

    std::vector<TaskId> tasks_;
    QStringList labels_;
    QRectF first_;  // the first chip with the gaps behind and below it
    std::size_t columns_ = 1;
};

}  // namespace loom
