// Where a file system keeps its blocks at the cursor: a column for each node, grouped by rack, and a row for each of a few
// blocks.
#pragma once

#include <optional>

#include "app/views/canvas/run_canvas.h"
#include "core/features/storage/block_sample.h"

namespace loom {

// GUI thread. It replays the store for each new position of the cursor, which suits the small runs of lessons. The twin has a row
// for each block that is drawn.
class ReplicaMap : public RunCanvas {
    Q_OBJECT

public:
    explicit ReplicaMap(ViewState* state, QWidget* parent = nullptr);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] Selection at(QPointF position) const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override { return static_cast<int>(sample_.rows.size()); }
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] Selection twinThing(int /*row*/) const override { return {}; }

protected:
    void paintCanvas(QPainter& painter) override { paintVector(painter, rect()); }
    void resizeEvent(QResizeEvent* /*event*/) override { read(true); }

private:
    void read(bool anew);
    // The part of `target` with the rows of blocks.
    [[nodiscard]] QRectF gridIn(const QRect& target) const;
    void paintNodes(QPainter& painter, const QRectF& grid) const;
    void paintBlocks(QPainter& painter, const QRectF& grid) const;

    std::vector<std::uint32_t> blocks_;
    std::size_t records_ = 0;  // the replay position at which `sample_` was taken
    BlockSample sample_;
};

}  // namespace loom
