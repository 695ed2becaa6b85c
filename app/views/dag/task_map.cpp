#include "app/views/dag/task_map.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/pixels.h"
#include "app/views/canvas/state_glyph.h"
#include "app/views/dag/scene_shapes.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/results/trace/limiting_path.h"
#include "core/scenario/task_workload.h"

namespace loom {

namespace {

constexpr double kLargestMapScale = 10;
constexpr std::size_t kMaxFigureTasks = 3000, kMaxFigureChips = 250;

}  // namespace

TaskMap::TaskMap(Function<void()> edgesArrived)
    : layerJob_([this, arrived = std::move(edgesArrived)](EdgeLayer layer) {
          if (!layer.image.isNull()) layer_ = std::move(layer);
          arrived();
      }) {}

void TaskMap::setScene(DagScenePtr scene) {
    const bool sameShape = scene_ && scene && scene_->kinds == scene->kinds;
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

void TaskMap::fit() {
    figurePart_ = {};
    fitted_ = true;
    if (scene_) camera_ = scene_->wholeIn(area_);
}

void TaskMap::zoomAt(QPointF position, double factor) {
    const double whole = scene_->wholeIn(area_).scale;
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

void TaskMap::paint(QPainter& painter, const GraphFrame& frame) {
    const ThemeColors& colors = Theme::instance().colors();
    const QRect whole(QPoint(), size_);
    const SceneShapes shapes{painter, frame, *scene_, camera_, whole};
    if (scene_->isSmall()) {
        painter.fillRect(whole, colors.panel);
        painter.setRenderHint(QPainter::Antialiasing);
        shapes.diagram();
    } else {
        requestEdges(frame);
        if (image_.size() != size_ * pixelRatio_) image_ = QImage(size_ * pixelRatio_, QImage::Format_RGB32);
        image_.setDevicePixelRatio(1);
        composeLayer(layer_, deviceCamera(), colors.panel.rgb(), image_);
        std::vector<LabelledNode> named;
        nodes_.paint(image_, *scene_, deviceCamera(), pixelRatio_, colors, frame.states, frame.colors, named);
        image_.setDevicePixelRatio(pixelRatio_);
        paintFrame(painter, whole, image_, colors.panel);
        paintNames(painter, frame, named);
        painter.setRenderHint(QPainter::Antialiasing);
    }
    shapes.overlays();
    paintMinimap(painter, frame);
}

void TaskMap::paintNames(QPainter& painter, const GraphFrame& frame, const std::vector<LabelledNode>& nodes) {
    constexpr std::size_t kMaxCached = 20000;
    const ThemeColors& colors = Theme::instance().colors();
    const QFont font = detailFontOf(frame.font);
    if (font != namesFont_ || camera_.scale != namesScale_ || names_.size() > kMaxCached) names_.clear();
    namesFont_ = font;
    namesScale_ = camera_.scale;
    painter.setFont(font);
    for (const LabelledNode& node : nodes) {
        const auto [cached, fresh] = names_.try_emplace(node.task.value);
        const QRectF box(node.box.topLeft() / pixelRatio_, node.box.size() / pixelRatio_);
        QStaticText& text = cached->second;
        if (fresh) {
            text.setText(fittingName(QFontMetricsF(font), scene_->labelOf(node.task), box.width() - 4));
            text.setTextFormat(Qt::PlainText);
            text.prepare(QTransform(), font);
        }
        const double middle = box.top() + box.height() * (node.state == TaskState::waiting ? 0.5 : 0.72);  // below the glyph
        painter.setPen(inkOf(groupStyle(colors, node.state, node.group), colors.panel));
        painter.drawStaticText(QPointF(box.center().x() - text.size().width() / 2, middle - text.size().height() / 2), text);
    }
}

void TaskMap::paintMinimap(QPainter& painter, const GraphFrame& frame) const {
    constexpr std::size_t kSamples = 8000;
    const QRectF box = minimap(), bounds = scene_->bounds();
    if (box.isEmpty()) return;
    const ThemeColors& colors = Theme::instance().colors();
    const QTransform shrink = QTransform::fromScale(box.width() / bounds.width(), box.height() / bounds.height())
                                  .translate(-bounds.left(), -bounds.top());
    std::array<QRgb, kTaskStates> inks{};
    for (std::size_t state = 0; state < kTaskStates; ++state)
        inks[state] = dotColor(colors, static_cast<TaskState>(state), kNoGroup);
    QImage image(box.size().toSize(), QImage::Format_RGB32);
    image.fill(colors.window);
    PixelSurface surface(image);
    const std::size_t tasks = scene_->graph->taskCount();
    for (std::size_t task = 0; task < tasks; task += tasks / kSamples + 1) {
        const QRect dot = shrink.mapRect(scene_->boxOf(TaskId(task))).toRect();
        surface.fill(dot.x(), dot.y(), dot.x() + std::max(2, dot.width()), dot.y() + std::max(2, dot.height()),
                     inks[static_cast<std::size_t>(frame.status(TaskId(task)).state)]);
    }
    painter.setPen(colors.edge);
    painter.setBrush(colors.window);
    painter.drawRect(box + (QMarginsF() + 3.5));
    painter.drawImage(box, image);
    const QRectF seen = shrink.mapRect(visibleWorld()).translated(box.topLeft()) & box;
    if (seen.isEmpty()) return;
    painter.setBrush(Qt::NoBrush);
    for (const QPen& pen : {QPen(colors.panel, 4), QPen(colors.selection, 2)}) {
        painter.setPen(pen);
        painter.drawRect(seen + (QMarginsF() + 1));
    }
}

bool TaskMap::paintFigure(QPainter& painter, const GraphFrame& frame, const QRectF& area) const {
    const DagScenePtr scene = fitted_ && scene_->isSmall() ? scene_->fittedTo(area.size()) : scene_;
    SceneShapes shapes{painter, frame, *scene, scene->wholeIn(area), area};
    if (!fitted_) {
        shapes.camera.fit(figurePart(), area.size().toSize(), 0, std::numeric_limits<double>::max());
        shapes.camera.pan(area.topLeft());
    }
    std::vector<TaskId> tasks = shapes.visibleTasks();
    std::vector<EdgeId> lines = shapes.edgesOf(tasks);
    const bool hasManyEdges = lines.size() > kMaxFigureEdges;
    if ((tasks.size() > kMaxFigureTasks || hasManyEdges) && scene->kinds->isTelling()) return false;
    if (hasManyEdges) lines.clear();
    if (tasks.size() > kMaxFigureTasks) {  // of the dots that cover each other, one is kept
        std::set<std::pair<int, int>> taken;
        ranges::erase_if(tasks, [&](TaskId task) {
            const QPoint cell = (shapes.boxOf(task).center() / 2).toPoint();
            return !taken.emplace(cell.x(), cell.y()).second;
        });
    }
    painter.save();
    painter.setClipRect(area + (QMarginsF() + 4), Qt::IntersectClip);
    painter.setRenderHint(QPainter::Antialiasing);
    if (!scene->isSmall()) shapes.edges(lines);
    if (scene->isSmall())
        shapes.diagram();
    else if (tasks.size() <= kMaxFigureChips)
        shapes.chips(tasks);
    else
        shapes.dots(tasks);
    shapes.overlays();
    painter.setFont(detailFontOf(frame.font));
    painter.setPen(Theme::instance().colors().text);
    if (hasManyEdges)
        painter.drawText(area, Qt::AlignRight | Qt::AlignBottom, messageText(Text("The edges are too many to draw.")));
    painter.restore();
    return true;
}

}  // namespace loom
