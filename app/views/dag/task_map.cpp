#include "app/views/dag/task_map.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/style/theme.h"

namespace loom {

namespace {
constexpr double kLargestMapFit = 1.7, kLargestMapScale = 10;
constexpr double kPieceNameRoom = 18;  // pixels above the frames of workloads and additions
}  // namespace

TaskMap::TaskMap(std::function<void()> edgesArrived)
    : layerJob_([this, arrived = std::move(edgesArrived)](EdgeLayer layer) {
          if (!layer.image.isNull()) layer_ = std::move(layer);
          arrived();
      }) {}

void TaskMap::setScene(DagScenePtr scene) {
    const bool sameShape = scene_ && scene && scene_->groupings == scene->groupings;
    scene_ = std::move(scene);
    if (sameShape) return;
    names_.clear();
    layerGround_ = 0;
    fit();
}

void TaskMap::setViewport(QSize size, const QRectF& area, double pixelRatio) {
    size_ = size;
    area_ = area;
    pixelRatio_ = pixelRatio;
    if (fitted_) fit();
}

Camera TaskMap::wholeIn(const QRectF& area) const {
    const QRectF room = scene_->blocks.empty() ? area : area.adjusted(6, kPieceNameRoom, -6, -6);
    Camera camera;
    camera.fit(scene_->bounds(), room.size().toSize(), 0, kLargestMapFit);
    camera.pan(room.topLeft());
    return camera;
}

void TaskMap::fit() {
    figurePart_ = {};
    fitted_ = true;
    if (scene_) camera_ = wholeIn(area_);
}

void TaskMap::zoomAt(QPointF position, double factor) {
    const double whole = wholeIn(area_).scale;
    if (factor < 1 && camera_.scale * factor <= whole) return fit();
    camera_.zoomAt(position, factor, whole, kLargestMapScale);
    fitted_ = false;
}

void TaskMap::pan(QPointF pixels) {
    camera_.pan(pixels);
    fitted_ = false;
}

void TaskMap::lookAt(TaskId task, QPointF position, double scale) {
    camera_.scale = scale;
    pan(position - boxOf(task).center());
}

void TaskMap::fitNeighboursOf(TaskId task) {
    QRectF world = scene_->boxOf(task);
    for (const TaskSpan near : {scene_->graph->predecessors(task), scene_->graph->successors(task)})
        for (const TaskId other : near) world |= scene_->boxOf(other);
    camera_.fit(world, area_.size().toSize(), 4, 3);
    pan(area_.topLeft());
}

QRectF TaskMap::minimap() const {
    const QRectF bounds = scene_->bounds();
    if (fitted_ || visibleWorld().contains(bounds)) return {};
    const QSizeF most(std::min(200.0, area_.width() / 3), std::min(110.0, area_.height() * 0.6));
    QRect box(QPoint(), bounds.size().scaled(most, Qt::KeepAspectRatio).toSize().expandedTo({48, 28}));
    box.moveBottomRight(area_.bottomRight().toPoint());
    return box;
}

void TaskMap::centreOnMinimap(QPointF position) {
    const QRectF box = minimap(), bounds = scene_->bounds();
    if (box.isEmpty()) return;
    const QPointF world(bounds.left() + std::clamp((position.x() - box.left()) / box.width(), 0.0, 1.0) * bounds.width(),
                        bounds.top() + std::clamp((position.y() - box.top()) / box.height(), 0.0, 1.0) * bounds.height());
    pan(QRectF(QPointF(), size_).center() - camera_.toScreen(world));
}

void TaskMap::requestEdges(const GraphFrame& frame) {
    const ThemeColors& colors = Theme::instance().colors();
    EdgeRequest request{scene_, deviceCamera(), size_ * pixelRatio_, colors.panel.rgb(), colors.edge.rgb()};
    if (request.size.isEmpty() || scene_->isSmall()) return;
    for (const TaskBlock& block : scene_->blocks)
        if (!frame.isAdded(TaskId(block.first))) request.notAdded.push_back(block);
    const bool stale = std::exchange(layerGround_, request.background) != request.background;
    if (!stale && layer_.notAdded == request.notAdded && layerCovers(layer_, request.camera, request.size)) return;
    if (stale) layer_ = {};
    layerJob_.request([request = std::move(request)](const Progress* progress) { return renderEdges(request, progress); }, stale);
}

void TaskMap::finishEdges(const GraphFrame& frame) {
    layerJob_.wait();
    requestEdges(frame);
    layerJob_.wait();
}

QRectF TaskMap::figurePart() const {
    if (!figurePart_.isNull()) return figurePart_;
    const auto rounded = [](double value) { return std::round(value * 100) / 100; };
    const QRectF seen = visibleWorld();
    return {rounded(seen.x()), rounded(seen.y()), rounded(seen.width()), rounded(seen.height())};
}

void TaskMap::setFigurePart(const QRectF& part) {
    figurePart_ = part;
    fitted_ = false;
}

}  // namespace loom
