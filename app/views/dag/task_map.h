// The graph task by task under a camera: boxes, edges, names and a minimap.
#pragma once

#include <unordered_map>

#include <QStaticText>

#include "app/views/canvas/latest_job.h"
#include "app/views/dag/edge_layer.h"
#include "app/views/dag/graph_frame.h"
#include "app/views/dag/node_painter.h"
#include "core/base/function.h"

namespace loom {

// GUI thread; edges are rendered by a pool thread. Positions are logical pixels. Only the setters work without a scene.
class TaskMap {
public:
    // `edgesArrived` asks for a repaint.
    explicit TaskMap(Function<void()> edgesArrived);

    void setScene(DagScenePtr scene);
    // The whole graph is fitted into `area`, a part of the widget of `size`.
    void setViewport(QSize size, const QRectF& area, double pixelRatio);

    [[nodiscard]] const Camera& camera() const { return camera_; }
    // Until a person moves the camera, it follows the viewport.
    [[nodiscard]] bool fitted() const { return fitted_; }
    void fit();
    void zoomAt(QPointF position, double factor);
    void pan(QPointF pixels);
    // Puts the task at `position`, at `scale` pixels a world unit.
    void lookAt(TaskId task, QPointF position, double scale);
    void fitNeighboursOf(TaskId task);

    [[nodiscard]] QRectF boxOf(TaskId task) const { return camera_.toScreen(scene_->boxOf(task)); }
    [[nodiscard]] TaskId taskAt(QPointF position) const { return scene_->taskAt(camera_.toWorld(position)); }
    // Empty while the whole graph is visible.
    [[nodiscard]] QRectF minimap() const;
    void centreOnMinimap(QPointF position);

    // The part of the graph that an export of a zoomed view shows: the visible part, rounded, unless setFigurePart() was called.
    [[nodiscard]] QRectF figurePart() const;
    void setFigurePart(const QRectF& part);

    [[nodiscard]] const EdgeLayer& edges() const { return layer_; }
    // Blocks until the edges of the present view are exact.
    void finishEdges(const GraphFrame& frame);

    // Small graphs are painted as shapes, large ones as pixels.
    void paint(QPainter& painter, const GraphFrame& frame);
    // Paints the visible part of the graph as shapes. Returns false, having painted nothing, if they are too many and the
    // kinds of task can stand in for them.
    bool paintFigure(QPainter& painter, const GraphFrame& frame, const QRectF& area) const;

private:
    [[nodiscard]] Camera deviceCamera() const { return {camera_.x, camera_.y, camera_.scale * pixelRatio_}; }
    [[nodiscard]] QRectF visibleWorld() const { return camera_.toWorld(QRectF(QPointF(), size_)); }
    void requestEdges(const GraphFrame& frame);
    void paintNames(QPainter& painter, const GraphFrame& frame, const std::vector<LabelledNode>& nodes);
    void paintMinimap(QPainter& painter, const GraphFrame& frame) const;

    DagScenePtr scene_;
    QSize size_;
    QRectF area_;
    double pixelRatio_ = 1;
    Camera camera_;
    bool fitted_ = true;
    QRectF figurePart_;  // null until setFigurePart()
    EdgeLayer layer_;
    QRgb layerGround_ = 0;  // the background of the requested layer; 0 after the scene has changed
    LatestJob<EdgeLayer> layerJob_;
    QImage image_;
    NodePainter nodes_;
    std::unordered_map<std::uint32_t, QStaticText> names_;  // by task, for that font and scale
    QFont namesFont_;
    double namesScale_ = 0;
};

}  // namespace loom
